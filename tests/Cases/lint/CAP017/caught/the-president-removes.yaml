scenario: the president removes
from: 2026-01-01
until: 2026-12-31
bodies:
  Members:   {count: 200, turnout: 0.2, meets: yearly}
  Board:     {seats: 5, term: 3 years}
  President: {office of: Board}
clauses:
  1: Members elect Board by majority
  2: President fills vacancies of Board
  3: President dismisses Board
