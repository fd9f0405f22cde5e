scenario: board coopts itself
from: 2026-01-01
until: 2026-12-31
organs:
  Board: {seats: 9, term: 3 years}
clauses:
  B1: Board coopts Board by majority
  B2: Board may remove Board by two thirds
