# An association whose members elect a council. Change a name, a number or a clause, then:
#   apparat check FOLDER      lists every mistake and how to fix it
#   apparat run FOLDER        simulates it many times
#   apparat tell FOLDER       tells the story of one run
#   apparat explain FOLDER    answers the question at the end of this file
# For all sentences that you can use: apparat words

scenario: An association whose council proposes its own successors
about:    Members elect the council from a slate. How far does the person who draws it up choose the council?
from:     2020-01-01
until:    2027-12-31
step:     month

# The bodies and offices. The delegates of the assembly come from the chapters, and each chapter's secretary leads them.
bodies:
  Chapter Secretaries: {seats: 12, leads branches: yes, rank: 0.25, pool: [Chapter Secretaries], turnover: "0.005..0.02 [declared]", source: declared}
  Assembly:            {counted: yes, seats: 120, meets: yearly, source: declared}
  Council:             {seats: 9, each: Councillor, meets: every 2 months, term: until next Assembly, rank: 1, source: declared}
  President:           {office of: Council, term: until next Assembly, source: declared}

# The people. "Other eligible people" have no names but can be chosen too.
people:
  Ada:   {holds: [Council, President], source: declared}
  Basil: {holds: [Council], source: declared}
  Celia: {holds: [Council], source: declared}
contenders:            {people: [Ada, Basil, Celia], source: declared}
other eligible people: {number: 150, called: a member, source: declared}
branches:              {number: 12, called: Chapter, members: 80, leanings: {Ada: 0.1..0.4, Basil: 0.1..0.4, Celia: 0.1..0.4}, source: declared}

# What they are like. Where nobody knows a value, write a range: each run draws its own value from it.
issues:
  Fees: 0 [declared]
traits:
  faction leaders:
    prestige:   {base: "0.2..0.8", source: declared}
    competence: {base: "normal(0, 0.3)", source: declared}
    Fees:       {base: "-0.8..0.8", source: declared}
  other eligible people:
    prestige:   {base: "0.05..0.3", source: declared}
    competence: {base: "normal(0, 0.3)", source: declared}
    Fees:       {base: "-0.8..0.8", source: declared}

# The rules, one sentence for each clause. In brackets is the source: a key of sources.bib, or "declared" if it is your own choice.
# "followed" says how often a rule is really followed; "says" has the words of the document.
clauses:
  3.1: each branch elects Chapter Secretaries [declared]
  3.2: {means: Chapter Secretaries choose Assembly by delegation, followed: 0.3..0.7, source: declared}
  4.1: {means: "Assembly elects Council from the slate of President, in secret", slate followed: 0.3..0.9, says: "The assembly elects the council by secret ballot from the nominations of the president.", source: declared}
  4.2: Council elects President by majority, from Council [declared]
  4.3: President serves at the pleasure of Council [declared]
  5.1: President sets the agenda of Council [declared]
  5.2: Council decides policy by majority [declared]

# The outcomes to count. X is each contender in turn.
outcomes:
  rules(X):  X sits in Council and no other living contender does [declared]
  leaves(X): X does not sit in Council [declared]
measures:
  - patronage of each contender in Council

# The question, and the causes that could explain the answer.
question:
  text:          How far does the presidency explain who is left on the council?
  office:        President
  holder:        Ada
  decisive body: Council
  prize:         Council
  main outcome:  rules
  fall:          leaves
factors:
  The slate:               {kind: rules, strike: 4.1/slate, office: yes}
  The agenda:              {kind: rules, strike: 5.1, office: yes}
  Control of delegates:    {kind: rules, strike: 3.2}
  Qualities of the holder: {kind: people, without: Ada has median qualities, or: Ada has another contender's qualities}
  Alliances:               {kind: people, without: there are no alliances}
notes:
  - All numbers here are assumed ranges. Replace them with what you know, and give a source for each.
