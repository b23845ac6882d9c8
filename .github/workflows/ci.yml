name: ci
on:
  # A tag starts only the release, which then doesn't wait for free runners.
  push: { branches: ["**"] }
  pull_request:
permissions:
  contents: read
jobs:
  checks:
    uses: ./.github/workflows/checks.yml
  tests:
    # Advisory until they have passed once: the tests have never run on these systems.
    continue-on-error: true
    strategy:
      fail-fast: false
      matrix: { system: [windows-latest, macos-latest] }
    runs-on: ${{ matrix.system }}
    timeout-minutes: 90
    steps:
      - uses: actions/checkout@v7
      - uses: Swatinem/rust-cache@v2
        with:
          save-if: ${{ github.ref_name == 'main' }}
      - run: cargo test --workspace --locked --no-fail-fast
