scenario: an electorate
from: 2026-01-01
until: 2026-12-31
organs:
  Citizens:   {count: 80000000, turnout: 0.6}
  President:  {seats: 1, term: 4 years}
clauses:
  Q1: Citizens elect President by plurality
