#!/usr/bin/env bash
# Checks that `cargo test --workspace` can reuse each library that `cargo run` has compiled.
set -euo pipefail
cd "$(dirname "$0")/../.."

libraries() { cargo tree --locked --prefix none --format '{p} {f}' "$@" | sed 's/ (\*)//' | sort -u; }
# A library that a macro uses too is compiled twice, and its second copy could hide a difference in the first.
for_run=$(libraries --edges normal,no-proc-macro; libraries --edges normal,build | sed "s/^/any: /")
for_tests=$(libraries --workspace --edges normal,dev,no-proc-macro; libraries --workspace | sed "s/^/any: /")
different=$(comm -23 <(sort <<< "$for_run") <(sort <<< "$for_tests"))
if [ -n "$different" ]; then
  printf '!! The tests enable more features of these libraries. Enable them for the program too:\n%s\n' "$different" >&2
  exit 1
fi
