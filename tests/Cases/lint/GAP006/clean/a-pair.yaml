scenario: a pair
from: 2026-01-01
until: 2026-12-31
organs:
  Members: {count: 400, turnout: 0.25}
  Wardens: {seats: 2, term: 3 years}
clauses:
  A1: Members elect Wardens by majority
