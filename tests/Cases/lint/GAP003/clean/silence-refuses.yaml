scenario: silence refuses
from: 2026-01-01
until: 2026-12-31
organs:
  Members:   {count: 400, turnout: 0.25}
  Board:     {seats: 9, term: 3 years}
  President: {seats: 1, term: 2 years}
  Treasurer: {seats: 1, term: 2 years}
clauses:
  S1: Members elect Board, President by majority
  S2: President appoints Treasurer with the consent of Board, refused if silent for 60 days
