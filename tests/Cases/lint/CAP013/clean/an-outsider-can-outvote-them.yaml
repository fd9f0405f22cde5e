scenario: an outsider can outvote them
from: 2026-01-01
until: 2026-12-31
organs:
  Foundry:       {count: 100}
  Railway:       {count: 100}
  Foundry Board: {seats: 7, term: 1 year}
clauses:
  H1: Foundry holds 60% of the votes of Railway
  H2: Railway holds 50% of the votes of Foundry
  H3: Foundry elects Foundry Board by majority
