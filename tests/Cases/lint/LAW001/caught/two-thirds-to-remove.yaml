scenario: an English company
from: 2026-01-01
until: 2026-12-31
under: england-guarantee
bodies:
  Members: {count: 400, turnout: 0.25}
  Board:   {seats: 9, term: 3 years, each: Director}
clauses:
  A1: Members elect Board by majority
  A2: Members dismiss any Director by two thirds
