scenario: all votes come back
from: 2026-01-01
until: 2026-12-31
organs:
  Holding: {count: 100}
  Sub:     {count: 100}
clauses:
  H1: Holding holds 60% of the votes of Sub
  H2: Sub holds 100% of the votes of Holding
