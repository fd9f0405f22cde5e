scenario: the sitting council agrees
from: 2026-01-01
until: 2026-12-31
organs:
  Voters:  {count: 900, turnout: 0.3, meets: yearly}
  Council: {seats: 7, term: until next Voters}
clauses:
  V1: Voters elect Council by majority
  V2: Council confirms Council by majority, refused if silent for 30 days
