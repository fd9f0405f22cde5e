scenario: Days that are none
from: 3 April 1922
until: 1929-02-29
step: fortnight
organs:
  Congress:  {seats: {1922: 20, 1923-04-17: 30}, meets: [1923-04-17, 17.4.1924], source: declared}
  Committee: {seats: 5, term: until next Plenum, meets: fortnightly, source: declared}
  Chair:     {office of: Committee, term: a while, source: declared}
clauses:
  1: Congress elects Committee [declared]
  2: Committee elects Chair [declared]
events:
  1922-13-01: Congress has 40 seats [declared]
