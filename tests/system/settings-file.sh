#!/usr/bin/env bash
# With the settings file of an IT department, no packet goes to the public relays, whatever an invitation or the team's
# setting calls them. Needs tcpdump, and all that tests/system/cities.sh needs.
set -euo pipefail
cd "$(dirname "$0")/../.."
. tests/system/cities.sh

# `ip netns exec` puts the namespace's folder over this one, which has to exist. It stays empty.
mkdir -p /etc/muster "/etc/netns/$tag-ben/muster"
settings=/etc/netns/$tag-ben/muster/settings.toml
for it in "${!relays[@]}"; do start_relay "$it"; done

# Prints the number of packets from Ben's laptop to a public relay, or with a question for its name.
count_packets() { tcpdump -nr "$place/ben.pcap" 2> /dev/null | grep -cE 'iroh\.link|> 203\.0\.113\.[1-4]\.' || true; }
capture() {
  start capture ben-router tcpdump --immediate-mode -Uni lan -w "$place/ben.pcap"
  eventually logged capture "listening on"
}
# try ARGUMENTS…: runs a command of Ben's that may fail.
try() { inside ben timeout 60 "$program" --data-dir "$place/ben" "$@" > "$place/out.log" 2> "$place/err.log" || true; }
# Ben joins, sends an answer, keeps trying for a while, and asks `doctor`.
use_invitation() {
  rm -rf "$place/ben"
  try join "$place/ben.muster-ticket"
  try answer T5 3
  try send
  cat "$place/out.log" > "$place/sent.log"
  inside ben timeout 5 "$program" --data-dir "$place/ben" serve &> /dev/null || true
  try doctor
}
invite_ben() {
  rm -rf "$place/ana" "$place/ben.muster-ticket"
  as ana init Harbour --me Ana
  as ana --offline config sync "$1" --yes
  as ana --offline invite "Ben, Head of IT" --out "$place/ben.muster-ticket"
}

say "without the file, the capture sees the relays"
invite_ben public
capture
use_invitation
stop capture
[ "$(count_packets)" -gt 0 ] || fail "the capture is blind"

echo 'relays = ["relay.example.org"]' > "$settings"
capture
for name in public https://euc1-1.relay.n0.iroh.link HTTPS://USE1-1.relay.n0.iroh.link.:443/ "http://${relays[euc1-1]}"; do
  say "the invitation calls them $name"
  invite_ben "$name"
  use_invitation
  logged sent "IT department doesn't allow this relay" && logged sent "muster export" || fail "Ben isn't told what to do"
  said "allows only relay.example.org"
done

say "the team's setting names them after Ben has joined, and he agrees"
invite_ben lan
use_invitation
as ben export "$place/ben.muster-request"
as ana --offline config sync public --yes
as ana --offline member accept "$place/ben.muster-request"
as ana --offline export "$place/news.muster-bundle"
as ben import "$place/news.muster-bundle"
as ben config relay public
try sync
try doctor
said "IT department doesn't allow this relay"

say "a damaged file allows no relay, and says where its mistake is"
printf '# Relays\nrelay = ["public"]\n' > "$settings"
invite_ben public
use_invitation
logged sent "settings for Muster can't be read" || fail "Ben isn't told why"
said "settings.toml (line 2: unknown field"
stop capture
[ "$(count_packets)" = 0 ] || fail "$(count_packets) packets went to the public relays"

say "a file that isn't root's has no effect"
chown nobody "$settings"
try doctor
said "settings.toml has no effect"
say "passed"
