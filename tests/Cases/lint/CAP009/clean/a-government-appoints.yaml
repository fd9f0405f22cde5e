scenario: governments appoint
from: 2026-01-01
until: 2026-12-31
organs:
  Governments: {count: 27}
  Council:     {seats: 27, term: 3 years}
clauses:
  G1: Governments appoint Council
