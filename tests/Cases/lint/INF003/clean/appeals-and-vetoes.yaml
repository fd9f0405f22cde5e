scenario: appeals and vetoes
from: 2026-01-01
until: 2026-12-31
organs:
  Members:   {count: 50, meets: monthly}
  Committee: {seats: 5, term: 1 year}
  President: {seats: 1, term: 1 year}
clauses:
  G1: Members elect Committee, President by majority
  G2: Members hear appeals against Committee
  G3: President vetoes decisions of Committee
