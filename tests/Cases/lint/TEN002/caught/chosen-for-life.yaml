scenario: chosen for life
from: 2026-01-01
until: 2026-12-31
organs:
  Members: {count: 400, turnout: 0.25}
  Court:   {seats: 5}
clauses:
  T1: Members elect Court by majority
