name: ci
on:
  push:
    branches: [main]
  pull_request:
  schedule:
    - cron: "17 3 * * *"

permissions:
  contents: read

jobs:
  # `.ci/run` runs the same on one machine, except for the development site, which only `quick` builds.
  test:
    strategy:
      fail-fast: false
      matrix:
        # Changes run the two tiers in parallel, with the browser tests in three shards. The nightly run adds
        # Apache, and the install test and the wasm-bindgen tests, each of which compiles the whole app once more.
        include: >-
          ${{ fromJSON(github.event_name == 'schedule'
          && '[{"group": "full", "args": "install apache"}, {"group": "browser"}]'
          || '[{"group": "quick"},
          {"group": "extended", "args": "-- --shard=1/3"},
          {"group": "extended", "args": "-- --shard=2/3"},
          {"group": "extended", "args": "-- --shard=3/3"}]') }}
    name: ${{ matrix.group }} ${{ matrix.args }}
    runs-on: ubuntu-24.04
    timeout-minutes: 60
    env:
      # The slowest laws otherwise run only a sample of their seeded cases.
      FAULTLINE_LAW_FACTOR: 1
      # A browser test that passes only on retry is always reported, and fails the nightly run.
      FAULTLINE_FAIL_ON_FLAKY: ${{ github.event_name == 'schedule' && '1' || '' }}
      # The nightly run starts the app afresh for every browser test.
      FAULTLINE_ISOLATED: ${{ github.event_name == 'schedule' && '1' || '' }}
    steps:
      - uses: actions/checkout@v7
      # The runner has rustup, Python, Chrome, chromedriver and Firefox.
      - uses: ./.github/actions/setup
        with:
          cache: ci-${{ matrix.group }}
          webkit: ${{ matrix.group == 'extended' || matrix.group == 'full' }}
      - run: cargo xtask test ${{ matrix.group }} ${{ matrix.args }}
      - if: failure()
        uses: actions/upload-artifact@v7
        with:
          name: playwright-${{ matrix.group }}-${{ strategy.job-index }}
          path: tests/e2e/test-results
          if-no-files-found: ignore
