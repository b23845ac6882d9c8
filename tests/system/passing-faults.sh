#!/usr/bin/env bash
# A keychain that starts a minute after the login, and a disk that is full for a minute, delay delivery and nothing more.
# Ana's background process takes Ben's answers from a shared folder. Needs root.
set -euo pipefail
cd "$(dirname "$0")/../.."
tests/system/build.sh
.ci/packages.sh gnome-keyring dbus psmisc
program=$PWD/${CARGO_TARGET_DIR:-target}/debug/muster
place=$(mktemp -d)
end() {
  jobs -p | xargs -r kill 2> /dev/null || true
  wait
  umount "$place/ana"
  rm -rf "$place"
}
trap end EXIT
cd "$place"
mkdir ana ben shared
mkdir -m 700 run
mount -t tmpfs -o size=16m tmpfs ana
unset DISPLAY WAYLAND_DISPLAY XDG_DATA_HOME XDG_CONFIG_HOME MUSTER_DATA_DIR
export XDG_RUNTIME_DIR=$place/run DBUS_SESSION_BUS_ADDRESS=unix:path=$place/run/bus MUSTER_NO_PUBLIC_RELAYS=1

fail() { printf '!! %s\n' "$1" >&2; exit 1; }
say() { echo "-- $1 ($SECONDS s)"; }
ana() { HOME=$place/ana timeout 60 "$program" "$@"; }
ben() { timeout 60 "$program" --data-dir ben "$@"; }
eventually() {
  local deadline=$((SECONDS + 180))
  until "$@"; do
    [ $SECONDS -lt $deadline ] || fail "this never became true: $*"
    sleep 2
  done
}
is_delivered() { [[ $(ben status 2>&1) == *"Ana has your answers"* ]]; }
has_keychain() { dbus-send --print-reply --dest=org.freedesktop.secrets /org/freedesktop/secrets org.freedesktop.DBus.Peer.Ping &> /dev/null; }
start_keychain() {
  HOME=$place/ana gnome-keyring-daemon --foreground --unlock --components=secrets < <(printf 'a login password') &> /dev/null &
  keychain=$!
  eventually has_keychain
}
log_in() { HOME=$place/ana "$program" serve --background & background=$!; }
log_out() { kill $background; wait $background; }
# send QUESTION: Ben sends another answer, with a note that needs room on Ana's disk.
send() { ben answer "$1" 2 --note "$(printf '%3000s' '' | tr ' ' x)" &> /dev/null; ben send &> /dev/null; }

# This bus starts no service by itself.
echo "<busconfig><type>session</type><listen>$DBUS_SESSION_BUS_ADDRESS</listen>
  <policy context='default'><allow send_destination='*' eavesdrop='true'/><allow eavesdrop='true'/><allow own='*'/></policy></busconfig>" > bus.conf
dbus-daemon --nofork --config-file bus.conf &
eventually test -S run/bus
start_keychain
{
  ana init Harbour --me Ana
  ana folder add "$place/shared"
  ana org protect keychain
  ana invite "Ben, Head of IT" --out ben.muster-ticket
  ben join ben.muster-ticket --folder "$place/shared"
  ana sync
  ana config background on
} &> setup.log || fail "$(cat setup.log)"
# From here on, only `log_in` starts the process.
eventually fuser -k -TERM ana/.local/share/muster/background.lock &> /dev/null
flock ana/.local/share/muster/background.lock true

say "the keychain starts a minute late"
kill $keychain
wait $keychain || true
send T5
log_in
sleep 60
! is_delivered || fail "the keychain wasn't needed"
start_keychain
eventually is_delivered

fill_disk() { cat /dev/zero > ana/filler 2> /dev/null || true; }
# recover: frees the disk after a minute.
recover() {
  sleep 60
  ! is_delivered || fail "the disk wasn't full"
  rm ana/filler
  eventually is_delivered
}
say "the disk is full at the login"
log_out
fill_disk
send T6
log_in
recover
say "the disk fills up while the process runs"
log_out
log_in
sleep 5
fill_disk
send T7
recover
[ "$(ana config background)" = on ] || fail "the process gave up"
log_out
ana verify | grep -q 'All is well'
say "passed"
