scenario: members enlarge the board
from: 2026-01-01
until: 2026-12-31
organs:
  Members: {count: 400, turnout: 0.25}
  Board:   {seats: 7, term: 2 years}
clauses:
  B1: Members elect Board by majority
  B2: Members enlarge Board by two thirds
