# A board that fills its own seats. Change a name, a number or a clause, then:
#   apparat check FOLDER      lists every mistake and how to fix it
#   apparat run FOLDER        simulates it many times
#   apparat tell FOLDER       tells the story of one run
#   apparat explain FOLDER    answers the question at the end of this file
# For all sentences that you can use: apparat words

scenario: A foundation whose trustees choose their own successors
about:    Can a chair who proposes the candidates gain control of a board that nobody else elects?
from:     2020-01-01
until:    2025-12-31
step:     month

# The bodies and offices. "office of" is the office that leads a body; its holder is also a member of that body.
bodies:
  Board:    {seats: 7, each: Trustee, meets: quarterly, term: 36 months, rank: 2, turnover: "0.005..0.02 [declared]", source: declared}
  Chair:    {office of: Board, term: until next Board, source: declared}
  Director: {seats: 1, rank: 1, pool: [Board], source: declared}

# The people. "Other eligible people" have no names but can be chosen too.
people:
  Ada:   {holds: [Board, Chair], source: declared}
  Basil: {holds: [Board], source: declared}
  Celia: {holds: [Board], source: declared}
contenders:            {people: [Ada, Basil, Celia], source: declared}
other eligible people: {number: 80, called: an outsider, source: declared}

# What they are like. Where nobody knows a value, write a range: each run draws its own value from it.
issues:
  Spending: 0 [declared]
traits:
  faction leaders:
    prestige:   {base: "0.2..0.8", source: declared}
    competence: {base: "normal(0, 0.3)", source: declared}
    Spending:   {base: "-0.8..0.8", source: declared}
  other eligible people:
    prestige:   {base: "0.05..0.3", source: declared}
    competence: {base: "normal(0, 0.3)", source: declared}
    Spending:   {base: "-0.8..0.8", source: declared}

# The rules, one sentence for each clause. In brackets is the source: a key of sources.bib, or "declared" if it is your own choice.
# "followed" says how often a rule is really followed; "says" has the words of the document.
clauses:
  1.1: {means: "Board coopts Board by majority, from the slate of Chair", slate followed: 0.3..0.9, says: "The trustees shall fill any place on the board from names put forward by the chair.", source: declared}
  1.2: Board elects Chair by majority, from Board [declared]
  1.3: Board dismisses any Trustee by two thirds [declared]
  2.1: Chair sets the agenda of Board [declared]
  2.2: Board appoints Director [declared]
  2.3: Board decides policy by majority [declared]

# The outcomes to count. X is each contender in turn.
outcomes:
  rules(X):  X sits in Board and no other living contender does [declared]
  leaves(X): X does not sit in Board [declared]
measures:
  - patronage of each contender in Board

# The question, and the causes that could explain the answer.
question:
  text:          How far does the office of chair explain who ultimately controls the board?
  office:        Chair
  holder:        Ada
  decisive body: Board
  prize:         Board
  main outcome:  rules
  fall:          leaves
factors:
  The chair's slate:       {kind: rules, strike: 1.1/slate, office: yes}
  The chair's agenda:      {kind: rules, strike: 2.1, office: yes}
  Qualities of the holder: {kind: people, without: Ada has median qualities, or: Ada has another contender's qualities}
  Alliances:               {kind: people, without: there are no alliances}
notes:
  - All numbers here are assumed ranges. Replace them with what you know, and give a source for each.
