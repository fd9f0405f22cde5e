scenario: A club whose secretary mistyped
from: 2020-01-01
until: 2020-12-31
organs:
  Members:    {count: 40..60, source: declared}
  Board:      {seats: 5, source: declared}
  Chair:      {office of: Board, source: declared}
clauses:
  1: Board anoints Chair by majority [declared]
  2: Members elect Boord by majority [declared]
  3: Board elects Chair by two thrids [declared]
  4: Board dismisses Chair for good reasons [declared]
  5: The Chair sets the agenda of
  6: Chair, in secret, sets the agenda of Board [declared]
