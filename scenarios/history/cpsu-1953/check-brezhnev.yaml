# A check of docs/model/validity.md: the rules and behaviour of recorded.yaml under Khrushchev's successor, who kept his post.
# No view, tie or event is given. An empty value removes what the other files say.
scenario: The party of Brezhnev, 1964-77
about:    Does the First Secretary keep his post?
based on: recorded.yaml
from:     1964-11-17
until:    1977-12-31
tables:   {people: check-brezhnev.people.csv, record: }

# Sizes and dates after 1961 are from memory.
bodies:
  Party Congress:       {meets: {dates: [1966-04-08, 1971-04-09, 1976-03-05]}, source: declared}
  Central Committee:    {seats: {1953-03-14: , 1956-02-25: , 1964-11-17: 175, 1966-04-08: 195, 1971-04-09: 241, 1976-03-05: 287}, source: declared}
  Committee Candidates: {seats: 155}
  Presidium:            {seats: 11}
  Presidium Candidates: {seats: 8, source: declared}
  Secretariat:          {seats: 9, source: declared}

# Every full member of the Presidium on the first day.
contenders: {people: [Brezhnev, Kosygin, Mikoyan, Suslov, Shvernik, Podgorny, Polyansky, Voronov, Kirilenko, Shelepin, Shelest], source: rosters}
branches:
  named:
  number: 160
  leanings:
    {Malenkov: , Beria: , Molotov: , Bulganin: , Kaganovich: , Khrushchev: ,
     Brezhnev: 0.04..0.16, Kosygin: 0.02..0.08, Mikoyan: 0.02..0.08, Suslov: 0.02..0.08, Shvernik: 0.02..0.08, Podgorny: 0.02..0.08,
     Polyansky: 0.02..0.08, Voronov: 0.02..0.08, Kirilenko: 0.02..0.08, Shelepin: 0.02..0.08, Shelest: 0.02..0.08}
  source: declared

issues: {Thaw: , Regions or ministries: }
traits:
  faction leaders:       {Consumer goods before heavy industry: {base: "normal(0, 0.4) within -1..1", plus: , source: declared}, Thaw: , Regions or ministries: }
  other eligible people: {Thaw: , Regions or ministries: }

# The procedure of June 1957 was not used again.
clauses: {presidium.first: , appeal: , reform: }

question: {text: "Does Brezhnev keep his post?", holder: Brezhnev, main outcome: heads, branch: , rivals: , scope: }

people:
loyalties:
phrasebook:
events:
recorded start:
factors:
record:
notes:
