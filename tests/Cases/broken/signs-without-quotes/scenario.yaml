scenario: Signs that need quotes
from: 2020-01-01
until: 2020-12-31
organs:
  Board: {seats: 5, source: declared}
clauses:
  1: {means: Board coopts Board, says: Under rule 5: the board fills its seats}
