scenario: Majorities of majorities
about:    How does a small lead at the bottom grow through two layers of majority votes?
from:     2000-01-01
until:    2000-06-30
step:     month
bodies:
  Members:     {seats: 60, source: declared}
  Cell One:    {seats: 3, rank: 0.25, pool: [Members], closed: yes, source: declared}
  Cell Two:    {seats: 3, rank: 0.25, pool: [Members], closed: yes, source: declared}
  Cell Three:  {seats: 3, rank: 0.25, pool: [Members], closed: yes, source: declared}
  Elder One:   {seats: 1, rank: 0.5, pool: [Cell One], closed: yes, source: declared}
  Elder Two:   {seats: 1, rank: 0.5, pool: [Cell Two], closed: yes, source: declared}
  Elder Three: {seats: 1, rank: 0.5, pool: [Cell Three], closed: yes, source: declared}
  Elders:      {of: [Elder One, Elder Two, Elder Three], meets: quarterly, source: declared}
  Chair:       {seats: 1, rank: 1, pool: [Elder One, Elder Two, Elder Three], closed: yes, source: declared}
  Red House:   {seats: 1, rank: 0.1, source: declared}
  Blue House:  {seats: 1, rank: 0.1, source: declared}
people:
  Red:  {holds: [Red House], source: declared}
  Blue: {holds: [Blue House], source: declared}
contenders:            {people: [Red, Blue], source: declared}
other eligible people: {number: 200, called: a member, source: declared}
behaviour:
  - those placed owe their patron
  - voters favour the clients of those they follow
  - there are no alliances
priors:
  l0:    1 [declared]
  b_loy: 60 [declared]
  delta: 0 [declared]
clauses:
  1:  {means: Red House appoints Cell One, followed: 0.6, otherwise: Blue House appoints Cell One, source: declared}
  2:  {means: Red House appoints Cell Two, followed: 0.6, otherwise: Blue House appoints Cell Two, source: declared}
  3:  {means: Red House appoints Cell Three, followed: 0.6, otherwise: Blue House appoints Cell Three, source: declared}
  4:  Cell One elects Elder One by majority [declared]
  5:  Cell Two elects Elder Two by majority [declared]
  6:  Cell Three elects Elder Three by majority [declared]
  7:  Elders elect Chair by majority [declared]
  8:  Cell One may not be held together with Cell Two [declared]
  9:  Cell One may not be held together with Cell Three [declared]
  10: Cell Two may not be held together with Cell Three [declared]
  11: Members are drawn by lot [declared]
outcomes:
  presides(X): X sits in Chair [declared]
measures:
  - patronage of each contender in Cell One
  - patronage of each contender in Elder One
  - patronage of each contender in Chair
notes:
  - A known answer, not a case. See README.md.
