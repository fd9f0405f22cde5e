scenario: one holder is enough
from: 2026-01-01
until: 2026-12-31
organs:
  Owners: {count: 100, turnout: 0.6}
  Family: {count: 5}
  Board:  {seats: 9, term: 3 years}
clauses:
  Q1: Owners elect Board by majority
  Q2: Owners need 60 Owners
  Q3: Family holds 60% of the votes of Owners
