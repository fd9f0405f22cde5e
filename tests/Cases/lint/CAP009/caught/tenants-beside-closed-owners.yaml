scenario: tenants beside closed owners
from: 2026-01-01
until: 2026-12-31
organs:
  Owners:   {count: 40, closed: yes}
  Tenants:  {count: 60, turnout: 0.5}
  Assembly: {of: [Owners, Tenants], meets: yearly}
  Board:    {seats: 5, term: 1 year}
clauses:
  J1: Assembly elects Board by majority
