scenario: members propose too
from: 2026-01-01
until: 2026-12-31
organs:
  Members:  {count: 400, turnout: 0.25}
  Board:    {seats: 9, term: 3 years}
  Director: {seats: 1, term: 4 years}
clauses:
  G1: Members elect Board, Director by majority
  G2: {means: Director sets the agenda of Board, share: 0.7}
