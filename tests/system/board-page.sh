#!/usr/bin/env bash
# Makes the README's picture of the board summary, from the example. Look at it before you commit it.
set -euo pipefail
cd "$(dirname "$0")/../.."
tests/system/build.sh
.ci/packages.sh poppler-utils imagemagick
muster=${CARGO_TARGET_DIR:-target}/debug/muster
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT

"$muster" demo --dir "$work/demo" --no-window > /dev/null
"$muster" --data-dir "$work/demo/mara" --offline review finish --yes > /dev/null
"$muster" --data-dir "$work/demo/mara" --offline report "$work/page.pdf" > /dev/null
pdftoppm -r 96 -singlefile -png "$work/page.pdf" "$work/page"
convert "$work/page.png" -bordercolor '#d0d0cc' -border 1 +dither -colors 128 -strip png8:assets/board-page.png
