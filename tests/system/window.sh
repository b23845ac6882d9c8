#!/usr/bin/env bash
# The real window under Xvfb: `muster demo` opens it, keys lead through its pages, an idle window draws nothing, and
# closing it ends the program. Screenshots land in .ci/out. tests/window/pictures.rs checks how the pages look.
set -euo pipefail
cd "$(dirname "$0")/../.."

if [ "${1:-}" != built ]; then
  tests/system/build.sh
  exec timeout --kill-after=30 600 tests/system/window.sh built
fi

out=.ci/out
work=$(mktemp -d)
pids=()
cleanup() {
  local code=$?
  trap - EXIT
  for pid in "${pids[@]}"; do kill "$pid" 2>/dev/null || true; done
  for pid in "${pids[@]}"; do wait "$pid" 2>/dev/null || true; done
  rm -rf "$work"
  exit "$code"
}
trap cleanup EXIT
trap 'exit 130' INT TERM

fail() {
  printf '!! %s\n' "$1" >&2
  [ ! -s "$work/window" ] || grep -v '^frame ' "$work/window" | tail -n 30 >&2
  exit 1
}

# until_true SECONDS WHAT COMMAND…: waits for the command to succeed.
until_true() {
  local tries=$(($1 * 10)) what=$2
  shift 2
  while ! "$@" >/dev/null 2>&1; do
    tries=$((tries - 1))
    [ "$tries" -gt 0 ] || fail "waited in vain: $what"
    sleep 0.1
  done
}

for tool in Xvfb xdotool import convert timeout; do
  command -v "$tool" >/dev/null || fail "$tool is missing"
done

muster=$PWD/${CARGO_TARGET_DIR:-target}/debug/muster
[ -x "$muster" ] || muster=${CARGO_TARGET_DIR:-target}/debug/muster
mkdir -p "$out"
rm -f "$out"/window-*.png

echo "without a display: a sentence, exit 1"
code=0
env -u DISPLAY -u WAYLAND_DISPLAY -u WAYLAND_SOCKET \
  timeout 20 "$muster" --data-dir "$work/none" >"$work/said" 2>&1 || code=$?
[ "$code" = 1 ] || fail "without a display the exit code is $code"
grep -q 'No window can be opened here' "$work/said" || fail "without a display nothing useful is said"
[ ! -e "$work/none" ] || fail "without a display something was written"

echo "a display of our own"
Xvfb -displayfd 5 -screen 0 1280x800x24 -nolisten tcp -noreset 5>"$work/display" >"$work/xvfb" 2>&1 &
pids+=($!)
until_true 60 "Xvfb starts" test -s "$work/display"
DISPLAY=:$(tr -d '[:space:]' <"$work/display")
export DISPLAY
unset WAYLAND_DISPLAY WAYLAND_SOCKET
# The typed commands are English, whatever this machine speaks.
export MUSTER_LANGUAGE=en

# frames: how many were drawn so far.
frames() { grep -c '^frame ' "$work/window" || true; }

# more_than N: more than N frames were drawn.
more_than() { [ "$(frames)" -gt "$1" ]; }

# settled: no frame for a second; on a busy machine a frame takes long to begin.
settled() {
  local before
  before=$(frames)
  sleep 1
  [ "$(frames)" = "$before" ] && [ "$before" -gt 0 ]
}

# press KEY…: keys to the window; returns when it is drawn.
press() {
  local key drawn
  for key in "$@"; do
    drawn=$(frames)
    xdotool key --clearmodifiers "$key"
    # On a busy machine the frame takes its time; without it the next key would come too early.
    until_true 60 "the window answers to $key" more_than "$drawn"
  done
  until_true 60 "the window settles after $*" settled
}

# shot NAME: a screenshot that is not blank.
shot() {
  local colours
  timeout 20 import -window root "$out/window-$1.png"
  colours=$(identify -format '%k' "$out/window-$1.png")
  [ "$colours" -ge 64 ] || fail "the screenshot $1 has only $colours colours: it is blank"
}

# differ ONE OTHER: two screenshots show different things.
differ() {
  local pixels
  pixels=$(compare -metric AE "$out/window-$1.png" "$out/window-$2.png" null: 2>&1 || true)
  pixels=${pixels%% *}
  awk -v n="$pixels" 'BEGIN { exit !(n + 0 >= 2000) }' || fail "$1 and $2 look the same"
}

# turn NAME BEFORE: a screenshot once the window shows something else than in the screenshot BEFORE.
turn() {
  local pixels
  for _ in 1 2 3 4 5 6 7 8 9 10; do
    shot "$1"
    pixels=$(compare -metric AE "$out/window-$1.png" "$out/window-$2.png" null: 2>&1 || true)
    pixels=${pixels%% *}
    if awk -v n="$pixels" 'BEGIN { exit !(n + 0 >= 2000) }'; then return; fi
    sleep 1
  done
  fail "after $2, $1 looks the same"
}

# show: waits for the window and gives it the keyboard.
show() {
  until_true "$1" "the window opens" xdotool search --onlyvisible --name '^Muster$'
  xdotool windowfocus "$(xdotool search --onlyvisible --name '^Muster$' | head -n 1)"
  until_true 60 "the window is drawn" settled
}

# two: two windows are open.
two() { [ "$(xdotool search --onlyvisible --name '^Muster$' | wc -l)" = 2 ]; }

# click X Y: a click in the window; returns when it is drawn.
click() {
  local drawn
  xdotool mousemove "$1" "$2"
  until_true 60 "the window settles" settled
  drawn=$(frames)
  xdotool click 1
  until_true 60 "the window answers to a click" more_than "$drawn"
}

# closed PID: the window was closed and the program ended well.
closed() {
  local code=0
  xdotool key --clearmodifiers ctrl+q
  timeout 20 tail --pid="$1" -f /dev/null || fail "the window does not close"
  wait "$1" || code=$?
  [ "$code" = 0 ] || fail "the window closed with exit code $code"
}

echo "the demo opens two windows, with different tiers, which converge"
mkdir -p "$work/demo"
MUSTER_COUNT_FRAMES=1 "$muster" demo --dir "$work/demo" >"$work/said" 2>"$work/window" &
window=$!
pids+=("$window")
until_true 180 "both windows open" two
grep -q 'Same result on 4 of 4 devices' "$work/said" || fail "the demo did not come to one result"
first=$(xdotool search --all --onlyvisible --pid "$window" --name '^Muster$')
second=$(xdotool search --onlyvisible --name '^Muster$' | grep -vx "$first")
until_true 60 "the windows are drawn" settled
result_of() { "$muster" --data-dir "$work/demo/$1" --offline result 2>/dev/null; }
has_tier() { result_of "$1" | grep "^The security programme .* $2"; }
fingerprint() { result_of "$1" | grep '^Fingerprint'; }
all_agree() { for it in jonas priya tomasz; do [ "$(fingerprint "$it")" = "$(fingerprint mara)" ] || return 1; done; }
shot offline
has_tier mara Early-Stage >/dev/null || fail "Mara's check doesn't lower her tier"
has_tier jonas Strategic >/dev/null || fail "a check arrived although both are offline"
click 127 56
click 767 56
until_true 60 "all devices agree" all_agree
has_tier jonas Early-Stage >/dev/null || fail "Mara's check is missing from the shared result"
until_true 60 "the windows settle" settled
shot together

echo "keys lead through the pages"
xdotool windowsize --sync "$first" 1180 780 windowraise "$first" windowfocus --sync "$first"
press alt+2
turn discuss together
press alt+3
turn result discuss
press alt+5
turn answer result
press 2
turn answered answer
press ctrl+z
turn undone answered
press f
turn list undone
press question
turn keys list
press Escape
press ctrl+k
xdotool type --delay 40 "appearance dark"
press Return
press alt+3
turn dark keys
press ctrl+plus ctrl+plus
turn larger dark
differ result dark
press ctrl+minus ctrl+minus

echo "closing the first window closes the second"
colleague=$(xdotool getwindowpid "$second")
closed "$window"
timeout 20 tail --pid="$colleague" -f /dev/null || fail "the colleague's window stays open"
[ ! -e "$work/demo/jonas/window.open" ] || fail "the colleague's window was not closed properly"
"$muster" --data-dir "$work/demo/mara" verify >"$work/said" || fail "what the window wrote does not verify"
"$muster" --data-dir "$work/demo/mara" --offline status >"$work/said" || fail "what the window wrote can't be read"
rm -f "$work/demo/mara/window.json"

echo "an idle window draws nothing, while another device is connected"
"$muster" --data-dir "$work/demo/priya" --bind 127.0.0.1 serve >"$work/serve" 2>&1 &
pids+=($!)
until_true 60 "the other device is online" grep -q 'online' "$work/serve"
MUSTER_COUNT_FRAMES=1 "$muster" --data-dir "$work/demo/mara" --bind 127.0.0.1 >"$work/said" 2>"$work/window" &
window=$!
pids+=("$window")
show 60
until_true 30 "both devices are connected" grep -q 'Mara Okonjo is here' "$work/serve"
until_true 60 "the window settles" settled
# A key makes one frame; the clock labels are looked at again only half a minute later.
# On a slow machine, late news from the other device can fall into one attempt.
for _ in 1 2 3; do
  press alt+1
  before=$(frames)
  sleep 10
  idle=$(($(frames) - before))
  [ "$idle" != 0 ] || break
done
[ "$idle" = 0 ] || fail "an idle window drew $idle frames in 10 seconds"
shot connected

echo "a second window on the same folder can only be read"
timeout 180 "$muster" --data-dir "$work/demo/mara" --bind 127.0.0.1 >"$work/second" 2>&1 &
second=$!
pids+=("$second")
until_true 60 "the second window opens" two
kill -0 "$window" || fail "the first window went away"
sleep 2
xdotool search --onlyvisible --name '^Muster$' | tail -n 1 | xargs xdotool windowfocus
shot second
differ connected second
closed "$second"
xdotool windowfocus "$(xdotool search --onlyvisible --name '^Muster$' | head -n 1)"
closed "$window"
echo "the window works ($SECONDS s); screenshots in $out"
