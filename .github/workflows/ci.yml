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
  # A fresh checkout gains nothing from what speeds up the next build, and nobody looks at it with a debugger.
  CARGO_INCREMENTAL: 0
  CARGO_PROFILE_DEV_DEBUG: 0

jobs:
  # `.ci/run` does all of it on one machine.
  test:
    strategy:
      fail-fast: false
      matrix:
        # The wasm tests compile the whole program once more: once a day.
        groups: ${{ fromJSON(github.event_name == 'schedule' && '["browser"]' || '["lint native", "e2e install"]') }}
    name: ${{ matrix.groups }}
    runs-on: ubuntu-latest
    timeout-minutes: 60
    steps:
      - uses: actions/checkout@v4
      - uses: actions/setup-node@v4
        with:
          node-version: 24
      # The runner has rustup, Python, Chrome and chromedriver; `cargo xtask` sets up the rest.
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
