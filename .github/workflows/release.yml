# Packages for a tag such as v0.5.0 or v0.5.0-rc.1, as a draft of a pre-release that a maintainer
# publishes. A manual run on a branch does everything except create the draft.
#
# "Releasing" in docs/contributing.md says what has never run.
name: release
on:
  push:
    tags: ["v*"]
  workflow_dispatch:
permissions:
  contents: read
defaults:
  run: { shell: bash }
jobs:
  tests:
    runs-on: ubuntu-latest
    container:
      image: rust:1.100-bookworm
      options: --init # It reaps the processes that the tests detach.
    timeout-minutes: 180
    steps:
      - uses: actions/checkout@v7
      - run: .ci/run tests

  linux:
    runs-on: ubuntu-latest
    container: rust:1.100-bookworm # its C library decides which systems can run the program
    steps:
      - uses: actions/checkout@v7
      - name: Check that Cargo.toml has the tag's version, a maintainer and an address
        if: github.ref_type == 'tag'
        run: |
          . app/packaging/metadata
          fail() { echo "::error file=Cargo.toml::$1"; exit 1; }
          [ "v${version:?}" = "$GITHUB_REF_NAME" ] || fail "The version is $version, but the tag is $GITHUB_REF_NAME"
          [ -n "${maintainer:-}" ] || fail "Add authors"
          [ -n "${github_owner:-}" ] || fail "Set repository to the address on GitHub"
      - run: git config --global --add safe.directory "$PWD"
      - run: app/packaging/release.sh dist
      - uses: actions/upload-artifact@v7
        with: { name: package-linux, path: dist/* }

  windows:
    runs-on: ubuntu-latest
    container: rust:1.100-bookworm
    steps:
      - uses: actions/checkout@v7
      - run: app/packaging/windows-package.sh dist
      - uses: actions/upload-artifact@v7
        with: { name: package-windows, path: dist/* }

  windows-start:
    needs: windows
    runs-on: windows-latest
    timeout-minutes: 20
    steps:
      - uses: actions/download-artifact@v8
        with: { name: package-windows }
      - shell: pwsh
        run: |
          Start-Process -Wait (Get-Item *-setup.exe) /S
          & "$env:LOCALAPPDATA/Programs/Muster/muster.exe" demo --no-window
      - name: The system's proxy is used
        shell: pwsh
        run: |
          $settings = 'HKCU:/Software/Microsoft/Windows/CurrentVersion/Internet Settings'
          $muster = "$env:LOCALAPPDATA/Programs/Muster/muster.exe"
          & $muster init Harbour --me Ana
          & $muster --offline config sync https://relay.invalid
          Set-ItemProperty $settings ProxyServer 'https=127.0.0.1:9'
          Set-ItemProperty $settings ProxyEnable 1
          $said = & $muster doctor | Out-String
          Set-ItemProperty $settings ProxyEnable 0
          exit [int]($said -notmatch "the system's proxy http://127.0.0.1:9")

  macos:
    runs-on: macos-latest
    timeout-minutes: 240
    env:
      RUSTUP_TOOLCHAIN: "1.100"
    steps:
      - uses: actions/checkout@v7
      - run: rustup toolchain install --profile minimal --target aarch64-apple-darwin,x86_64-apple-darwin "$RUSTUP_TOOLCHAIN"
      - run: app/packaging/macos-package.sh dist
      - uses: actions/upload-artifact@v7
        with: { name: package-macos, path: dist/* }

  macos-start:
    needs: macos
    runs-on: macos-latest
    timeout-minutes: 20
    steps:
      - uses: actions/download-artifact@v8
        with: { name: package-macos }
      - run: |
          hdiutil attach -nobrowse ./*.dmg
          cp -R /Volumes/Muster/Muster.app /Applications
          echo /Applications/Muster.app/Contents/MacOS >> "$GITHUB_PATH"
      - run: muster demo --no-window
      - name: The login entry may read cloud files, and belongs to the bundle
        run: |
          muster init Harbour --me Ana
          muster --offline config sync https://relay.invalid
          muster config background on
          entry=~/Library/LaunchAgents/Muster.plist
          id=$(plutil -extract CFBundleIdentifier raw /Applications/Muster.app/Contents/Info.plist)
          [ "$(plutil -extract MaterializeDatalessFiles raw "$entry")" = true ]
          [ "$(plutil -extract AssociatedBundleIdentifiers.0 raw "$entry")" = "$id" ]
          muster config background off
      - name: The system's proxy is used
        run: |
          service=$(networksetup -listallnetworkservices | sed -n 2p)
          sudo networksetup -setsecurewebproxy "$service" 127.0.0.1 9
          muster doctor > said || true
          sudo networksetup -setsecurewebproxystate "$service" off
          grep -F "the system's proxy http://127.0.0.1:9" said

  publish:
    # The macOS package is included if it could be built. The two jobs that start a package block
    # nothing: the maintainer looks at them before publishing the draft.
    if: >-
      !cancelled() && needs.tests.result == 'success'
      && needs.linux.result == 'success' && needs.windows.result == 'success'
    needs: [tests, linux, windows, macos]
    runs-on: ubuntu-latest
    permissions:
      contents: write
    steps:
      - uses: actions/checkout@v7
      - uses: actions/download-artifact@v8
        with: { pattern: "package-*", path: dist, merge-multiple: true }
      - name: Write the notes and the checksums
        # The notes are the changelog's first section, so a trial version needs none of its own.
        run: |
          awk '/^## / { section++; next } section == 1' CHANGELOG.md > notes.md
          cd dist
          rm -f SHA256SUMS
          sha256sum -- * | tee ../SHA256SUMS
      - name: Create the draft
        if: github.ref_type == 'tag'
        run: >-
          gh release create "$GITHUB_REF_NAME" --repo "$GITHUB_REPOSITORY" --draft --prerelease
          --title "Muster ${GITHUB_REF_NAME#v}" --notes-file notes.md dist/* SHA256SUMS
        env: { GH_TOKEN: "${{ github.token }}" }
