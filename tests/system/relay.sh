#!/usr/bin/env bash
# Builds iroh's own relay server, of the version this workspace uses, and prints where it is. It is no part of Muster:
# it lies under target/relay and is built once, in a few minutes.
set -euo pipefail
cd "$(dirname "$0")/../.."

version=$(sed -n '/^name = "iroh-relay"$/{n;s/^version = "\(.*\)"$/\1/p}' Cargo.lock)
place=$PWD/${CARGO_TARGET_DIR:-target}/relay
if [ ! -x "$place/bin/iroh-relay" ] || [ "$(cat "$place/version" 2>/dev/null)" != "$version" ]; then
  CARGO_TARGET_DIR=$place/build env -u RUSTC_WORKSPACE_WRAPPER cargo install --quiet --locked --debug --features server --root "$place" --version "$version" iroh-relay >&2
  echo "$version" > "$place/version"
  rm -rf "$place/build"
fi
echo "$place/bin/iroh-relay"
