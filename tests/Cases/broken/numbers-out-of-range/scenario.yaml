scenario: Numbers that cannot be
from: 2020-01-01
until: 2020-12-31
organs:
  Members: {count: -5, turnout: 140%, source: declared}
  Board:   {seats: 0, turnover: 0.5..0.1, source: declared}
  Chair:   {office of: Board, seats: some, rank: high, source: declared}
clauses:
  1: {means: Members elect Board, share: 0.5..1.5, source: declared}
  2: {means: Board appoints Chair, share: "normal(0.5, 0.2)", source: declared}
  3: {means: Board dismisses Chair, share: "gamma(1, 2)", source: declared}
priors:
  kappa: "beta(0, 1)"
  kapa:  0.02
