scenario: two thirds at two meetings
from: 2026-01-01
until: 2026-12-31
organs:
  Members: {count: 400, turnout: 0.25}
  Board:   {seats: 9, term: 3 years}
clauses:
  A1: Members elect Board by majority
  A2: Members amend these by-laws by two thirds, at 2 successive meetings
