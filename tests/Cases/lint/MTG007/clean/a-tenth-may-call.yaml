scenario: a tenth may call
from: 2026-01-01
until: 2026-12-31
organs:
  Members: {count: 200, turnout: 0.2, meets: yearly}
  Board:   {seats: 5, term: 3 years}
clauses:
  R1: Members elect Board by majority
  R2: Members dismiss Board by two thirds
  R3: 10% of Members call a meeting of Members
