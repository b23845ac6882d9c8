#!/usr/bin/env bash
# A screen reader hears each new question: the real window under Xvfb, and its events on the AT-SPI bus.
set -euo pipefail
cd "$(dirname "$0")/../.."

if [ "${1:-}" != inside ]; then
  tests/system/build.sh
  .ci/packages.sh xvfb xdotool libgl1-mesa-dri libegl1 libxkbcommon-x11-0 dbus at-spi2-core
  exec timeout --kill-after=10 180 dbus-run-session -- tests/system/screen-reader.sh inside 2> >(grep -v '^dbus-daemon' >&2)
fi

work=$(mktemp -d)
trap 'kill $(jobs -p) 2> /dev/null; rm -rf "$work"' EXIT
export XDG_RUNTIME_DIR=$work GSETTINGS_BACKEND=memory MUSTER_LANGUAGE=en
unset WAYLAND_DISPLAY WAYLAND_SOCKET

# until_true WHAT COMMAND…: waits up to 40 seconds for the command to succeed.
until_true() {
  local what=$1
  shift
  for _ in $(seq 400); do
    if "$@" > /dev/null 2>&1; then return; fi
    sleep 0.1
  done
  echo "!! waited in vain: $what"
  exit 1
}
ask() { dbus-send --session --print-reply=literal --dest=org.a11y.Bus /org/a11y/bus "$@"; }
is_said() { grep -A 5 'member=Announcement' "$work/events" | grep -qF "$1"; }

Xvfb -displayfd 5 -screen 0 1280x720x24 -nolisten tcp -noreset 5> "$work/display" > /dev/null 2>&1 &
until_true "Xvfb starts" test -s "$work/display"
DISPLAY=:$(tr -d '[:space:]' < "$work/display")
export DISPLAY
/usr/libexec/at-spi-bus-launcher --launch-immediately --a11y=1 --screen-reader=1 > /dev/null 2>&1 &
until_true "the bus starts" dbus-send --session --print-reply --dest=org.freedesktop.DBus / \
  org.freedesktop.DBus.GetNameOwner string:org.a11y.Bus
address=$(ask org.a11y.Bus.GetAddress | tr -d '[:space:]')
dbus-monitor --address "$address" > "$work/events" 2>&1 &

"${CARGO_TARGET_DIR:-target}/debug/muster" --data-dir "$work/data" --offline > /dev/null 2>&1 &
until_true "the window opens" xdotool search --onlyvisible --name '^Muster$'
xdotool windowfocus --sync "$(xdotool search --onlyvisible --name '^Muster$' | head -n 1)"
until_true "the window is on the bus" grep -q 'member=Embed' "$work/events"
xdotool key Return
until_true "the first question is said" is_said "Is it clear to everyone who is accountable for security?"
for n in 2 3 4; do
  xdotool key 3 Return
  has_questions() { [ "$(grep -A 5 'member=Announcement' "$work/events" | grep '?"$' | sort -u | wc -l)" = "$n" ]; }
  until_true "question $n is said" has_questions
done
grep -A 5 'member=Announcement' "$work/events" | grep -o '"[^"]*?"$'
echo "each question was said"
