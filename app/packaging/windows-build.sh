#!/usr/bin/env bash
# Runs a command of Cargo for Windows on Debian or Ubuntu, with icon, version and manifest in each program.
# app/packaging/windows-build.sh build --profile dist --package muster
set -euo pipefail
cd "$(dirname "$0")/../.."
# On this target the lint is also raised for initialisers that are constant.
export CLIPPY_ARGS=${CLIPPY_ARGS:-}-Aclippy::missing_const_for_thread_local__CLIPPY_HACKERY__
.ci/packages.sh gcc-mingw-w64-x86-64-win32 imagemagick
target=x86_64-pc-windows-gnu
[ -d "$(rustc --print target-libdir --target $target)" ] || rustup target add $target
folder=$(realpath -m "${CARGO_TARGET_DIR:-target}")
. app/packaging/metadata

resources=$folder/cross/resources-$version
mkdir -p "$resources"
convert assets/desktop/muster-256.png -define icon:auto-resize=256,48,32,16 "$resources/muster.ico"
x86_64-w64-mingw32-windres -I "$resources" -I assets/desktop \
  -DNUMBERS="${numeric_version//./,},0" -DVERSION="\\\"$version\\\"" \
  assets/desktop/muster.rc "$resources/muster.o"

flags="-Clink-arg=$resources/muster.o"
# iroh is also linked as a DLL, which has too many symbols for this linker unless none is exported.
flags+=" -Clink-arg=-Wl,--exclude-all-symbols"
# No path of this machine gets into the program.
flags+=" --remap-path-prefix=${CARGO_HOME:-$HOME/.cargo}=cargo --remap-path-prefix=$folder=target"
CARGO_TARGET_X86_64_PC_WINDOWS_GNU_RUSTFLAGS=$flags CARGO_TARGET_X86_64_PC_WINDOWS_GNU_RUNNER=wine \
  exec cargo "$1" --locked --target $target "${@:2}"
