scenario: a joint meeting of mostly the same
from: 2026-01-01
until: 2026-12-31
organs:
  Voters:     {count: 900, turnout: 0.3, meets: yearly}
  Council:    {seats: 7, term: until next Voters}
  Elders:     {seats: 2, term: 9 years}
  Full Board: {of: [Council, Elders]}
clauses:
  V1: Voters elect Council by majority, with the consent of Full Board
  V2: Voters elect Elders by majority
