scenario: The college of cardinals, who elect the pope who chose them
about:    Does a pope's right to create the cardinals keep the papacy in the hands of his own camp?
from:     1963-07-01
until:    1993-06-30
step:     month
sources:  sources.bib

# The college at the size that Paul VI set as its ceiling; the real one had 82 members in June 1963 and grew to it (data/training_paul_vi_electorate.csv).
bodies:
  College of Cardinals:
    seats:    120
    each:     Cardinal
    rank:     0.5
    turnover: "0.004..0.01 [declared]"
    source:   [romanopontifici1975, ingravescentem1970]
  Pope:
    seats:                 1
    rank:                  1
    pool:                  [College of Cardinals]
    closed:                yes
    turnover:              "0.005..0.012 [declared]"
    faction leaders leave: yes
    source:                [canonlaw1983, universi1996]

issues:
  Doctrine and discipline: 0 [declared]

# Two camps, represented by their leaders: no real person is meant. A leader stands for his camp and outlives his own term.
people:
  The pope's camp: {holds: [Pope], source: declared}
  The other camp:  {source: declared}
contenders:            {people: [The pope's camp, The other camp], source: declared}
other eligible people: {number: 1200, called: a cardinal, source: declared}
branches:
  number:    1
  called:    the Church
  members:   120
  leanings:  {The pope's camp: 0.2..0.5, The other camp: 0.2..0.5}
  loyalties: 0.2..0.8
  source:    declared
traits:
  faction leaders:
    prestige:                {base: 0.2..0.6, source: declared}
    competence:              {base: "normal(0, 0.3)", source: declared}
    Doctrine and discipline: {base: "-0.8..0.8", source: declared}
  other eligible people:
    prestige:                {base: 0.05..0.3, source: declared}
    competence:              {base: "normal(0, 0.3)", source: declared}
    Doctrine and discipline: {base: "-0.8..0.8", source: declared}

# What binds a cardinal to his camp is conviction more than gratitude: it does not fade, and is nearly whole from the start.
behaviour:
  without: [ties fade]
priors:
  l0: 0.8..1 [declared]

clauses:
  CIC.351:   {means: Pope appoints College of Cardinals, otherwise: College of Cardinals is drawn by lot, gist: The Roman Pontiff freely selects those who are raised to the cardinalate; a decree published before the college makes them cardinals., source: canonlaw1983}
  CIC.349:   {gist: The cardinals form a special college which provides for the election of the Roman Pontiff., aside: "what the college is for; UDG.62 says how it elects", source: canonlaw1983}
  CIC.332.2: {gist: "If the pope resigns, the resignation must be made freely and be shown; nobody need accept it.", aside: told as the turnover of the see, source: canonlaw1983}
  UDG.33.1:  {gist: Only cardinals who are not yet eighty on the day before the see falls vacant elect., aside: "reaching eighty is modelled as turnover of the college, together with death", source: [universi1996, ingravescentem1970]}
  UDG.33.2:  {gist: The electors shall not be more than 120., aside: "the size of the college, stated under organs; popes have exceeded it", source: [universi1996, romanopontifici1975]}
  UDG.62:    {means: "College of Cardinals elects Pope by two thirds, from College of Cardinals, in secret", gist: "Two thirds of the votes of the electors present are needed, under secrecy; any baptised man may be elected, and since 1378 it was always a cardinal.", source: [universi1996, mutationes2007]}
  UDG.75:    {gist: "After about thirty-three ballots only the two with the most votes stand, and two thirds are still needed; from 1996 to 2007 an absolute majority was enough.", aside: the way out of a deadlock; an election is played until somebody is chosen, source: [universi1996, mutationes2007]}
  UDG.1:     {gist: While the see is vacant the college has no power over what belongs to the pope., aside: there is no meeting of the college that could judge a pope, source: universi1996}

outcomes:
  keeps_the_see(X): X or a follower of X sits in Pope [declared]
measures:
  - patronage of each contender in College of Cardinals

question:
  text:          Does a pope's right to create the cardinals keep the papacy in the hands of his own camp?
  office:        Pope
  holder:        The pope's camp
  decisive body: College of Cardinals
  prize:         Pope
  main outcome:  keeps_the_see
  scope:
    - No real pope or cardinal is simulated. Two camps stand for any two; a leader stands for his camp and does not die with his term.
    - What happened in any one conclave is not asked and not explained here.

factors:
  The creation of cardinals: {kind: rules, strike: CIC.351, office: yes}
  The leaders' qualities:    {kind: people, without: The pope's camp has median qualities, or: The pope's camp has another contender's qualities}

notes:
  - Cardinals are for life and vote until eighty; nobody can dismiss a pope. So the right to create cardinals cannot save a pope, only shape who follows him.
  - Turnover of the college is one assumed range for death and for the eightieth birthday together; it is not fitted to the record.
