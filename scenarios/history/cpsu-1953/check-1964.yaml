# A check of docs/model/validity.md, which the simulation fails: to-1964.yaml with the rules and behaviour of recorded.yaml.
scenario: The party of Khrushchev from the real seats of June 1953, to his fall in 1964
based on: recorded.yaml
until:    1964-10-31

bodies:
  Party Congress:       {meets: {dates: [1956-02-25, 1961-10-31]}}
  Central Committee:    {seats: {1961-10-31: 175}}
  Committee Candidates: {seats: {1961-10-31: 155}}

# Chosen with hindsight: somebody must be left to move his removal.
contenders: {people: [Malenkov, Beria, Molotov, Bulganin, Kaganovich, Khrushchev, Suslov, Brezhnev], source: rosters}
people:
  Brezhnev: {holds: [Central Committee], source: rosters}

events:
  1961-11-01: First Secretary puts one quarter of Central Committee at risk [events]
  1961-11-02: First Secretary puts one third of Regional Secretaries at risk [events]
  1962-11-23: First Secretary puts one half of Regional Secretaries at risk [events]
