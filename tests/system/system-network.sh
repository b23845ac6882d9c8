#!/usr/bin/env bash
# Muster uses the network as the system has set it up: a VPN's names and routes, a switch without a router, new addresses
# and a slow line. Needs root; tests/system/relay.sh builds the relay, or MUSTER_RELAY names it.
set -euo pipefail
cd "$(dirname "$0")/../.."
.ci/packages.sh iproute2 libnss-wrapper

program=${MUSTER_PROGRAM:-$PWD/${CARGO_TARGET_DIR:-target}/debug/muster}
[ -n "${MUSTER_PROGRAM:-}" ] || tests/system/build.sh
relay=${MUSTER_RELAY:-$(tests/system/relay.sh)}
unset DISPLAY WAYLAND_DISPLAY {HTTP,HTTPS,ALL,NO}_PROXY {http,https,all,no}_proxy
export MUSTER_SYNC=manual MUSTER_NO_PUBLIC_RELAYS=1
place=$(mktemp -d)
tag=ms$$
spaces=(ana ben hub)
declare -A running
end() {
  kill "${running[@]}" 2> /dev/null || true
  wait
  for it in "${spaces[@]}"; do ip netns delete "$tag-$it" 2> /dev/null || true; done
  rm -rf "$place"
}
trap end EXIT
fail() { printf '\n!! %s\n' "$1" >&2; tail -n 15 "$place"/*.log >&2; exit 1; }
say() { echo "-- $1 ($SECONDS s)"; }

# start NAME NAMESPACE COMMAND…: runs a command in the background, with its output in NAME.log.
start() {
  : > "$place/$1.log"
  ip netns exec "$tag-$2" timeout 240 "${@:3}" >> "$place/$1.log" 2>&1 &
  running[$1]=$!
}
stop() { kill "${running[$1]}"; wait "${running[$1]}" || true; unset "running[$1]"; }
await() {
  for _ in $(seq 300); do grep -qF -- "$2" "$place/$1.log" && return; sleep 0.1; done
  fail "$1 does not say: $2"
}
as() { ip netns exec "$tag-$1" timeout 60 "$program" --data-dir "$place/$1" "${@:2}" > "$place/out.log" 2>&1 || fail "this failed: $*"; }
serve() { start ana ana "$program" --data-dir "$place/ana" serve; await ana "$1"; }
net() { ip -n "$tag-$1" "${@:2}"; }

# move ANA BEN: gives both new addresses, and no route.
move() {
  for it in ana ben; do net "$it" -4 address flush dev wire; net "$it" address add "$1" dev wire; shift; done
}
# Ben reaches Ana with one command, although he knows only her old address.
meet() { serve "Harbour is online"; as ben sync --for 25s; stop ana; }

for it in "${spaces[@]}"; do ip netns add "$tag-$it"; net "$it" link set lo up; done
net ana link add wire type veth peer name wire netns "$tag-ben"
for it in ana ben; do net "$it" link set wire addrgenmode none; net "$it" link set wire up; done
move 192.168.1.20/24 192.168.1.21/24
as ana init Harbour --me Ana
as ana config sync lan
as ana invite Ben --dimensions all --yes --out "$place/ben.muster-ticket"
serve "Harbour is online"
as ben join "$place/ben.muster-ticket"
stop ana

say "a newly found address is dialled at once"
for n in 2 3 4; do
  move "192.168.$n.20/24" "192.168.$n.21/24"
  for it in ana ben; do net "$it" route add default via "192.168.$n.1"; done
  meet
done

say "a switch without a router, with fixed and with self-assigned addresses"
move 192.168.5.20/24 192.168.5.21/24
meet
move 169.254.7.20/16 169.254.9.21/16
meet

say "a VPN has the default route"
move 192.168.6.20/24 192.168.6.21/24
net ben link add vpn type veth peer name far
net ben address add 10.200.0.6/24 dev vpn
for it in vpn far; do net ben link set "$it" addrgenmode none; net ben link set "$it" up; done
for it in 0.0.0.0/1 128.0.0.0/1; do net ben route add "$it" dev vpn; done
meet
net ben link delete vpn
net ben link delete wire

say "only the system knows the relay's name, and its probe takes more than three seconds"
rm -r "$place/ana" "$place/ben"
net hub address add 10.60.0.1/32 dev lo
ip netns exec "$tag-hub" sysctl -qw net.ipv4.ip_forward=0
n=0
for it in ana ben; do
  n=$((n + 1))
  net "$it" link add wire type veth peer name "to-$it" netns "$tag-hub"
  net hub address add "10.5$n.0.254/24" dev "to-$it"
  net hub link set "to-$it" up
  net "$it" address add "10.5$n.0.1/24" dev wire
  net "$it" link set wire up
  net "$it" route add default via "10.5$n.0.254"
done
printf 'http_bind_addr = "127.0.0.1:3341"\nenable_metrics = false\n' > "$place/relay.toml"
start relay hub "$relay" --config-path "$place/relay.toml"
start line hub python3 tests/system/slow-probe.py 3340 3341 3.2
await line ready
echo 10.60.0.1 relay.example.org > "$place/hosts"
export LD_PRELOAD=libnss_wrapper.so NSS_WRAPPER_HOSTS=$place/hosts
as ana init Harbour --me Ana
as ana --offline config sync http://relay.example.org:3340
as ana invite Ben --dimensions all --yes --out "$place/slow.muster-ticket"
serve "the relay is connected"
as ben join "$place/slow.muster-ticket"
grep -qF "You joined" "$place/out.log" || fail "Ben has not joined"
say "passed"
