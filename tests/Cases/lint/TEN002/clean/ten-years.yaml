scenario: ten years
from: 2026-01-01
until: 2026-12-31
organs:
  Members: {count: 400, turnout: 0.25}
  Court:   {seats: 5, term: 10 years}
clauses:
  T1: Members elect Court by majority
  T2: Members remove Court by two thirds of all members, for cause
