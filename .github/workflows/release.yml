# Pushing a tag such as v1.2.3 publishes a release with the site as a zip file, to unpack anywhere on a static host.
name: release
on:
  push:
    tags: ["v*"]

permissions:
  contents: write

jobs:
  site:
    runs-on: ubuntu-latest
    timeout-minutes: 60
    steps:
      - uses: actions/checkout@v7
      - uses: actions/setup-node@v7
        with:
          node-version: 24
      - run: rustup toolchain install stable --profile minimal && rustup default stable
      - run: cargo xtask build
      - run: cargo xtask test archive
      - run: cp -r docs/hosting dist/hosting
      - run: cd dist && zip -9 -r "../faultline-${GITHUB_REF_NAME}.zip" .
      - run: gh release create "${GITHUB_REF_NAME}" --verify-tag --generate-notes "faultline-${GITHUB_REF_NAME}.zip"
        env:
          GH_TOKEN: ${{ github.token }}
