scenario: votes of one family
from: 2026-01-01
until: 2026-12-31
organs:
  Owners: {count: 100, turnout: 0.5}
  Family: {count: 5}
  Board:  {seats: 9, term: 3 years}
clauses:
  A1: Owners elect Board by majority
  A2: Family holds 51% of the votes of Owners
