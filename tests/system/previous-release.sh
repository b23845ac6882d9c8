#!/usr/bin/env bash
# Builds the previous release once, and prints where it is. MUSTER_PREVIOUS names one that is built already.
#
# usage: tests/system/previous-release.sh [release]     The default is a development build.
set -euo pipefail
cd "$(dirname "$0")/../.."
# The commit or tag of the previous release.
release=28fddea44
profile=${1:-dev}

CARGO_TARGET_DIR=$(realpath -m "${CARGO_TARGET_DIR:-target}")
export CARGO_TARGET_DIR
previous=${MUSTER_PREVIOUS:-$CARGO_TARGET_DIR/versions/$release-$profile}
if [ ! -x "$previous" ]; then
  source=$(mktemp -d)
  trap 'rm -rf "$source"' EXIT
  git archive "$release" | tar -x -C "$source"
  # Until the version is raised, Cargo would take the usual build for this one. With a wrapper they share only the libraries.
  (cd "$source" && RUSTC_WORKSPACE_WRAPPER=$(command -v env) cargo build --locked --quiet --profile "$profile") >&2
  install -D "$CARGO_TARGET_DIR/${profile/dev/debug}/muster" "$previous"
  # That has replaced the usual program, which later checks expect.
  cargo build --locked --quiet --profile "$profile" >&2
fi
echo "$previous"
