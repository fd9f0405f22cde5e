scenario: everyone has to agree
from: 2026-01-01
until: 2026-12-31
organs:
  Partners: {count: 20, meets: yearly}
  Board:    {seats: 5, term: 1 year}
clauses:
  J1: Partners elect Board by unanimity
