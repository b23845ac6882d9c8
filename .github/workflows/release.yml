# Packages for a tag such as v0.1.0, as a draft that a maintainer publishes.
#
# Tried: `.ci/release` on Debian. Not tried, for want of such machines: everything for
# Windows, macOS and Flatpak. Not signed: Windows and macOS warn before the first start. On macOS a double-clicked file
# only starts Muster, because the system hands files over by an event that the window library doesn't pass on.
name: release
on:
  push:
    tags: ["v*"]
  workflow_dispatch:
permissions:
  contents: write
jobs:
  linux:
    runs-on: ubuntu-22.04 # its C library decides which systems can run the program
    steps:
      - uses: actions/checkout@v4
      - uses: actions/setup-python@v5
        with: { python-version: "3.12" }
      - run: .ci/release dist
      - uses: actions/upload-artifact@v4
        with: { name: linux, path: dist/* }

  flatpak:
    needs: linux
    runs-on: ubuntu-latest
    steps:
      - uses: actions/checkout@v4
      - uses: actions/download-artifact@v4
        with: { name: linux, path: dist }
      - run: |
          sudo apt-get update && sudo apt-get install -y flatpak flatpak-builder
          flatpak remote-add --user --if-not-exists flathub https://dl.flathub.org/repo/flathub.flatpakrepo
          # An id has to be a name that its publisher owns.
          id=io.github.$(tr -- '-' '_' <<< "${{ github.repository_owner }}").muster
          mkdir deb && dpkg-deb -x dist/*.deb deb
          cat > "$id.json" <<END
          {
            "id": "$id", "runtime": "org.freedesktop.Platform", "runtime-version": "25.08", "sdk": "org.freedesktop.Sdk",
            "command": "muster", "rename-desktop-file": "muster.desktop", "rename-icon": "muster",
            "rename-mime-file": "muster.xml", "rename-appdata-file": "muster.metainfo.xml",
            "finish-args": ["--share=network", "--share=ipc", "--socket=wayland", "--socket=fallback-x11", "--device=dri",
              "--talk-name=org.freedesktop.secrets"],
            "modules": [{ "name": "muster", "buildsystem": "simple",
              "build-commands": ["cp -r usr/bin usr/share /app/"], "sources": [{ "type": "dir", "path": "deb" }] }]
          }
          END
          flatpak-builder --user --install-deps-from=flathub --repo=repo build "$id.json"
          flatpak build-bundle repo muster.flatpak "$id"
      - uses: actions/upload-artifact@v4
        with: { name: flatpak, path: muster.flatpak }

  windows:
    runs-on: windows-latest
    defaults: { run: { shell: bash } }
    steps:
      - uses: actions/checkout@v4
      - run: |
          RUSTFLAGS="-C target-feature=+crt-static" cargo build --release --locked -p muster -p muster-pdf --features muster-pdf/program
          mkdir -p dist muster
          python .ci/licences muster x86_64-pc-windows-msvc
          mv muster/sbom.cdx.json dist/muster-windows.cdx.json
          cp target/release/muster{,-pdf}.exe README.md LICENSE-* muster
          magick assets/desktop/muster-256.png -define icon:auto-resize=256,48,32,16 muster/muster.ico
          choco install innosetup -y --no-progress
          "/c/Program Files (x86)/Inno Setup 6/ISCC.exe" "-DVersion=${GITHUB_REF_NAME#v}" .github/muster.iss
          cp assets/desktop/muster-portable.txt muster
          7z a dist/muster-windows-portable.zip muster
      - uses: actions/upload-artifact@v4
        with: { name: windows, path: dist/* }

  macos:
    runs-on: macos-latest
    steps:
      - uses: actions/checkout@v4
      - run: |
          rustup target add aarch64-apple-darwin x86_64-apple-darwin
          cargo build --release --locked -p muster -p muster-pdf --features muster-pdf/program --target aarch64-apple-darwin --target x86_64-apple-darwin
          app=Muster.app/Contents
          mkdir -p $app/MacOS $app/Resources muster.iconset dist
          for it in muster muster-pdf; do
            lipo -create target/{aarch64,x86_64}-apple-darwin/release/$it -output $app/MacOS/$it
          done
          python3 .ci/licences $app/Resources aarch64-apple-darwin
          mv $app/Resources/sbom.cdx.json dist/muster-macos.cdx.json
          for size in 128 256; do cp assets/desktop/muster-$size.png muster.iconset/icon_${size}x$size.png; done
          iconutil -c icns muster.iconset -o $app/Resources/muster.icns
          sed "s/@VERSION@/${GITHUB_REF_NAME#v}/" .github/Info.plist > $app/Info.plist
          codesign --force --deep --sign - Muster.app
          ditto -c -k --keepParent Muster.app dist/muster-macos-universal.zip
      - uses: actions/upload-artifact@v4
        with: { name: macos, path: dist/* }

  publish:
    if: github.ref_type == 'tag'
    needs: [linux, flatpak, windows, macos]
    runs-on: ubuntu-latest
    steps:
      - uses: actions/download-artifact@v4
        with: { path: dist, merge-multiple: true }
      - run: |
          cd dist && rm -f SHA256SUMS && sha256sum * > ../SHA256SUMS && mv ../SHA256SUMS .
          gh release create "$GITHUB_REF_NAME" --repo "$GITHUB_REPOSITORY" --draft --title "Muster ${GITHUB_REF_NAME#v}" *
        env: { GH_TOKEN: "${{ github.token }}" }
