//! All tests, from quick to slow; the first failure ends the run.
//!
//! ```text
//! lint      format, clippy natively and for wasm32
//! native    cargo test of the whole workspace
//! e2e       release build, then Playwright on dist/ below a nested folder of Python's web server
//! install   the program with the site of dist/ inside, as cargo installs it from a repository
//! browser   the app's wasm tests in headless Chromium; only where it is asked for, once a day
//! archive   as `install`, from a packaged source archive; only where it is asked for, before a release
//! ```
//!
//! The wasm tests need the whole program compiled once more. That it gives the native results in a browser is asked of
//! the release itself, with each change: `tests/e2e/specs/parity.spec.js`.
//!
//! A release of the program keeps one core busy for minutes. So where all is tested it is made beside the first steps,
//! with the tools that come after them, and the pages are written by the programs that the native tests have compiled.
//! The tests of the site often wait for a story to play: the program is installed in those pauses.

use crate::{
    assets,
    build::{self, Kind, Plan},
    bundle_tools,
    install_test::{self, Installed},
    setup::{self, Tool},
    shell,
};
use anyhow::{Context, Result, bail};
use std::{
    fs,
    net::TcpListener,
    path::{Path, PathBuf},
    process::Command,
    thread::JoinHandle,
    time::{Duration, Instant},
};

/// Where the end-to-end tests put the site below the server's root: some folder that nothing may depend on.
const NESTED: &str = "a/nested/folder";

/// What cargo is told for the wasm tests. Without default features, as the site has it: texts are fetched.
const WASM_TESTS: &str =
    "test --package faultline --test browser --target wasm32-unknown-unknown --no-default-features";

/// Flags that headless Chromium needs; as superuser also `--no-sandbox`.
const CHROMIUM_FLAGS: &[&str] = &[
    "--headless",
    "--disable-gpu",
    "--disable-quic",
    "--no-first-run",
    "--disable-background-networking",
    "--disable-component-update",
    "--disable-sync",
];

/// A group of steps that can be run alone.
#[derive(Clone, Copy, Debug, PartialEq)]
pub enum Group {
    /// Format and lints.
    Lint,
    /// Native tests.
    Native,
    /// Wasm tests in a browser.
    Browser,
    /// Tests of the built site in a browser.
    E2e,
    /// Tests of the installed program.
    Install,
    /// The same of one that comes from a source archive.
    Archive,
}

impl Group {
    /// The group of that name.
    pub fn parse(name: &str) -> Option<Group> {
        match name {
            "lint" => Some(Group::Lint),
            "native" => Some(Group::Native),
            "browser" => Some(Group::Browser),
            "e2e" => Some(Group::E2e),
            "install" => Some(Group::Install),
            "archive" => Some(Group::Archive),
            _ => None,
        }
    }
}

/// What to test.
#[derive(Debug, Default, PartialEq)]
pub struct Options {
    /// All groups if empty, except for [`Group::Browser`] and [`Group::Archive`].
    pub groups: Vec<Group>,
    /// Test the `dist/` that is there.
    pub no_build: bool,
    /// Arguments for Playwright.
    pub playwright: Vec<String>,
}

impl Options {
    fn has(&self, group: Group) -> bool {
        let is_usual = !matches!(group, Group::Browser | Group::Archive);
        if self.groups.is_empty() { is_usual } else { self.groups.contains(&group) }
    }
}

struct Step {
    name: &'static str,
    group: Group,
    needs: &'static [Tool],
    run: fn(&mut Run) -> Result<()>,
}

/// What the steps of a run have in common.
struct Run<'a> {
    options: &'a Options,
    /// The release of the program, if it is made beside the first steps.
    program: Option<JoinHandle<Result<Program>>>,
    /// The installed program, if it is compiled beside the tests of the site.
    installed: Option<JoinHandle<Result<Installed>>>,
}

/// A program that is made: its parts, and how long that took.
struct Program {
    parts: String,
    time: Duration,
}

const STEPS: &[Step] = &[
    Step { name: "format", group: Group::Lint, needs: setup::LINT, run: |_| format_check() },
    Step {
        name: "clippy",
        group: Group::Lint,
        needs: setup::LINT,
        run: |_| cargo("clippy", "clippy --workspace --all-targets -- -D warnings"),
    },
    Step {
        name: "clippy for wasm32",
        group: Group::Lint,
        needs: setup::LINT,
        run: |_| {
            let words = "clippy --package faultline --lib --bins --test browser --target wasm32-unknown-unknown \
                         --no-default-features --features split -- -D warnings";
            cargo("clippy for wasm32", words)
        },
    },
    Step {
        name: "native tests",
        group: Group::Native,
        needs: setup::NATIVE,
        run: |_| cargo("native tests", "test --workspace"),
    },
    Step { name: "release build", group: Group::E2e, needs: &[], run: release_build },
    Step { name: "sizes", group: Group::E2e, needs: &[], run: |_| build::check_sizes(&crate::root().join("dist")) },
    Step { name: "end-to-end tests in Chromium", group: Group::E2e, needs: setup::SITE, run: end_to_end },
    Step { name: "installed program", group: Group::Install, needs: setup::SITE, run: installed_program },
    Step { name: "wasm tests in Chromium", group: Group::Browser, needs: setup::BROWSER, run: |_| browser_tests() },
    Step {
        name: "program from an archive",
        group: Group::Archive,
        needs: setup::SITE,
        run: |_| install_test::check(install_test::from_archive()?),
    },
];

/// Runs the steps of the groups asked for.
pub fn run(options: &Options) -> Result<()> {
    let start = Instant::now();
    let mut times: Vec<(&str, Duration)> = Vec::new();
    let is_beside = options.has(Group::Native) && options.has(Group::E2e) && !options.no_build;
    let mut run = Run { options, program: None, installed: None };
    if is_beside {
        // Before, because the steps beside it look for them, too.
        setup::ensure(setup::LINT)?;
        run.program = Some(shell::beside(program));
    }
    let mut take = |step: &Step| -> Result<()> {
        println!("\n=== {} ===", step.name);
        let start = Instant::now();
        setup::ensure(step.needs)?;
        (step.run)(&mut run)?;
        times.push((step.name, start.elapsed()));
        println!("--- {}: passed in {}", step.name, shell::duration(start.elapsed()));
        Ok(())
    };
    let done = STEPS.iter().filter(|step| options.has(step.group)).try_for_each(&mut take);
    run.program.into_iter().for_each(shell::stop);
    run.installed.into_iter().for_each(shell::stop);
    done?;
    println!("\nall passed in {}", shell::duration(start.elapsed()));
    for (name, time) in times {
        println!("  {name:<30}{:>12}", shell::duration(time));
    }
    Ok(())
}

/// Makes the program, and sets up what the steps after it need: nobody else does so meanwhile.
fn program() -> Result<Program> {
    setup::ensure(setup::SITE)?;
    setup::begin_build(Kind::Release.is_split())?;
    let start = Instant::now();
    let parts = build::program(Kind::Release)?;
    Ok(Program { parts, time: start.elapsed() })
}

fn release_build(run: &mut Run) -> Result<()> {
    let Some(program) = run.program.take() else {
        return if run.options.no_build { Ok(()) } else { build::run(Plan::new(Kind::Release)) };
    };
    let Program { parts, time } = program.join().expect("a step fails without a panic")?;
    println!("the program was made beside the other steps in {}", shell::duration(time));
    build::tested(&parts)
}

fn cargo(step: &str, words: &str) -> Result<()> {
    shell::run(shell::cargo().args(words.split_whitespace()), step)
}

/// Cargo's formatter sees the members of the workspace only.
fn format_check() -> Result<()> {
    const OTHERS: [&str; 4] =
        ["xtask/bundle/src", "xtask/empty-app/src", "xtask/model-bench/src", "xtask/search-bench/src"];
    cargo("the format check (mend it with `cargo fmt --all`)", "fmt --all --check")?;
    let mut sources = Vec::new();
    for folder in OTHERS.map(|folder| crate::root().join(folder)) {
        let files = assets::files(&folder)?.into_iter().filter(|file| file.ends_with(".rs"));
        sources.extend(files.map(|file| folder.join(file)));
    }
    let mut rustfmt = shell::command("rustfmt");
    rustfmt.args(["--check", "--edition", "2024"]).args(sources);
    shell::run(&mut rustfmt, "the format check (mend it with `rustfmt`)")
}

fn installed_program(run: &mut Run) -> Result<()> {
    let waited = |beside: JoinHandle<_>| beside.join().expect("a step fails without a panic");
    install_test::check(run.installed.take().map_or_else(install_test::from_repository, waited)?)
}

fn browser_tests() -> Result<()> {
    let (Some(browser), Some(driver)) = (setup::chromium(), setup::chromedriver()) else {
        bail!("Chromium and chromedriver are not there; run `cargo xtask setup`");
    };
    let settings = crate::root().join(".tools/webdriver.json");
    fs::write(&settings, webdriver_settings(&browser, shell::is_root()))
        .with_context(|| format!("cannot write {}", settings.display()))?;
    // As a list, because the path may have spaces.
    let runner = format!("target.wasm32-unknown-unknown.runner = [{:?}]", bundle_tools::path(bundle_tools::RUN_TESTS)?);
    let mut cargo = shell::cargo();
    cargo
        .args(WASM_TESTS.split_whitespace())
        .args(["--config", &runner])
        .env("CHROMEDRIVER", driver)
        .env("WASM_BINDGEN_TEST_WEBDRIVER_JSON", settings)
        .env("WASM_BINDGEN_TEST_TIMEOUT", "120");
    shell::run(&mut cargo, "wasm tests")
}

/// The capabilities that chromedriver is asked for.
fn webdriver_settings(browser: &Path, is_root: bool) -> String {
    let quoted = |text: &str| format!("\"{}\"", text.replace('\\', "\\\\").replace('"', "\\\""));
    let no_sandbox = is_root.then_some("--no-sandbox");
    let flags: Vec<String> = CHROMIUM_FLAGS.iter().copied().chain(no_sandbox).map(quoted).collect();
    format!(
        "{{\"goog:chromeOptions\": {{\"binary\": {}, \"args\": [{}]}}}}\n",
        quoted(&browser.display().to_string()),
        flags.join(", ")
    )
}

fn end_to_end(run: &mut Run) -> Result<()> {
    let dist = crate::root().join("dist");
    if !dist.join("index.html").exists() {
        bail!("dist/ is not there; build it with `cargo xtask build`");
    }
    let server_root = crate::root().join("target/site/e2e");
    copy(&dist, &server_root.join(NESTED))?;
    if run.options.has(Group::Install) {
        run.installed = Some(shell::beside(install_test::from_repository));
    }
    let mut playwright = playwright(&["test"])?;
    playwright
        .args(&run.options.playwright)
        .env("FAULTLINE_SERVER_ROOT", server_root)
        .env("FAULTLINE_NESTED", NESTED)
        .env("FAULTLINE_ANKI", setup::anki_folder())
        .env("FAULTLINE_PORT", free_port()?.to_string());
    shell::run(&mut playwright, "end-to-end tests")
}

/// Playwright's command in the folder of the end-to-end tests, with our browser.
pub fn playwright(words: &[&str]) -> Result<Command> {
    let browser = setup::headless().context("Chromium is not there; run `cargo xtask setup`")?;
    let folder = setup::e2e_folder();
    let mut command = shell::command(folder.join("node_modules/.bin/playwright"));
    command.args(words).current_dir(folder).env("FAULTLINE_CHROME", browser);
    Ok(command)
}

fn copy(from: &Path, to: &Path) -> Result<()> {
    build::empty(to)?;
    for path in assets::files(from)? {
        let target: PathBuf = to.join(&path);
        let parent = target.parent().unwrap_or(to);
        fs::create_dir_all(parent)
            .and_then(|()| fs::copy(from.join(&path), &target))
            .with_context(|| format!("cannot copy {path} to {}", to.display()))?;
    }
    Ok(())
}

/// A port that nobody uses.
pub fn free_port() -> Result<u16> {
    let listener = TcpListener::bind("127.0.0.1:0").context("cannot open a port")?;
    Ok(listener.local_addr()?.port())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_the_superuser_goes_without_sandbox() {
        let settings = |is_root| webdriver_settings(Path::new("/usr/bin/chromium"), is_root);
        assert!(settings(true).contains("--no-sandbox"));
        assert!(!settings(false).contains("--no-sandbox"));
        assert!(
            settings(false)
                .starts_with(r#"{"goog:chromeOptions": {"binary": "/usr/bin/chromium", "args": ["--headless", "#)
        );
    }

    #[test]
    fn two_groups_run_only_where_they_are_named() {
        let asked = |groups: &[Group]| -> Vec<Group> {
            let options = Options { groups: groups.to_vec(), ..Options::default() };
            let mut groups: Vec<Group> = STEPS.iter().map(|step| step.group).filter(|it| options.has(*it)).collect();
            groups.dedup();
            groups
        };
        assert_eq!(asked(&[]), [Group::Lint, Group::Native, Group::E2e, Group::Install]);
        assert_eq!(asked(&[Group::Archive, Group::Browser]), [Group::Browser, Group::Archive]);
    }

    #[test]
    fn every_group_has_a_name_and_a_step() {
        for (name, group) in [
            ("lint", Group::Lint),
            ("native", Group::Native),
            ("browser", Group::Browser),
            ("e2e", Group::E2e),
            ("install", Group::Install),
            ("archive", Group::Archive),
        ] {
            assert_eq!(Group::parse(name), Some(group));
            assert!(STEPS.iter().any(|step| step.group == group));
        }
        assert_eq!(Group::parse("quick"), None);
    }
}
