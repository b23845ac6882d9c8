#!/usr/bin/env bash
# Nothing typed in the window is lost: the real program under Xvfb gets whole answers to all kinds of questions at 20 ms
# a key, also while another window covers it and while it stands still; it is closed in the middle of a word and killed in
# the middle of another. The command line beside it says what arrived.
set -euo pipefail
cd "$(dirname "$0")/../.."

tests/system/build.sh
program=$PWD/${CARGO_TARGET_DIR:-target}/debug/muster
[ -x "$program" ] || program=${CARGO_TARGET_DIR:-target}/debug/muster
place=$(mktemp -d)
pids=()
end() {
  local code=$?
  trap - EXIT
  for it in "${pids[@]}"; do kill -KILL "$it" 2>/dev/null || true; done
  for it in "${pids[@]}"; do wait "$it" 2>/dev/null || true; done
  rm -rf "$place"
  exit "$code"
}
trap end EXIT
fail() {
  printf '!! %s\n' "$1" >&2
  [ ! -s "$place/window" ] || grep -v '^frame ' "$place/window" | tail -n 20 >&2
  exit 1
}
muster() { env -u DISPLAY -u WAYLAND_DISPLAY timeout 60 "$program" --data-dir "$place/ana" --offline "$@"; }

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

frames() { grep -c '^frame ' "$place/window" || true; }
# settled: no frame for a second.
settled() {
  local before
  before=$(frames)
  sleep 1
  [ "$(frames)" = "$before" ] && [ "$before" -gt 0 ]
}

# open_window: starts the window on Answer and gives it the keyboard.
open_window() {
  : > "$place/window"
  MUSTER_COUNT_FRAMES=1 "$program" --data-dir "$place/ana" --offline > /dev/null 2> "$place/window" &
  window=$!
  pids+=("$window")
  until_true 30 "the window opens" xdotool search --onlyvisible --name '^Muster$'
  xdotool windowfocus --sync "$(xdotool search --onlyvisible --name '^Muster$' | head -n 1)"
  until_true 30 "the window is drawn" settled
  xdotool key alt+5
  until_true 30 "Answer is drawn" settled
}

# closed: the window ends well.
closed() {
  local code=0
  timeout 30 tail --pid="$window" -f /dev/null || fail "the window does not close"
  wait "$window" || code=$?
  [ "$code" = 0 ] || fail "the window closed with exit code $code"
}

# has QUESTION TEXT: the answer to the question holds the text, as soon as the disk has taken it.
has() {
  local told tries=60
  until told=$(muster answer "$1" --json) && grep -qF -- "$2" <<< "$told"; do
    tries=$((tries - 1))
    [ "$tries" -gt 0 ] || fail "the answer to $1 lacks “$2”: $told"
    sleep 0.5
  done
}

echo "-- a review with every question assigned"
muster init "Harbour Logistics" --me Ana --review "2026 H2" --open > /dev/null
muster export - > "$place/empty.csv"

# Keys don't repeat by themselves: a busy machine may notice late that one was let go.
Xvfb -r -displayfd 5 -screen 0 1180x780x24 -nolisten tcp -noreset 5> "$place/display" > /dev/null 2>&1 &
pids+=($!)
until_true 20 "Xvfb starts" test -s "$place/display"
DISPLAY=:$(tr -d '[:space:]' < "$place/display")
export DISPLAY MUSTER_LANGUAGE=en
unset WAYLAND_DISPLAY WAYLAND_SOCKET

echo "-- all questions in one go, at 20 ms a key: in sight, covered by another window, and standing still"
open_window
# answers: what is typed to each question but the last two, as arguments for xdotool; what has to arrive is noted.
answers=()
typed() { answers+=(type --args 1 --delay 20 "$1" key --delay 20 "$2"); }
: > "$place/wanted"
n=0
while read -r id; do
  n=$((n + 1))
  level=$((n % 5 + 1))
  case $id in
    staffing.preparing-share)
      typed 12,5 Return
      echo "$id 12.5" >> "$place/wanted" ;;
    staffing.capacity)
      typed "nwe have 2 people" Return
      echo "$id \"we have 2 people\"" >> "$place/wanted" ;;
    technology.premises)
      typed 0 Return
      echo "$id dont-know" >> "$place/wanted" ;;
    *)
      typed "$level" Return
      echo "$id \"level$level\"" >> "$place/wanted" ;;
  esac
  case $n in
    20) in_sight=("${answers[@]}") answers=() ;;
    35) covered=("${answers[@]}") answers=() ;;
  esac
done < <(sed '1d; s/,.*//; /leadership.night/d' "$place/empty.csv" | head -n -1)
[ "$n" = 46 ] || fail "the framework has $((n + 2)) questions"
xdotool "${in_sight[@]}"

xev -name cover -geometry 1300x900+0+0 > /dev/null &
cover=$!
pids+=("$cover")
until_true 30 "another window covers it" xdotool search --onlyvisible --name '^cover$'
until_true 30 "the covered window rests" settled
drawn=$(frames)
xdotool "${covered[@]}"
[ "$(frames)" = "$drawn" ] || fail "the covered window was drawn"
kill "$cover"

kill -STOP "$window"
xdotool "${answers[@]}"
sleep 1
kill -CONT "$window"
until_true 60 "everything typed is handled" settled
while read -r id text; do has "$id" "$text"; done < "$place/wanted"

echo "-- closed in the middle of a comment to a question without a level"
xdotool type --args 1 --delay 20 "cneeds a dep" key ctrl+q
closed
open_window
xdotool key --delay 20 2 Return
until_true 30 "the level is saved" settled
has measurement.review "needs a dep"
has measurement.review '"level2"'

echo "-- killed in the middle of an answer in words"
xdotool type --args 1 --delay 20 "we never asked the ni"
sleep 0.5
kill -KILL "$window"
wait "$window" 2> /dev/null || true
open_window
xdotool key ctrl+q
closed
has leadership.night "we never asked the ni"

echo "-- told to end by the system"
open_window
xdotool type --args 1 --delay 20 "casked the boa"
kill -TERM "$window"
closed
has leadership.ownership "asked the boa"
echo "every key arrived"
