# A party with a secretariat that appoints those who send the delegates. Change a name, a number or a clause, then:
#   apparat check FOLDER      lists every mistake and how to fix it
#   apparat run FOLDER        simulates it many times
#   apparat tell FOLDER       tells the story of one run
#   apparat explain FOLDER    answers the question at the end of this file
# For all sentences that you can use: apparat words

scenario: A party whose secretariat appoints its local leaders
about:    How far can a secretary who appoints local leaders choose the congress that elects the secretary?
from:     2020-01-01
until:    2027-12-31
step:     month

# The bodies and offices. The delegates of the congress come from the districts, and each district's leader leads them.
bodies:
  District Leaders:  {seats: 20, leads branches: yes, rank: 0.25, pool: [District Leaders], turnover: "0.005..0.02 [declared]", source: declared}
  Congress:          {counted: yes, seats: 200, meets: yearly, source: declared}
  Committee:         {seats: 21, meets: every 2 months, term: until next Congress, rank: 0.5, pool: [District Leaders], source: declared}
  Executive:         {seats: 5, term: until next Committee, rank: 1, pool: [Committee], closed: yes, source: declared}
  Secretariat:       {seats: 3, term: until next Committee, rank: 0.75, pool: [Committee], closed: yes, source: declared}
  General Secretary: {office of: Secretariat, term: until next Committee, pool: [Secretariat], closed: yes, source: declared}

# The people. "Other eligible people" have no names but can be chosen too.
people:
  Ada:   {holds: [Committee, Executive, Secretariat, General Secretary], source: declared}
  Basil: {holds: [Committee, Executive], source: declared}
  Celia: {holds: [Committee, Executive], source: declared}
  Denis: {holds: [Committee, Executive], source: declared}
contenders:            {people: [Ada, Basil, Celia, Denis], source: declared}
other eligible people: {number: 250, called: a party worker, source: declared}
branches:              {number: 20, called: District, members: 500, leanings: {Ada: 0.05..0.3, Basil: 0.05..0.3, Celia: 0.05..0.3, Denis: 0.05..0.3}, source: declared}

# What they are like. Where nobody knows a value, write a range: each run draws its own value from it.
issues:
  Reform: 0 [declared]
traits:
  faction leaders:
    prestige:   {base: "0.2..0.8", source: declared}
    competence: {base: "normal(0, 0.3)", source: declared}
    Reform:     {base: "-0.8..0.8", source: declared}
  other eligible people:
    prestige:   {base: "0.05..0.3", source: declared}
    competence: {base: "normal(0, 0.3)", source: declared}
    Reform:     {base: "-0.8..0.8", source: declared}

# The rules, one sentence for each clause. In brackets is the source: a key of sources.bib, or "declared" if it is your own choice.
# "followed" says how often a rule is really followed; "otherwise" says what applies when it is not.
clauses:
  1: {means: District Leaders choose Congress by delegation, followed: 0.3..0.9, source: declared}
  2: {means: "Congress elects Committee from the slate of Secretariat, in secret", slate followed: 0.3..0.7, source: declared}
  3: Committee elects Executive, Secretariat by majority [declared]
  4: Committee elects General Secretary by majority, from Secretariat [declared]
  5: {means: Secretariat appoints District Leaders, followed: 0.2..0.6, otherwise: each branch elects District Leaders, source: declared}
  6: Secretariat dismisses District Leaders [declared]
  7: Secretariat sets the agenda of Executive [declared]
  8: Committee dismisses Executive by majority [declared]
  9: Executive decides policy by majority [declared]

# The outcomes to count. X is each contender in turn.
outcomes:
  rules(X):  X sits in Executive and no other living contender does [declared]
  leaves(X): X does not sit in Executive [declared]
measures:
  - patronage of each contender in Committee

# The question, and the causes that could explain the answer.
question:
  text:          How far does the secretariat explain who is left in the executive?
  office:        General Secretary
  holder:        Ada
  decisive body: Committee
  prize:         Executive
  main outcome:  rules
  fall:          leaves
factors:
  The power to appoint:    {kind: rules, strike: [5, 6], office: yes}
  The slate:               {kind: rules, strike: 2/slate, office: yes}
  The agenda:              {kind: rules, strike: 7, office: yes}
  Control of delegates:    {kind: rules, strike: 1}
  Qualities of the holder: {kind: people, without: Ada has median qualities, or: Ada has another contender's qualities}
  Alliances:               {kind: people, without: there are no alliances}
notes:
  - All numbers here are assumed ranges. Replace them with what you know, and give a source for each.
