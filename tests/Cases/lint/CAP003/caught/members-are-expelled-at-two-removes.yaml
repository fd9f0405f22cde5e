scenario: members are expelled at two removes
from: 2026-01-01
until: 2026-12-31
organs:
  Members:    {count: 400, turnout: 0.25, meets: yearly}
  Board:      {seats: 9, term: 3 years}
  Committee:  {seats: 5, term: 1 year}
  Panel:      {seats: 3, term: 1 year}
clauses:
  P1: Members elect Board by majority
  P2: Board appoints Committee
  P3: Committee appoints Panel
  P4: Panel expels Members
