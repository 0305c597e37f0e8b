//! Whether the program can be installed: from the address of a repository, and from a packaged source archive.
//!
//! ```text
//! source ─▶ a repository ─cargo install --git▶ faultline ─▶ the quorum lab's tests in Chromium
//!                └──────▶ an archive, unpacked elsewhere ─cargo install --path▶ the same
//! ```
//!
//! Both take the site of `dist/`, which has just been built and tested. They compile without optimising and into the
//! common build folder, where most of what they need lies already. Installing is apart from using, so that it can be
//! done beside other tests.

use crate::{assets, build, shell, test};
use anyhow::{Context, Result, ensure};
use std::{
    collections::BTreeSet,
    fs,
    path::{Path, PathBuf},
    process::Command,
};

/// The tests that the installed program must pass.
const TESTS: [&str; 3] = ["test", "quorum-lab", "--project=desktop"];
/// A run that its report must tell.
const REPORT: [&str; 3] = ["report", "quorum", "r=1&do=0 write c0 x=1;30 read c1 x"];
const TOLD: &str = "c1 read x: 1";

/// The packages that are optimised even in a development build, which an installed program of the tests can do without.
const OPTIMISED: [&str; 2] = ["faultline-model", "faultline-script"];

/// A program that cargo has installed.
pub struct Installed {
    /// From what, for messages.
    from: &'static str,
    /// The folder with its `bin`.
    root: PathBuf,
}

/// Installs from the address of a repository.
pub fn from_repository() -> Result<Installed> {
    let (source, commit) = repository()?;
    let url = format!("file://{}", source.display());
    // Cargo takes a package for unchanged as long as its address is, and a commit is part of that.
    install("a git address", &["--git", &url, "--rev", &commit, "faultline"])
}

/// The same from an archive of the source.
pub fn from_archive() -> Result<Installed> {
    let (source, _) = repository()?;
    // Cargo looks for a workspace in all folders above, so the archive is unpacked where none is.
    let elsewhere = std::env::temp_dir().join(format!("faultline-package-{}", std::process::id()));
    build::empty(&elsewhere)?;
    let archive = source.with_extension("tar");
    git(&source, &["archive", "--output", &archive.to_string_lossy(), "HEAD"])?;
    unpack(&archive, &elsewhere)?;
    let installed = install("a source archive", &["--path", &elsewhere.to_string_lossy()]);
    fs::remove_dir_all(&elsewhere).with_context(|| format!("cannot remove {}", elsewhere.display()))?;
    installed
}

/// Makes a repository with the source as it stands, whether it is committed or not; gives its folder and its commit.
fn repository() -> Result<(PathBuf, String)> {
    const LEFT_OUT: [&str; 6] = ["./target", "./dist", "./.tools", "./.git", "node_modules", "test-results"];
    println!("making a repository of the source");
    let folder = &shell::target().join("install/source");
    build::empty(folder)?;
    let archive = folder.with_extension("tar");
    let mut tar = shell::command("tar");
    tar.args(LEFT_OUT.map(|path| format!("--exclude={path}"))).arg("-cf").arg(&archive).arg(".");
    shell::run(&mut tar, "packing the source")?;
    unpack(&archive, folder)?;
    let commit =
        ["-c", "user.name=test", "-c", "user.email=test@localhost", "commit", "--quiet", "--message", "Source"];
    [&["init", "--quiet"][..], &["add", "--all"], &commit].into_iter().try_for_each(|words| git(folder, words))?;
    let commit = shell::output(Command::new("git").args(["rev-parse", "HEAD"]).current_dir(folder));
    Ok((folder.clone(), commit.context("the repository has no commit")?))
}

fn unpack(archive: &Path, folder: &Path) -> Result<()> {
    let mut tar = shell::command("tar");
    shell::run(tar.arg("-xf").arg(archive).arg("-C").arg(folder), "unpacking the source")
}

fn git(folder: &Path, words: &[&str]) -> Result<()> {
    shell::run(Command::new("git").args(words).current_dir(folder), "git")
}

/// What lies in the common build folder of our own packages.
fn compiled() -> BTreeSet<PathBuf> {
    let folders = [".fingerprint", "build", "deps"].map(|name| shell::target().join("debug").join(name));
    let entries = folders.into_iter().filter_map(|folder| fs::read_dir(folder).ok()).flatten().flatten();
    let own = entries.filter(|entry| entry.file_name().to_string_lossy().contains("faultline"));
    own.map(|entry| entry.path()).collect()
}

/// Installs from what the words say.
fn install(from: &'static str, words: &[&str]) -> Result<Installed> {
    let work = shell::target().join("install");
    let root = work.join("installed");
    build::empty(&root)?;
    println!("installing from {from}");
    let before = compiled();
    let mut cargo = shell::patient_cargo();
    cargo.args(["install", "--locked", "--debug"]).args(words).arg("--root").arg(&root).current_dir(&work);
    cargo.args(OPTIMISED.map(|package| format!("--config=profile.dev.package.{package}.opt-level=0")));
    cargo.env("CARGO_TARGET_DIR", shell::target()).env("FAULTLINE_SITE", crate::root().join("dist"));
    let installed = shell::run_quietly(&mut cargo, &format!("installing from {from}"), "install");
    // Of no use to another commit, and hundreds of megabytes.
    for path in compiled().difference(&before) {
        let _ = if path.is_dir() { fs::remove_dir_all(path) } else { fs::remove_file(path) };
    }
    installed.map(|()| Installed { from, root })
}

/// Uses the only program that came.
pub fn check(Installed { from, root }: Installed) -> Result<()> {
    let programs = assets::files(&root.join("bin"))?;
    ensure!(programs.iter().eq(["faultline"]), "{from} gives {programs:?}, not only `faultline`");

    let program = root.join("bin/faultline");
    let report = shell::output(Command::new(&program).args(REPORT)).unwrap_or_default();
    ensure!(report.contains(TOLD), "the report does not say `{TOLD}`:\n{report}");
    let port = test::free_port()?.to_string();
    let mut playwright = test::playwright(&TESTS)?;
    playwright
        .env("FAULTLINE_PORT", &port)
        .env("FAULTLINE_NESTED", "")
        .env("FAULTLINE_SERVER_ROOT", crate::root().join("dist"));
    playwright.env("FAULTLINE_SERVER", format!("\"{}\" --no-open --port {port}", program.display()));
    shell::run(&mut playwright, &format!("the quorum lab of the program from {from}"))
}
