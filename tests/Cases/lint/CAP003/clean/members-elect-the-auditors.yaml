scenario: members elect the auditors
from: 2026-01-01
until: 2026-12-31
organs:
  Members:  {count: 400, turnout: 0.25}
  Director: {seats: 1, term: 4 years}
  Auditors: {seats: 3, term: 4 years}
clauses:
  D1: Members elect Director by majority
  D2: Members elect Auditors by majority
  D3: Auditors may remove Director by two thirds
