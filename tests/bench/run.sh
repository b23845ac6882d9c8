#!/usr/bin/env bash
# Builds the program and the benchmark, and prints the tables of the README. Needs Linux, Xvfb and xdotool.
# Arguments select parts: sizes such as 50x356 or 200-imported, `clients` and `imports`. MUSTER_PROGRAM and MUSTER_PREVIOUS
# name this program and the previous release, if they are built already.
set -euo pipefail
cd "$(dirname "$0")/../.."

MUSTER_PREVIOUS=$(tests/system/previous-release.sh release)
export MUSTER_PREVIOUS
if [ -z "${MUSTER_PROGRAM:-}" ]; then
  cargo build --release
  export MUSTER_PROGRAM=${CARGO_TARGET_DIR:-target}/release/muster
fi
xvfb-run --auto-servernum --server-args='-screen 0 1440x900x24 -noreset' \
  cargo run --release --manifest-path tests/bench/Cargo.toml -- "$@"
