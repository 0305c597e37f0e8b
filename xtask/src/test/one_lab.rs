//! Selects the tests of `cargo xtask test --lab`.
//!
//! They use the same builds as the quick tier, because a lab's tests also open other pages.

use crate::{chunk_table, shell};
use anyhow::Result;

/// Runs the lab's unit tests, and `tests/native` without the other labs' page tests. That includes the lab's claims,
/// links and golden files.
pub fn native_tests(lab: &str) -> Result<()> {
    // Without `--workspace`, cargo would resolve other features and compile everything again.
    let cargo_test = || {
        let mut cargo = shell::cargo();
        cargo.args(["test", "--quiet", "--workspace"]);
        cargo
    };
    shell::run(cargo_test().args(["--lib", "--", &format!("{lab}::")]), "the lab's unit tests")?;
    let skipped = chunk_table::labs()
        .filter(|other| *other != lab)
        .flat_map(|other| [format!("--skip=page_tests::{other}::"), format!("--skip=laws::hold_in::{other}")]);
    shell::run(cargo_test().args(["--test", "native", "--"]).args(skipped), "the native tests")
}

/// Returns Playwright's filter for the lab's own spec files, and for the tests whose title starts with its id.
pub fn playwright_filter(lab: &str) -> String {
    format!(r"--grep= {}-(lab|problems|systems)\.spec\.js | {lab}: ", lab.replace('_', "-"))
}
