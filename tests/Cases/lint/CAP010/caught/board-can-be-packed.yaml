scenario: board can be packed
from: 2026-01-01
until: 2026-12-31
organs:
  Members:        {count: 400, turnout: 0.25}
  Annual Meeting: {of: [Members], meets: yearly}
  Board:          {seats: 9, term: 3 years}
clauses:
  S1: Members elect Board by majority
  S2: one third of Board retires at each Annual Meeting
  S3: Members enlarge Board by majority
