# A succession in a ruling party, with invented people. Put in your own case, then:
#   apparat check FOLDER      lists every mistake and how to fix it
#   apparat tell FOLDER       tells the story of one run
#   apparat explain FOLDER    answers the question at the end of this file
# The party's bodies and rules are in soviet-party.yaml. What you write here overrides them, and an empty value removes one.

scenario: A new General Secretary among old colleagues
about:    Does the new General Secretary outlast the other leaders?
based on: soviet-party.yaml
from:     1970-01-01
until:    1975-12-31

# The sizes on the first day. There is one regional secretary for each branch. "At pleasure" keeps a leader in place until a vote.
bodies:
  Regional Secretaries: {seats: 20}
  Party Congress:       {seats: 800, meets: every 2 years}
  Central Committee:    {seats: 60}
  Committee Candidates: {seats: 30}
  Politburo:            {seats: 7, starts full: yes, term: at pleasure}
  Politburo Candidates: {seats: 3, starts full: yes, term: at pleasure}
  Secretariat:          {seats: 4, starts full: yes, term: at pleasure}
  General Secretary:    {term: at pleasure}
  Government:           {seats: 2}
  Ministers:            {seats: 20}

# The candidates' right to attend is left out, since a simulation does nothing with it.
clauses:
  no-vote: {means: [Committee Candidates may not be held together with Central Committee, Politburo Candidates may not be held together with Politburo]}

# Who sat where on the first day. Replace "declared" by a key of sources.bib once you have a source.
people:
  Ada:   {born: 1920-05-01, holds: [General Secretary, Secretariat, Politburo, Central Committee], attributes: {years_in_politburo: 4, organisations_led: 1}, source: declared}
  Basil: {born: 1908-02-01, holds: [Premier, Government, Politburo, Central Committee], attributes: {years_in_politburo: 12, organisations_led: 1}, source: declared}
  Celia: {born: 1912-09-01, holds: [Government, Politburo, Central Committee], attributes: {years_in_politburo: 9, organisations_led: 1}, source: declared}
  Denis: {born: 1918-11-01, holds: [Secretariat, Politburo, Central Committee], attributes: {years_in_politburo: 6, organisations_led: 2}, source: declared}
contenders: {people: [Ada, Basil, Celia, Denis], source: declared}

# The share of the members that leans to each leader. The shipped cases give 0.02..0.08 for each large organisation that somebody has led.
branches:
  number:   20
  members:  50000
  leanings: {Ada: 0.02..0.08, Basil: 0.02..0.08, Celia: 0.02..0.08, Denis: 0.04..0.16}

# Ties from before the first day. A strength below 0 is a grudge.
loyalties:
  - {from: Celia, to: Basil, strength: 0.4..0.8, source: declared}

# Up to three things that they quarrel about. Where a view is unknown, each run draws it.
issues:
  Reform: 0 [declared]
traits:
  faction leaders:       {Reform: {base: "normal(0, 0.4) within -1..1", source: declared}}
  other eligible people: {Reform: {base: "normal(0, 0.4) within -1..1", source: declared}}

question:
  text:   How far does the post of General Secretary explain who is left in the Politburo?
  holder: Ada
  scope:  [These people are invented.]
