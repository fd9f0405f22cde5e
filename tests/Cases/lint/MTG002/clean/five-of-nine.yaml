scenario: five of nine
from: 2026-01-01
until: 2026-12-31
organs:
  Members: {count: 400, turnout: 0.25}
  Board:   {seats: 9, term: 3 years}
clauses:
  Q1: Members elect Board by majority
  Q2: Board needs 5 of Board
