scenario: no cap on vacancies
from: 2026-01-01
until: 2026-12-31
organs:
  Members:        {count: 400, turnout: 0.25}
  Annual Meeting: {of: [Members], meets: yearly}
  Board:          {seats: 9, term: 3 years}
clauses:
  B1: Members elect Board by majority
  B2: Board fills vacancies of Board for the rest of the term
