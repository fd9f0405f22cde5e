scenario: three quarters of all at an annual meeting
from: 2026-01-01
until: 2026-12-31
organs:
  Members:        {count: 400, turnout: 0.25}
  Annual Meeting: {of: [Members], meets: yearly}
  Board:          {seats: 9, term: 3 years}
clauses:
  U1: Annual Meeting elects Board by majority
  U2: Annual Meeting amends these by-laws by three quarters of all members
