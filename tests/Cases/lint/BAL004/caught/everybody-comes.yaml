scenario: everybody comes
from: 2026-01-01
until: 2026-12-31
organs:
  Members: {count: 400}
  Board:   {seats: 9, term: 3 years}
clauses:
  P1: Members elect Board by majority
  P2: Members vote by proxy
