scenario: chair counts
from: 2026-01-01
until: 2026-12-31
organs:
  Members: {count: 400, turnout: 0.25}
  Board:   {seats: 9, term: 3 years}
  Chair:   {office of: Board, term: 1 year}
clauses:
  T1: Members elect Board by majority
  T2: Board elects Chair by majority
  T3: Chair counts the votes for Board
