# One job for each part of `.ci/run`, which holds the list of checks.
# The workflows pass actionlint, but have never run on GitHub. The checks themselves were tried on Debian.
name: checks
on:
  workflow_call:
    inputs:
      nightly: { type: boolean, default: false }
env:
  RUSTUP_TOOLCHAIN: "1.100"
  MODE: ${{ inputs.nightly && 'nightly' || '' }}
jobs:
  list:
    runs-on: ubuntu-latest
    outputs:
      parts: ${{ steps.list.outputs.parts }}
    steps:
      - uses: actions/checkout@v7
      - id: list
        run: echo "parts=$(bash .ci/run ${MODE:+"$MODE"} --list | jq -Rnc '[inputs]')" >> "$GITHUB_OUTPUT"

  part:
    name: ${{ matrix.part }}
    needs: list
    strategy:
      fail-fast: false
      matrix:
        part: ${{ fromJSON(needs.list.outputs.parts) }}
    runs-on: ubuntu-latest
    # The checks install Debian's packages, and make network namespaces and loop devices.
    container:
      image: rust:1.100-bookworm
      options: --privileged --init --volume /dev:/dev
    defaults:
      run: { shell: bash }
    timeout-minutes: ${{ inputs.nightly && 120 || 90 }}
    env:
      # These parts compile libraries or tools in their own way. The others read the cache that `tests` saves.
      CACHE: ${{ contains(fromJSON('["lints", "docs", "dependencies", "fuzz", "wine", "macos"]'), matrix.part) && matrix.part || 'tests' }}
    steps:
      - uses: actions/checkout@v7
        with: { fetch-depth: 0 } # The parts `versions` and `network` build the previous release.
      - run: git config --global --add safe.directory "$PWD"
      - run: rustup toolchain install --profile minimal --component clippy,rustfmt "$RUSTUP_TOOLCHAIN"
      - name: Set up the nightly checks
        if: inputs.nightly
        run: echo MUSTER_ADVISORIES=1 >> "$GITHUB_ENV"
      - uses: Swatinem/rust-cache@v2
        with:
          shared-key: ${{ env.CACHE }}
          save-if: ${{ github.ref_name == 'main' && env.CACHE == matrix.part }}
      - name: Cache the relay server and cargo-deny
        if: matrix.part == 'network' || matrix.part == 'dependencies'
        uses: actions/cache@v6
        with:
          key: tools-${{ matrix.part }}-${{ hashFiles('Cargo.lock') }}
          path: |
            target/relay
            target/deny
      - run: bash .ci/run ${MODE:+"$MODE"} ${{ matrix.part }} 2>&1 | tee "$RUNNER_TEMP/log"
      - name: Fail if a check was skipped
        run: if grep -a '^!! NOT RUN' "$RUNNER_TEMP/log"; then exit 1; fi
      - uses: actions/upload-artifact@v7
        if: failure() || matrix.part == 'pictures'
        with:
          name: ${{ matrix.part }}
          path: .ci/out
          include-hidden-files: true
          if-no-files-found: ignore
