# The start as the record has it. The folder's name means this file, except in the game.
# Views, ties and news are given with hindsight, and Beria's fall is scripted. docs/model/validity.md says what that does to the figures.
scenario: The party of Khrushchev, from Stalin's death to the fall of the last rival
based on: scenario.yaml
tables:   {people: recorded.people.csv}

# The Rules asked for a plenum every six months. With about twenty in these six years, a quarterly one is nearer; that count is from memory.
bodies:
  Central Committee: {meets: quarterly, starts full: yes, source: [rules1952, committees, declared]}
  # All five of its first members sat in the Presidium, as did every premier.
  Government: {pool: [Presidium]}

# Kozlov really came to Leningrad in November 1953 (record/facts.csv). A run decides whether the office sends him, and when.
# The region has the size of all others, since the record gives none.
branches:
  named:
    Leningrad: {members: 42500, next bosses: [Kozlov], source: declared}
  number: 159

people:
  Kozlov: {source: rosters}

issues:
  Thaw:                  {value: 0, down: the old line, up: a thaw at home and abroad, source: declared}
  Regions or ministries: {value: 0, down: the ministries, up: power for the regions, source: declared}

# The ends of each issue are what the leaders argued for, so each stands near one. README.md has the source of each view.
traits:
  faction leaders:
    Consumer goods before heavy industry: {base: -0.05..0.05, plus: {for_consumers: 0.7..0.95}, source: [russia-history, siegelbaum, deutscher1957]}
    Thaw:                  {base: -0.05..0.05, plus: {for_thaw: 0.7..0.95}, source: [plenum1955, deutscher1957]}
    Regions or ministries: {base: -0.05..0.05, plus: {for_regions: 0.7..0.95}, source: [crisis1957, siegelbaum]}
  other eligible people:
    Thaw:                  {base: "normal(0, 0.4) within -1..1", source: declared}
    Regions or ministries: {base: "normal(0, 0.4) within -1..1", source: declared}

# Picked with hindsight. A declared tie is one for which no source from before 1953 was found.
loyalties:
  - {from: Malenkov, to: Beria, strength: 0.4..0.8, source: pikhoia} # allies in Stalin's last years
  - {from: Beria, to: Malenkov, strength: 0.4..0.8, source: pikhoia}
  - {from: Bulganin, to: Khrushchev, strength: 0.4..0.8, source: khrushchev-son} # Moscow in the 1930s
  - {from: Khrushchev, to: Bulganin, strength: 0.4..0.8, source: khrushchev-son}
  - {from: Saburov, to: Malenkov, strength: 0.4..0.8, source: slyakot} # long his protege
  - {from: Shatalin, to: Malenkov, strength: 0.4..0.8, source: zhukov-secrets} # his deputy for cadres
  - {from: Bagirov, to: Beria, strength: 0.4..0.8, source: wiki-bagirov} # the Cheka in Baku
  - {from: Pervukhin, to: Malenkov, strength: 0.4..0.8, source: declared}
  - {from: Voroshilov, to: Molotov, strength: 0.4..0.8, source: declared}
  - {from: Molotov, to: Beria, strength: -0.8..-0.4, source: declared}
  - {from: Beria, to: Molotov, strength: -0.8..-0.4, source: declared}

clauses:
  # What the party of 1922 has too.
  factions:         {means: Party Congress forbids factions, gist: The losers of June 1957 were charged with factional methods., source: decree1957}
  censure:          {means: Central Committee censures Central Committee, source: events}
  deviations:       {means: Central Committee condemns deviations, source: declared}
  press:            {means: Secretariat publishes for Regional Secretaries, followed: 0.2..0.8, source: pravda-1955}
  committee.recall: {means: Central Committee dismisses Central Committee by two thirds, source: case-notes}
  presidium.posts:  {means: "those who leave Presidium also leave Secretariat, Government, Premier", source: declared}
  committee.posts:  {means: "those who leave Central Committee also leave Presidium, Presidium Candidates, Secretariat, Government, Premier", source: declared}
  reform:           {means: nobody raises Regions or ministries before 1957-02-13, source: siegelbaum}
  # The procedure of June 1957.
  presidium.first: {means: Presidium dismisses First Secretary by majority, source: events}
  appeal:          {means: Central Committee overturns decisions of Presidium by majority, source: events}

events:
  1953-06-17: {name: Workers rise in East Germany, what: opinion on Thaw shifts down, source: richter-comment}
  # He was shot in December, and took no part after this day. Bagirov, who is tied to him, really lost his seat in July.
  1953-06-26: Beria is arrested [events]
  1955-05-26: {name: Khrushchev makes peace with Tito, what: the view of Khrushchev on Thaw turns up, source: press1955}
  1955-05-27: {name: Bulganin joins him in Belgrade, what: the view of Bulganin on Thaw turns up, source: press1955}
  1956-02-25: {name: Khrushchev denounces Stalin in his Secret Speech, what: opinion on Thaw shifts up, source: wiki-khrushchev}
  1956-11-04: {name: Soviet troops crush the rising in Hungary, what: opinion on Thaw shifts down, source: [cwihp-hungary, crisis1957]}
  # The source gives the month.
  1957-02-13: {name: Khrushchev proposes to move power from the ministries to the regions, what: opinion on Regions or ministries shifts up, source: siegelbaum}

recorded start:
  Beria's arrest:
    events:     [Beria is arrested]
    depends on: [Beria, First Secretary]

# The same as in Stalin's case.
behaviour:
  as in: ruling-party
  also:
    - every lost seat brings a truce
    - expulsion needs all its offences
    - a split alliance is no faction
    - only sanctions answer a revolt

# None of the named people died of age in these years.
record: {deaths given: yes}

# As in the menu of scenario.yaml, so that both have the same entries.
phrasebook: {early deaths in: 1956}

question:
  # The eve of Beria's arrest. Everything later is simulated, Malenkov's fall too.
  branch: 1953-06-25
  scope:
    - The story starts on the day the two posts were separated. It does not explain why Malenkov gave up the Secretariat.
    - Arrests and the army are not simulated. Beria's fall is therefore given.
