scenario: two thirds of those voting
from: 2026-01-01
until: 2026-12-31
organs:
  Members: {count: 400, turnout: 0.1..0.4}
  Board:   {seats: 9, term: 3 years}
clauses:
  Q1: Members elect Board by majority
  Q2: Members remove Board by two thirds of those voting
