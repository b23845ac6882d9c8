# Packages for a tag such as v0.3.0, as a draft of a pre-release that a maintainer publishes.
#
# The Linux package was tested on Debian, and a development build of the Windows one under Wine. This workflow has never run,
# nor has anything for macOS. Nothing is signed, so Windows and macOS warn before the first start.
name: release
on:
  push:
    tags: ["v*"]
  workflow_dispatch:
env:
  RUSTUP_TOOLCHAIN: "1.95"
permissions:
  contents: read
jobs:
  checks:
    uses: ./.github/workflows/checks.yml

  linux:
    runs-on: ubuntu-latest
    container: rust:1.95-bookworm # its C library decides which systems can run the program
    steps:
      - uses: actions/checkout@v4
      - name: Check that Cargo.toml has the tag's version, a maintainer and an address
        if: github.ref_type == 'tag'
        run: |
          grep -Fx "version = \"${GITHUB_REF_NAME#v}\"" Cargo.toml
          grep '^authors = ' Cargo.toml
          grep '^repository = "http' Cargo.toml
      - run: git config --global --add safe.directory "$PWD"
      - run: rustup toolchain install --profile minimal "$RUSTUP_TOOLCHAIN"
      - run: app/packaging/release dist
      - uses: actions/upload-artifact@v4
        with: { name: package-linux, path: dist/* }

  windows:
    runs-on: ubuntu-latest
    container: rust:1.95-bookworm
    steps:
      - uses: actions/checkout@v4
      - run: git config --global --add safe.directory "$PWD"
      - run: rustup toolchain install --profile minimal --target x86_64-pc-windows-gnu "$RUSTUP_TOOLCHAIN"
      - run: app/packaging/windows-package dist
      - uses: actions/upload-artifact@v4
        with: { name: package-windows, path: dist/* }

  windows-start:
    needs: windows
    runs-on: windows-latest
    steps:
      - uses: actions/download-artifact@v4
        with: { name: package-windows }
      - run: |
          Start-Process -Wait (Get-Item *-setup.exe) /S
          & "$env:LOCALAPPDATA/Programs/Muster/muster.exe" demo --no-window

  macos:
    runs-on: macos-latest
    timeout-minutes: 120
    steps:
      - uses: actions/checkout@v4
      - run: |
          rustup toolchain install --profile minimal --target aarch64-apple-darwin,x86_64-apple-darwin "$RUSTUP_TOOLCHAIN"
          cargo build --release --locked -p muster --target aarch64-apple-darwin --target x86_64-apple-darwin
          app=Muster.app/Contents
          mkdir -p $app/MacOS $app/Resources muster.iconset dist
          lipo -create target/{aarch64,x86_64}-apple-darwin/release/muster -output $app/MacOS/muster
          python3 app/packaging/licences $app/Resources aarch64-apple-darwin
          mv $app/Resources/sbom.cdx.json dist/muster-macos.cdx.json
          for size in 128 256; do cp assets/desktop/muster-$size.png muster.iconset/icon_${size}x$size.png; done
          iconutil -c icns muster.iconset -o $app/Resources/muster.icns
          # The system ties permissions and the keychain to the id, so it must never change.
          sed "s/@VERSION@/${GITHUB_REF_NAME#v}/; s/@ID@/io.github.${{ github.repository_owner }}.muster/" app/packaging/Info.plist > $app/Info.plist
          # macOS announces a double-clicked file by an event that the window's library doesn't pass on. An applet takes it.
          opener=$app/Applications/Muster.app
          mkdir $app/Applications && osacompile -o $opener app/packaging/open-files.applescript
          plutil -replace CFBundleIdentifier -string io.github.${{ github.repository_owner }}.muster.opener $opener/Contents/Info.plist
          plutil -replace LSUIElement -bool true $opener/Contents/Info.plist
          plutil -replace CFBundleDocumentTypes -json '[{"CFBundleTypeName": "Muster file", "CFBundleTypeRole": "Viewer", "LSHandlerRank": "Owner",
            "CFBundleTypeExtensions": ["muster-ticket", "muster-request", "muster-bundle"]}]' $opener/Contents/Info.plist
          codesign --force --sign - $opener
          codesign --force --deep --sign - Muster.app
          $app/MacOS/muster demo --no-window
          ditto -c -k --keepParent Muster.app dist/muster-macos-universal.zip
      - uses: actions/upload-artifact@v4
        with: { name: package-macos, path: dist/* }

  publish:
    # The macOS package is included if it could be built.
    if: >-
      !cancelled() && github.ref_type == 'tag' && needs.checks.result == 'success'
      && needs.linux.result == 'success' && needs.windows-start.result == 'success'
    needs: [checks, linux, windows-start, macos]
    runs-on: ubuntu-latest
    permissions:
      contents: write
    steps:
      - uses: actions/checkout@v4
      - uses: actions/download-artifact@v4
        with: { pattern: "package-*", path: dist, merge-multiple: true }
      - run: |
          awk '/^## / { section++; next } section == 1' CHANGELOG.md > notes.md
          cd dist && rm -f SHA256SUMS && sha256sum -- * > ../SHA256SUMS && mv ../SHA256SUMS .
          gh release create "$GITHUB_REF_NAME" --repo "$GITHUB_REPOSITORY" --draft --prerelease --notes-file ../notes.md --title "Muster ${GITHUB_REF_NAME#v}" ./*
        env: { GH_TOKEN: "${{ github.token }}" }
