scenario: substitutes fill the council
from: 2026-01-01
until: 2026-12-31
organs:
  Members:     {count: 400, turnout: 0.25}
  Council:     {seats: 21, term: 4 years}
  Substitutes: {seats: 5, term: 4 years}
  Board:       {seats: 5, term: 1 year}
clauses:
  C1: Members elect Council, Substitutes by majority
  C2: Council elects Board by majority
  C3: Substitutes step up to Council
