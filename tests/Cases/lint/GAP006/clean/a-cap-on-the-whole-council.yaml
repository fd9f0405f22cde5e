scenario: a cap on the whole council
from: 2026-01-01
until: 2026-12-31
attributes: {employer: []}
organs:
  Voters:        {count: 100, meets: yearly}
  Village Seats: {seats: 4, term: 1 year}
  Trade Seats:   {seats: 5, term: 1 year}
  Council:       {of: [Village Seats, Trade Seats]}
clauses:
  C1: Voters elect Village Seats, Trade Seats by majority
  C2: at most one third of Council share an employer
