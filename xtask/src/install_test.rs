//! Tests that `cargo install` gives a working CLI, from a git URL and from a source archive.
//!
//! ```text
//! working tree ─▶ git repository ─cargo install --git▶ faultline ─▶ the quorum lab's browser tests
//!                       └─▶ unpacked archive ─cargo install --path▶ the same checks
//! ```
//!
//! Both installs embed the existing `dist/` instead of building a site. They are unoptimised and use the shared target
//! directory, where most dependencies are already compiled. Installing is separate from checking so that it can run in
//! the background of other tests.
//!
//! [`as_in_readme`] takes none of these shortcuts, and is the only test of the nested build in `build/site.rs`.

use crate::{build, files, shell, test::playwright};
use anyhow::{Context, Result, ensure};
use std::{
    collections::BTreeSet,
    fs,
    path::{Path, PathBuf},
    process::Command,
};

/// Selects the browser tests that run against the installed CLI's server.
const PLAYWRIGHT_ARGS: [&str; 2] = ["quorum-lab", "--project=desktop"];
/// The browser test that compares the served downloads with those in `dist/`.
const DOWNLOADS_SPEC: &str = "downloads.spec";
/// The arguments of the README's install command.
const README_ARGS: &str = "install --locked --path .";
const REPORT_ARGS: [&str; 3] = ["report", "quorum", "r=1&do=0 write c0 x=1;30 read c1 x"];
const EXPECTED_IN_REPORT: &str = "c1 read x: 1";

/// Packages that the dev profile optimises. The install test turns that off to compile faster.
const OPTIMISED_PACKAGES: [&str; 2] = ["faultline-model", "faultline-script"];

/// The result of a `cargo install`.
pub struct Installation {
    /// A description of the source, for messages.
    source: &'static str,
    /// The `--root` directory, which contains `bin/`.
    root: PathBuf,
    /// Whether its site is the one in `dist/`.
    embeds_dist: bool,
}

/// Installs the CLI from a git URL.
pub fn from_git() -> Result<Installation> {
    let (repository, commit) = snapshot_repository()?;
    let url = format!("file://{}", repository.display());
    // Cargo assumes that a git source with an unchanged URL is unchanged. `--rev` makes the commit part of the URL.
    install("a git URL", &["--git", &url, "--rev", &commit, "faultline"])
}

/// Installs the CLI from an unpacked source archive.
pub fn from_archive() -> Result<Installation> {
    let (repository, _) = snapshot_repository()?;
    // Cargo searches all parent directories for a workspace, so unpack outside this one.
    let unpacked = std::env::temp_dir().join(format!("faultline-package-{}", std::process::id()));
    files::recreate_dir(&unpacked)?;
    let archive = repository.with_extension("tar");
    git(&repository, &["archive", "--output", &archive.to_string_lossy(), "HEAD"])?;
    unpack(&archive, &unpacked)?;
    let installation = install("a source archive", &["--path", &unpacked.to_string_lossy()]);
    fs::remove_dir_all(&unpacked).with_context(|| format!("cannot remove {}", unpacked.display()))?;
    installation
}

/// Runs the README's install command in this checkout: an optimised build that builds its own site.
pub fn as_in_readme() -> Result<Installation> {
    // The browser tests read the list of routes from there.
    build::existing_dist()?;
    let root = shell::target_dir().join("install/installed");
    files::recreate_dir(&root)?;
    let mut cargo = shell::cargo();
    cargo.args(README_ARGS.split(' ')).env("CARGO_INSTALL_ROOT", &root).env_remove("FAULTLINE_SITE");
    shell::run(&mut cargo, "the README's install command")?;
    Ok(Installation { source: "the checkout", root, embeds_dist: false })
}

impl Installation {
    /// Checks that exactly one binary was installed, and that it can print a report and its licences, and serve the
    /// site.
    pub fn check(self, flaky_tests: &mut Vec<String>) -> Result<()> {
        let Installation { source, root, embeds_dist } = self;
        let binaries = files::list(&root.join("bin"))?;
        ensure!(binaries.iter().eq(["faultline"]), "installing from {source} gave {binaries:?}, not just `faultline`");

        let cli = root.join("bin/faultline");
        let report = shell::output(Command::new(&cli).args(REPORT_ARGS)).unwrap_or_default();
        ensure!(report.contains(EXPECTED_IN_REPORT), "the report does not contain `{EXPECTED_IN_REPORT}`:\n{report}");

        let licences = shell::output(Command::new(&cli).arg("licences")).unwrap_or_default();
        ensure!(licences.contains("\nclap "), "`faultline licences` does not list the command's own dependencies");

        let port = playwright::free_port()?;
        let mut command = playwright::command(&crate::root().join("dist"), "", port)?;
        command.args(embeds_dist.then_some(DOWNLOADS_SPEC)).args(PLAYWRIGHT_ARGS);
        command.env("FAULTLINE_SERVER", format!("\"{}\" --no-open --port {port}", cli.display()));
        playwright::run(&mut command, &format!("testing the CLI installed from {source}"), flaky_tests)
    }
}

/// Commits the working tree, including uncommitted changes, to a new repository. Returns its path and commit hash.
fn snapshot_repository() -> Result<(PathBuf, String)> {
    const EXCLUDED: [&str; 6] = ["./target", "./dist", "./.tools", "./.git", "node_modules", "test-results"];
    shell::progress("Copying the working tree into a temporary repository");
    let dir = shell::target_dir().join("install/source");
    files::recreate_dir(&dir)?;
    let archive = dir.with_extension("tar");
    let mut tar = shell::command("tar");
    tar.args(EXCLUDED.map(|path| format!("--exclude={path}"))).arg("-cf").arg(&archive).arg(".");
    shell::run(&mut tar, "archiving the source")?;
    unpack(&archive, &dir)?;
    git(&dir, &["init", "--quiet"])?;
    git(&dir, &["add", "--all"])?;
    git(&dir, &["-c", "user.name=test", "-c", "user.email=test@localhost", "commit", "--quiet", "-m", "Source"])?;
    let commit = shell::output(Command::new("git").args(["rev-parse", "HEAD"]).current_dir(&dir));
    Ok((dir, commit.context("the temporary repository has no commit")?))
}

fn unpack(archive: &Path, dir: &Path) -> Result<()> {
    shell::run(shell::command("tar").arg("-xf").arg(archive).arg("-C").arg(dir), "unpacking the source")
}

fn git(dir: &Path, args: &[&str]) -> Result<()> {
    shell::run(Command::new("git").args(args).current_dir(dir), "git")
}

/// Lists the artefacts of Faultline's own packages in the shared target directory.
fn own_artefacts() -> BTreeSet<PathBuf> {
    let dirs = [".fingerprint", "build", "deps"].map(|name| shell::target_dir().join("debug").join(name));
    let entries = dirs.into_iter().filter_map(|dir| fs::read_dir(dir).ok()).flatten().flatten();
    let own = entries.filter(|entry| entry.file_name().to_string_lossy().contains("faultline"));
    own.map(|entry| entry.path()).collect()
}

/// Runs `cargo install` with `source_args`.
fn install(source: &'static str, source_args: &[&str]) -> Result<Installation> {
    let work_dir = shell::target_dir().join("install");
    let root = work_dir.join("installed");
    files::recreate_dir(&root)?;
    shell::progress(format!("Installing from {source}"));
    let before = own_artefacts();
    let mut cargo = shell::low_priority_cargo();
    cargo.args(["install", "--locked", "--debug"]).args(source_args).arg("--root").arg(&root).current_dir(&work_dir);
    cargo.args(OPTIMISED_PACKAGES.map(|package| format!("--config=profile.dev.package.{package}.opt-level=0")));
    cargo.env("CARGO_TARGET_DIR", shell::target_dir()).env("FAULTLINE_SITE", crate::root().join("dist"));
    let outcome = shell::run_logged(&mut cargo, &format!("installing from {source}"), "install");
    // The new artefacts take hundreds of megabytes, and no other commit can reuse them.
    for path in own_artefacts().difference(&before) {
        let _ = if path.is_dir() { fs::remove_dir_all(path) } else { fs::remove_file(path) };
    }
    outcome.map(|()| Installation { source, root, embeds_dist: true })
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_tested_command_is_the_one_in_the_readme() {
        let readme = files::read_to_string(&crate::root().join("README.md")).unwrap();
        assert!(readme.contains(&format!("\ncargo {README_ARGS}\n")));
    }
}
