scenario: the board may object
from: 2026-01-01
until: 2026-12-31
organs:
  Members: {count: 400, turnout: 0.25}
  Board:   {seats: 9, term: 3 years}
clauses:
  E1: Members elect Board by majority
  E3: Members amend these by-laws by majority, unless Board objects within 30 days
