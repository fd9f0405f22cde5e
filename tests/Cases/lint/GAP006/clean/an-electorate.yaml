scenario: an electorate
from: 2026-01-01
until: 2026-12-31
organs:
  Citizens:   {count: 80000000, turnout: 0.6}
  Parliament: {seats: 300, term: 4 years}
clauses:
  A1: Citizens elect Parliament by plurality
