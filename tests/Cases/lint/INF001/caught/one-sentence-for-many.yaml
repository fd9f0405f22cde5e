scenario: one sentence for many
from: 2026-01-01
until: 2026-12-31
organs:
  Members:   {count: 400, turnout: 0.25}
  Secretary: {seats: 1, term: 2 years}
  Managers:  {seats: 20, term: 2 years}
  Clerks:    {seats: 30, term: 2 years}
clauses:
  F1: Members elect Secretary by majority
  F2: Secretary appoints Managers, Clerks
  F3: Secretary controls the files of Managers, Clerks
