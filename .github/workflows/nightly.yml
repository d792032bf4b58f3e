# Runs tests/release with one job for each area of tests/suites.toml. A job may take six hours, so the long runs do a tenth of their work.
name: Nightly
on:
  schedule:
    - cron: '17 1 * * *'
  workflow_dispatch:
permissions:
  contents: read
jobs:
  areas:
    runs-on: ubuntu-24.04
    outputs:
      areas: ${{ steps.list.outputs.areas }}
    steps:
      - uses: actions/checkout@v4
      - id: list
        run: |
          python3 >>"$GITHUB_OUTPUT" <<'END'
          import json, tomllib
          with open("tests/suites.toml", "rb") as file:
              print("areas=" + json.dumps(sorted({suite["area"] for suite in tomllib.load(file)["suite"]})))
          END
  suites:
    needs: areas
    strategy:
      fail-fast: false
      matrix:
        area: ${{ fromJSON(needs.areas.outputs.areas) }}
    uses: ./.github/workflows/debian.yml
    with:
      # Most suites choose a random seed. The simulations count upwards from TUSK_FIRST_SEED.
      command: TUSK_FIRST_SEED=${{ github.run_number }}000000 tests/release --share 10 ${{ matrix.area }}
      artifact-name: logs-${{ matrix.area }}
      full-suites: true
