#!/usr/bin/env bash
# Makes the README's recording: two real windows answer offline, reconnect, and show one result. Look at it before you commit it.
# It runs in a network namespace, and cuts the network by taking the loopback interface down. Needs root.
set -euo pipefail
cd "$(dirname "$0")/../.."

if [ "${1:-}" != inside ]; then
  [ -n "${MUSTER_PROGRAM:-}" ] || tests/system/build.sh
  .ci/packages.sh xvfb xdotool imagemagick iproute2 libgl1-mesa-dri libegl1 libxkbcommon-x11-0
  exec unshare --net --mount tests/system/recording.sh inside
fi

program=${MUSTER_PROGRAM:-${CARGO_TARGET_DIR:-target}/debug/muster}
work=$(mktemp -d)
trap 'jobs -p | tac | xargs -r kill; wait; rm -rf "$work"' EXIT
export MUSTER_LANGUAGE=en
unset WAYLAND_DISPLAY WAYLAND_SOCKET
# The displays must not replace the sockets of those outside the namespace.
mount --mkdir -t tmpfs none /tmp/.X11-unix
width=900 height=640 frames=()

muster() { "$program" --data-dir "$work/$1" "${@:2}"; }
on_screen() { DISPLAY=:$(cat "$work/$1.display") "${@:2}"; }
until_true() {
  local end=$((SECONDS + 120))
  until "$@" > /dev/null 2>&1; do
    [ "$SECONDS" -lt "$end" ] || { echo "!! timed out: $*" >&2; exit 1; }
    sleep 1
  done
}
# Succeeds if neither window draws for two seconds.
settled() {
  local before
  before=$(grep -c '^frame ' "$work"/*.log) && sleep 2 && [ "$(grep -c '^frame ' "$work"/*.log)" = "$before" ]
}
# press ANA BEN: presses one key in each window.
press() { on_screen Ana xdotool key "$1"; on_screen Ben xdotool key "$2"; }
open_window() {
  Xvfb -r -displayfd 5 -screen 0 "${width}x${height}x24" -nolisten tcp -noreset 5> "$work/$1.display" > /dev/null 2>&1 &
  until_true test -s "$work/$1.display"
  DISPLAY=:$(cat "$work/$1.display") MUSTER_COUNT_FRAMES=1 "$program" --data-dir "$work/$1" --bind 127.0.0.1 2> "$work/$1.log" &
  until_true on_screen "$1" xdotool search --onlyvisible --name '^Muster$' \
    windowmove 0 0 windowsize "$width" "$height" windowfocus mousemove 100 400
}
# frame CENTISECONDS CAPTION: adds a picture of both windows.
frame() {
  local who file=$work/frame-${#frames[@]}.miff
  until_true settled
  for who in Ana Ben; do on_screen "$who" import -silent -window root "$work/$who.miff"; done
  convert "$work"/{Ana,Ben}.miff +repage -bordercolor '#22262e' -border 8 +append -background '#22262e' -splice 0x60 \
    -font assets/fonts/Inter-SemiBold.ttf -pointsize 32 -fill white -gravity north -annotate +0+14 "$2" \
    -fill '#aab2c0' -gravity northwest -annotate +20+14 Ana -gravity northeast -annotate +20+14 Ben +repage "$file"
  frames+=(-delay "$1" "$file")
}
# answer WHO QUESTION,LEVEL…: gives answers that aren't filmed.
answer() {
  printf '%s\n' question,level "${@:2}" > "$work/answers.csv"
  muster "$1" --offline import "$work/answers.csv" --yes
}
is_facilitator() { [[ $(muster "$1" --offline member list --json) = *'"facilitator"'* ]]; }
agrees() { [[ $(muster "$1" --offline status) = *"2 of 2 devices"* ]]; }

ip link set lo up
muster Ana init "Harbour Logistics" --me Ana --device Laptop --open
ticket=$(muster Ana --bind 127.0.0.1 invite Ben --dimensions processes,technology --out -)
open_window Ana
muster Ben --bind 127.0.0.1 join "$ticket" --device Laptop
muster Ana --offline member edit Ben --role facilitator --yes
muster Ana --offline member edit Ana --dimensions leadership,staffing,measurement --yes
open_window Ben
until_true is_facilitator Ben

ip link set lo down
answer Ana L{3..6},4 L{7..9},3 S{1..6},3 S{7..9},2 M{1..5},3 M{6..8},2
answer Ben P{3..10},3 T{1..4},3 T{5..10},4
# A silent connection ends after 15 seconds.
sleep 16
caption="1. Offline, each answers their own dimensions"
press alt+5 alt+5; frame 150 "$caption"
press 4 3; frame 100 "$caption"
press Return Return; frame 80 "$caption"
press 3 4; frame 120 "$caption"
press alt+3 alt+3; frame 300 "2. Each laptop has only part of the picture"

ip link set lo up
until_true agrees Ana
until_true agrees Ben
muster Ben --offline result | grep "is rated Strategic" > /dev/null
frame 600 "3. Back online, they sync peer to peer and show the same tier"
convert "${frames[@]}" +dither -colors 128 -loop 0 -layers optimize assets/converging.gif
