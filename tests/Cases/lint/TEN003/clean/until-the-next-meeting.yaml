scenario: until the next meeting
from: 2026-01-01
until: 2026-12-31
organs:
  Members:        {count: 400, turnout: 0.25}
  Annual Meeting: {of: [Members], meets: yearly}
  Board:          {seats: 9, term: 3 years}
clauses:
  T1: Members elect Board by majority
  T2: Board fills vacancies of Board until next Annual Meeting, at most 2 at a time
