#!/usr/bin/env bash
# Packages for Windows, made on Debian or Ubuntu: an installer, a portable zip and an SBOM.
# app/packaging/windows-package.sh FOLDER [dev]     `dev` packages the development build, which is much quicker to make
set -euo pipefail
[ $# -ge 1 ] || { sed -n '2,3p' "$0" >&2; exit 2; }
mkdir -p "$1"
out=$(realpath "$1") profile=${2:-dist}
cd "$(dirname "$0")/../.."
.ci/packages.sh nsis zip
app/packaging/windows-build.sh build --profile "$profile" --package muster --package muster-launcher

target=$(realpath "${CARGO_TARGET_DIR:-target}")
. app/packaging/metadata
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
files=$work/Muster
mkdir "$files"
for it in muster muster-launcher; do
  x86_64-w64-mingw32-strip -o "$files/$it.exe" "$target/x86_64-pc-windows-gnu/${profile/dev/debug}/$it.exe"
done
app/packaging/licences.py "$files" x86_64-pc-windows-gnu
mv "$files/sbom.cdx.json" "$out/muster-$version-windows.cdx.json"
cp README.md LICENSE-* "$files"

# The best compression takes minutes for the large programs of a development build.
compression=()
[ "$profile" = dist ] || compression=("-XSetCompressor /FINAL zlib")
makensis -V2 -INPUTCHARSET UTF8 "${compression[@]}" -DFILES="$files" \
  -DVERSION="$version" -DNUMERIC_VERSION="$numeric_version" \
  -DICON="$target/cross/resources-$version/muster.ico" -DOUT="$out/muster-$version-windows-setup.exe" assets/desktop/muster.nsi

cp assets/desktop/muster-portable.txt "$files"
mv "$files/muster-launcher.exe" "$files/Start Muster.exe"
rm -f "$out/muster-$version-windows-portable.zip"
(cd "$work" && zip -qr "$out/muster-$version-windows-portable.zip" Muster)
