#!/usr/bin/env bash
# Two real windows write one summary. Offline, both texts wait for a choice. Connected, typed text and the cursor stay.
# Pictures of both windows go to .ci/out.
set -euo pipefail
cd "$(dirname "$0")/../.."

tests/system/build.sh
program=$(realpath "${CARGO_TARGET_DIR:-target}/debug/muster")
place=$(mktemp -d)
mkdir -p .ci/out
trap 'jobs -p | xargs -r kill; wait; rm -rf "$place"' EXIT
export MUSTER_LANGUAGE=en
unset WAYLAND_DISPLAY WAYLAND_SOCKET
declare -A windows

# as WHO: the following commands use that person's data and display.
as() {
  who=$1
  DISPLAY=:$(tr -d '[:space:]' < "$place/$who.display")
  export DISPLAY
}
muster() { timeout 60 "$program" --data-dir "$place/$who" "$@"; }
picture() { import -window root ".ci/out/two-writers-$1-$who.png"; }
until_true() {
  local end=$((SECONDS + 60))
  until "$@" > /dev/null 2>&1; do
    [ "$SECONDS" -lt "$end" ] || { echo "!! waited in vain: $*" >&2; picture failed; exit 1; }
    sleep 0.5
  done
}
summary() { muster --offline result --json | python3 -c 'import json, sys; print(json.load(sys.stdin)["page"]["summary"])'; }
summary_is() { [ "$(summary)" = "$1" ]; }
# settled: no frame for a second.
settled() {
  local before
  before=$(grep -c '^frame ' "$place/$who.log") && sleep 1 && [ "$(grep -c '^frame ' "$place/$who.log")" = "$before" ]
}
send() { xdotool "$@" && until_true settled; }
open_result() {
  MUSTER_COUNT_FRAMES=1 "$program" --data-dir "$place/$who" "$@" > /dev/null 2> "$place/$who.log" &
  windows[$who]=$!
  until_true xdotool search --onlyvisible --name '^Muster$'
  send search --onlyvisible --name '^Muster$' windowfocus --sync
  send key alt+3
}
# write KEY TEXT: opens the editor of the summary, moves the cursor with the key, and types.
write() {
  send mousemove 280 192 click 1
  send key "$1" type --delay 20 "$2"
}
# A second click closes the editor, which saves the summary.
save() { send mousemove 280 192 click 1; }

for who in ana ben; do
  Xvfb -r -displayfd 5 -screen 0 1180x780x24 -nolisten tcp -noreset 5> "$place/$who.display" > /dev/null 2>&1 &
  until_true test -s "$place/$who.display"
done

echo "-- two facilitators"
{
  as ana
  muster init Harbour --me Ana --review "2026 H2" --open
  ticket=$(muster --bind 127.0.0.1 invite Ben --dimensions leadership --out -)
  "$program" --data-dir "$place/ana" --bind 127.0.0.1 serve > "$place/serve" 2>&1 &
  server=$!
  until_true grep online "$place/serve"
  as ben
  muster --bind 127.0.0.1 join "$ticket" --me Ben
  as ana
  muster --offline member edit Ben --role facilitator --yes
  muster --offline answer staffing.capacity 1
  first="Staffing comes first."
  muster --offline review edit --summary "$first"
  as ben
  synced() { muster --bind 127.0.0.1 sync && summary_is "$first"; }
  until_true synced
  kill "$server"
  wait "$server" || true
} > /dev/null

echo "-- both extend the summary offline"
write_offline() {
  open_result --offline
  write "$1" "$2"
  save
  until_true summary_is "$3"
  xdotool key ctrl+q
  wait "${windows[$who]}"
}
as ana
write_offline ctrl+End " Backups are untested." "$first Backups are untested."
as ben
write_offline ctrl+Home "The gate is open. " "The gate is open. $first"
for it in ana ben; do as "$it"; open_result --bind 127.0.0.1; done
has_both_texts() {
  local card
  card=$(muster --offline resolve) || true
  [[ $card = *"The gate is open."* && $card = *"Backups are untested."* ]]
}
for it in ana ben; do as "$it"; until_true has_both_texts; done
muster --offline resolve Summary 2 > /dev/null
kept=$(summary)
for it in ana ben; do
  as "$it"
  until_true muster --offline resolve
  until_true summary_is "$kept"
  until_true settled
done

echo "-- Ben saves while Ana is in the middle of a word"
as ana
write ctrl+End " We need a gu."
send key Left
picture 1
as ben
write ctrl+Home "Nights are the risk. "
save
as ana
until_true summary_is "Nights are the risk. $kept"
until_true settled
send type --delay 20 ard
picture 2
save
for it in ana ben; do
  as "$it"
  until_true summary_is "$kept We need a guard."
  until_true settled
  picture 3
done
echo "both windows have the same summary"
