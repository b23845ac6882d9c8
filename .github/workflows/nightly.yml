# The random checks with new seeds, the current advisories, and the long checks whose turn it is. With the value of
# MUSTER_NIGHT from a job's log, `.ci/run nightly PART` plays the same cases again.
name: nightly
on:
  schedule:
    - cron: "17 1 * * *"
  workflow_dispatch:
permissions:
  contents: read
jobs:
  checks:
    uses: ./.github/workflows/checks.yml
    with: { nightly: true }
