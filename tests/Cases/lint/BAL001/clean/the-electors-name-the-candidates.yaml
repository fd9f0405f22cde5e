scenario: the electors name the candidates
from: 2026-01-01
until: 2026-12-31
organs:
  Members: {count: 400, turnout: 0.25}
  Board:   {seats: 9, term: 3 years}
clauses:
  N1: Members nominate for Board
  N2: Members elect Board from the nominations
