#!/usr/bin/env bash
# Runs fuzz targets for a bounded time each, starting from golden data and shipped files. An input that crashes or hangs
# one lands in .ci/out.
# tests/system/fuzz.sh [TARGET…]     MUSTER_FUZZ_SECONDS sets the time for each; the default is 60
#
# Muster has no unsafe code, so coverage without a sanitizer is enough, and the stable compiler can provide that.
set -euo pipefail
cd "$(dirname "$0")/../.."
.ci/packages.sh g++
folder=$(realpath -m "${CARGO_TARGET_DIR:-target}/fuzz") host=$(rustc -vV | sed -n 's/^host: //p')
mapfile -t targets < <(basename -s .rs tests/fuzz/targets/*.rs)
[ $# -gt 0 ] || set -- "${targets[@]}"

# The libraries have the versions that are shipped. With --target, the flags don't apply to build scripts.
cp Cargo.lock tests/fuzz
flags="-Cpasses=sancov-module"
for it in level=4 inline-8bit-counters pc-table trace-compares; do flags+=" -Cllvm-args=-sanitizer-coverage-$it"; done
env -u RUSTC_WORKSPACE_WRAPPER RUSTFLAGS="$flags" \
  cargo build --quiet --manifest-path tests/fuzz/Cargo.toml --target-dir "$folder" --target "$host" \
  --bin seeds "${@/#/--bin=}"

mkdir -p .ci/out
TMPDIR=$(mktemp -d)
export TMPDIR
trap 'rm -rf "$TMPDIR"' EXIT
golden=$("$folder/$host/debug/seeds" "$TMPDIR/seeds") failed=
for target; do
  # The corpus of earlier runs is kept apart, or it would hide that a target has lost its seeds.
  corpus=$folder/corpus/$target seeds=$TMPDIR/seeds/$target
  mkdir -p "$corpus" "$seeds"
  case $target in
    bundle) cp "$golden"/*.muster-request "$seeds" ;;
    csv) cp "$golden"/*.csv app/formats/src/answers/sheet/tests/*.{ods,xls,xlsx} "$seeds" ;;
    report) cp "$golden"/{report.json,board.*} "$seeds" ;;
    statement) cp "$golden"/recovery-code.txt "$seeds" ;;
    request | ticket) cp "$golden"/*.muster-"$target" "$seeds" ;;
    key_file) cp "$golden"/data/workspaces/*/key "$seeds" ;;
    reply_*) cp "$golden"/*.eml "$seeds" ;;
    pack | importers) find assets/frameworks -name '*.yaml' -size -64k -exec cp -t "$seeds" {} + ;;
  esac
  [ "$target" != importers ] || cp "$golden"/*.csv app/formats/src/answers/sheet/tests/*.xlsx "$seeds"
  [ -n "$(ls "$seeds")" ] || { echo "!! $target has no seeds" >&2; exit 1; }
  if "$folder/$host/debug/$target" -max_total_time="${MUSTER_FUZZ_SECONDS:-60}" -max_len=262144 -timeout=60 \
    -artifact_prefix=".ci/out/fuzz-$target-" "$corpus" "$seeds" > "$corpus.log" 2>&1; then
    awk -v target="$target" '$2 == "DONE" { print target ": " substr($1, 2) " runs, " $4 " edges" }' "$corpus.log"
  else
    tail -n 30 "$corpus.log"
    failed+=" $target"
  fi
done
[ -z "$failed" ] || { echo "!! crashed:$failed" >&2; exit 1; }
