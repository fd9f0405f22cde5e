scenario: Said twice
scenario: Said again
from: 2020-01-01
until: 2019-01-01
organs:
  Board: {seats: 5, source: declared, seats: 7}
  Chair: {office of: Board, source: declared}
  the Board: {seats: 3, source: declared}
clauses:
  3.1: Board elects Chair [declared]
  3.10: Board dismisses Chair [declared]
  3.1: Chair appoints Board [declared]
  3/2: Chair sets the agenda of Board [declared]
