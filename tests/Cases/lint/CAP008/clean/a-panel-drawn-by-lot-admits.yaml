scenario: a panel drawn by lot admits
from: 2026-01-01
until: 2026-12-31
organs:
  Members:            {count: 400, turnout: 0.25}
  Board:              {seats: 9, term: 3 years}
  Admissions Panel:   {seats: 5, term: 1 year}
clauses:
  M1: Admissions Panel admits Members by majority
  M2: Members of at least 90 days vote
  M3: Members elect Board by majority
  M4: Admissions Panel is drawn by lot, from Members
