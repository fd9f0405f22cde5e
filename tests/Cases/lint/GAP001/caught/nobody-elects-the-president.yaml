scenario: nobody elects the president
from: 2026-01-01
until: 2026-12-31
organs:
  Council:   {seats: 9, term: 3 years}
  President: {office of: Council, term: 3 years}
clauses:
  G1: President sets the agenda of Council
