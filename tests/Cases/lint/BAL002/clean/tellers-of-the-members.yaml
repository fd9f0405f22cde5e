scenario: tellers of the members
from: 2026-01-01
until: 2026-12-31
organs:
  Members: {count: 400, turnout: 0.25}
  Board:   {seats: 9, term: 3 years}
  Tellers: {seats: 3, term: 1 year}
clauses:
  T1: Members elect Board, Tellers by majority
  T2: Tellers count the votes for Board
