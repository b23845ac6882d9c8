#!/usr/bin/env bash
# Adds organisations with several reviews to FOLDER, and records what PROGRAM shows for each data folder in it.
#
# usage: tests/golden/make-series.sh PROGRAM FOLDER     Needs faketime and jq.
set -euo pipefail
program=$(realpath "$1")
mkdir -p "$2"
golden=$(realpath "$2")
place=$(mktemp -d)
trap 'rm -rf "$place"' EXIT
cd "$place"
export HOME=$place TZ=UTC MUSTER_LANGUAGE=en

day() { offset=$(printf '%+d' $(($(date -d "$1 10:00" +%s) - $(date +%s)))); }
run() { faketime -f "$offset" "$program" --offline --data-dir "$@"; }
as() { run "$golden/$1" "${@:2}"; }
# answer DEVICE LOWEST QUESTION...: chooses three levels in turn.
answer() {
  { echo question,level; for question in "${@:3}"; do echo "$question,$((${question:1} % 3 + $2))"; done; } > sheet.csv
  as "$1" import sheet.csv --yes
}
all=(L{1..9} S{1..9} P{1..10} T{1..10} M{1..8})

# A team with a shared folder. Its first review has two signatures.
mkdir "$golden/folder"
day 2026-01-12
as ana init "Golden team" --me Ana --review First --device test-ana
as ana folder add "$golden/folder"
for person in ben:staffing cleo:technology; do
  device=${person%:*}
  as ana invite "${device^}" --dimensions "${person#*:}" --out "$device.muster-ticket"
  as "$device" join "$device.muster-ticket" --device "test-$device" --folder "$golden/folder"
  as ana sync
  as "$device" sync
done
answer ana 2 "${all[@]}"
answer ben 1 S{1..9}
answer cleo 2 T{1..10}
for device in ben cleo ana; do as $device send --yes; done
as ana review end --yes
as ana agree S1 3 --reason "The roles are written down."
as ana check T5 2 --tested "The restore took two days."
as ana action add "Rebuild the backup" --finding T5 --owner Cleo --due 2026-05-31 --cost "9000 EUR"
as ana review finish --yes
as ana review sign --ask Ben
as ben sync
as ben review sign
# In the second, Ben's answers wait in the folder, and Cleo's are only on her device.
day 2026-07-13
as ana review open Second --yes
answer ana 2 "${all[@]}"
as ana send --yes
for device in ben cleo ana; do as $device sync; done
as ana folder remove "$golden/folder"
as cleo folder remove "$golden/folder"
answer ben 3 S{1..9}
as ben answer S1 4 --note "A deputy was named."
as ben send --yes
as ben folder remove "$golden/folder"
answer cleo 3 T{1..4}

# One person: a new edition, a check that worse answers overtook, untouched suggestions, and a verdict after signing.
day 2026-01-12
as editions init "Golden editions" --me Dana --review First --device test-dana
answer editions 2 "${all[@]}"
as editions check T8 4 --tested "Every vendor has a personal account."
as editions review finish --yes
day 2026-07-13
as editions framework export five-dimensions edition.yaml
sed -i -E 's/^version: .*/version: "99"/; s/Is it clear to everyone/Is it known to everyone/' edition.yaml
as editions review open Second --framework edition.yaml --yes
answer editions 2 "${all[@]}"
for question in T8 T5 P4 P6; do as editions answer $question 1; done
as editions action add "Test a restore" --finding T5 --due 2026-10-31
as editions review finish --yes
day 2026-09-14
as editions finding edit P4 --state risk-accepted --response "The site closes in December."

# The same, with a correction under way.
cp -r "$golden/editions" "$golden/correction"
as correction review correct --reason "The restore was tested." --yes
as correction check T5 3 --tested "The restore took nine hours."

day 2028-07-01
for workspaces in "$golden"/*/workspaces; do
  data=$(dirname "$workspaces")
  rm -rf copy
  cp -r "$data" copy
  run copy review list --json | jq -r '.reviews[] | select(.state != "open") | .title' | while read -r title; do
    for command in result "finding list" "review sign --list" check "action list"; do run copy $command --review "$title" --json; done |
      jq -s --arg title "$title" '{
        title: $title,
        result: .[0] | {state: .review.state, tier_id, fingerprint, score: .page.standing.score, headline: .page.headline,
          dimensions: .dimensions | map({id, score}), ratings: [.measures[].used[] | {(.[0]): .[1]}] | add},
        findings: .[1].findings, signatures: .[2].people | map({name, state, fingerprint}), checks: .[3].checks, actions: .[4].actions
      }'
  done | jq -s . > "$data.json"
  rm -f "$workspaces"/*/log.sqlite-shm "$data"/diagnostics*.log
  sed -i '1a # TEST KEY. It is published with the source of Muster, and protects nothing.' "$workspaces"/*/key
done
find "$golden" -empty -delete
