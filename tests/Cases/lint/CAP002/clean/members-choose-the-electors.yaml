scenario: members choose the electors
from: 2026-01-01
until: 2026-12-31
organs:
  Members:     {count: 5000, turnout: 0.5}
  Congress:    {seats: 60, meets: yearly, counted: yes}
  Committee:   {seats: 15, term: until next Congress}
  Secretariat: {seats: 3, term: until next Committee}
clauses:
  C2: Members elect Congress by majority
  C3: Congress elects Committee by majority, in secret
  C4: Committee elects Secretariat by majority
