name: ci
on:
  push:
    branches: [main]
  pull_request:
  schedule:
    - cron: "17 3 * * *"

permissions:
  contents: read

env:
  # Incremental compilation and debug information only cost time in CI.
  CARGO_INCREMENTAL: 0
  CARGO_PROFILE_DEV_DEBUG: 0

jobs:
  # `.ci/run` runs the same two tiers on one machine.
  test:
    strategy:
      fail-fast: false
      matrix:
        # Changes run the two halves of the full tier in parallel. The nightly run adds the wasm-bindgen tests, which
        # compile the whole app once more.
        groups: ${{ fromJSON(github.event_name == 'schedule' && '["full", "browser"]' || '["quick", "extended"]') }}
    name: ${{ matrix.groups }}
    runs-on: ubuntu-latest
    timeout-minutes: 60
    env:
      # A browser test that passes only on retry is always reported, and fails the nightly run.
      FAULTLINE_FAIL_ON_FLAKY: ${{ github.event_name == 'schedule' && '1' || '' }}
    steps:
      - uses: actions/checkout@v4
      - uses: actions/setup-node@v4
        with:
          node-version: 24
      # The runner has rustup, Python, Chrome and chromedriver; `cargo xtask` installs the rest.
      - run: rustup toolchain install stable --profile minimal && rustup default stable
      - uses: actions/cache@v4
        with:
          path: |
            ~/.cache/faultline
            ~/.cargo/registry
            target
          key: ci-${{ runner.os }}-${{ matrix.groups }}-${{ hashFiles('**/Cargo.lock') }}
          restore-keys: ci-${{ runner.os }}-${{ matrix.groups }}-
      - run: cargo xtask test ${{ matrix.groups }}
      - if: failure()
        uses: actions/upload-artifact@v4
        with:
          name: playwright ${{ matrix.groups }}
          path: tests/e2e/test-results
          if-no-files-found: ignore
