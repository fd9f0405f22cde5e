scenario: Clauses and outcomes of the wrong shape
from: 2020-01-01
until: 2020-12-31
organs:
  Board: {seats: 5, source: declared}
clauses:
  1:
  2: {means: }
  3: {mean: Board coopts Board}
  4: {means: [Board coopts Board, {share: 0.5}], slate share: 0.4, source: declared}
  5: {means: {says: fills its own seats}, source: declared}
  6: {means: Board coopts Board, with 28 days notice}
outcomes:
  Wins: X sits in Board
  wins(Y): X sits in Board
  wins(X): X stands in Board
measures: patronage of everybody in Board
behaviour: [voters weigh their stars]
question: {text: Why?, office: Board}
