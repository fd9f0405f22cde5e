scenario: unanimously
from: 2026-01-01
until: 2026-12-31
organs:
  Members: {count: 30, meets: yearly}
  Board:   {seats: 5, term: 1 year}
clauses:
  A1: Members elect Board by unanimity
  A2: Members amend these by-laws by unanimity
