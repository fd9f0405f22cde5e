scenario: [A, title, in, pieces]
from: 2020-01-01
until: 2020-12-31
organs: Board
people: [Anna, Bert]
clauses:
  1:
  2: {means: }
  3: {mean: Board coopts Board}
  4: {means: [Board coopts Board, {share: 0.5}], slate share: 0.4}
outcomes:
  Wins: X sits in Board
  wins(Y): X sits in Board
  wins(X): X stands in Board
question: {text: Why?, office: Board}
