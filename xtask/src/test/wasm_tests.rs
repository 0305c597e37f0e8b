//! Runs the app's wasm-bindgen tests (`tests/browser/`) in headless Chromium.
//!
//! They compile the whole app once more, so they run only nightly. The full tier still checks that the release wasm
//! gives the same results as native code, in `tests/e2e/specs/parity.spec.js`.

use crate::{bundle_tools, files, setup, shell};
use anyhow::{Result, bail};
use std::path::Path;

/// Default features are off, as in the site's builds, so the tests load the text bundles themselves.
const CARGO_ARGS: &str = "test --package faultline --test browser --target wasm32-unknown-unknown --no-default-features \
     --features text-files";

const CHROMIUM_FLAGS: &[&str] = &[
    "--headless",
    "--disable-gpu",
    "--disable-quic",
    "--no-first-run",
    "--disable-background-networking",
    "--disable-component-update",
    "--disable-sync",
];

pub fn run() -> Result<()> {
    let (Some(browser), Some(driver)) = (setup::chromium(), setup::chromedriver()) else {
        bail!("Chromium or chromedriver not found; run `cargo xtask setup`");
    };
    let capabilities = crate::root().join(".tools/webdriver.json");
    files::write(&capabilities, webdriver_capabilities(&browser, shell::is_root()))?;
    // An array, because cargo would split a string at any spaces in the path.
    let runner = bundle_tools::path(bundle_tools::TEST_RUNNER)?;
    let mut cargo = shell::cargo();
    cargo
        .args(CARGO_ARGS.split_whitespace())
        .args(["--config", &format!("target.wasm32-unknown-unknown.runner = [{runner:?}]")])
        .env("CHROMEDRIVER", driver)
        .env("WASM_BINDGEN_TEST_WEBDRIVER_JSON", capabilities)
        .env("WASM_BINDGEN_TEST_TIMEOUT", "120");
    shell::run(&mut cargo, "the wasm tests")
}

/// Returns the WebDriver capabilities as JSON. Chromium refuses to run as root with its sandbox on.
fn webdriver_capabilities(browser: &Path, is_root: bool) -> String {
    let quote = |text: &str| format!("\"{}\"", text.replace('\\', "\\\\").replace('"', "\\\""));
    let no_sandbox = is_root.then_some("--no-sandbox");
    let flags: Vec<String> = CHROMIUM_FLAGS.iter().copied().chain(no_sandbox).map(quote).collect();
    format!(
        "{{\"goog:chromeOptions\": {{\"binary\": {}, \"args\": [{}]}}}}\n",
        quote(&browser.display().to_string()),
        flags.join(", ")
    )
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_sandbox_is_disabled_only_for_root() {
        let capabilities = |is_root| webdriver_capabilities(Path::new("/usr/bin/chromium"), is_root);
        assert!(capabilities(true).contains("--no-sandbox"));
        assert!(!capabilities(false).contains("--no-sandbox"));
        assert!(
            capabilities(false)
                .starts_with(r#"{"goog:chromeOptions": {"binary": "/usr/bin/chromium", "args": ["--headless", "#)
        );
    }
}
