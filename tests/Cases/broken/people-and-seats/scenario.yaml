scenario: Too many people on too few chairs
from: 2020-01-01
until: 2020-12-31
tables: {people: people.csv, ties: ties.csv}
organs:
  Board:   {seats: 2, source: declared}
  Chair:   {office of: Board, source: declared}
  Auditor: {seats: 1, source: declared}
people:
  Dana: {holds: [Board, Auditor], source: declared}
  Emil: {holds: Chair, source: declared}
  Emil: {holds: Board, source: declared}
contenders: [Dana, Frieda]
founders: [Dana]
clauses:
  1: Board coopts Board [declared]
  2: Board elects Chair, from Board [declared]
  3: Auditor may not be held together with Board [declared]
  4: Board elects Auditor [declared]
