#!/usr/bin/env bash
# Pictures of every screen and dialog at 1280×720, each in the fullest state that a test of the window reaches.
# They land in .ci/out/sheet, singly and nine to a page. It fails if no test opens one of the dialogs.
set -euo pipefail
cd "$(dirname "$0")/../.."

.ci/packages.sh imagemagick
tests/system/build.sh
out=$PWD/.ci/out/sheet
rm -rf "$out"
MUSTER_SHEET=$out cargo test --workspace --locked --quiet --test window -- --skip languages::
MUSTER_SHEET=$out cargo test --workspace --locked --quiet --test acceptance front_ends::

# The fullest picture of a subject sorts last.
for picture in "$out"/*@*.png; do mv "$picture" "${picture%@*}.png"; done
montage -font assets/fonts/Inter-Regular.ttf -label %t "$out"/*.png -tile 3x3 -geometry 640x360+4+4 "$out/sheet.png"

missing=$(cd app/window/src && grep -rn 'dialog::show(' -- * | cut -d : -f 1,2 | while read -r call; do
  [ -e "$out/${call//[\/:]/-}.png" ] || echo "$call"
done)
[ -z "$missing" ] || { printf '!! No test opens these dialogs:\n%s\n' "$missing" >&2; exit 1; }
