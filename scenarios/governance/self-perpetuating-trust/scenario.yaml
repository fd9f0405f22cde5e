scenario: A charity whose trustees are its only members
about:    Nobody outside chooses the trustees. Can a chair who proposes the candidates gain control of the board?
from:     2020-01-01
until:    2028-12-31
step:     month
sources:  sources.bib

# The model leaves numbers in brackets for each charity to fill: nine trustees of three to twelve, terms of three years.
bodies:
  Board:           {seats: 9, most: 12, each: Trustee, meets: quarterly, term: 36 months, rank: 2, turnover: "0.004..0.015 [declared]", source: [cio-foundation, declared]}
  Chair:           {office of: Board, term: until next Board, source: cio-foundation}
  Chief Executive: {seats: 1, rank: 1, term: at pleasure, turnover: "0.01..0.03 [declared]", source: [practice, declared]}
other eligible people: {number: 150, called: a person of the neighbourhood, source: declared}
issues:
  Spending now or later: 0 [declared]
people:
  First trustee:  {holds: [Board, Chair], source: declared}
  Second trustee: {holds: [Board], source: declared}
  Third trustee:  {holds: [Board], source: declared}
contenders: {people: [First trustee, Second trustee, Third trustee], source: declared}
traits:
  faction leaders:
    prestige:              {base: "0.2..0.8", source: declared}
    competence:            {base: "normal(0, 0.3)", source: declared}
    Spending now or later: {base: "-0.8..0.8", source: declared}
  other eligible people:
    prestige:              {base: "0.05..0.3", source: declared}
    competence:            {base: "normal(0, 0.3)", source: declared}
    Spending now or later: {base: "-0.8..0.8", source: declared}

clauses:
  9(1):               {means: Board decides policy by majority, gist: The charity trustees manage the affairs of the CIO., source: cio-foundation}
  9(3):               {gist: "There must be at least three trustees and no more than twelve.", aside: "the number of seats, stated under organs", source: cio-foundation}
  10(1):              {means: "Board coopts Board by majority, from the slate of Chair", slate followed: 0.2..0.8, gist: "Apart from the first trustees, every trustee is appointed for three years by a resolution passed at a properly convened meeting of the trustees.", source: [cio-foundation, practice]}
  10(2):              {gist: In choosing they must have regard to the skills and experience the charity needs., aside: "advice, and nobody who judges it", source: cio-foundation}
  12(1)(b):           {means: a Trustee absent from 2 meetings in a row leaves Board, gist: "A trustee ceases to hold office if absent without leave from all meetings within six months and the trustees so resolve.", source: cio-foundation}
  12(3):              {means: "each Trustee serves at most 3 consecutive terms, then waits 1 year", gist: After three consecutive terms a trustee may be appointed again only after a year., source: cio-foundation}
  14(1):              {gist: The trustees may delegate any of their powers to a committee with at least one trustee., aside: no committee is told here, source: cio-foundation}
  15(1):              {means: 1 Board calls a meeting of Board, gist: Any trustee may call a meeting., source: cio-foundation}
  15(2):              {means: ["Board elects Chair by majority, from Board", Chair serves at the pleasure of Board], gist: The trustees may appoint one of their number to chair and may at any time revoke it., source: cio-foundation}
  15(3)(a):           {means: Board needs one third of Board, gist: "A quorum is two trustees or the number nearest to one third of them, whichever is greater.", source: cio-foundation}
  15(3)(c):           {means: "Chair breaks ties in Board, besides voting", gist: Where votes are equal the chair has a second or casting vote., source: cio-foundation}
  16(1):              {gist: The members of the CIO are its trustees for the time being; nobody else can be a member., aside: "one body under two names, told once", source: cio-foundation}
  28(1):              {means: Board amends these by-laws by three quarters, gist: The constitution is amended by a resolution in writing of all members or by three quarters of the votes cast at a general meeting., source: cio-foundation}
  28(2):              {gist: "To change the objects, what happens on winding up, or benefits to trustees, the Commission must consent beforehand.", aside: a key held outside; it does not touch who is a trustee, source: cio-foundation}
  practice.agenda:    {means: Chair sets the agenda of Board, followed: 0.3..0.9, source: practice}
  practice.executive: {means: [Board appoints Chief Executive, Board dismisses Chief Executive by majority], source: practice}

outcomes:
  rules(X):    X sits in Board and no other living contender does [declared]
  presides(X): X sits in Chair [declared]
  leaves(X):   X does not sit in Board [declared]
measures:
  - patronage of each contender in Board
question:
  text:          How far does the chair of a charity that nobody else elects explain who is left on its board?
  office:        Chair
  holder:        First trustee
  decisive body: Board
  prize:         Board
  main outcome:  rules
  fall:          leaves
  scope:
    - The clauses are a published model; the people are invented.
    - It ends after nine years, with the last month in which the first trustees may still sit under 12(3).
factors:
  The chair's list:        {kind: rules, strike: 10(1)/slate, office: yes}
  The chair's agenda:      {kind: rules, strike: practice.agenda, office: yes}
  Qualities of the holder: {kind: people, without: First trustee has median qualities, or: First trustee has another contender's qualities}
  Alliances:               {kind: people, without: there are no alliances}
notes:
  - All numbers but those of the model are assumed ranges.
