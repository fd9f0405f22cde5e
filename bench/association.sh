#!/usr/bin/env bash
# Prints the scenario of an association with so many branches: bench/association.sh 8 > association.yaml
set -euo pipefail
n=${1:?how many branches}
each() { for ((i = 1; i <= n; i++)); do printf '%b' "${1//@/$i}"; done; }
cat <<'YAML'
scenario: An association and its branches
from: 2025-01-01
until: 2027-12-31
bodies:
  Executive: {seats: 5, each: Executive member, meets: quarterly, term: 24 months, rank: 2}
  Secretary: {office of: Executive, term: until next Executive}
YAML
each '  Branch @: {seats: 7, meets: quarterly, term: 24 months, rank: 1}\n  Convenor @: {office of: Branch @, term: until next Branch @}\n'
cat <<'YAML'
people:
  Ada: {holds: [Executive, Secretary]}
  Basil: {holds: [Executive]}
  Celia: {holds: [Executive]}
YAML
for i in 1 2 3 4 5 6 7; do echo "  Delegate $i: {holds: [Branch 1]}"; done
cat <<'YAML'
contenders: [Ada, Basil, Celia]
other eligible people: {number: 60, called: a member}
issues:
  Fees: 0
traits:
  faction leaders:
    prestige: {base: "0.2..0.8"}
  other eligible people:
    prestige: {base: "0.05..0.3"}
clauses:
  E1: {means: "Executive coopts Executive by majority, from the slate of Secretary", slate followed: 0.3..0.9}
  E2: Executive elects Secretary by majority, from Executive
YAML
each '  B@: Executive elects Branch @ by majority\n  C@: Branch @ elects Convenor @ by majority, from Branch @\n'
cat <<'YAML'
outcomes:
  rules(X): X sits in Executive and no other living contender does
question:
  text: How far does the office of Secretary explain who rules the association?
  office: Secretary
  holder: Ada
  decisive body: Executive
  prize: Executive
  main outcome: rules
factors:
  The slate: {kind: rules, strike: E1/slate, office: yes}
cards:
  The slate: {factors: [The slate], worked: by names, link: it is the office}
YAML
