scenario: A board of six that copies itself
about:    If every vacancy is filled by the choice of one member drawn by lot, which camp ends up with the board?
from:     2000-01-01
until:    2079-12-31
step:     month
bodies:
  Board:  {seats: 6, rank: 1, turnover: "0.03 [declared]", source: declared}
  Teller: {office of: Board, term: 1 month, pool: [Board], closed: yes, source: declared}
people:
  Red:           {source: declared}
  Blue:          {source: declared}
  First member:  {holds: [Board], source: declared}
  Second member: {holds: [Board], source: declared}
  Third member:  {holds: [Board], source: declared}
  Fourth member: {holds: [Board], source: declared}
  Fifth member:  {holds: [Board], source: declared}
  Sixth member:  {holds: [Board], source: declared}
contenders:            {people: [Red, Blue], source: declared}
other eligible people: {number: 6000, called: an outsider, source: declared}
loyalties:
  - {from: First member, to: Red, strength: 1, source: declared}
  - {from: Second member, to: Red, strength: 1, source: declared}
  - {from: Third member, to: Blue, strength: 1, source: declared}
  - {from: Fourth member, to: Blue, strength: 1, source: declared}
  - {from: Fifth member, to: Blue, strength: 1, source: declared}
  - {from: Sixth member, to: Blue, strength: 1, source: declared}
behaviour:
  - those placed owe their patron
  - there are no alliances
priors:
  l0:  1 [declared]
  nu:  0 [declared]
  tau: 1 [declared]
clauses:
  1: Teller appoints Board [declared]
  2: Teller is drawn by lot [declared]
outcomes:
  sits(X): X sits in Board [declared]
measures:
  - patronage of each contender in Board
notes:
  - A known answer, not a case. See README.md.
