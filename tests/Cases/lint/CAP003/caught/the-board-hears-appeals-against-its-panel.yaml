scenario: the board hears appeals against its panel
from: 2026-01-01
until: 2026-12-31
organs:
  Members:    {count: 400, turnout: 0.25, meets: yearly}
  Board:      {seats: 9, term: 3 years}
  Panel:      {seats: 3, term: 1 year}
clauses:
  P1: Members elect Board by majority
  P2: Board elects Panel by majority
  P3: Panel expels Members
  P4: Board hears appeals against Panel
