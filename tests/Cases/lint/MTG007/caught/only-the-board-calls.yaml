scenario: only the board calls
from: 2026-01-01
until: 2026-12-31
organs:
  Members:        {count: 200, turnout: 0.2}
  Annual Meeting: {of: [Members], meets: yearly}
  Board:          {seats: 5, term: 3 years}
clauses:
  R1: Annual Meeting elects Board by majority
  R2: Annual Meeting dismisses Board by two thirds
  R3: Board convenes Annual Meeting, at most 15 months apart
