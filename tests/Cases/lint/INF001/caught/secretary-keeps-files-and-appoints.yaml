scenario: secretary keeps files and appoints
from: 2026-01-01
until: 2026-12-31
organs:
  Members:   {count: 400, turnout: 0.25}
  Secretary: {seats: 1, term: 2 years}
  Managers:  {seats: 20, term: 2 years}
clauses:
  F1: Members elect Secretary by majority
  F2: Secretary appoints Managers
  F3: Secretary controls the files of Managers
