# The same rules and parameters until the First Secretary's fall. README.md says what it shows.
scenario: The party of Khrushchev, to his fall in 1964
based on: scenario.yaml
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
  # The rules of 31 October 1961 demand this much renewal at every election.
  1961-11-01: First Secretary puts one quarter of Central Committee at risk [events]
  1961-11-02: First Secretary puts one third of Regional Secretaries at risk [events]
  # Regional committees are split in two, so that a secretary keeps half of the post.
  1962-11-23: First Secretary puts one half of Regional Secretaries at risk [events]

measures:
  - exposure of each contender to removal

notes:
  - The recorded seats end in 1958. A run that follows the record further keeps the leaders of that year.
