#!/usr/bin/env bash
# Packages for macOS, made on a Mac: a disk image for both kinds of processor, and an SBOM.
# app/packaging/macos-package.sh FOLDER     needs Python 3.11, and both Apple targets from rustup
set -euo pipefail
[ $# -eq 1 ] || { sed -n '2,3p' "$0" >&2; exit 2; }
mkdir -p "$1"
out=$(cd "$1" && pwd)
cd "$(dirname "$0")/../.."
. app/packaging/metadata
MUSTER_BUNDLE_ID=$app_id cargo build --profile dist --locked --package muster \
  --target aarch64-apple-darwin --target x86_64-apple-darwin

work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
volume=$work/volume
contents=$volume/Muster.app/Contents
mkdir -p "$contents"/{MacOS,Resources,Applications} "$work/muster.iconset"
lipo -create "${CARGO_TARGET_DIR:-target}"/{aarch64,x86_64}-apple-darwin/dist/muster \
  -output "$contents/MacOS/muster"
sed "s/@VERSION@/$numeric_version/; s/@ID@/$app_id/" app/packaging/Info.plist > "$contents/Info.plist"
app/packaging/licences.py "$contents/Resources" aarch64-apple-darwin
mv "$contents/Resources/sbom.cdx.json" "$out/muster-$version-macos.cdx.json"
for size in 128 256; do
  cp "assets/desktop/muster-$size.png" "$work/muster.iconset/icon_${size}x$size.png"
done
iconutil -c icns -o "$contents/Resources/muster.icns" "$work/muster.iconset"

# macOS announces a double-clicked file by an event that the window's library doesn't pass on.
# An applet receives it instead.
opener=$contents/Applications/Muster.app
osacompile -o "$opener" app/packaging/open-files.applescript
plutil -replace CFBundleIdentifier -string "$app_id.opener" "$opener/Contents/Info.plist"
plutil -replace LSUIElement -bool true "$opener/Contents/Info.plist"
plutil -replace CFBundleDocumentTypes -json '[{
  "CFBundleTypeName": "Muster file", "CFBundleTypeRole": "Viewer", "LSHandlerRank": "Owner",
  "CFBundleTypeExtensions": ["muster-ticket", "muster-request", "muster-bundle"]
}]' "$opener/Contents/Info.plist"

# Apple's processors run only signed code. These signatures need no certificate, and name no one.
codesign --force --sign - "$opener"
codesign --force --deep --sign - "$volume/Muster.app"

# The user drags Muster onto this link. Until then it gets no login entry: `is_temporary` in
# app/system/src/background/launcher.rs knows the volume's name.
ln -s /Applications "$volume/Applications"
# hdiutil fails with "Resource busy" while a system service scans the new files.
for attempt in 1 2 3 4 5; do
  hdiutil create -ov -volname Muster -fs HFS+ -format UDZO -srcfolder "$volume" \
    "$out/muster-$version-macos.dmg" && break
  [ "$attempt" -lt 5 ] || exit 1
  sleep 10
done
