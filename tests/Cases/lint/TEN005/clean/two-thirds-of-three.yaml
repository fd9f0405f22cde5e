scenario: Two thirds of three
from:     2026-01-01
until:    2026-12-31
bodies:
  Members: {count: 400, turnout: 0.25, meets: yearly}
  Board:   {seats: 3, term: 3 years}
clauses:
  B1: Members elect Board by majority
  B2: Board dismisses Board by two thirds
