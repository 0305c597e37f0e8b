name: setup
description: Installs Node and Rust, and restores the build cache. `cargo xtask` installs the other tools.
inputs:
  rust:
    description: The Rust version. The default is the tested one, in .ci/rust-version.
  cache:
    description: The name of the build cache. Without one, nothing is cached.
  webkit:
    description: Whether to install WebKitGTK, which needs root.

runs:
  using: composite
  steps:
    - uses: actions/setup-node@v7
      with:
        node-version: 24
    - shell: bash
      env:
        VERSION: ${{ inputs.rust }}
      run: |
        version="${VERSION:-$(cat .ci/rust-version)}"
        rustup toolchain install "$version" --profile minimal --target wasm32-unknown-unknown
        rustup default "$version"
        # Incremental compilation and debug information only cost time in CI.
        printf '%s\n' CARGO_INCREMENTAL=0 CARGO_PROFILE_DEV_DEBUG=0 >> "$GITHUB_ENV"
    - if: inputs.webkit == 'true'
      shell: bash
      run: sudo apt-get update && sudo apt-get install -y --no-install-recommends webkit2gtk-driver xvfb xauth
    - if: inputs.cache != ''
      uses: actions/cache@v5
      with:
        path: |
          ~/.cache/faultline
          ~/.cargo/registry
          target
        key: ${{ inputs.cache }}-${{ hashFiles('.ci/rust-version') }}-${{ hashFiles('Cargo.lock', 'xtask/bundle/Cargo.lock') }}
        restore-keys: ${{ inputs.cache }}-${{ hashFiles('.ci/rust-version') }}-
