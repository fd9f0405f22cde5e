scenario: the board admits for a fee
from: 2026-01-01
until: 2026-12-31
organs:
  Members: {count: "400..600", turnout: "0.2..0.3"}
  Board:   {seats: 9, term: 3 years}
clauses:
  M1: Members elect Board by majority
  M2: Board admits Members by majority
  M3: joining Members costs 20
