#!/usr/bin/env bash
# Two machines on one wire, as two network namespaces: what they say to each other, and when nothing.
# Needs root, ip and tcpdump.
set -euo pipefail
cd "$(dirname "$0")/../.."

program=${MUSTER_PROGRAM:-$PWD/${CARGO_TARGET_DIR:-target}/debug/muster}
[ -n "${MUSTER_PROGRAM:-}" ] || tests/system/build.sh
unset DISPLAY WAYLAND_DISPLAY
# How long each silence is listened to, at least, in seconds.
watch=${MUSTER_WATCH:-60}
place=$(mktemp -d)
left=muster-left-$$
right=muster-right-$$
running=()
end() {
  for it in "${running[@]}"; do kill "$it" 2>/dev/null || true; done
  wait 2>/dev/null || true
  ip netns delete "$left" 2>/dev/null || true
  ip netns delete "$right" 2>/dev/null || true
  rm -rf "$place" "/etc/netns/$left" "/etc/netns/$right"
}
trap end EXIT
fail() { printf '\n!! %s\n' "$1" >&2; exit 1; }

ip netns add "$left"
ip netns add "$right"
ip -n "$left" link add wire type veth peer name wire netns "$right"
for side in "$left:10.99.0.1" "$right:10.99.0.2"; do
  name=${side%%:*}
  ip -n "$name" address add "${side#*:}/24" dev wire
  ip -n "$name" link set lo up
  ip -n "$name" link set wire up
  # Multicast finds its way even without a router.
  ip -n "$name" route add 224.0.0.0/4 dev wire
  # A way out that leads nowhere, and a name server beyond it: whoever goes for either is heard.
  ip -n "$name" route add default via 10.99.0.254
  mkdir -p "/etc/netns/$name"
  echo 'nameserver 10.98.0.53' > "/etc/netns/$name/resolv.conf"
done

ana() { ip netns exec "$left" timeout 60 "$program" --data-dir "$place/ana" "$@"; }
ben() { ip netns exec "$right" timeout 60 "$program" --data-dir "$place/ben" "$@"; }

# Puts Ana online. Started without a function in between, so that the process can be ended by its number.
serve() {
  ip netns exec "$left" timeout 240 "$program" --data-dir "$place/ana" serve > "$place/$1" 2>&1 &
  serving=$!
  running+=("$serving")
}

# Listens to all that our program could send: everything but what the kernel itself says about addresses.
listen() {
  local kernel='(arp and not host 10.99.0.254) or icmp6 or (ip6[6] = 0 and ip6[40] = 58)'
  began=$SECONDS
  ip netns exec "$right" timeout 200 tcpdump -i wire -n -U -w "$place/$1.pcap" "not ($kernel)" 2> "$place/$1.log" &
  ear=$!
  running+=("$ear")
  for _ in $(seq 100); do grep -q 'listening on' "$place/$1.log" && return; sleep 0.1; done
  fail "tcpdump does not listen: $(cat "$place/$1.log")"
}
heard() {
  sleep 1
  while [ $((SECONDS - began)) -lt "$watch" ]; do sleep 1; done
  kill "$ear" 2>/dev/null || true
  wait "$ear" 2>/dev/null || true
  tcpdump -n -r "$place/$1.pcap" 2> /dev/null
}

echo "-- mode Off: not one packet"
listen off
ana init "Harbour" --me "Ana Ferreira" --review "2026 H2" --open > /dev/null
ana answer staffing.capacity 2 --note "offline" > /dev/null
ana result > /dev/null
ana verify > /dev/null
ana doctor > /dev/null
ana config sync > /dev/null
if ana --offline sync --for 2s > "$place/out" 2> "$place/err"; then fail "sync ran with --offline"; fi
grep -q 'switches it off' "$place/err" || fail "--offline is told as: $(cat "$place/err")"
# A node with the network on in this process, for a workspace whose mode is Off.
if ana serve > "$place/out" 2> "$place/err"; then fail "it serves without a network"; fi
grep -q 'is switched off' "$place/err" || fail "mode Off is told as: $(cat "$place/err")"
heard off > "$place/off.txt"
[ -s "$place/off.txt" ] && fail "something was sent: $(head -5 "$place/off.txt")"
echo "nothing was heard"

echo "-- mode This network: an invitation is asked for, devices find each other"
listen lan
ana config sync lan > /dev/null
ana invite "Ben Okafor" --dimensions leadership --out "$place/ben.muster-ticket" > /dev/null
[ "$(ana config sync)" = lan ] || fail "after inviting, the network is: $(ana config sync)"
serve serve.log
for _ in $(seq 100); do grep -q '10.99.0.1:' "$place/serve.log" && break; sleep 0.1; done
grep -q '10.99.0.1:' "$place/serve.log" || fail "the address does not name this network: $(cat "$place/serve.log")"
ben join "$place/ben.muster-ticket" --me "Ben Okafor" > /dev/null
ben answer staffing.capacity 4 --note "from the other side" > /dev/null
ben sync > /dev/null
ana discuss staffing.capacity | grep -q 'from the other side' || fail "Ben's answer did not come to Ana"

# Ana gets another address, and Ben knows only the old one: now nothing but mDNS can help.
kill "$serving"
wait "$serving" 2>/dev/null || true
ip -n "$left" address flush dev wire scope global
ip -n "$left" address add 10.99.0.77/24 dev wire
ip -n "$left" route replace 224.0.0.0/4 dev wire
ip -n "$left" route replace default via 10.99.0.254
serve serve2.log
for _ in $(seq 100); do grep -q '10.99.0.77:' "$place/serve2.log" && break; sleep 0.1; done
ben answer staffing.skills 3 --note "found anew" > /dev/null
ben sync --for 30s > "$place/out" 2> "$place/err" || fail "not found by mDNS: $(cat "$place/out" "$place/err")"
ana discuss staffing.skills | grep -q 'found anew' || fail "the second answer did not come to Ana"
heard lan > "$place/lan.txt"
grep -q '224.0.0.251.5353' "$place/lan.txt" || fail "nobody asked around by mDNS"
# Whoever listens on the wire learns no name and no word of it.
for word in Harbour "Ana Ferreira" "Ben Okafor" "from the other side"; do
  if grep -aq "$word" "$place/lan.pcap"; then fail "“$word” can be read on the wire"; fi
done
# Every packet stays between the two and the multicast addresses of mDNS. While Ana has no address, the system tells the
# network once more which groups it listens to, from nowhere.
strangers=$(grep -vE 'IP 0\.0\.0\.0 > 224\.0\.0\.22: igmp|10\.99\.0\.[0-9]+(\.[0-9]+)? > (10\.99\.0\.|224\.0\.0\.)|IP6 fe80[^>]* > (fe80|ff0)' "$place/lan.txt" || true)
[ -z "$strangers" ] || fail "packets to strangers: $(head -5 <<< "$strangers")"
grep -q '10.99.0.254' "$place/lan.txt" && fail "somebody looked for the way out"
grep -q '10.98.0.53' "$place/lan.txt" && fail "somebody asked a name server"
# The name under which they announce themselves tells neither the workspace nor who asks who it is.
id=$(ana org list --json | sed -n 's/.*"id": "\([0-9a-f]\{64\}\)".*/\1/p' | head -1)
[ -n "$id" ] || fail "the workspace has no id"
if grep -aq "${id:0:16}" "$place/lan.pcap"; then fail "the id of the workspace can be read on the wire"; fi
echo "$(wc -l < "$place/lan.txt") packets in ${watch} s or more, all between the two"

echo "-- mode Off again: not one packet more"
kill "$serving"
wait "$serving" 2>/dev/null || true
ana config sync off > /dev/null
ana export "$place/off.muster-bundle" > /dev/null
ben --offline import "$place/off.muster-bundle" > /dev/null
# The kernel takes its leave of multicast groups twice.
sleep 3
listen silent
ana status > /dev/null
ben answer staffing.skills 2 > /dev/null
ben result > /dev/null
heard silent > "$place/silent.txt"
[ -s "$place/silent.txt" ] && fail "something was sent: $(head -5 "$place/silent.txt")"
echo "nothing was heard"
