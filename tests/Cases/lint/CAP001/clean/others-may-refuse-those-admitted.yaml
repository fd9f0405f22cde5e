scenario: others may refuse those admitted
from: 2026-01-01
until: 2026-12-31
organs:
  States:  {count: 190, meets: yearly}
  Council: {seats: 15, term: 2 years}
clauses:
  S1: States admit States by two thirds, unless Council objects
