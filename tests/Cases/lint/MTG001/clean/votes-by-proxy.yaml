scenario: votes by proxy
from: 2026-01-01
until: 2026-12-31
organs:
  Members: {count: 400, turnout: 0.25}
  Board:   {seats: 9, term: 3 years}
clauses:
  H1: Members elect Board by majority
  H2: Members amend these by-laws by two thirds of all members
  H3: Members vote by proxy, at most 3 each
