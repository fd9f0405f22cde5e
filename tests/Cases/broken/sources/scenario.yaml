scenario: Who says so?
from: 2020-01-01
until: 2020-12-31
sources: sources.bib
organs:
  Members: {count: 40}
  Board:   {seats: 5, source: statutes2019}
clauses:
  1: Members elect Board [statute2019]
  2: {means: Board coopts Board, share: 0.3}
  3: {means: Board decides policy, source: [statutes2019, smith], basis: rumour, known: long ago}
