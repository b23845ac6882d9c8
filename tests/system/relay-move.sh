#!/usr/bin/env bash
# A team moves from the public relays to its own, which is set up as the relay guide says, while one member is off and one
# invitation is open. Both deliver without a file.
# Needs all that tests/system/cities.sh needs.
set -euo pipefail
cd "$(dirname "$0")/../.."
.ci/packages.sh iproute2 nftables openssl faketime
. tests/system/cities.sh
url=https://relay.example.org

# certify DAYS: puts a new certificate and key where the guide has them.
certify() {
  openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -days "$1" -subj /CN=relay -CA "$place/root.crt" \
    -CAkey "$place/root.key" -keyout "$place/server/relay.key" -out "$place/server/relay.crt" \
    -addext subjectAltName=DNS:relay.example.org -addext basicConstraints=CA:FALSE 2> /dev/null
}
server_listens() { [ -n "$(inside server ss -Hltn sport 443)" ]; }
# Runs the guide's own command, while another Muster runs the network.
move_to_own_relay() {
  local words
  read -ra words <<< "$(sed -n 's/^- `muster \(config sync .*\)`$/\1/p' assets/guides/en/relay.md)"
  as ana "${words[@]}" <<< "$token"
  said "sync = $url"
}
# delivers WHO NOTE: the person sends an answer, and Ana gets it.
delivers() {
  as "$1" answer S6 2 --note "$2"
  eventually prints "$1" "Ana has your answers" send
  eventually shows ana "$2" discuss S6 --early
}
has_left_public_relay() { [ -z "$(inside "$1" ss -Htn state established dst "${relays[euc1-1]}")" ]; }
# trusts_relay_in TIME: whether Ana's Muster could connect that much later.
trusts_relay_in() {
  inside ana timeout 60 faketime -f "$1" "$program" --data-dir "$place/ana" doctor > "$place/out.log" 2>&1 || true
  logged out "ok     relay, token"
}

# Ana and Ben are a team at the public relays. Ben is off, and Cleo has an invitation.
set_up_team() {
  as ana init Harbour --me Ana
  as ana invite --yes Ben --dimensions staffing --out "$place/ben.muster-ticket"
  as ana invite --yes Cleo --dimensions staffing --out "$place/cleo.muster-ticket"
  serve ana
  as ben join "$place/ben.muster-ticket"
  delivers ben "before the move"
}

for it in "${people[@]}"; do block_direct_traffic "$it"; done
start_relay euc1-1

say "the team's relay runs on a server of its own, with the guide's settings"
trap 'ip netns delete "$tag-server" 2> /dev/null || true; end' EXIT
add_namespace server
ip -n "$tag-server" link add wire type veth peer name to-server netns "$tag-internet"
add_address server wire 198.19.0.2/24
add_address internet to-server 198.19.0.1/24
inside server ip route add default via 198.19.0.1
stop names
start names internet python3 tests/system/name-server.py "$name_server" "${records[@]}" relay=198.19.0.2
eventually logged names ready
mkdir "$place/server"
certify 2
token=$(openssl rand -hex 16)
sed -n '/^```toml$/,/^```$/{/^```/d;s/TOKEN/'"$token"'/;p}' assets/guides/en/relay.md > "$place/server/relay.toml"
# The server's clock follows this file.
echo +0 > "$place/clock"
start own server env -C "$place/server" LD_PRELOAD="$(faketime -m -f +0 printenv LD_PRELOAD)" FAKETIME_TIMESTAMP_FILE="$place/clock" \
  FAKETIME_CACHE_DURATION=1 FAKETIME_DONT_FAKE_MONOTONIC=0 "$relay" --config-path relay.toml
eventually server_listens

say "Ana moves; Ben is off and Cleo is invited"
set_up_team
move_to_own_relay
said "Ben hasn't moved to the new relay yet"
said "The invitation for Cleo leads to the old relay"
# Ana's own dials to Ben connect her to the old relay at first. iroh would leave it a minute after the last of them.
sleep 110

say "both deliver without a file, and without agreeing to the new relay"
as cleo join "$place/cleo.muster-ticket"
delivers cleo "from the invitation"
delivers ben "back from holiday"
prints ben "sync = public" config || fail "Ben's device changed its relay without his consent"
said "muster config relay $url"

say "Ben agrees and follows; Ana is told only of Cleo"
as ben config relay "$url"
serve ben
eventually prints ben "sync = $url" config
eventually shows ana "Cleo hasn't moved" status
stop ben

say "Ana ends the move, and leaves the public relays"
as ana config old-relay none --yes
eventually has_left_public_relay ana
delivers ben "at the new relay"

say "the relay gets a renewed certificate without a restart"
if trusts_relay_in +3d; then fail "the first certificate should have expired"; fi
logged out "WRONG  relay, certificate" || fail "doctor doesn't name the certificate"
certify 90
echo +25h > "$place/clock"
eventually trusts_relay_in +3d

say "the team moves back; Ben still finds Ana at the relay that needs a token"
as ana config sync public --yes
stop ana
serve ana
delivers ben "through the old relay with its token"
if grep -q "$token" "$place"/{ana,ben}.log; then fail "the token was printed"; fi
say "the team survived both moves"
