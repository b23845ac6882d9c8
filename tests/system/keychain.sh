#!/usr/bin/env bash
# Keys in a real keychain: those of the default data folder move there by themselves, others only on request. They open
# where that keychain is and nowhere else, and the recovery code replaces a lost keychain.
set -euo pipefail
cd "$(dirname "$0")/../.."

program=$PWD/${CARGO_TARGET_DIR:-target}/debug/muster
muster() { env -u DISPLAY -u MUSTER_DATA_DIR timeout 60 "$program" "$@"; }
fail() { printf '!! %s\n' "$1" >&2; exit 1; }
# has_plain_key FOLDER: a key can be read there.
has_plain_key() { grep -rqE '^seed [0-9a-f]{64}' "$1"; }

if [ "${1:-}" != inside ]; then
  [ "${1:-}" = built ] || tests/system/build.sh
  place=$(mktemp -d)
  trap 'rm -rf "$place"' EXIT
  export HOME=$place XDG_RUNTIME_DIR=$place/run XDG_DATA_HOME=$place/share
  mkdir -m 700 "$place/run"
  PLACE=$place timeout --kill-after=10 120 dbus-run-session -- "$PWD/tests/system/keychain.sh" inside
  export DBUS_SESSION_BUS_ADDRESS=unix:path=$place/no-bus

  echo "without the keychain the workspace stays shut, and says why"
  if muster result > "$place/said" 2>&1; then fail "it opened without its keychain"; fi
  grep -q 'is in the keychain, which is locked or no longer has it' "$place/said" || fail "$(cat "$place/said")"

  echo "the recovery code restores it from its own folder"
  muster restore --code "$place/code.txt" > "$place/said" 2>&1 || fail "$(cat "$place/said")"
  grep -q 'is restored' "$place/said" || fail "$(cat "$place/said")"
  muster member list > "$place/said" 2>&1
  grep -q Dora "$place/said" || fail "the guest is lost"
  [[ $(muster status 2>&1) == *"is backed up in $place/Dropbox"* ]] || fail "the backup has ended"
  grep -q 'keychain is locked or missing' "$place/said" || fail "nothing says that the key is a plain file"
  muster org protect none &> /dev/null
  muster member list > "$place/said" 2>&1
  if grep -q keychain "$place/said"; then fail "the keychain is tried against the user's choice"; fi
  exit 0
fi

printf 'a login password' | gnome-keyring-daemon --unlock --components=secrets > /dev/null
default=$XDG_DATA_HOME/muster

echo "the key of the default folder moves at once, and each command asks for the code once there is something to lose"
muster init "Harbour Logistics" --me Ana --review "2026 H2" --open &> "$PLACE/said"
if has_plain_key "$default"; then fail "the key is readable on the disk"; fi
if grep -q 'recovery code' "$PLACE/said"; then fail "a first answer is interrupted"; fi
muster member add Dora --dimensions leadership &> /dev/null
muster answer L1 2 --for Dora --note "said in confidence" &> "$PLACE/said"
grep -q 'recovery code is still only on this computer' "$PLACE/said" || fail "$(cat "$PLACE/said")"
cp -r "$default" "$PLACE/stolen"
for command in "discuss L1" "org recovery-code"; do
  if DBUS_SESSION_BUS_ADDRESS=unix:path=$PLACE/no-bus muster --data-dir "$PLACE/stolen" $command &> /dev/null; then fail "a copy opens"; fi
done
muster org recovery-code "$PLACE/code.txt" &> /dev/null
mkdir "$PLACE/Dropbox"
muster folder add "$PLACE/Dropbox" --backup &> /dev/null
muster answer S1 3 --note "kept for the next start" > /dev/null
muster discuss S1 > "$PLACE/said"
grep -q 'kept for the next start' "$PLACE/said" || fail "an answer is missing after the next start"
muster verify | grep -q 'All is well'

echo "a named folder keeps its key until it is asked, and the same workspace still opens in both"
named() { muster --data-dir "$PLACE/named" "$@"; }
named restore "$default" --me Ana --code "$PLACE/code.txt" &> /dev/null
has_plain_key "$PLACE/named" || fail "the key of a named folder moved unasked"
named org protect keychain &> /dev/null
if has_plain_key "$PLACE/named"; then fail "the key is still readable on the disk"; fi
named verify > /dev/null
muster verify > /dev/null

echo "a key that its user took out stays out"
muster org protect none > /dev/null
muster member add Emil --dimensions leadership > /dev/null
has_plain_key "$default" || fail "the key moved back"
muster org protect keychain &> /dev/null

echo "a member who joins gets a protected key"
ben() { XDG_DATA_HOME=$PLACE/ben muster "$@"; }
muster --bind 127.0.0.1 invite Ben --dimensions leadership --out - 2> /dev/null > "$PLACE/ben.muster-ticket"
ben join "$PLACE/ben.muster-ticket" --me Ben --offline &> /dev/null
ben export "$PLACE/ben.muster-request" &> /dev/null
muster member accept "$PLACE/ben.muster-request" &> /dev/null
ben import "$PLACE/ben.muster-bundle" > /dev/null
if has_plain_key "$PLACE/ben"; then fail "the key of a new member is readable on the disk"; fi
ben verify > /dev/null

echo "a keychain that can't be reached at joining is tried again"
cem() { XDG_DATA_HOME=$PLACE/cem muster "$@"; }
muster --bind 127.0.0.1 invite Cem --dimensions leadership --out - 2> /dev/null > "$PLACE/cem.muster-ticket"
DBUS_SESSION_BUS_ADDRESS=unix:path=$PLACE/no-bus cem join "$PLACE/cem.muster-ticket" --offline &> "$PLACE/said"
grep -q 'keychain is locked or missing' "$PLACE/said" || fail "$(cat "$PLACE/said")"
has_plain_key "$PLACE/cem" || fail "the key moved without a keychain"
cem --offline status &> "$PLACE/said"
if has_plain_key "$PLACE/cem"; then fail "the key stays a plain file"; fi
if grep -q 'plain file' "$PLACE/said"; then fail "$(cat "$PLACE/said")"; fi
