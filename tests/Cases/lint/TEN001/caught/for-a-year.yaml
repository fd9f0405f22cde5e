scenario: for a year
from: 2026-01-01
until: 2026-12-31
organs:
  Members: {count: 400, turnout: 0.25, meets: yearly}
  Wardens: {seats: 2, term: until next Members}
  Board:   {seats: 9, term: 3 years}
clauses:
  T1: Members elect Wardens, Board by majority
