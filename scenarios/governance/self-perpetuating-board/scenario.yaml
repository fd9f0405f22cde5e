scenario: A foundation whose trustees choose their own successors
about:    Can a chair who proposes the names gain control of a board that nobody else elects?
from:     2020-01-01
until:    2029-12-31
step:     month
bodies:
  Board:    {seats: 9, each: Trustee, meets: quarterly, term: 36 months, rank: 2, turnover: "0.005..0.02 [declared]", source: declared}
  Chair:    {office of: Board, term: until next Board, source: declared}
  Director: {seats: 1, rank: 1, pool: [Board], source: declared}
other eligible people: {number: 120, called: an outsider, source: declared}
issues:
  Spending: 0 [declared]
people:
  First trustee:  {holds: [Board, Chair], source: declared}
  Second trustee: {holds: [Board], source: declared}
  Third trustee:  {holds: [Board], source: declared}
contenders: {people: [First trustee, Second trustee, Third trustee], source: declared}
traits:
  faction leaders:
    prestige:   {base: "0.2..0.8", source: declared}
    competence: {base: "normal(0, 0.3)", source: declared}
    Spending:   {base: "-0.8..0.8", source: declared}
  other eligible people:
    prestige:   {base: "0.05..0.3", source: declared}
    competence: {base: "normal(0, 0.3)", source: declared}
    Spending:   {base: "-0.8..0.8", source: declared}
clauses:
  B1: {means: "Board coopts Board by majority, from the slate of Chair", slate followed: 0.3..0.9, says: "The trustees shall fill any place on the board by co-option, from names put forward by the chair.", source: declared}
  B2: Board elects Chair by majority, from Board [declared]
  B3: Board dismisses any Trustee by two thirds [declared]
  B4: Chair sets the agenda of Board [declared]
  B5: Board appoints Director [declared]
  B6: Board decides policy by majority [declared]
outcomes:
  rules(X):    X sits in Board and no other living contender does [declared]
  presides(X): X sits in Chair [declared]
  leaves(X):   X does not sit in Board [declared]
measures:
  - patronage of each contender in Board
question:
  text:          How far does the chair explain who ends up controlling the board?
  office:        Chair
  holder:        First trustee
  decisive body: Board
  prize:         Board
  main outcome:  rules
  fall:          leaves
  scope:         [These rules are invented and describe no real foundation.]
factors:
  The chair's list:        {kind: rules, strike: B1/slate, office: yes}
  The chair's agenda:      {kind: rules, strike: B4, office: yes}
  Qualities of the holder: {kind: people, without: First trustee has median qualities, or: First trustee has another contender's qualities}
  Alliances:               {kind: people, without: there are no alliances}
notes:
  - All numbers here are assumed ranges, chosen to show the mechanism and not to match any case.
