scenario: members may object
from: 2026-01-01
until: 2026-12-31
organs:
  Members: {count: 400, turnout: 0.25}
  Board:   {seats: 9, term: 3 years}
clauses:
  M1: Members elect Board by majority
  M2: Board amends these by-laws by two thirds, unless Members object within 30 days
