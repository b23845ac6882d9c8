#!/usr/bin/env bash
# Takes a step that only the window offers, at the time CLOCK of faketime. window_steps.rs of the acceptance tests has
# the steps. Those tests are built first, unless they exist and MUSTER_BUILT is set.
#
# usage: tests/system/window-step.sh CLOCK DATA_FOLDER STEP ARGUMENT…
set -euo pipefail

find_tests() {
  cd "$(dirname "$0")/../.."
  local file newest=
  for file in "${CARGO_TARGET_DIR:-target}"/debug/build/muster/*/out/acceptance-*; do
    if [ -x "$file" ] && [ "$file" -nt "$newest" ]; then newest=$file; fi
  done
  if [ -n "${MUSTER_BUILT:-}" ] && [ -n "$newest" ]; then
    realpath "$newest"
  else
    cargo test --workspace --locked --quiet --test acceptance --no-run --message-format json-render-diagnostics |
      sed -n 's/.*"executable":"\([^"]*acceptance-[^"]*\)".*/\1/p'
  fi
}

tests=$(find_tests)
MUSTER_STEP=$(printf '%s\n' "$(realpath "$2")" "${@:3}")
export MUSTER_STEP TZ=UTC
output=$(faketime -m --exclude-monotonic -f "$1" "$tests" --ignored --nocapture take_window_step)
grep -q ' 1 passed' <<< "$output"
