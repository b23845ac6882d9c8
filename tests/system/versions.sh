#!/usr/bin/env bash
# This version works together with the previous release, and with a test build that stands for the next one.
#
# usage: tests/system/versions.sh [CHECK...]     versions.py has the checks. MUSTER_PREVIOUS names a built previous release.
set -euo pipefail
cd "$(dirname "$0")/../.."

.ci/packages.sh python3 strace
CARGO_TARGET_DIR=$(realpath -m "${CARGO_TARGET_DIR:-target}")
export CARGO_TARGET_DIR
built=$CARGO_TARGET_DIR/versions
mkdir -p "$built"
source=$(mktemp -d)
trap 'rm -rf "$source"' EXIT

previous=$(tests/system/previous-release.sh)
mkdir "$source/next"
git ls-files -z --cached --others --exclude-standard | tar -c --null -T - | tar -x -C "$source/next"
python3 tests/system/next-version.py "$source/next"
# Its version is another, so it shares only the libraries with the usual build.
(cd "$source/next" && cargo build --locked --quiet)
cp "$CARGO_TARGET_DIR/debug/muster" "$built/next"
cargo build --locked --quiet

python3 tests/system/versions.py "$previous" "$CARGO_TARGET_DIR/debug/muster" "$built/next" "$@"
