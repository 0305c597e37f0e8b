//! Builds the sites for the browser tests in the background.
//!
//! Each build starts with the test run and compiles its wasm while the lints and native tests run. The wasm builds have
//! profiles of their own, so they never wait for cargo's lock on `target/debug`. A build then pauses until the native
//! tools ([`crate::native_tools`]) exist, and assembles its site. The native tests compile most of those tools
//! anyway; a build of only their packages would compile them again, because it resolves different features.
//!
//! The development site goes to `target/site/smoke/`, so the quick tier leaves a release in `dist/` untouched.

use super::{Group, Options, playwright::NESTED_PATH};
use crate::{
    background::{self, Task},
    build::{self, Mode, WorkDir},
    setup::{self, Tool},
    shell, wasm,
};
use anyhow::{Context, Result};
use std::{
    path::PathBuf,
    sync::mpsc::{self, Sender},
};

/// Builds the native tools exactly as `cargo test --workspace` does, so that each command reuses the other's output.
/// `--examples` is there to enable the features that dev-dependencies ask for.
const BUILD_NATIVE_TOOLS: &str =
    "build --workspace --profile test --bin faultline --bin faultline-previews --bin faultline-release --examples";

/// Returns the web server's root for the smoke tests.
pub fn smoke_server_root() -> PathBuf {
    crate::root().join(build::WORK_DIR).join("smoke/root")
}

/// The site builds of one test run.
#[derive(Default)]
pub struct SiteBuilds {
    dev: Option<Task<()>>,
    release: Option<Task<()>>,
    /// One sender for each build that has not yet been told that the native tools exist.
    waiting: Vec<Sender<()>>,
}

impl SiteBuilds {
    /// Starts the builds that the selected steps need.
    pub fn start(options: &Options) -> SiteBuilds {
        let mut builds = SiteBuilds::default();
        let builds_release = options.includes(Group::E2e) && !options.no_build;
        if builds_release {
            // The splitter comes with wasm-bindgen, which the development build would otherwise compile separately.
            background::spawn("tools", || setup::ensure_bundle_tools(true));
        }
        let out_dir = smoke_server_root().join(NESTED_PATH);
        if options.includes(Group::Smoke) && !(options.no_build && out_dir.exists()) {
            let site = build::Options { out_dir, ..build::Options::new(Mode::Development) };
            builds.dev = Some(builds.spawn("dev-build", site, WorkDir::new("smoke"), setup::SMOKE));
        }
        if builds_release {
            let site = build::Options::new(Mode::Release);
            builds.release = Some(builds.spawn("release-build", site, WorkDir::new("dist"), setup::E2E));
        }
        builds
    }

    /// Starts one build. It also installs `test_tools`, so that the downloads overlap with the first steps.
    fn spawn(
        &mut self,
        name: &'static str,
        site: build::Options,
        work: WorkDir,
        test_tools: &'static [Tool],
    ) -> Task<()> {
        let (sender, native_tools) = mpsc::channel();
        self.waiting.push(sender);
        background::spawn(name, move || {
            setup::prepare_build(site.mode)?;
            setup::ensure(test_tools)?;
            wasm::build(&work, site.mode)?;
            native_tools.recv().context("the test run ended")?;
            build::assemble(&site, &work)
        })
    }

    /// Compiles the native tools if a build needs them, and lets the builds go on to assemble their sites.
    pub fn compile_native_tools(&mut self) -> Result<()> {
        if !self.waiting.is_empty() {
            shell::run(shell::cargo().args(BUILD_NATIVE_TOOLS.split_whitespace()), "compiling the native tools")?;
        }
        for sender in self.waiting.drain(..) {
            // A build that has already failed reports its error when a step waits for it.
            let _ = sender.send(());
        }
        Ok(())
    }

    pub fn wait_for_dev(&mut self) -> Result<()> {
        let task = self.dev.take();
        self.wait_for(task)
    }

    pub fn wait_for_release(&mut self) -> Result<()> {
        let task = self.release.take();
        self.wait_for(task)
    }

    fn wait_for(&mut self, task: Option<Task<()>>) -> Result<()> {
        let Some(task) = task else {
            println!("Skipped because of --no-build");
            return Ok(());
        };
        self.compile_native_tools()?;
        task.wait()
    }
}
