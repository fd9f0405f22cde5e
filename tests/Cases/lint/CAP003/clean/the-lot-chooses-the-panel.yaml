scenario: the lot chooses the panel
from: 2026-01-01
until: 2026-12-31
organs:
  Members: {count: 400, turnout: 0.25, meets: yearly}
  Board:   {seats: 9, term: 3 years}
  Panel:   {seats: 3, term: 1 year}
clauses:
  P1: Members elect Board by majority
  P2: Panel is drawn by lot, from Members
  P3: Panel expels Members
