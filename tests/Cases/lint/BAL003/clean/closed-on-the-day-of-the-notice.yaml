scenario: closed on the day of the notice
from: 2026-01-01
until: 2026-12-31
organs:
  Members: {count: 400, turnout: 0.25}
  Board:   {seats: 9, term: 3 years}
clauses:
  N1: Members elect Board from the nominations, with 30 days notice
  N2: 25 Members together nominate for Board, until 30 days before Members
