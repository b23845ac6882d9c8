#!/usr/bin/env bash
# A team in three cities gets one signed tier, with the default settings and without `muster sync`.
# Needs jq, and all that tests/system/cities.sh needs.
set -euo pipefail
cd "$(dirname "$0")/../.."
. tests/system/cities.sh

# answer WHO LEVEL: gives that level to all questions that Muster gave the person.
answer() {
  as "$1" --offline member list --json
  local share
  share=$(jq -r '.members[] | select(.me) | .dimensions | join("|")' "$place/out.log")
  as "$1" questions five-dimensions --json
  jq -r --arg own "^($share)([.]|$)" --arg level "$2" \
    '"question,level", (.questions[] | select((.id | test($own)) and (.levels | length > 0)) | "\(.id),\($level)")' \
    "$place/out.log" > "$place/$1.csv"
  as "$1" import "$place/$1.csv" --yes
}

start_relay euc1-1

say "Ana invites Ben and Cleo; Ben joins"
declare -A jobs=([ben]="Head of IT" [cleo]=CFO)
as ana init Harbour --me Ana
for it in ben cleo; do
  as ana invite --yes "${it^}, ${jobs[$it]}" --out "$place/$it.muster-ticket"
done
serve ana
as ben join "$place/ben.muster-ticket"

say "the two connect directly through their routers, and go on without the relay"
serve ben
eventually has_direct_traffic ana
eventually has_direct_traffic ben
as ben answer S6 2 --note "with the relay"
as ben send
eventually shows ana "with the relay" discuss S6 --early
stop euc1-1
as ben answer S6 2 --note "without the relay"
as ben send
eventually shows ana "without the relay" discuss S6 --early
if logged ana "hung up"; then fail "an ordinary join caused a warning"; fi
stop ana ben

say "from now on, only the other relays connect them; Ana is offline, and send says so"
for it in "${people[@]}"; do block_direct_traffic "$it"; done
for it in use1-1 usw1-1 aps1-1; do start_relay "$it"; done
answer ben 3
as ben send
said "Can't reach any other device"

say "Ana's Muster starts before her name server is set"
: > "/etc/netns/$tag-ana/resolv.conf"
serve ana "can't be resolved"
set_name_server ana
eventually logged ana "the relay is connected"

say "Ben and Cleo's invitation find her at her new relay"
eventually prints ben "Ana has your answers" send
as cleo join "$place/cleo.muster-ticket"
answer cleo 4
eventually prints cleo "Ana has your answers" send

say "her relay fails, and she moves to another"
start_relay euc1-1
stop use1-1 usw1-1 aps1-1

say "Ana finishes the review; all three have one tier and fingerprint"
answer ana 3
as ana send
as ana review end
as ana review finish --yes
for it in "${people[@]}"; do
  eventually prints "$it" "· Signed by 1 person" result
  as "$it" result --json
  jq -ce 'select(.coverage.people == 3 and .coverage.answered == 46 and .tier and .fingerprint) | {tier, fingerprint}' "$place/out.log" \
    > "$place/$it.result" || fail "$it has no tier from three people"
  cmp -s "$place/ana.result" "$place/$it.result" || fail "the results differ: $(cat "$place"/*.result)"
done
if logged ana "hung up"; then fail "an ordinary join caused a warning"; fi
say "three cities agree: $(cat "$place/ana.result")"
