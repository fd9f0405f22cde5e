scenario: A high quorum
from:     2026-01-01
until:    2026-12-31
bodies:
  Members: {count: 400, turnout: 0.25, meets: yearly}
  Board:   {seats: 9, term: 3 years}
clauses:
  B1: Members elect Board by majority
  B2: Members amend these by-laws by two thirds
  B3: Members dissolve the organisation by majority, with a quorum of one half
