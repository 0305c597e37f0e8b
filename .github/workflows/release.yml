# Pushing a tag such as v1.2.3 publishes a release with the site as a zip file, and the `faultline` command.
name: release
on:
  push:
    tags: ["v*"]

permissions:
  contents: read

jobs:
  site:
    runs-on: ubuntu-24.04
    timeout-minutes: 90
    steps:
      - uses: actions/checkout@v7
      - uses: ./.github/actions/setup
      - run: cargo xtask build
      - run: cargo xtask test archive readme
      - run: cp -r docs/hosting dist/hosting
      - run: cd dist && zip -9 -r "../faultline-${GITHUB_REF_NAME}.zip" .
      - uses: actions/upload-artifact@v7
        with:
          name: release-site
          path: faultline-*.zip
      # The command embeds a site without an offline cache (see build/site.rs).
      - run: cargo xtask build --no-offline
      - uses: actions/upload-artifact@v7
        with:
          name: embedded-site
          path: dist

  command:
    needs: site
    strategy:
      matrix:
        include:
          - { runner: ubuntu-24.04, system: linux-x86_64 }
          - { runner: macos-15, system: macos-arm64 }
    runs-on: ${{ matrix.runner }}
    timeout-minutes: 60
    steps:
      - uses: actions/checkout@v7
      - uses: ./.github/actions/setup
      - uses: actions/download-artifact@v7
        with:
          name: embedded-site
          path: dist
      - run: FAULTLINE_SITE="$PWD/dist" cargo install --locked --path . --root target/command
      - run: ./faultline report quorum r=1 && ./faultline licences > LICENSE.txt
        working-directory: target/command/bin
      - run: tar -czf "faultline-${GITHUB_REF_NAME}-${{ matrix.system }}.tar.gz" -C target/command/bin faultline LICENSE.txt
      - uses: actions/upload-artifact@v7
        with:
          name: release-${{ matrix.system }}
          path: faultline-*.tar.gz

  publish:
    needs: command
    runs-on: ubuntu-24.04
    timeout-minutes: 10
    permissions:
      contents: write
    steps:
      - uses: actions/download-artifact@v7
        with:
          pattern: release-*
          merge-multiple: true
      - run: gh release create "${GITHUB_REF_NAME}" --verify-tag --generate-notes faultline-*
        env:
          GH_TOKEN: ${{ github.token }}
          GH_REPO: ${{ github.repository }}
