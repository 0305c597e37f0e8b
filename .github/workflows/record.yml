# Checks that etcd, PostgreSQL and Valkey still behave as recorded. See docs/validation.md.
name: record
on:
  schedule:
    - cron: "41 4 * * 1"
  workflow_dispatch:

permissions:
  contents: read

jobs:
  check:
    runs-on: ubuntu-24.04
    timeout-minutes: 30
    steps:
      - uses: actions/checkout@v7
      - uses: ./.github/actions/setup
      # `cargo xtask record` installs the servers with the runner's conda, which later images lack.
      - run: PATH="$PATH:$CONDA/bin" cargo xtask record --check
