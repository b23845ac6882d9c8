#!/usr/bin/env bash
# Packages for Linux: a .deb, a portable archive, an SBOM and checksums. The same commit gives the same files.
# app/packaging/release.sh FOLDER          builds the program and packages it
# app/packaging/release.sh FOLDER BUILT    packages the program in the folder BUILT
set -euo pipefail
[ $# -ge 1 ] || { sed -n '2,4p' "$0" >&2; exit 2; }
mkdir -p "$1"
out=$(realpath "$1")
built=${2:+$(realpath "$2")}
cd "$(dirname "$0")/../.."
umask 022
export LC_ALL=C TZ=UTC
SOURCE_DATE_EPOCH=${SOURCE_DATE_EPOCH:-$(git log -1 --format=%ct)}
export SOURCE_DATE_EPOCH

if [ -z "$built" ]; then
  # No path of this machine gets into the program.
  target=$(realpath -m "${CARGO_TARGET_DIR:-target}")
  flags="--remap-path-prefix=$PWD=muster --remap-path-prefix=${CARGO_HOME:-$HOME/.cargo}=cargo"
  [ "$target" = "$PWD/target" ] || flags+=" --remap-path-prefix=$target=muster/target"
  # The crate age embeds this time, and Cargo doesn't compile it again when the time changes. So it is a constant.
  SOURCE_DATE_EPOCH=1 RUSTFLAGS=$flags \
    cargo build --profile dist --locked --package muster
  built=$target/dist
fi

work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
. app/packaging/metadata
# Debian's formats need an email address. The release workflow refuses a tag without a real one.
maintainer=${maintainer:-The Muster authors <muster@example.org>}
strip -o "$work/muster" "$built/muster"
chmod 755 "$work/muster"
app/packaging/licences.py "$work"

# put FILE TARGET: copies a file that everybody can read.
put() { install -D -m 644 "$1" "$2"; }

root=$work/deb
share=$root/usr/share
install -D -m 755 -t "$root/usr/bin" "$work/muster"
put "$work/LICENCES.txt" "$share/muster/LICENCES.txt"
put assets/desktop/muster.desktop "$share/applications/muster.desktop"
put assets/desktop/muster-mime.xml "$share/mime/packages/muster.xml"
put assets/desktop/muster.svg "$share/icons/hicolor/scalable/apps/muster.svg"
for size in 48 128 256; do
  put "assets/desktop/muster-$size.png" "$share/icons/hicolor/${size}x$size/apps/muster.png"
done
put assets/desktop/muster.service "$root/usr/lib/systemd/user/muster.service"
print_metainfo "$(date -d "@$SOURCE_DATE_EPOCH" +%F)" > "$work/metainfo"
put "$work/metainfo" "$share/metainfo/$appstream_id.metainfo.xml"
put LICENSE-MIT "$share/doc/muster/copyright"
printf '\nOr, at your option, the Apache License 2.0: /usr/share/common-licenses/Apache-2.0\nThird-party licences: /usr/share/muster/LICENCES.txt\n' \
  >> "$share/doc/muster/copyright"
gzip -9nc CHANGELOG.md > "$work/news"
put "$work/news" "$share/doc/muster/NEWS.gz"
# Debian's tools parse the file with this name, so it must have their format.
gzip -9n > "$work/changelog" <<END
muster ($linux_version) unstable; urgency=medium

  * Muster $version. NEWS.gz lists the changes.

 -- $maintainer  $(date -R -d "@$SOURCE_DATE_EPOCH")
END
put "$work/changelog" "$share/doc/muster/changelog.gz"
"$work/muster" util man | gzip -9n > "$work/man"
put "$work/man" "$share/man/man1/muster.1.gz"
"$work/muster" util completions bash > "$work/bash"
put "$work/bash" "$share/bash-completion/completions/muster"
"$work/muster" util completions zsh > "$work/zsh"
put "$work/zsh" "$share/zsh/vendor-completions/_muster"
"$work/muster" util completions fish > "$work/fish"
put "$work/fish" "$share/fish/vendor_completions.d/muster.fish"

# The window loads most of its libraries while it starts, so no tool finds them in the program.
glibc=$(objdump -T "$work/muster" | grep -oE 'GLIBC_[0-9.]+' | sort -uV | tail -n 1)
architecture=$(dpkg --print-architecture)
mkdir "$root/DEBIAN"
cat > "$root/DEBIAN/control" <<END
Package: muster
Version: $linux_version
Architecture: $architecture
Maintainer: $maintainer
Installed-Size: $(du -sk --apparent-size "$root/usr" | cut -f 1)
Depends: libc6 (>= ${glibc#GLIBC_}), libgcc-s1, libegl1, libgl1, libfontconfig1, libwayland-client0, libwayland-egl1, libx11-6, libx11-xcb1, libxcb1, libxcursor1, libxi6, libxkbcommon0, libxkbcommon-x11-0
Recommends: desktop-file-utils, shared-mime-info, xdg-desktop-portal, xdg-utils
Suggests: gnome-keyring
Section: misc
Priority: optional
Description: maturity reviews of security programmes, without a server
 Each stakeholder answers their own part on their own machine. The machines
 exchange signed, encrypted changes directly: over the local network, the
 internet or a file.
END
[ -z "$repository" ] || echo "Homepage: $repository" >> "$root/DEBIAN/control"
find "$root" -exec touch -hd "@$SOURCE_DATE_EPOCH" {} +
# The file's name has no "~": GitHub would replace it, and the checksums would name a missing file.
dpkg-deb --root-owner-group -Zxz --build "$root" "$out/muster_${version}_$architecture.deb" > /dev/null

name=muster-$version-linux-$(uname -m)
mkdir "$work/$name"
cp "$work/muster" "$work/LICENCES.txt" README.md LICENSE-MIT LICENSE-APACHE assets/desktop/muster-portable.txt "$work/$name"
chmod 644 "$work/$name"/*.*  "$work/$name"/LICENSE-*
tar -C "$work" --sort=name --owner=0 --group=0 --numeric-owner --mtime="@$SOURCE_DATE_EPOCH" -c "$name" \
  | xz -6 -T1 > "$out/$name.tar.xz"
put "$work/sbom.cdx.json" "$out/muster-$version.cdx.json"

cd "$out"
sha256sum "muster_${version}_$architecture.deb" "$name.tar.xz" "muster-$version.cdx.json" | tee SHA256SUMS
