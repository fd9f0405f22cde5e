scenario: head of a board with terms
from: 2026-01-01
until: 2026-12-31
organs:
  Members: {count: 400, turnout: 0.25}
  Board:   {seats: 9, term: 3 years}
  Chair:   {office of: Board}
clauses:
  T1: Members elect Board by majority
  T2: Board elects Chair by majority
