scenario: No time to pay
from:     2026-01-01
until:    2026-12-31
bodies:
  Members: {count: 400, turnout: 0.25, meets: yearly}
  Board:   {seats: 9, term: 3 years}
clauses:
  B1: Members elect Board by majority
  B2: Board keeps the roll of Members
  B3: Members in arrears do not vote
