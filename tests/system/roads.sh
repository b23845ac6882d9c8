#!/usr/bin/env bash
# The roads changes travel, tried between network namespaces: somebody in between, another address or a broken line in the
# middle of an exchange, a bad line, and a relay of one's own between two networks that know nothing of each other.
# Needs root, ip, tc, python3 and /dev/net/tun; the relay needs iroh's own server, which tests/system/relay.sh builds, or MUSTER_RELAY names.
set -euo pipefail
cd "$(dirname "$0")/../.."

program=${MUSTER_PROGRAM:-$PWD/${CARGO_TARGET_DIR:-target}/debug/muster}
[ -n "${MUSTER_PROGRAM:-}" ] || tests/system/build.sh
unset DISPLAY WAYLAND_DISPLAY
# Looking at a device must not fetch what a sync failed to bring.
export MUSTER_SYNC=manual
place=$(mktemp -d)
tag=mr$$
people=(ana ben cleo)
running=()
sever() { for it in "${running[@]}"; do kill "$it" 2>/dev/null || true; done; wait 2>/dev/null || true; running=(); }
end() {
  sever
  for it in hub "${people[@]}"; do ip netns delete "$tag-$it" 2>/dev/null || true; done
  rm -rf "$place"
}
trap end EXIT
fail() { printf '\n!! %s\n' "$1" >&2; for it in "$place"/*.log; do echo "-- $it" >&2; tail -15 "$it" >&2; done; exit 1; }
loud() { printf '\n!! NOT RUN: %s\n' "$1"; }

# A hub, and a wire from it to each person.
wires() {
  ip netns add "$tag-hub"
  ip -n "$tag-hub" link set lo up
  for it in "${people[@]}"; do
    ip netns add "$tag-$it"
    ip -n "$tag-$it" link set lo up
    ip -n "$tag-$it" link add wire type veth peer name "to-$it" netns "$tag-hub"
    ip -n "$tag-hub" link set "to-$it" up
    ip -n "$tag-$it" link set wire up
  done
}
# All of them on one network.
one_network() {
  ip -n "$tag-hub" link add office type bridge
  ip -n "$tag-hub" link set office up
  local n=0
  for it in "${people[@]}"; do
    n=$((n + 1))
    ip -n "$tag-hub" link set "to-$it" master office
    ip -n "$tag-$it" address add "10.55.0.$n/24" dev wire
    ip -n "$tag-$it" route add 224.0.0.0/4 dev wire
  done
}
apart() {
  sever
  for it in hub "${people[@]}"; do ip netns delete "$tag-$it" 2>/dev/null || true; done
  rm -rf "${place:?}"/*
}

as() { local who=$1; shift; ip netns exec "$tag-$who" timeout "${patience:-60}" "$program" --data-dir "$place/$who" "$@"; }
serve() {
  local who=$1
  # The background job opens the log a moment later; until then it would hold the address of the last run.
  : > "$place/$who.log"
  ip netns exec "$tag-$who" timeout 240 "$program" --data-dir "$place/$who" serve > "$place/$who.log" 2>&1 &
  serving=$!
  running+=("$serving")
  for _ in $(seq 150); do grep -q '@' "$place/$who.log" && return; sleep 0.1; done
  fail "$who does not come online"
}
unplug() { ip -n "$tag-$1" link set wire down; }
plug() { ip -n "$tag-$1" link set wire up; ip -n "$tag-$1" route replace 224.0.0.0/4 dev wire; }
quiet() { "$@" > "$place/out.log" 2> "$place/err.log"; }

# Ana begins a workspace with a review.
begin() {
  quiet as ana init Harbour --me Ana --review "2026 H2" --open
  quiet as ana config sync lan
}
# Somebody joins while Ana serves; on a bad line a person tries more than once.
join() {
  local who=$1 name=$2
  as ana invite "$name" --dimensions leadership --out "$place/$who.muster-ticket" > /dev/null 2>&1
  quiet as "$who" join "$place/$who.muster-ticket"
  for try in 1 2 3 4 5; do
    if quiet as "$who" sync; then [ "$try" = 1 ] || echo "joined at try $try"; return; fi
    cat "$place/err.log"
  done
  fail "$who can't join"
}

one_after_another() {
  echo "-- Ana, then Cleo, then Ben: he gets what Ana wrote although she is gone"
  wires; one_network; begin
  serve ana
  join ben Ben; join cleo Cleo
  # Ben hears that Cleo is one of them; without that he would not let her in.
  quiet as ben sync || fail "Ben did not reach Ana"
  kill "$serving"; wait "$serving" 2>/dev/null || true
  unplug ben
  quiet as ana answer staffing.capacity 2 --note "carried by Cleo"
  serve ana
  quiet as cleo sync || fail "Cleo did not reach Ana"
  kill "$serving"; wait "$serving" 2>/dev/null || true
  unplug ana; plug ben
  serve cleo
  quiet as ben sync || fail "Ben did not reach Cleo"
  as ben discuss staffing.capacity | grep -q "level 2" || fail "what Ana wrote did not come to Ben"
  apart
}

# Ben syncs with Ana over a slow wire; in the middle of it something happens to his side.
in_the_middle() {
  local what=$1 before after
  wires; one_network; begin
  serve ana
  join ben Ben
  kill "$serving"; wait "$serving" 2>/dev/null || true
  # Some hundred kilobytes, on a wire that lets through twenty in a second.
  { echo "question,level,note"; as ana questions five-dimensions --json \
      | python3 -c 'import json,sys
for q in json.load(sys.stdin)["questions"]:
    if q["levels"]: print(q["id"], 2, q["id"] + " " + " ".join(str(hash((q["id"], n))) for n in range(180)), sep=",")'
  } > "$place/sheet.csv"
  for level in 1 2; do
    sed -i "2,\$s/^\([^,]*\),[0-9],/\1,$level,$level /" "$place/sheet.csv"
    quiet as ana import "$place/sheet.csv" --yes || fail "the sheet is not taken"
  done
  ip netns exec "$tag-hub" tc qdisc add dev to-ben root tbf rate 160kbit burst 8kb latency 400ms
  serve ana
  (patience=150 as ben sync --for 120s --json > "$place/sync.log" 2>&1) &
  local syncing=$!
  running+=("$syncing")
  sleep 5
  kill -0 "$syncing" 2>/dev/null || fail "the exchange was over before anything happened"
  before=$(ip -n "$tag-ben" -s link show wire | awk '/RX:/{getline; print $1}')
  "$what"
  wait "$syncing" || fail "the exchange did not end well: $(cat "$place/sync.log")"
  after=$(ip -n "$tag-ben" -s link show wire | awk '/RX:/{getline; print $1}')
  echo "$before bytes came before, $((after - before)) afterwards"
  [ "$after" -gt $((before + 20000)) ] || fail "everything had come before anything happened"
  as ben verify > /dev/null || fail "Ben's log is not whole"
  [ "$(as ana result --json | grep -c fingerprint)" = 1 ] || fail "Ana has no result"
  diff <(as ana result --json | grep '"fingerprint"') <(as ben result --json | grep '"fingerprint"') || fail "the results differ"
  apart
}

another_address() {
  echo "-- Ben gets another address in the middle of an exchange"
  moves() {
    ip -n "$tag-ben" address flush dev wire scope global
    ip -n "$tag-ben" address add 10.55.0.77/24 dev wire
    ip -n "$tag-ben" route replace 224.0.0.0/4 dev wire
  }
  in_the_middle moves
}

broken_line() {
  echo "-- Ben's wire is out for so long, in the middle of an exchange, that the connection is given up"
  drops() { unplug ben; sleep 40; plug ben; }
  in_the_middle drops
}

bad_line() {
  echo "-- a line that loses every fifth packet and takes 300 ms there and back"
  for it in ana ben; do
    ip netns add "$tag-$it"
    ip -n "$tag-$it" link set lo up
  done
  timeout 300 tests/system/bad-line.py "$tag-ana" "$tag-ben" 20 150 > "$place/line.log" 2>&1 &
  running+=($!)
  for _ in $(seq 50); do grep -q ready "$place/line.log" && break; sleep 0.1; done
  if ! grep -q ready "$place/line.log"; then loud "a bad line: $(cat "$place/line.log")"; apart; return; fi
  local n=0
  for it in ana ben; do
    n=$((n + 1))
    ip -n "$tag-$it" link set wire up
    ip -n "$tag-$it" address add "10.55.0.$n/24" dev wire
    ip -n "$tag-$it" route add 224.0.0.0/4 dev wire
  done
  ip netns exec "$tag-ana" ping -q -c 20 -i 0.2 -W 2 10.55.0.2 2>/dev/null | tail -2 || true
  begin
  serve ana
  patience=120
  join ben Ben
  quiet as ben answer staffing.capacity 3 --note "through thick and thin"
  for try in 1 2 3; do if quiet as ben sync --for 90s; then echo "exchanged at try $try"; break; fi; done
  as ana discuss staffing.capacity | grep -q "through thick and thin" || fail "Ben's answer did not come"
  patience=60
  apart
}

own_relay() {
  echo "-- two networks that know nothing of each other, and a relay that both reach"
  local relay
  relay=${MUSTER_RELAY:-$(tests/system/relay.sh 2>"${TMPDIR:-/tmp}/$tag.relay")} || true
  rm -f "${TMPDIR:-/tmp}/$tag.relay"
  if [ ! -x "$relay" ]; then loud "own relay: iroh's relay server could not be built here"; return; fi
  wires
  local n=0
  for it in ana ben; do
    n=$((n + 1))
    ip -n "$tag-hub" address add "10.5$n.0.254/24" dev "to-$it"
    ip -n "$tag-$it" address add "10.5$n.0.1/24" dev wire
    ip -n "$tag-$it" route add default via "10.5$n.0.254"
  done
  ip -n "$tag-hub" address add 10.60.0.1/32 dev lo
  ip netns exec "$tag-hub" sysctl -qw net.ipv4.ip_forward=0
  printf 'http_bind_addr = "0.0.0.0:3340"\nenable_metrics = false\naccess.shared_token = ["open-sesame"]\n' > "$place/relay.toml"
  ip netns exec "$tag-hub" timeout 240 "$relay" --dev --config-path "$place/relay.toml" > "$place/relay.log" 2>&1 &
  running+=($!)
  for _ in $(seq 100); do ip netns exec "$tag-hub" ss -ltn 2>/dev/null | grep -q ':3340' && break; sleep 0.1; done
  begin
  # With the wrong token one is told so.
  echo "wrong-word" | quiet as ana config sync http://10.60.0.1:3340 --token -
  serve ana
  for _ in $(seq 150); do grep -q 'does not accept the token' "$place/ana.log" && break; sleep 0.1; done
  grep -q 'does not accept the token' "$place/ana.log" || fail "nobody says that the token is wrong"
  kill "$serving"; wait "$serving" 2>/dev/null || true
  echo "open-sesame" | quiet as ana config sync http://10.60.0.1:3340 --token - || fail "the relay is not taken"
  as ana config sync | grep -q 10.60.0.1 || fail "the mode is not told"
  serve ana
  grep -q 'http://10.60.0.1:3340' "$place/ana.log" || fail "the address does not name the relay"
  join ben Ben
  [ "$(as ben config sync)" = http://10.60.0.1:3340 ] || fail "who joined by the relay does not stay with it"
  quiet as ben answer staffing.capacity 4 --note "over the hills"
  quiet as ben sync --for 40s || fail "Ben did not reach Ana through the relay"
  as ana discuss staffing.capacity | grep -q "over the hills" || fail "Ben's answer did not come"
  # Ana's laptop is lost. She restores the workspace from Ben's device, through the relay.
  quiet as ana org recovery-code "$place/code.txt"
  quiet as ben sync --for 40s || fail "Ben did not learn of the new recovery code"
  kill "$serving"; wait "$serving" 2>/dev/null || true
  rm -r "$place/ana"
  serve ben
  echo "open-sesame" | quiet as ana restore "$(grep -o '[^ ]*@[^ ]*' "$place/ben.log" | head -1)" --me Ana --code "$place/code.txt" --token - \
    || fail "Ana could not restore through the relay"
  as ana discuss staffing.capacity | grep -q "over the hills" || fail "the restored workspace lacks Ben's answer"
  for it in ana ben; do grep -qs "open-sesame" "$place/$it.log" && fail "the token stands in a log"; done
  sever
  apart
}

[ $# -gt 0 ] || set -- one_after_another another_address broken_line bad_line own_relay
for road; do "$road"; done
echo "all roads lead there"
