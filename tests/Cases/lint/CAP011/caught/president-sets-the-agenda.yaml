scenario: president sets the agenda
from: 2026-01-01
until: 2026-12-31
organs:
  Members:   {count: 400, turnout: 0.25}
  Council:   {seats: 9, term: 2 years}
  President: {seats: 1, term: 2 years}
clauses:
  V1: Members elect Council, President by majority
  V2: President vetoes decisions of Council
  V3: Council overrides President by two thirds
  V4: President sets the agenda of Council
