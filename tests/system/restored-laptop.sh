#!/usr/bin/env bash
# A restored laptop reaches a colleague who comes online later. He can't call it, because he has never heard of it.
# Needs all that tests/system/cities.sh needs.
set -euo pipefail
cd "$(dirname "$0")/../.."
. tests/system/cities.sh
start_relay euc1-1

say "Ana leads a team with Ben"
as ana init Harbour --me Ana
as ana org recovery-code "$place/code"
as ana invite --yes Ben --dimensions staffing --out "$place/ben.muster-ticket"
serve ana
as ben join "$place/ben.muster-ticket"
as ben sync
stop ana

say "her laptop dies, and she restores Ben's file on another"
as ben --offline export "$place/help.muster-bundle"
as cleo restore "$place/help.muster-bundle" --code "$place/code" --me Ana --yes
as cleo config sync public --yes
serve cleo
# Its quick retries end after two minutes.
sleep 180

say "Ben answers, and stays online"
as ben answer S6 2
as ben --offline send --yes
serve ben
deadline=$((SECONDS + 180))
until shows ben "Ana has your answers" status; do
  [ "$SECONDS" -lt "$deadline" ] || fail "Ben's answers haven't arrived"
  sleep 5
done
say "the answers have arrived"
