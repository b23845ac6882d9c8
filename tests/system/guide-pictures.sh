#!/usr/bin/env bash
# Takes the pictures of the guides in assets/guides anew, from the example. Look at each before you commit it.
set -euo pipefail
cd "$(dirname "$0")/../.."
tests/system/build.sh
.ci/packages.sh xvfb xdotool imagemagick libgl1-mesa-dri libegl1 libxkbcommon-x11-0
muster=${CARGO_TARGET_DIR:-target}/debug/muster
work=$(mktemp -d)
trap 'kill $(jobs -p) 2> /dev/null; wait; rm -rf "$work"' EXIT

"$muster" demo --dir "$work/demo" --no-window > /dev/null
mara=("$muster" --data-dir "$work/demo/mara" --offline)
Xvfb -displayfd 5 -screen 0 1280x800x24 -nolisten tcp -noreset 5> "$work/display" > /dev/null 2>&1 &
until [ -s "$work/display" ]; do sleep 0.1; done
DISPLAY=:$(cat "$work/display")
export DISPLAY
unset WAYLAND_DISPLAY

# keep GUIDE GEOMETRY: cuts the picture of a guide out of the last screenshot.
keep() {
  convert "$work/shot.png" -crop "$2" +repage +dither -colors 64 -strip "png8:assets/guides/$MUSTER_LANGUAGE/$1.png"
}

for language in en de; do
  export MUSTER_LANGUAGE=$language
  rm -f "$work/demo/mara/window.json"
  "${mara[@]}" &
  program=$!
  window=$(timeout 60 xdotool search --sync --onlyvisible --name '^Muster$' | head -n 1)
  xdotool windowsize "$window" 1100 780 windowfocus "$window" mousemove 1279 799 sleep 3
  for it in facilitator:1 respondent:5 leader:3 consultant:4; do
    xdotool key "alt+${it#*:}" sleep 3
    import -window "$window" "$work/shot.png"
    keep "${it%:*}" 890x480+209+0
  done
  xdotool key ctrl+q
  wait "$program"
done
