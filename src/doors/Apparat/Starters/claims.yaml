# Claims to check against the record of a case:  apparat claims CASE --claims THIS-FILE
# The names are those of the scenario that "apparat new" writes; replace them with your own.
#
# The record is the table of seats that the scenario names under "tables: {record: ...}" and, in the folder "record" next to it, any of
#   people.csv        person, also, born, died, source, confidence
#   offices.csv       office, also, holders (one or many), created, covered_from, covered_until, chosen_by, source, confidence
#   posts.csv         person, office, from, until, note, source, confidence
#   acts.csv          id, date, who, act, place, by, happened (yes, no, doubtful), note, source, confidence
#   events.csv, votes.csv, appointments.csv
# For all sentences after "asserts": apparat words, under Assertions. More help: docs/reference/claims.md

claims:
  ada-chair:
    claim:   She was chair in 2020.
    asserts: Ada held Chair in 2020
  never-director:
    claim:   She was never director before 2024.
    asserts: not Ada held Director before 2024
    also:    [she was no director]
    note:    A note for the people who read the verdict.
  hers-alone:
    claim: The board was hers.
    # Two ways to understand it. If the record supports only one of them, the claim is contested.
    readings:
      by title:     Ada held Chair in 2020
      by the seats: [not Basil held Board in 2020, not Celia held Board in 2020]
  why:
    claim:   She controlled the board because she proposed the candidates.
    kind:    mechanism
    # The factors of the scenario that test it, if it has any: factors: [Name of a factor]
