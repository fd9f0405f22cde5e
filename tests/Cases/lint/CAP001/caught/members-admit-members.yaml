scenario: members admit members
from: 2026-01-01
until: 2026-12-31
organs:
  Users: {count: 60, meets: monthly}
clauses:
  U1: Users admit Users by majority
  U2: Users expel Users by two thirds
