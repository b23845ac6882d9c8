#!/usr/bin/env bash
# Builds the program for a check, unless MUSTER_BUILT is set.
set -euo pipefail
cd "$(dirname "$0")/../.."
[ -z "${MUSTER_BUILT:-}" ] || exit 0
cargo build --locked --quiet
