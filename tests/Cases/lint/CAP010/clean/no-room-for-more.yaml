scenario: no room for more
from: 2026-01-01
until: 2026-12-31
organs:
  Members: {count: 400, turnout: 0.25, meets: yearly}
  Board:   {seats: 9, most: 10}
clauses:
  B1: Members elect Board by majority
  B2: one third of Board retires at each Members
  B3: Members enlarge Board
