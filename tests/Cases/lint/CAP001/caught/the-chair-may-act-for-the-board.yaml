scenario: the chair may act for the board
from: 2026-01-01
until: 2026-12-31
organs:
  Members: {count: 200, turnout: 0.2, meets: yearly}
  Board:   {seats: 7, term: 1 year}
  Chair:   {office of: Board, term: 1 year}
clauses:
  B1: Members elect Board by majority, from the slate of Board
  B2: Board elects Chair by majority
  B3: Chair acts for Board between meetings
