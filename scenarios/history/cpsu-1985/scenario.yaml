# A check of the simulation: see README.md. soviet-party has the bodies, clauses and traits, which follow cpsu-1953/recorded.yaml.
scenario: The party of Gorbachev, 1985-88
about:    Does the new General Secretary keep his post, and how fast does he renew the Politburo?
based on: soviet-party
from:     1985-03-11
until:    1988-12-31
tables:   {people: people.csv}

bodies:
  Party Congress: {meets: {dates: [1986-03-03], statute: every 5 years}}

# Three issues, as for Stalin and Khrushchev. Nobody's view was public, so all draw from one prior.
issues:
  Reform of the economy: {value: 0, source: declared}
  Openness:              {value: 0, source: declared}
  Centre or regions:     {value: 0, source: declared}

# Khrushchev's rule (the premier, his first deputies, and secretaries with a full seat), and Grishin, who was talked of as a successor.
contenders: {people: [Tikhonov, Gromyko, Aliyev, Romanov, Grishin, Gorbachev], source: declared}
branches:
  number:   160
  members:  115000
  leanings: {Tikhonov: 0.02..0.08, Gromyko: 0.02..0.08, Aliyev: 0.02..0.08, Romanov: 0.02..0.08, Grishin: 0.04..0.16, Gorbachev: 0.02..0.08}

traits:
  faction leaders:
    Reform of the economy: {base: "normal(0, 0.4) within -1..1", source: declared}
    Openness:              {base: "normal(0, 0.4) within -1..1", source: declared}
    Centre or regions:     {base: "normal(0, 0.4) within -1..1", source: declared}
  other eligible people:
    Reform of the economy: {base: "normal(0, 0.4) within -1..1", source: declared}
    Openness:              {base: "normal(0, 0.4) within -1..1", source: declared}
    Centre or regions:     {base: "normal(0, 0.4) within -1..1", source: declared}

# Gromyko nominated him on the first day. The other four were promoted with him under Andropov.
loyalties:
  - {from: Gromyko, to: Gorbachev, strength: 0.4..0.8, source: declared}
  - {from: Ligachev, to: Gorbachev, strength: 0.4..0.8, source: declared}
  - {from: Ryzhkov, to: Gorbachev, strength: 0.4..0.8, source: declared}
  - {from: Vorotnikov, to: Gorbachev, strength: 0.4..0.8, source: declared}
  - {from: Chebrikov, to: Gorbachev, strength: 0.4..0.8, source: declared}

question:
  text:   How far does the post of General Secretary explain Gorbachev's removal of the old guard, 1985-88?
  holder: Gorbachev
  scope:
    - This case is a check of the simulation, which gets it wrong. Its people, sizes and dates come from a language model's memory.
