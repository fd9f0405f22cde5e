scenario: told by the call of the annual meeting
from: 2026-01-01
until: 2026-12-31
organs:
  Members:        {count: 400, turnout: 0.25}
  Annual Meeting: {of: [Members], meets: yearly}
  Board:          {seats: 9, term: 3 years}
clauses:
  B1: Members elect Board by majority
  B2: Board calls Annual Meeting with 14 days notice, at most 15 months apart
  B3: 25 Members together nominate for Board, 30 days before Annual Meeting
