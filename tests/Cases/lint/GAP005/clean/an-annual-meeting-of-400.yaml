scenario: an annual meeting of 400
from: 2026-01-01
until: 2026-12-31
organs:
  Members:        {count: 400, turnout: 0.25}
  Annual Meeting: {of: [Members], meets: yearly}
  Board:          {seats: 9, term: 3 years}
clauses:
  D1: Annual Meeting elects Board by majority
