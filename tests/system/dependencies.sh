#!/usr/bin/env bash
# Checks the licences and sources of all dependencies with cargo-deny.
# Either variable adds the advisories of the RustSec database:
#   MUSTER_ADVISORIES=1          fetches the database
#   MUSTER_ADVISORY_DB=FOLDER    uses a Git clone of https://github.com/RustSec/advisory-db, and prints its date
set -euo pipefail
database=${MUSTER_ADVISORY_DB:+$(realpath -e "$MUSTER_ADVISORY_DB")}
cd "$(dirname "$0")/../.."
tools=$(realpath -m "${CARGO_TARGET_DIR:-target}/deny")
PATH=$PATH:$tools/bin
if ! command -v cargo-deny > /dev/null; then
  if command -v micromamba > /dev/null; then
    micromamba create -q -y -p "$tools" -c conda-forge cargo-deny
  else
    cargo install --quiet --locked --root "$tools" cargo-deny
  fi
fi
cargo-deny --locked check --config .github/deny.toml licenses sources bans
if [ -n "$database" ]; then
  place=$(mktemp -d)
  trap 'rm -rf "$place"' EXIT
  # cargo-deny names the folder after a hash of the database's URL.
  copy=$place/advisory-db-3157b0e258782691
  git clone --quiet "$database" "$copy"
  git -C "$copy" log -1 --format='RustSec database of %cs (%h)'
  sed "/^\[advisories\]/a db-path = '$place'" .github/deny.toml > "$place/deny.toml"
  cargo-deny --locked check --disable-fetch --config "$place/deny.toml" advisories
elif [ -n "${MUSTER_ADVISORIES:-}" ]; then
  cargo-deny --locked check --config .github/deny.toml advisories
else
  echo "!! NOT RUN: advisories: set MUSTER_ADVISORIES=1 to fetch them, or MUSTER_ADVISORY_DB to a local copy"
fi
