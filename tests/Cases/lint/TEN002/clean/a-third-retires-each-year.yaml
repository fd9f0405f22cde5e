scenario: a third retires each year
from: 2026-01-01
until: 2026-12-31
organs:
  Members:        {count: 400, turnout: 0.25}
  Annual Meeting: {of: [Members], meets: yearly}
  Board:          {seats: 9}
clauses:
  T1: Annual Meeting elects Board by majority
  T2: one third of Board retires at each Annual Meeting
