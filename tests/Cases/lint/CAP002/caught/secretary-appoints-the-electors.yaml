scenario: secretary appoints the electors
from: 2026-01-01
until: 2026-12-31
organs:
  Members:     {count: 5000, turnout: 0.5}
  Secretaries: {seats: 12, term: 2 years}
  Congress:    {seats: 60, meets: yearly, counted: yes}
  Committee:   {seats: 15, term: until next Congress}
  Secretariat: {seats: 3, term: until next Committee}
clauses:
  C1: {means: Secretariat appoints Secretaries, share: 0.5..0.9, otherwise: Members elect Secretaries}
  C2: {means: Secretaries choose Congress by delegation, share: 0.7..0.9, otherwise: Members elect Congress}
  C3: {means: Congress elects Committee from the slate of Secretariat, slate share: 0.3..0.7}
  C4: Committee elects Secretariat by majority
