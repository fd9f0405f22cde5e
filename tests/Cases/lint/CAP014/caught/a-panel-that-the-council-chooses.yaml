scenario: a panel that the council chooses
from: 2026-01-01
until: 2026-12-31
organs:
  Voters:  {count: 900, turnout: 0.3, meets: yearly}
  Council: {seats: 7, term: until next Voters}
  Panel:   {seats: 3, term: 2 years}
clauses:
  V1: Voters elect Council by majority
  V2: Council elects Panel by majority
  V3: Panel confirms Council by majority
