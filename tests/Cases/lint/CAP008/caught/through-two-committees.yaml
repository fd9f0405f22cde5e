scenario: through two committees
from: 2026-01-01
until: 2026-12-31
organs:
  Players:  {count: 900, turnout: 0.2, meets: yearly}
  Captain:  {seats: 1, term: 2 years}
  Council:  {seats: 5, term: 1 year}
  Keepers:  {seats: 3, term: at pleasure}
clauses:
  M1: Players elect Captain by majority
  M2: Captain appoints Council
  M3: Council appoints Keepers
  M4: Keepers admit Players
