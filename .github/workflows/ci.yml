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
      - uses: actions/checkout@v7
      - uses: actions/setup-node@v7
        with:
          node-version: 24
      # The runner has rustup, Python, Chrome, chromedriver and Firefox. WebKit needs root; `cargo xtask` installs the rest.
      - run: rustup toolchain install stable --profile minimal && rustup default stable
      - if: matrix.groups == 'extended' || matrix.groups == 'full'
        run: sudo apt-get update && sudo apt-get install -y --no-install-recommends webkit2gtk-driver xvfb xauth
      - uses: actions/cache@v5
        with:
          path: |
            ~/.cache/faultline
            ~/.cargo/registry
            target
          key: ci-${{ runner.os }}-${{ matrix.groups }}-${{ hashFiles('**/Cargo.lock') }}
          restore-keys: ci-${{ runner.os }}-${{ matrix.groups }}-
      - run: cargo xtask test ${{ matrix.groups }}
      - if: failure()
        uses: actions/upload-artifact@v7
        with:
          name: playwright ${{ matrix.groups }}
          path: tests/e2e/test-results
          if-no-files-found: ignore
