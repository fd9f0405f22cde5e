scenario: at their own pleasure
from: 2026-01-01
until: 2026-12-31
organs:
  Trustees: {seats: 9, term: at pleasure}
clauses:
  T1: Trustees coopt Trustees by majority
