scenario: members call a meeting of their own
from: 2026-01-01
until: 2026-12-31
organs:
  Members:        {count: 400, turnout: 0.25}
  Annual Meeting: {of: [Members], meets: yearly}
  Board:          {seats: 9, term: 3 years}
clauses:
  C1: Annual Meeting elects Board by majority
  C2: Board must call Annual Meeting
  C3: 10% of Members call a meeting of Members, if Board does not within 30 days
