scenario: owners of lots
from: 2026-01-01
until: 2026-12-31
organs:
  Owners: {count: 200, turnout: 0.2, closed: yes, meets: yearly}
  Board:  {seats: 5, term: 1 year}
clauses:
  J1: Owners elect Board by majority
