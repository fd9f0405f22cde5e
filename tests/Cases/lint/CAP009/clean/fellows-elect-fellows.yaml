scenario: fellows elect fellows
from: 2026-01-01
until: 2026-12-31
organs:
  Fellows:    {count: 60, meets: yearly}
  Council:    {seats: 7, term: 1 year}
clauses:
  P1: Fellows elect Fellows by two thirds
  P2: Fellows elect Council by majority
