#!/usr/bin/env bash
# Builds this release and the previous one as they are shipped, and runs the benchmark. Arguments go to run.py.
set -euo pipefail
cd "$(dirname "$0")/../.."
.ci/packages.sh time xvfb xauth xdotool libgl1-mesa-dri libegl1 libxkbcommon-x11-0 libreoffice-calc-nogui
previous=$(tests/system/previous-release.sh release)
cargo build --locked --profile dist --package muster --package muster-bench
built=${CARGO_TARGET_DIR:-target}/dist
mkdir -p .ci/out
PYTHONDONTWRITEBYTECODE=1 xvfb-run --auto-servernum --server-args='-screen 0 1440x900x24 -noreset' tests/bench/run.py \
  --program "$built/muster" --previous "$previous" --start "$built/muster-bench" --out .ci/out/benchmark.csv "$@"
