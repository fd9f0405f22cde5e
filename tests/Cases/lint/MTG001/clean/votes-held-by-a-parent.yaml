scenario: votes held by a parent
from: 2026-01-01
until: 2026-12-31
organs:
  Shareholders: {count: 400, turnout: 0.25}
  Parent:       {seats: 1, term: 3 years}
  Board:        {seats: 9, term: 3 years}
clauses:
  H1: Shareholders elect Board by majority
  H2: Shareholders amend these by-laws by two thirds of all members
  H3: Parent holds 70% of the votes of Shareholders
