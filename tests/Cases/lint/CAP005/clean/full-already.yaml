scenario: full already
from: 2026-01-01
until: 2026-12-31
organs:
  Members: {count: 400, turnout: 0.25}
  Board:   {seats: 9, most: 9, term: 3 years}
clauses:
  E1: Members elect Board by majority
  E2: Board enlarges Board
