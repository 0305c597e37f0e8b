//! The steps of `cargo xtask test`, in the order in which they run.

use super::{
    Group::{self, *},
    TestRun, one_lab, playwright, rust_lints, site_build, wasm_tests,
};
use crate::{
    background, build, files, install_test, record,
    setup::{self, Tool},
    shell, size_ceilings,
};
use anyhow::{Context, Result, ensure};
use std::path::{Path, PathBuf};

/// One check of a test run.
pub struct TestStep {
    pub name: &'static str,
    /// The groups that select this step, including its tier.
    pub groups: &'static [Group],
    /// Tools to install first.
    pub tools: &'static [Tool],
    pub run: fn(&mut TestRun) -> Result<()>,
}

/// Leaves out the tools that only a release needs, which take minutes to compile.
const NATIVE_TESTS: &str = "test --workspace --exclude faultline-previews --exclude faultline-release";
/// Without `--workspace`, cargo would resolve other features, and compile the tools' dependencies again.
const RELEASE_TOOL_TESTS: &str = "test --workspace --bin faultline-previews --test cli --bin faultline-release";

pub const STEPS: &[TestStep] = &[
    TestStep {
        name: "Formatting",
        groups: &[Quick, Lint],
        tools: setup::LINT,
        run: |_| rust_lints::check_formatting(),
    },
    TestStep {
        name: "JavaScript lint",
        groups: &[Quick, Lint, Js],
        tools: setup::JAVASCRIPT,
        run: |_| npm_run("lint"),
    },
    TestStep {
        name: "JavaScript types",
        groups: &[Quick, Lint, Js],
        tools: setup::JAVASCRIPT,
        run: |_| npm_run("types"),
    },
    TestStep {
        name: "JavaScript unit tests",
        groups: &[Basic, Quick, Js],
        tools: setup::JAVASCRIPT,
        run: |_| npm_run("unit"),
    },
    TestStep {
        name: "Clippy",
        groups: &[Quick, Lint],
        tools: setup::LINT,
        run: |_| rust_lints::clippy(rust_lints::NATIVE),
    },
    TestStep { name: "Native tests", groups: &[Basic, Quick, Native], tools: setup::NATIVE, run: native_tests },
    TestStep { name: "Development build", groups: &[Quick, Smoke], tools: &[], run: |run| run.sites.wait_for_dev() },
    TestStep { name: "Smoke tests", groups: &[Quick, Smoke], tools: setup::SMOKE, run: smoke_tests },
    TestStep {
        name: "Python lint and types",
        groups: &[Extended, Lint],
        tools: setup::PYTHON_LINT,
        run: |_| record::lint(),
    },
    // The next four steps come before the release build, whose link-time optimisation leaves a core free for them.
    TestStep {
        name: "Clippy for wasm32",
        groups: &[Extended, Lint],
        tools: setup::LINT,
        run: |_| rust_lints::clippy(rust_lints::WASM),
    },
    TestStep {
        name: "Documentation",
        groups: &[Extended, Docs],
        tools: setup::NATIVE,
        run: |_| rust_lints::check_docs(),
    },
    TestStep {
        name: "Prometheus rules",
        groups: &[Extended, Prometheus],
        tools: setup::PROMETHEUS,
        run: prometheus_tests,
    },
    TestStep {
        name: "Tests of the release tools",
        groups: &[Extended],
        tools: setup::NATIVE,
        run: |_| cargo("the tests of the release tools", RELEASE_TOOL_TESTS),
    },
    TestStep {
        name: "Release build",
        groups: &[Extended, E2e, Orca],
        tools: &[],
        run: |run| run.sites.wait_for_release(),
    },
    TestStep {
        name: "Size ceilings",
        groups: &[Extended, E2e],
        tools: &[],
        run: |_| size_ceilings::report(&build::existing_dist()?)?.map_or(Ok(()), Err),
    },
    TestStep {
        name: "Smoke tests of the release",
        groups: &[Extended],
        tools: setup::SMOKE,
        run: |run| browser_suite(run, &stage_dist()?, Some("smoke"), "the smoke tests"),
    },
    TestStep { name: "End-to-end tests", groups: &[Extended, E2e], tools: setup::E2E, run: end_to_end_tests },
    TestStep {
        name: "Firefox, WebKit and nginx",
        groups: &[Extended, Compat],
        tools: setup::COMPAT,
        run: compat_tests,
    },
    TestStep { name: "Install from git", groups: &[Install], tools: setup::E2E, run: install_from_git },
    TestStep {
        name: "Apache",
        groups: &[Apache],
        tools: setup::BEHIND_APACHE,
        run: |run| browser_suite(run, &stage_dist()?, Some("apache"), "the tests behind Apache"),
    },
    TestStep { name: "Wasm tests", groups: &[Browser], tools: setup::WASM_TESTS, run: |_| wasm_tests::run() },
    TestStep {
        name: "Install from an archive",
        groups: &[Archive],
        tools: setup::E2E,
        run: |run| install_test::from_archive()?.check(&mut run.flaky_tests),
    },
    TestStep {
        name: "Install as in the README",
        groups: &[Readme],
        tools: setup::E2E,
        run: |run| install_test::as_in_readme()?.check(&mut run.flaky_tests),
    },
    TestStep { name: "Screen reader tests", groups: &[Orca], tools: setup::SCREEN_READER, run: screen_reader_tests },
];

fn cargo(step: &str, args: &str) -> Result<()> {
    shell::run(shell::cargo().args(args.split_whitespace()), step)
}

fn npm_run(script: &str) -> Result<()> {
    shell::run(shell::command("npm").args(["run", script]).current_dir(setup::e2e_dir()), &format!("npm run {script}"))
}

/// Checks and tests the golden rule files, which a native test keeps identical to what the site exports.
fn prometheus_tests(_: &mut TestRun) -> Result<()> {
    let dir = crate::root().join("tests/native/prometheus");
    let promtool = setup::promtool().context("cannot find promtool")?;
    let paths = files::list(&dir)?;
    for (action, suffix) in [("check", ".rules.yml"), ("test", ".test.yml")] {
        let inputs: Vec<&String> = paths.iter().filter(|path| path.ends_with(suffix)).collect();
        ensure!(!inputs.is_empty(), "{} has no *{suffix} file", dir.display());
        let mut command = shell::command(&promtool);
        shell::run(
            command.args([action, "rules"]).args(inputs).current_dir(&dir),
            &format!("promtool {action} rules"),
        )?;
    }
    Ok(())
}

/// Compiles the tests first, so that the sites can be prerendered while the tests run.
fn native_tests(run: &mut TestRun) -> Result<()> {
    if let Some(lab) = &run.options.lab {
        return one_lab::native_tests(lab);
    }

    cargo("compiling the native tests", &format!("{NATIVE_TESTS} --no-run"))?;
    run.sites.compile_native_tools()?;
    cargo("the native tests", NATIVE_TESTS)
}

fn smoke_tests(run: &mut TestRun) -> Result<()> {
    let suite = if run.options.lab.is_some() { "specs" } else { "smoke" };
    browser_suite(run, &site_build::smoke_server_root(), Some(suite), "the browser tests")
}

/// Copies `dist/` into a nested folder of a new server root, and returns that root.
fn stage_dist() -> Result<PathBuf> {
    let server_root = crate::root().join(build::WORK_DIR).join("e2e");
    files::recreate_dir(&server_root)?;
    files::copy_dir(&build::existing_dist()?, &server_root.join(playwright::NESTED_PATH))?;
    Ok(server_root)
}

fn compat_tests(run: &mut TestRun) -> Result<()> {
    browser_suite(run, &stage_dist()?, Some("compat"), "the compatibility tests")
}

fn screen_reader_tests(run: &mut TestRun) -> Result<()> {
    browser_suite(run, &stage_dist()?, Some("orca"), "the screen reader tests")
}

fn end_to_end_tests(run: &mut TestRun) -> Result<()> {
    let server_root = stage_dist()?;
    if run.options.includes(Install) {
        run.installation = Some(background::spawn("install", install_test::from_git));
    }
    browser_suite(run, &server_root, None, "the end-to-end tests")
}

/// Runs a Playwright suite against the site below `server_root`, which Python's web server serves.
fn browser_suite(run: &mut TestRun, server_root: &Path, suite: Option<&str>, step: &str) -> Result<()> {
    let mut command = playwright::command(server_root, playwright::NESTED_PATH, playwright::free_port()?)?;
    command.envs(suite.map(|suite| ("FAULTLINE_SUITE", suite))).args(&run.options.playwright_args);
    command.args(run.options.lab.as_deref().map(one_lab::playwright_filter));
    // A filter may match tests in only one of the suites.
    let suite_count = [Smoke, E2e, Compat].into_iter().filter(|group| run.options.includes(*group)).count();
    if !run.options.playwright_args.is_empty() && suite_count > 1 {
        command.arg("--pass-with-no-tests");
    }
    playwright::run(&mut command, step, &mut run.flaky_tests)
}

fn install_from_git(run: &mut TestRun) -> Result<()> {
    let installation = run.installation.take().map_or_else(install_test::from_git, background::Task::wait)?;
    installation.check(&mut run.flaky_tests)
}
