#!/usr/bin/env bash
# Type-checks Muster for macOS on Linux. Nothing is linked or run, and the parts written in C aren't compiled.
set -euo pipefail
cd "$(dirname "$0")/../.."
target=aarch64-apple-darwin
[ -d "$(rustc --print target-libdir --target $target)" ] || rustup target add $target

# A check uses no compiled C, so this compiler only makes empty files. It refuses -?, which would mark it as Microsoft's.
compiler=$(realpath -m "${CARGO_TARGET_DIR:-target}/cross/no-cc")
mkdir -p "$(dirname "$compiler")"
cat > "$compiler" <<'END'
#!/bin/sh
for it; do case $it in '-?') exit 1 ;; *.o) : > "${it#-o}" ;; esac; done
END
chmod +x "$compiler"
CC_aarch64_apple_darwin=$compiler AR_aarch64_apple_darwin=ar \
  cargo check --locked --target $target --package muster "$@"
