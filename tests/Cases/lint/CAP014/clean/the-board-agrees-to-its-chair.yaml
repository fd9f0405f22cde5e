scenario: the board agrees to its chair
from: 2026-01-01
until: 2026-12-31
organs:
  Voters: {count: 900, turnout: 0.3, meets: yearly}
  Board:  {seats: 7, term: until next Voters}
  Chair:  {office of: Board, term: 1 year}
clauses:
  V1: Voters elect Board by majority
  V2: Voters elect Chair by majority, with the consent of Board
