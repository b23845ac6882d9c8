#!/usr/bin/env bash
# After seven idle minutes behind NAT, an answer still arrives within seconds, and the path becomes direct: at a public relay,
# at a relay with a token, and after a change of network. Needs all that tests/system/cities.sh needs.
#
# usage: tests/system/resting.sh [MINUTES]
set -euo pipefail
cd "$(dirname "$0")/../.."
. tests/system/cities.sh
rest=$((${1:-7} * 60))

start_relay euc1-1
token=$(openssl rand -hex 16)
{
  echo "http_bind_addr = '${relays[use1-1]}:80'"
  sed -n '/^```toml$/,/^```$/{/^```/d;/^relay_urls/d;s/TOKEN/'"$token"'/;p}' assets/guides/en/relay.md
} > "$place/own.toml"
start own internet env -C "$place" "$relay" --config-path own.toml
eventually listens "${relays[use1-1]}:443"

say "Ana leads a team at the public relays, Cleo one at her own relay; Ben is in both"
as ana init Harbour --me Ana
as cleo init Quay --me Cleo
read -ra words <<< "$(sed -n 's/^- `muster \(config sync .*\)`$/\1/p' assets/guides/en/relay.md)"
as cleo "${words[@]/relay.example.org/use1-1.relay.n0.iroh.link}" <<< "$token"
declare -A teams=([ana]=Harbour [cleo]=Quay)
for it in ana cleo; do
  as "$it" invite --yes Ben --dimensions staffing --out "$place/$it.muster-ticket"
  serve "$it" "${teams[$it]} is online"
  as ben join "$place/$it.muster-ticket"
done

# count WHO: counts the handshakes with which the person looks for their public address, and the packets that Ben sends directly.
count() {
  inside "$1-router" nft flush chain ip home passing
  inside "$1-router" nft add rule ip home passing ip saddr 198.18.0.0/16 ip protocol udp counter
  inside "$1-router" nft flush table ip probes 2> /dev/null || true
  inside "$1-router" nft -f - <<< 'table ip probes { chain out { type filter hook forward priority 1; udp dport 7842 udp length > 1000 counter; }; }'
}
# rest_for SECONDS: nobody probes a relay in the last 45 of them.
rest_for() {
  sleep $(($1 - 45))
  for it in ana cleo; do count "$it"; done
  sleep 45
  for it in ana cleo; do
    [[ $(inside "$it-router" nft list table ip probes) == *"packets 0 "* ]] || fail "$it still probes the relay"
  done
}
# deliver NOTE: Ben's first Send arrives in both teams, and his connections become direct.
deliver() {
  for it in ana cleo; do
    as ben --org "${teams[$it]}" answer S6 2 --note "$1"
    local begun=$SECONDS
    as ben --org "${teams[$it]}" send
    said "${it^} has your answers"
    echo "   delivered to ${it^} in $((SECONDS - begun)) s"
  done
  serve ben "Quay is online"
  for it in ana cleo; do eventually has_direct_traffic "$it"; done
  stop ben
}

say "both are idle"
rest_for "$rest"
deliver "after a rest"

say "both are idle again, and then move to another network"
rest_for 120
for it in ana cleo; do
  n=${city[$it]}
  inside "$it" ip address flush dev wire
  inside "$it-router" ip address flush dev wan
  add_address "$it-router" wan "198.18.$n.3/24"
  inside "$it-router" ip route add default via "198.18.$n.1"
  add_address "$it" wire "192.168.$n.21/24"
  inside "$it" ip route add default via "192.168.$n.1"
done
rest_for 150
deliver "in another network"
say "passed"
