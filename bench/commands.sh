#!/usr/bin/env bash
# Prints processor time and memory of the commands on scenarios, at two sizes: bench/commands.sh [PROGRAM]. Needs GNU time.
set -euo pipefail
apparat=$(realpath "$(command -v "${1:-apparat}")")
bench=$(cd "$(dirname "$0")" && pwd)
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT

for times in 1 10; do
  mkdir "$work/$times" && cd "$work/$times"
  "$bench/association.sh" $((8 * times)) >club.yaml
  { echo player,votes; seq $((20 * times)) | sed 's/.*/Voter &,&/'; } >votes.csv
  seq $((40 * times)) | sed 's/.*/Stalin held Politburo in 1925/' >statements.txt
  {
    printf 'scenario: A group\nfrom: 2025-01-01\nuntil: 2025-12-31\nbodies:\n'
    seq 0 $((20 * times)) | sed 's/.*/  Firm&: {count: 100}/'
    echo clauses:
    seq $((20 * times)) | awk '{print "  " $1 ": Firm" int($1 / 2) " holds 51% of the votes of Firm" $1}'
  } >group.yaml
  for slice in 1 2; do
    "$apparat" run ../1/club.yaml --runs $((100 * times)) --slice $slice/2 --out part$slice >/dev/null 2>&1
  done
done

printf '| command | usual size | ten times that |\n| --- | ---: | ---: |\n'
while read -r command; do
  printf '| `%s` |' "$command"
  for times in 1 10; do
    cd "$work/$times"
    rm -rf store
    # Exit code 1 means findings.
    APPARAT_STORE=store /usr/bin/time -qo cost -f '%U %S %M' bash -c "\"\$0\" ${command/ N/ $((20 * times))}" "$apparat" \
      <statements.txt >said 2>&1 || [ $? -eq 1 ] || { cat said >&2; exit 1; }
    awk '{printf " %.1f s, %d MB |", $1 + $2, $3 / 1024}' cost
  done
  echo
done <<'COMMANDS'
control group.yaml
power votes.csv --wins "votes > half"
coalitions votes.csv --wins "votes > half"
check club.yaml
read club.yaml
fmt club.yaml --check
lint club.yaml
amend club.yaml
reach club.yaml --anyone --office Secretary
run club.yaml --runs 100
tell club.yaml
compare club.yaml --strike E1/slate --runs 50
explain club.yaml --runs 50
substitute club.yaml --runs 20
decided club.yaml --run 1 --runs 20
responsible club.yaml --run 1
robustness club.yaml --runs 10
cards club.yaml --runs 20
claims history/bolshevik-party --ask -
merge part1 part2 --out all
verify all
COMMANDS
