scenario: a second way into the council
from: 2026-01-01
until: 2026-12-31
organs:
  Members: {count: 400, turnout: 0.25}
  Council: {seats: 9, term: 2 years}
  Elders:  {seats: 3, term: 2 years}
clauses:
  W1: Council elects Elders from Council
  W2: Elders elect Council from Elders
  W3: Members elect Council from Members
