scenario: a secretary whom the board appoints
from: 2026-01-01
until: 2026-12-31
organs:
  Members:   {count: 400, turnout: 0.25, meets: yearly}
  Board:     {seats: 9, term: until next Members}
  Secretary: {seats: 1, term: at pleasure}
clauses:
  A1: Members elect Board by majority
  A2: Board appoints Secretary
  A3: Secretary convenes Members
