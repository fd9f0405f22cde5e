scenario: one of many
from: 2026-01-01
until: 2026-12-31
organs:
  Members:   {count: 400, turnout: 0.25}
  Directors: {seats: 8, term: 3 years}
  President: {seats: 1, term: 1 year}
  Board:     {of: [Directors, President]}
clauses:
  B1: Members elect Directors by majority
  B2: Board elects President by majority
