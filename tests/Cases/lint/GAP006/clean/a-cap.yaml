scenario: a cap
from: 2026-01-01
until: 2026-12-31
attributes: {employer: []}
organs:
  Members: {count: 400, turnout: 0.25}
  Board:   {seats: 9, term: 3 years}
clauses:
  A1: Members elect Board by majority
  A2: at most 40% of Board share an employer, fewest votes gives way
