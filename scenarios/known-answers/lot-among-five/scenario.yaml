scenario: A lot among five
about:    How often does each of five equally eligible people preside if the chair is drawn by lot?
from:     2000-01-01
until:    2000-12-31
step:     month
bodies:
  Assembly: {seats: 5, rank: 0.5, source: declared}
  Chair:    {seats: 1, rank: 1, pool: [Assembly], closed: yes, source: declared}
people:
  First:  {holds: [Assembly], source: declared}
  Second: {holds: [Assembly], source: declared}
  Third:  {holds: [Assembly], source: declared}
  Fourth: {holds: [Assembly], source: declared}
  Fifth:  {holds: [Assembly], source: declared}
contenders: {people: [First, Second, Third, Fourth, Fifth], source: declared}
behaviour:
  - there are no alliances
clauses:
  1: Chair is drawn by lot [declared]
  2: Assembly is drawn by lot [declared]
outcomes:
  presides(X): X sits in Chair [declared]
notes:
  - A known answer, not a case. See README.md.
