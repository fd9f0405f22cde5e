scenario: director alone informs the board
from: 2026-01-01
until: 2026-12-31
organs:
  Members:  {count: 400, turnout: 0.25}
  Board:    {seats: 9, term: 3 years}
  Director: {seats: 1, term: 4 years}
clauses:
  I1: Members elect Board by majority
  I2: Board elects Director by majority
  I3: Director controls the files of Board
