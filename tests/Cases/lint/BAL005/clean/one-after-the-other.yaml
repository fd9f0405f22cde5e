scenario: one after the other
from: 2026-01-01
until: 2026-12-31
organs:
  Members: {count: 400, turnout: 0.25}
  Board:   {seats: 9, term: 3 years}
  Chair:   {office of: Board, term: 3 years}
  Deputy:  {office of: Board, term: 3 years}
clauses:
  E1: Members elect Board by majority
  E2: Board elects Chair by majority
  E3: Board elects Deputy by majority
  E4: Chair must have held Deputy
  E5: Chair may not hold Deputy
