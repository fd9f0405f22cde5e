scenario: members elect the board
from: 2026-01-01
until: 2026-12-31
organs:
  Members: {count: 400, turnout: 0.25}
  Board:   {seats: 9, term: 3 years}
clauses:
  B1: Members elect Board by majority
  B2: Board may remove Board by two thirds
