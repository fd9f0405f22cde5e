scenario: a quorum of the members
from: 2026-01-01
until: 2026-12-31
organs:
  Members:        {count: 400, turnout: 0.25}
  Annual Meeting: {of: [Members], meets: yearly}
  Board:          {seats: 9, term: 3 years}
clauses:
  Q1: Annual Meeting elects Board by majority
  Q2: Members need 10% of Members
