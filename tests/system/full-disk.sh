#!/usr/bin/env bash
# A disk fills up in the middle of a change: Muster says so, and keeps every answer that it reported as saved. Needs root.
set -euo pipefail
cd "$(dirname "$0")/../.."

tests/system/build.sh
program=$PWD/${CARGO_TARGET_DIR:-target}/debug/muster
place=$(mktemp -d)
trap 'end' EXIT
end() {
  mountpoint -q "$place/small" 2>/dev/null && umount "$place/small"
  rm -rf "$place"
}
loud() { printf '\n!! NOT RUN: %s\n' "$1"; }
fail() { printf '\n!! %s\n' "$1" >&2; exit 1; }
muster() { env -u DISPLAY -u WAYLAND_DISPLAY timeout 60 "$program" "$@"; }
on() { local device=$1; shift; muster --data-dir "$place/$device" "$@"; }

mkdir "$place/small"
if [ "$(id -u)" = 0 ] && mount -t tmpfs -o size=1m tmpfs "$place/small" 2>/dev/null; then
  on small init "Harbour" --me "Ana" --review "2026 H2" --open > /dev/null
  on small answer staffing.capacity 2 --note "the first" > /dev/null
  head -c 2m /dev/zero > "$place/small/filler" 2>/dev/null || true
  # Room for some more, so that the disk is full in the middle of a change.
  truncate -s -140k "$place/small/filler"
  saved=0
  long=$(printf '%3000s' '' | tr ' ' x)
  for n in $(seq 1 40); do
    if on small answer staffing.skills 3 --note "number $n: $long" > "$place/out" 2> "$place/err"; then
      saved=$n
    else
      break
    fi
  done
  [ "$saved" -lt 40 ] || fail "the disk never filled up"
  grep -qi 'full' "$place/err" || fail "a full disk is told as: $(cat "$place/err")"
  [ "$(wc -l < "$place/err")" -le 3 ] || fail "a full disk takes too many words: $(cat "$place/err")"
  echo "refused after $saved more: $(head -1 "$place/err")"
  head -c 2m /dev/zero > "$place/small/filler" 2>/dev/null || true
  on small result > /dev/null || fail "with a full disk the result can't be read"
  on small discuss staffing.capacity | grep -q 'the first' || fail "an answer is gone"
  [ "$saved" -gt 0 ] || fail "the disk was full too early to show anything"
  on small discuss staffing.skills | grep -q "number $saved" \
    || fail "an answer reported as saved is gone"
  # A package is written whole or not at all.
  truncate -s -20k "$place/small/filler"
  head -c 200k /dev/urandom > "$place/rota.pdf"
  on roomy init "Harbour" --me "Ana" --review "2026 H2" --open > /dev/null
  on roomy answer staffing.capacity 2 --evidence "$place/rota.pdf" > /dev/null
  before=$(ls -A "$place/small")
  ! on roomy report "$place/small/audit.zip" 2> "$place/err" || fail "a package fitted on a full disk"
  grep -qi 'no space' "$place/err" && [ "$(wc -l < "$place/err")" -le 3 ] || fail "a package on a full disk gives: $(cat "$place/err")"
  [ "$(ls -A "$place/small")" = "$before" ] || fail "a part of a package was left behind"
  # A check is stored with all its files, or not at all.
  truncate -s -300k "$place/small/filler"
  head -c 400k /dev/urandom > "$place/restore.log"
  before=$(find "$place/small" -type f -size +150k | sort)
  ! on small check T5 1 --tested "It failed." --file "$place/rota.pdf" --file "$place/restore.log" 2> "$place/err" \
    || fail "a check fitted on a full disk"
  grep -qiE 'full|no space' "$place/err" && [ "$(wc -l < "$place/err")" -le 3 ] || fail "a check on a full disk gives: $(cat "$place/err")"
  on small check T5 | grep -q 'no check' || fail "a check was stored without its files"
  [ "$(find "$place/small" -type f -size +150k | sort)" = "$before" ] || fail "a file was stored without its check"
  rm "$place/small/filler"
  on small verify | grep -q 'All is well' || fail "verify found something after the disk was full"
  on small answer staffing.skills 4 --note "there is room again" > /dev/null
  umount "$place/small"
else
  loud "a full disk: it needs the right to mount a small one"
fi
