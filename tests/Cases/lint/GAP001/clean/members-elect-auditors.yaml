scenario: members elect auditors
from: 2026-01-01
until: 2026-12-31
organs:
  Members:  {count: 400, turnout: 0.25}
  Board:    {seats: 9, term: 3 years}
  Auditors: {seats: 3, term: 3 years}
clauses:
  G1: Members elect Board, Auditors by majority
  G2: Auditors may remove Board by two thirds
