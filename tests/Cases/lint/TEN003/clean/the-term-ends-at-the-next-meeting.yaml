scenario: the term ends at the next meeting
from: 2026-01-01
until: 2026-12-31
organs:
  Members: {count: 400, turnout: 0.25, meets: yearly}
  Board:   {seats: 9, term: until next Members}
clauses:
  T1: Members elect Board by majority
  T2: Board fills vacancies of Board for the rest of the term, at most 2 at a time
