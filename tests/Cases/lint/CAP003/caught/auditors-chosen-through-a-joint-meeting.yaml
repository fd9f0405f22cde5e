scenario: auditors chosen through a joint meeting
from: 2026-01-01
until: 2026-12-31
organs:
  Members:   {count: 400, turnout: 0.25, meets: yearly}
  Directors: {seats: 5, term: 3 years}
  Managers:  {seats: 3, term: 1 year}
  Deputies:  {seats: 2, term: 1 year}
  Staff:     {of: [Managers, Deputies]}
  Auditors:  {seats: 3, term: 1 year}
clauses:
  P1: Members elect Directors by majority
  P2: Directors appoint Managers, Deputies
  P3: Staff elects Auditors by majority
  P4: Auditors may remove Directors by two thirds
