scenario: Bodies inside one another
from: 2020-01-01
until: 2020-12-31
organs:
  Board:     {of: [Committee, Council], source: declared}
  Committee: {of: [Council], source: declared}
  Council:   {of: Board, source: declared}
  Chair:     {office of: Chair, source: declared}
  Speaker:   {office of: Senate, source: declared}
  Plenum:    {office of: Treasury, of: [Treasury], source: declared}
  Treasury:  {seats: 3, source: declared}
clauses:
  1: Chair elects Treasury [declared]
