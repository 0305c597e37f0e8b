//! Embeds the built site in the installed CLI, so that it needs no other files and no network.
//!
//! The site is the output of `cargo xtask build`, run in a copy of the source because the source folder may belong to
//! Cargo. Debug builds embed no site, and `cargo run` serves the one in the checkout.
//!
//! `FAULTLINE_SITE` names a folder with a prebuilt site, for packagers and tests. It applies to debug builds too.

use std::path::Path;
use std::process::{Command, Stdio};
use std::{env, fs, io};

use crate::pack;

/// The environment variable that names a prebuilt site.
const PREBUILT_ENV: &str = "FAULTLINE_SITE";
/// Folders that are not copied with the source.
const EXCLUDED: [&str; 5] = ["target", "dist", ".git", ".tools", "node_modules"];
const TARGET: &str = "wasm32-unknown-unknown";

/// Returns whether the command is built to run without its checkout.
fn is_installation() -> bool {
    env::var("PROFILE").is_ok_and(|profile| profile == "release") || env::var_os(PREBUILT_ENV).is_some()
}

/// Packs the site into `OUT_DIR`, or packs an empty one.
pub fn embed(out_dir: &Path, root: &Path) -> Result<(), String> {
    println!("cargo::rerun-if-env-changed={PREBUILT_ENV}");
    if !cfg!(feature = "site") || !is_installation() || crate::is_wasm() {
        return pack_site(None, out_dir);
    }

    match env::var_os(PREBUILT_ENV) {
        Some(folder) => embed_prebuilt(Path::new(&folder), out_dir),
        None => build_and_embed(root, out_dir),
    }
}

fn embed_prebuilt(folder: &Path, out_dir: &Path) -> Result<(), String> {
    println!("cargo::rerun-if-changed={}", folder.display());
    if !folder.join("index.html").is_file() {
        return Err(format!(
            "{PREBUILT_ENV} is set to {}, which has no index.html; build the site with `cargo xtask build`",
            folder.display()
        ));
    }
    pack_site(Some(folder), out_dir)
}

fn build_and_embed(root: &Path, out_dir: &Path) -> Result<(), String> {
    for name in ["src", "content", "crates", "labs", "static", "index.html", "xtask"] {
        println!("cargo::rerun-if-changed={name}");
    }

    let source = out_dir.join("source");
    build(root, &source)?;
    pack_site(Some(&source.join("dist")), out_dir)?;

    // The copy takes several gigabytes and is no longer needed.
    let _ = fs::remove_dir_all(source);
    Ok(())
}

fn pack_site(site: Option<&Path>, out_dir: &Path) -> Result<(), String> {
    pack::write(site, out_dir).map_err(|error| format!("cannot write the site to {}: {error}", out_dir.display()))
}

/// Builds the site in a copy of the source.
fn build(root: &Path, source: &Path) -> Result<(), String> {
    check_wasm_target()?;
    copy(root, source).map_err(|error| format!("cannot copy the source to {}: {error}", source.display()))?;
    // No service worker: the CLI already works offline, and a cached site would keep appearing at this address after
    // the CLI exits.
    let mut cargo = Command::new(env::var_os("CARGO").unwrap_or_else(|| "cargo".into()));
    cargo.args(["run", "--package", "xtask", "--", "build", "--no-offline"]).current_dir(source);
    // These variables are meant for this build script, not for the nested build.
    let inherited = ["CARGO_ENCODED_RUSTFLAGS", "CARGO_MAKEFLAGS", "MAKEFLAGS", "TARGET", "HOST", "OUT_DIR", "PROFILE"];
    for name in inherited {
        cargo.env_remove(name);
    }
    cargo.env("CARGO_TARGET_DIR", source.join("target"));
    // The copy is built only once, and never debugged.
    cargo.env("CARGO_INCREMENTAL", "0").env("CARGO_PROFILE_DEV_DEBUG", "0");
    let built = cargo.stdin(Stdio::null()).output().map_err(|error| format!("cannot run cargo: {error}"))?;
    if built.status.success() {
        return Ok(());
    }
    let stderr = String::from_utf8_lossy(&built.stderr);
    eprintln!("{stderr}");
    let reason = stderr.lines().rev().find(|line| line.starts_with("error")).unwrap_or("see above");
    Err(format!("building the site failed: {reason}"))
}

/// Checks that the wasm target is installed.
fn check_wasm_target() -> Result<(), String> {
    let rustc = env::var_os("RUSTC").unwrap_or_else(|| "rustc".into());
    let sysroot = Command::new(rustc).args(["--print", "sysroot"]).output().ok();
    let sysroot = sysroot.map(|it| String::from_utf8_lossy(&it.stdout).trim().to_owned()).unwrap_or_default();
    if Path::new(&sysroot).join("lib/rustlib").join(TARGET).is_dir() {
        return Ok(());
    }
    Err(format!("the wasm target is not installed. Run `rustup target add {TARGET}`, then install again."))
}

fn copy(from: &Path, to: &Path) -> io::Result<()> {
    fs::create_dir_all(to)?;
    for entry in fs::read_dir(from)? {
        let entry = entry?;
        let target = to.join(entry.file_name());
        // The build folder may be inside the source.
        if EXCLUDED.iter().any(|name| entry.file_name() == *name) || to.starts_with(entry.path()) {
            continue;
        }
        if entry.file_type()?.is_dir() {
            copy(&entry.path(), &target)?;
        } else {
            fs::copy(entry.path(), target)?;
        }
    }
    Ok(())
}
