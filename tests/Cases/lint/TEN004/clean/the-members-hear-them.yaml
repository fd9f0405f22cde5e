scenario: the members hear them
from: 2026-01-01
until: 2026-12-31
organs:
  Members: {count: 200, turnout: 0.2, meets: yearly}
  Board:   {seats: 5, term: 1 year}
clauses:
  H1: Members elect Board by majority
  H2: Board expels Members for cause
  H3: Members hear appeals against Board
