scenario: A question about somebody else
from: 2020-01-01
until: 2020-12-31
organs:
  Members: {count: 40, source: declared}
  Board:   {seats: 3, source: declared}
  Chair:   {office of: Board, source: declared}
  Archive: {seats: 1, source: declared}
people:
  Anna: {holds: [Board], source: declared}
  Bert: {holds: [Board, Chair], source: declared}
contenders: [Bert]
clauses:
  1: Members elect Board, in secret, from the slate of Chair [declared]
  2: Board elects Chair by majority [declared]
events:
  2023-01-01: Anna dies [declared]
  2020-05-01: Clara dies [declared]
outcomes:
  rules(X): X sits in Board and no other living contender does [declared]
question:
  text: Why Anna?
  office: Chair
  holder: Anna
  decisive body: Board
  prize: Board
  headline: ruled
factors:
  The list:  {kind: rules, strike: 1/slat}
  The stars: {kind: fate, without: there are no stars}
  Nothing:   {kind: people}
  Alliances: {kind: people, without: there were no alliances}
