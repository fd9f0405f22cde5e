scenario: voters remove too
from: 2026-01-01
until: 2026-12-31
bodies:
  Members: {count: 200, turnout: 0.2, meets: yearly}
  Board:   {seats: 5, term: 3 years}
clauses:
  1: Members elect Board by majority
  2: Board dismisses Board by three quarters
  3: Members dismiss Board by two thirds
