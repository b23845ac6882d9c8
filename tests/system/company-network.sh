#!/usr/bin/env bash
# Company networks, tried between network namespaces with iroh's own relay, which is set up as the relay guide says:
# a certificate from a private root, a device that reaches only a proxy, members who share nothing but the relay, and a
# relay that moves. Needs root, ip, openssl and python3; tests/system/relay.sh builds the relay, or MUSTER_RELAY names it.
set -euo pipefail
cd "$(dirname "$0")/../.."

program=${MUSTER_PROGRAM:-$PWD/${CARGO_TARGET_DIR:-target}/debug/muster}
[ -n "${MUSTER_PROGRAM:-}" ] || tests/system/build.sh
relay=${MUSTER_RELAY:-$(tests/system/relay.sh 2> /dev/null)} || true
if [ ! -x "$relay" ]; then printf "\n!! NOT RUN: company networks: iroh's relay server could not be built here\n"; exit; fi
unset DISPLAY WAYLAND_DISPLAY SSL_CERT_DIR {HTTP,HTTPS,ALL,NO}_PROXY {http,https,all,no}_proxy
# Looking at a device must not fetch what a sync failed to bring.
export MUSTER_SYNC=manual
place=$(mktemp -d)
tag=mc$$
people=(ana ben cleo dan)
declare -A running
end() {
  kill "${running[@]}" 2> /dev/null || true
  wait
  for it in hub "${people[@]}"; do ip netns delete "$tag-$it" 2> /dev/null || true; done
  rm -rf "$place"
}
trap end EXIT
fail() { printf '\n!! %s\n' "$1" >&2; for it in "$place"/*.log; do echo "-- $it" >&2; tail -15 "$it" >&2; done; exit 1; }
say() { echo "-- $1 ($SECONDS s)"; }

# start NAME NAMESPACE COMMAND…: runs a command in the background, with its output in NAME.log.
start() {
  local name=$1 namespace=$2
  shift 2
  : > "$place/$name.log"
  ip netns exec "$tag-$namespace" timeout 240 "$@" >> "$place/$name.log" 2>&1 &
  running[$name]=$!
}
stop() { kill "${running[$1]}"; wait "${running[$1]}" || true; unset "running[$1]"; }
await() {
  for _ in $(seq 300); do grep -qF -- "$2" "$place/$1.log" && return; sleep 0.1; done
  fail "$1 does not say: $2"
}
# as WHO ARGUMENTS…: runs Muster on that person's device, with its output in out.log.
as() { local who=$1; shift; ip netns exec "$tag-$who" timeout 60 "$program" --data-dir "$place/$who" "$@" > "$place/out.log" 2>&1; }
said() { grep -qF -- "$1" "$place/out.log" || fail "Muster did not say: $1"; }
fails() { if "$@"; then fail "this should have failed: $*"; fi; }
works() { "$@" || fail "this failed: $*"; }
serve() { start "$1" "$1" "$program" --data-dir "$place/$1" serve; await "$1" "${2:-Harbour is online}"; }
has() { works as "$1" discuss staffing.capacity; said "$2"; }
await_port() {
  for _ in $(seq 100); do ip netns exec "$tag-hub" ss -ltn | grep -q ":$1 " && return; sleep 0.1; done
  fail "nothing listens at port $1"
}

# Each person has a network of their own, and the hub forwards nothing. Ben has no route beyond the hub's proxy.
ip netns add "$tag-hub"
ip -n "$tag-hub" link set lo up
ip -n "$tag-hub" address add 10.60.0.1/32 dev lo
ip netns exec "$tag-hub" sysctl -qw net.ipv4.ip_forward=0
n=0
for it in "${people[@]}"; do
  n=$((n + 1))
  ip netns add "$tag-$it"
  ip -n "$tag-$it" link set lo up
  ip -n "$tag-$it" link add wire type veth peer name "to-$it" netns "$tag-hub"
  ip -n "$tag-hub" address add "10.5$n.0.254/24" dev "to-$it"
  ip -n "$tag-hub" link set "to-$it" up
  ip -n "$tag-$it" address add "10.5$n.0.1/24" dev wire
  ip -n "$tag-$it" link set wire up
  [ "$it" = ben ] || ip -n "$tag-$it" route add default via "10.5$n.0.254"
done
url=https://10.60.0.1 proxy=10.52.0.254:3128

key=(-newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -days 2)
for it in company other; do
  openssl req -x509 "${key[@]}" -keyout "$place/$it.key" -out "$place/$it.crt" -subj "/CN=$it root" 2> /dev/null
done
openssl req -x509 "${key[@]}" -keyout "$place/relay.key" -out "$place/relay.crt" -subj /CN=relay -CA "$place/company.crt" \
  -CAkey "$place/company.key" -addext subjectAltName=IP:10.60.0.1 -addext basicConstraints=CA:FALSE 2> /dev/null
export SSL_CERT_FILE=$place/company.crt
sed -n '/^```toml$/,/^```$/{/^```/d;/^relay_urls/d;s/TOKEN/open-sesame/;p}' assets/guides/en/relay.md > "$place/relay.toml"
start relay hub env -C "$place" "$relay" --config-path relay.toml
start proxy hub python3 tests/system/proxy.py "$proxy" ben:secret
await_port 443
await_port 3128

say "doctor names the step that fails"
works as ana init Harbour --me Ana --review "2026 H2" --open
works as ana org recovery-code "$place/code.txt"
works as ana config sync lan
for it in cleo dan; do
  works as ana invite "${it^}" --dimensions leadership --out "$place/$it.muster-ticket"
  works as "$it" join "$place/$it.muster-ticket" --me "${it^}" --offline
  works as "$it" export "$place/$it.muster-request"
done
works as ana config sync https://relay.invalid
fails as ana doctor; said "WRONG  relay, name"
works as ana config sync "$url:444"
fails as ana doctor; said "WRONG  relay, connection"
works as ana config sync "$url" --token - <<< wrong-word
fails as ana doctor; said "WRONG  relay, token"
works as ana config sync "$url" --token - <<< open-sesame
SSL_CERT_FILE=$place/other.crt fails as ana doctor; said "WRONG  relay, certificate"
works as ana doctor; said "ok     relay, token"

say "a relay that was never reached is not reported as online"
SSL_CERT_FILE=$place/other.crt serve ana "does not trust the relay's certificate"
fails grep -q "is online" "$place/ana.log"
stop ana

say "a computer without root certificates works in its own network"
works as ana config sync lan
SSL_CERT_FILE=/dev/null serve ana
stop ana
works as ana config sync "$url" --token - <<< open-sesame

say "Cleo and Dan joined by file and have no addresses; Dan, who came later, finds Cleo at the workspace's relay"
for it in cleo dan; do
  works as ana member accept "$place/$it.muster-request"
  works as "$it" import "$place/$it.muster-bundle"
  works as "$it" config relay "$url"
done
works as cleo member list; fails grep -q '^Dan ' "$place/out.log"
serve cleo
works as dan answer staffing.capacity 2 --note "from a newcomer"
works as dan sync
has cleo "level 2"
works as ana sync

say "Ben reaches only a proxy; Cleo's device carries his request and Ana's answer"
works as ana invite Ben --dimensions leadership --out "$place/ben.muster-ticket"
works as ben join "$place/ben.muster-ticket"
fails as ben sync; said "The relay can't be reached"; said "muster export"
HTTPS_PROXY=http://ben:secret@$proxy fails as ben sync; said "Your request has arrived"
works as ana sync
works as ben answer staffing.capacity 3 --note "through the proxy"
HTTPS_PROXY=http://ben:secret@$proxy works as ben sync
has cleo "level 3"
await proxy "10.60.0.1:443"
HTTPS_PROXY=$proxy fails as ben doctor; said "WRONG  relay, proxy: the proxy requires a username and password"
HTTPS_PROXY=$proxy NO_PROXY=10.60.0.0/16 fails as ben doctor; said "without a proxy"; said "WRONG  relay, connection"

say "Ana's laptop is lost; behind the proxy, now as a setting, she restores from Cleo's device"
mv "$place/ben" "$place/ben.old"
works as ben config proxy - <<< "ben:secret@$proxy"
works as ben restore "$(grep -o '[^ ]*@[^ ]*' "$place/cleo.log" | head -1)" --me Ana --code "$place/code.txt" --token - <<< open-sesame
has ben "through the proxy"

say "the relay moves; Cleo's device follows once a bundle tells it and she agrees"
stop relay
await cleo "the relay can't be reached"
{ cat "$place/relay.toml"; echo 'https_bind_addr = "10.60.0.1:8443"'; } > "$place/moved.toml"
start relay hub env -C "$place" "$relay" --config-path moved.toml
await_port 8443
works as ana config sync "$url:8443" --token - <<< open-sesame
works as ana export "$place/moved.muster-bundle"
works as cleo import "$place/moved.muster-bundle"; said "$url:8443"
works as cleo config relay "$url:8443"
await cleo "online: the relay is connected"
works as ana answer staffing.capacity 4 --note "at the new address"
works as ana sync
has cleo "level 4"
fails grep -q -e open-sesame -e secret "$place/cleo.log"
say "company networks work"
