//! The runner behind `cargo xtask test`: selects steps, runs them in order and prints a summary.
//!
//! There are three tiers. `basic`, the default, needs no browser. `quick` adds lints and smoke tests, and `full` adds the
//! `extended` steps, most of which need the release build. [`steps`] lists every step and its groups. The first failure
//! ends the run.
//!
//! Steps run one at a time, but background tasks fill the CPU time that they leave idle: the sites are built during
//! the lints and native tests ([`site_build`]), later steps' tools are installed during the extended lints, and
//! `cargo install` compiles during the end-to-end tests, which often wait for an animation.

mod one_lab;
pub mod playwright;
mod rust_lints;
mod site_build;
mod steps;
mod wasm_tests;

use crate::{
    background::{self, Task},
    install_test::Installation,
    setup, shell,
};
use anyhow::Result;
use site_build::SiteBuilds;
use std::time::{Duration, Instant};
use steps::{STEPS, TestStep};

/// A set of steps that can be named on the command line.
#[derive(Clone, Copy, Debug, PartialEq)]
pub enum Group {
    /// The default tier: the native tests and the JavaScript unit tests.
    Basic,
    /// [`Group::Basic`], the quicker lints and [`Group::Smoke`].
    Quick,
    /// The steps that [`Group::Full`] adds to the quick tier.
    Extended,
    /// [`Group::Quick`] and [`Group::Extended`]. It builds only the release, and runs the smoke tests on that.
    Full,
    /// [`Group::Full`] without [`Group::Basic`].
    Rest,
    /// Formatting, clippy for both targets, and the JavaScript lint and type check.
    Lint,
    /// The JavaScript lint, type check and unit tests.
    Js,
    /// `cargo test --workspace`, without the tools that only a release needs.
    Native,
    /// Browser smoke tests on a development build.
    Smoke,
    /// Rustdoc, with warnings denied.
    Docs,
    /// `promtool` on the exported Prometheus rules.
    Prometheus,
    /// The release build, its size ceilings and the end-to-end tests.
    E2e,
    /// Smoke tests of the site in `dist/` in Firefox and WebKit, and the nginx configuration.
    Compat,
    /// `cargo install` from a git URL. It belongs to neither tier and runs nightly.
    Install,
    /// The site in `dist/` behind Apache, with the documented `.htaccess`. It belongs to neither tier and runs nightly.
    Apache,
    /// The wasm-bindgen tests. They belong to neither tier and run nightly.
    Browser,
    /// `cargo install` from a source archive. It belongs to neither tier and runs before a release.
    Archive,
    /// The README's `cargo install`, with its own site build. It belongs to neither tier and runs before a release.
    Readme,
    /// The release build, and tasks performed with the Orca screen reader. It belongs to neither tier and runs weekly.
    Orca,
}

const GROUP_NAMES: [(&str, Group); 19] = [
    ("basic", Group::Basic),
    ("quick", Group::Quick),
    ("extended", Group::Extended),
    ("full", Group::Full),
    ("rest", Group::Rest),
    ("lint", Group::Lint),
    ("js", Group::Js),
    ("native", Group::Native),
    ("smoke", Group::Smoke),
    ("docs", Group::Docs),
    ("prometheus", Group::Prometheus),
    ("e2e", Group::E2e),
    ("compat", Group::Compat),
    ("install", Group::Install),
    ("apache", Group::Apache),
    ("browser", Group::Browser),
    ("archive", Group::Archive),
    ("readme", Group::Readme),
    ("orca", Group::Orca),
];

impl Group {
    pub fn parse(name: &str) -> Option<Group> {
        GROUP_NAMES.iter().find(|(known, _)| *known == name).map(|(_, group)| *group)
    }

    fn contains(self, step: &TestStep) -> bool {
        match self {
            Group::Full => {
                Group::Extended.contains(step) || Group::Quick.contains(step) && !Group::Smoke.contains(step)
            }
            Group::Rest => Group::Full.contains(step) && !Group::Basic.contains(step),
            listed => step.groups.contains(&listed),
        }
    }
}

/// The options of `cargo xtask test`.
#[derive(Debug, Default, PartialEq)]
pub struct Options {
    /// The groups to run. An empty list means [`Group::Basic`].
    pub groups: Vec<Group>,
    /// The only lab to test, if any.
    pub lab: Option<String>,
    /// Whether to test the sites from an earlier build.
    pub no_build: bool,
    /// Extra arguments for Playwright in the smoke, end-to-end, compatibility and screen reader tests.
    pub playwright_args: Vec<String>,
}

impl Options {
    fn selected_steps(&self) -> Vec<&'static TestStep> {
        let groups = match &self.groups[..] {
            // Arguments for Playwright ask for browser tests.
            [] if !self.playwright_args.is_empty() => &[Group::Quick],
            [] => &[Group::Basic],
            named => named,
        };
        STEPS.iter().filter(|step| groups.iter().any(|group| group.contains(step))).collect()
    }

    /// Returns whether any selected step belongs to `group`.
    fn includes(&self, group: Group) -> bool {
        self.selected_steps().iter().any(|step| group.contains(step))
    }
}

/// State shared by the steps of one run.
struct TestRun<'a> {
    options: &'a Options,
    sites: SiteBuilds,
    /// The `cargo install` that the end-to-end step started, if any.
    installation: Option<Task<Installation>>,
    /// Titles of the browser tests that passed only on retry.
    flaky_tests: Vec<String>,
}

/// The outcome of a step that ran.
struct StepResult {
    passed: bool,
    duration: Duration,
}

/// Runs the selected steps and prints a summary, whether they pass or not.
pub fn run(options: &Options) -> Result<()> {
    let start = Instant::now();
    let steps = options.selected_steps();
    let mut run = TestRun { options, sites: SiteBuilds::start(options), installation: None, flaky_tests: Vec::new() };
    let mut results = Vec::new();
    let first_extended = steps.iter().position(|step| step.groups.contains(&Group::Extended));
    let outcome = steps.iter().enumerate().try_for_each(|(index, step)| {
        println!("\n[{}/{}] {}", index + 1, steps.len(), step.name);
        let step_start = Instant::now();
        if Some(index) == first_extended {
            install_ahead(&steps[index + 1..]);
        }
        let outcome = setup::ensure(step.tools).and_then(|()| (step.run)(&mut run));
        results.push(StepResult { passed: outcome.is_ok(), duration: step_start.elapsed() });
        outcome
    });
    // Dropping the builds releases any that still wait for the native tools.
    drop(run.sites);
    background::cancel_all();
    print!("\n{}", summary(&steps, &results, &run.flaky_tests, start.elapsed()));
    outcome
}

/// Installs the tools of later steps on the core that the extended lints leave idle. Each step checks its tools again, and
/// reports any error then.
fn install_ahead(steps: &[&'static TestStep]) {
    let steps = steps.to_vec();
    background::spawn("later-tools", move || steps.iter().try_for_each(|step| setup::ensure(step.tools)));
}

fn summary(steps: &[&TestStep], results: &[StepResult], flaky_tests: &[String], total: Duration) -> String {
    let mut text = String::from("Summary\n");
    for (index, step) in steps.iter().enumerate() {
        let (status, time) = match results.get(index) {
            Some(result) => (if result.passed { "passed" } else { "FAILED" }, shell::format_duration(result.duration)),
            None => ("not run", String::new()),
        };
        text += format!("  {:<30}{status:<8}{time:>12}", step.name).trim_end();
        text += "\n";
    }
    if !flaky_tests.is_empty() {
        text += "Flaky tests (passed only on retry):\n";
        text.extend(flaky_tests.iter().map(|title| format!("  {title}\n")));
    }
    let verdict = if results.iter().all(|result| result.passed) { "All steps passed in" } else { "Failed after" };
    text + &format!("{verdict} {}\n", shell::format_duration(total))
}

#[cfg(test)]
mod tests {
    use super::*;

    fn step_names(groups: &[Group]) -> Vec<&'static str> {
        let options = Options { groups: groups.to_vec(), ..Options::default() };
        options.selected_steps().iter().map(|step| step.name).collect()
    }

    #[test]
    fn the_default_tier_needs_no_browser() {
        assert_eq!(step_names(&[]), ["JavaScript unit tests", "Native tests"]);
    }

    #[test]
    fn the_quick_tier_needs_no_release_build() {
        let options = Options { groups: vec![Group::Quick], ..Options::default() };
        assert!([Group::Lint, Group::Js, Group::Native, Group::Smoke].iter().all(|group| options.includes(*group)));
        assert!(!options.includes(Group::E2e) && !options.includes(Group::Install));
    }

    #[test]
    fn the_full_tier_is_basic_and_rest_without_overlap() {
        let full = step_names(&[Group::Full]);
        assert_eq!(full, step_names(&[Group::Basic, Group::Rest]));
        assert_eq!(full.len(), step_names(&[Group::Basic]).len() + step_names(&[Group::Rest]).len());
    }

    #[test]
    fn only_the_development_site_and_the_nightly_weekly_and_release_tests_are_outside_the_full_tier() {
        let full = step_names(&[Group::Full]);
        let outside: Vec<&str> = STEPS.iter().map(|step| step.name).filter(|name| !full.contains(name)).collect();
        let groups = [Group::Smoke, Group::Install, Group::Apache, Group::Browser, Group::Archive, Group::Readme];
        let mut expected = step_names(&groups);
        expected.push("Screen reader tests");
        assert_eq!(outside, expected);
        assert!(full.contains(&"Smoke tests of the release"));
    }

    #[test]
    fn the_screen_reader_tests_build_the_release_first() {
        assert_eq!(step_names(&[Group::Orca]), ["Release build", "Screen reader tests"]);
    }

    #[test]
    fn lint_covers_both_targets() {
        assert_eq!(
            step_names(&[Group::Lint]),
            [
                "Formatting",
                "JavaScript lint",
                "JavaScript types",
                "Clippy",
                "Python lint and types",
                "Clippy for wasm32"
            ]
        );
    }

    #[test]
    fn every_group_has_steps_and_is_in_the_usage_text() {
        for (name, group) in GROUP_NAMES {
            assert_eq!(Group::parse(name), Some(group));
            assert!(!step_names(&[group]).is_empty(), "{name}");
            assert!(crate::cli::USAGE.contains(&format!("\n      {name} ")), "{name}");
        }
        assert_eq!(Group::parse("fast"), None);
    }

    #[test]
    fn the_summary_lists_failed_skipped_and_flaky_tests() {
        let steps = Options { groups: vec![Group::E2e], ..Options::default() }.selected_steps();
        let result = |passed, seconds| StepResult { passed, duration: Duration::from_secs(seconds) };
        let text = summary(&steps, &[result(true, 65), result(false, 12)], &["a test".into()], Duration::from_secs(77));
        let expected = [
            "Summary",
            "  Release build                 passed    1 min 05 s",
            "  Size ceilings                 FAILED          12 s",
            "  End-to-end tests              not run",
            "Flaky tests (passed only on retry):",
            "  a test",
            "Failed after 1 min 17 s",
        ];
        assert_eq!(text.lines().collect::<Vec<_>>(), expected);
    }
}
