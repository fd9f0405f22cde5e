# A check of docs/model/validity.md: recorded.yaml without the views, ties and news that hindsight gave. An empty value removes what it says.
scenario: The party of Khrushchev from the real seats of June 1953, with one quarrel and no ties
based on: recorded.yaml

issues: {Thaw: , Regions or ministries: }
traits:
  faction leaders:       {Consumer goods before heavy industry: {base: "normal(0, 0.4) within -1..1", plus: , source: declared}, Thaw: , Regions or ministries: }
  other eligible people: {Thaw: , Regions or ministries: }
clauses: {reform: }
loyalties:
events: {1953-06-17: , 1955-05-26: , 1955-05-27: , 1956-02-25: , 1956-11-04: , 1957-02-13: }
