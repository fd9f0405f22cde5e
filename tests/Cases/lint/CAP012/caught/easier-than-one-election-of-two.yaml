scenario: easier than one election of two
from: 2026-01-01
until: 2026-12-31
organs:
  Members:   {count: 400, turnout: 0.25}
  President: {seats: 1, term: 3 years}
  Board:     {seats: 9, term: 3 years}
clauses:
  E1: Members elect President by two thirds
  E2: Members elect Board by majority
  E3: Members amend these by-laws by three fifths
