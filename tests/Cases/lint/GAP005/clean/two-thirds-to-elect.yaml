scenario: two thirds to elect
from: 2026-01-01
until: 2026-12-31
organs:
  Electors: {seats: 120}
  Chair:    {seats: 1, term: 4 years}
  Patron:   {count: 1}
clauses:
  E1: Electors elect Chair by two thirds
  E2: Patron appoints Electors
