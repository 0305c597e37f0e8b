//! Finds the external tools that xtask needs, and installs missing ones.
//!
//! Each [`Tool`] has a check and an installer, and each command asks only for the tools it uses. Wherever possible a
//! tool goes into the git-ignored `.tools/`. The exceptions are rustup's wasm target and components, the cached
//! [`bundle_tools`], and the browsers' packages when running as root on Debian. For anything else, an error tells the user
//! what to install.
//!
//! The installers assume a POSIX system. On Windows, use WSL.

mod apt;
mod browser;
mod compat;
mod npm;
mod orca;
mod prometheus;
mod python;
mod rust;
mod servers;

pub use browser::{chromedriver, chromium, headless_chromium};
pub use compat::{apache, firefox, nginx};
pub use npm::{e2e_dir, esbuild, lightningcss, vendored_licences, vendored_modules, vendored_packages, wasm_opt};
pub use prometheus::promtool;
pub use python::{anki_dir, python_linters_path};
pub use servers::servers_path;

use crate::{background, build::Mode, bundle_tools, shell};
use anyhow::{Context, Result};
use browser::{CHROMEDRIVER, CHROMIUM, HEADLESS_CHROMIUM};
use compat::{APACHE, FIREFOX, NGINX, WEBKIT};
use npm::{E2E_PACKAGES, NODE, OPTIMISERS, VENDORED_PACKAGES};
use orca::ORCA;
use prometheus::PROMTOOL;
use python::{ANKI, MYPY, PYTHON, RUFF};
use rust::{LINT_COMPONENTS, RUSTC, WASM_TARGET};
use servers::SERVERS;
use std::{path::PathBuf, sync::Mutex, time::Instant};

/// An external program or package that a command needs.
pub struct Tool {
    /// The name in messages: "Installing {name}".
    name: &'static str,
    /// Returns the tool's version or path, `None` if it needs installing, or an error if the user must intervene.
    find: fn() -> Result<Option<String>>,
    /// The typical installation time, shown while the user waits.
    install_time: &'static str,
    install: fn() -> Result<()>,
    /// Serialises installers that share a directory or a package manager, since background tasks install tools too.
    lock: &'static Mutex<()>,
}

impl Tool {
    /// Creates a tool that only the user can install. `find` must return an error if it is missing.
    const fn prerequisite(name: &'static str, find: fn() -> Result<Option<String>>) -> Tool {
        static UNUSED: Mutex<()> = Mutex::new(());
        Tool { name, find, install_time: "", install: || Ok(()), lock: &UNUSED }
    }

    /// Installs the tool if it is missing. Returns its version or path.
    fn ensure(&self) -> Result<String> {
        // A tool that another thread is installing may be found before it is complete.
        let _lock = self.lock.lock();
        if let Some(found) = (self.find)()? {
            return Ok(found);
        }
        shell::progress(format!("Installing {} ({})", self.name, self.install_time));
        let start = Instant::now();
        (self.install)()?;
        let found = (self.find)()?
            .with_context(|| format!("cannot find {} after installing it; delete .tools/ and try again", self.name))?;
        shell::progress(format!("Installed {} in {}", self.name, shell::format_duration(start.elapsed())));
        Ok(found)
    }
}

/// Tools for every site build.
const BUILD: &[Tool] = &[RUSTC, WASM_TARGET, NODE, VENDORED_PACKAGES, OPTIMISERS];
/// Tools for rustfmt and clippy.
pub const LINT: &[Tool] = &[RUSTC, LINT_COMPONENTS, WASM_TARGET];
/// Tools for the JavaScript lint, type check and unit tests.
pub const JAVASCRIPT: &[Tool] = &[NODE, E2E_PACKAGES, VENDORED_PACKAGES];
/// Tools for the native tests and rustdoc.
pub const NATIVE: &[Tool] = &[RUSTC];
/// Tools for the wasm-bindgen tests.
pub const WASM_TESTS: &[Tool] = &[RUSTC, WASM_TARGET, NODE, WASM_TEST_RUNNER, E2E_PACKAGES, CHROMIUM, CHROMEDRIVER];
/// Tools for the browser smoke tests.
pub const SMOKE: &[Tool] = &[NODE, PYTHON, E2E_PACKAGES, HEADLESS_CHROMIUM];
/// Tools for the end-to-end tests and the browser benchmarks.
pub const E2E: &[Tool] = &[NODE, PYTHON, ANKI, E2E_PACKAGES, CHROMIUM, HEADLESS_CHROMIUM];
/// Tools for the compatibility tests.
pub const COMPAT: &[Tool] = &[NODE, PYTHON, E2E_PACKAGES, HEADLESS_CHROMIUM, FIREFOX, WEBKIT, NGINX];
/// Tools for the tests behind Apache.
pub const BEHIND_APACHE: &[Tool] = &[NODE, PYTHON, E2E_PACKAGES, HEADLESS_CHROMIUM, APACHE];
/// Tools for the screen reader tests.
pub const SCREEN_READER: &[Tool] = &[NODE, PYTHON, E2E_PACKAGES, CHROMIUM, HEADLESS_CHROMIUM, ORCA];
/// Tools for the tests of the Prometheus rules.
pub const PROMETHEUS: &[Tool] = &[PROMTOOL];
/// Tools for the recorder's lint and type check.
pub const PYTHON_LINT: &[Tool] = &[PYTHON, RUFF, MYPY];
/// Tools for recording real systems.
pub const RECORD: &[Tool] = &[PYTHON, SERVERS];

static BUNDLE_LOCK: Mutex<()> = Mutex::new(());

/// Compiles at low priority, using the cores that the app's build leaves idle during its long single-threaded phase.
const WASM_BINDGEN: Tool = Tool {
    name: "wasm-bindgen",
    find: || bundle_tools::find(bundle_tools::BINDGEN),
    install_time: "about 2 minutes on 2 cores, once per machine",
    install: || bundle_tools::install(shell::low_priority_cargo(), &[bundle_tools::BINDGEN], &[]),
    lock: &BUNDLE_LOCK,
};
// The next two installers also produce wasm-bindgen, since they compile its dependencies anyway.
const WASM_SPLITTER: Tool = Tool {
    name: "the wasm splitter",
    find: || bundle_tools::find(bundle_tools::SPLITTER),
    install_time: "about 2 minutes on 2 cores, once per machine",
    install: || {
        bundle_tools::install(shell::cargo(), &[bundle_tools::BINDGEN, bundle_tools::SPLITTER], &["--features", "cut"])
    },
    lock: &BUNDLE_LOCK,
};
const WASM_TEST_RUNNER: Tool = Tool {
    name: "the wasm test runner",
    find: || bundle_tools::find(bundle_tools::TEST_RUNNER),
    install_time: "about 3 minutes on 2 cores, once per machine",
    install: || {
        let tools = [bundle_tools::BINDGEN, bundle_tools::TEST_RUNNER];
        bundle_tools::install(shell::cargo(), &tools, &["--features", "tests"])
    },
    lock: &BUNDLE_LOCK,
};

/// Installs and lists the tools of the builds and the test tiers: `cargo xtask setup`.
pub fn run() -> Result<()> {
    let mut listed: Vec<&str> = Vec::new();
    let all =
        [LINT, WASM_TESTS, BUILD, &[OPTIMISERS, WASM_SPLITTER, WASM_BINDGEN], E2E, COMPAT, PROMETHEUS, PYTHON_LINT];
    for tool in all.into_iter().flatten() {
        if !listed.contains(&tool.name) {
            listed.push(tool.name);
            let found = tool.ensure()?;
            println!("{:<34}{found}", tool.name);
        }
    }
    Ok(())
}

/// Installs whichever of `tools` are missing. Prints nothing if all are present.
pub fn ensure(tools: &[Tool]) -> Result<()> {
    tools.iter().try_for_each(|tool| tool.ensure().map(drop))
}

/// Installs the tools for a site build.
///
/// The bundle tools take minutes to compile and are needed only after the app has compiled, so they install in the
/// background. [`ensure_bundle_tools`] waits for them.
pub fn prepare_build(mode: Mode) -> Result<()> {
    ensure(BUILD)?;
    // The result can be ignored: `ensure_bundle_tools` retries later and reports the error then.
    background::spawn("tools", move || ensure_bundle_tools(mode.is_split()));
    Ok(())
}

/// Installs wasm-bindgen and, if `split` is set, the wasm splitter, or waits for the thread that is installing them.
pub fn ensure_bundle_tools(split: bool) -> Result<()> {
    ensure(if split { &[WASM_SPLITTER, WASM_BINDGEN] } else { &[WASM_BINDGEN] })
}

fn tools_dir(name: &str) -> PathBuf {
    crate::root().join(".tools").join(name)
}

/// Parses the first dotted number in `text`: `trunk 0.21.14` gives `[0, 21, 14]`.
fn parse_version(text: &str) -> Vec<u32> {
    let start = text.find(|c: char| c.is_ascii_digit()).unwrap_or(text.len());
    let digits = &text[start..];
    let end = digits.find(|c: char| !c.is_ascii_digit() && c != '.').unwrap_or(digits.len());
    digits[..end].split('.').map_while(|number| number.parse().ok()).collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn parses_versions_from_program_output() {
        let check = |text: &str, expected: &[u32]| assert_eq!(parse_version(text), expected, "{text}");
        check("trunk 0.21.14", &[0, 21, 14]);
        check("v20.20.2", &[20, 20, 2]);
        check("rustc 1.95.0-nightly (59807616e 2026-04-14)", &[1, 95, 0]);
        check("Chromium 156.0.8078.79 built on Debian", &[156, 0, 8078, 79]);
        check("1.88", &[1, 88]);
        check("no number", &[]);
    }

    #[test]
    fn versions_compare_numerically() {
        assert!(parse_version("rustc 1.100.0") > parse_version("1.88"));
        assert!(parse_version("rustc 1.88.0") >= parse_version("1.88"));
        assert!(parse_version("rustc 1.87.9") < parse_version("1.88"));
    }
}
