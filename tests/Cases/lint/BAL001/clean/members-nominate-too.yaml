scenario: members nominate too
from: 2026-01-01
until: 2026-12-31
organs:
  Members:              {count: 400, turnout: 0.25}
  Nominating Committee: {seats: 3, term: 1 year}
  Board:                {seats: 9, term: 3 years}
clauses:
  N1: Members elect Nominating Committee by majority
  N2: Nominating Committee nominates at least 1 for each seat of Board
  N3: Members elect Board from the nominations
  N4: 25 Members together nominate for Board
