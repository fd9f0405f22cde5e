scenario: an office of one seat
from: 2026-01-01
until: 2026-12-31
organs:
  Members:   {count: 400, turnout: 0.25}
  Board:     {seats: 9, term: 3 years}
  Treasurer: {seats: 1, term: 3 years}
clauses:
  O1: Members elect Board, Treasurer by majority
  O2: Board fills vacancies of Treasurer
