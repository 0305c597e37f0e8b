//! Finds etcd, PostgreSQL and Valkey for `cargo xtask record`, or installs them from conda-forge into `.tools/`.
//!
//! Debian's packages are used if all are present. They are never installed, because that would start their services.

use super::{Tool, tools_dir};
use crate::shell;
use anyhow::{Context, Result};
use std::{env, ffi::OsString, fs, path::PathBuf, sync::Mutex};

/// The versions on which the recordings were made.
const CONDA_PACKAGES: [&str; 3] = ["etcd=3.4.16", "postgresql=18.6", "valkey-server=9.1.0"];
const PROGRAMS: [&str; 6] = ["etcd", "postgres", "initdb", "pg_basebackup", "pg_rewind", "valkey-server"];
/// Debian keeps PostgreSQL's programs off the `PATH`, in a folder for each version.
const DEBIAN_POSTGRES: &str = "/usr/lib/postgresql";

static SERVERS_LOCK: Mutex<()> = Mutex::new(());

pub const SERVERS: Tool =
    Tool { name: "etcd, PostgreSQL and Valkey", find, install_time: "about a minute", install, lock: &SERVERS_LOCK };

/// Returns the `PATH` on which the recorder finds the servers.
pub fn servers_path() -> Result<OsString> {
    Ok(env::join_paths(search_dirs())?)
}

fn search_dirs() -> Vec<PathBuf> {
    let inherited = env::var_os("PATH").unwrap_or_default();
    let versions = fs::read_dir(DEBIAN_POSTGRES).into_iter().flatten().flatten();
    let debian = versions.map(|version| version.path().join("bin")).max();
    [tools_dir("servers").join("bin")].into_iter().chain(env::split_paths(&inherited)).chain(debian).collect()
}

fn find() -> Result<Option<String>> {
    let dirs = search_dirs();
    let locate =
        |program| Some(dirs.iter().map(|dir| dir.join(program)).find(|path| path.is_file())?.display().to_string());
    Ok(PROGRAMS.into_iter().map(locate).collect::<Option<Vec<String>>>().map(|paths| paths.join(" ")))
}

fn install() -> Result<()> {
    let installer = ["micromamba", "mamba", "conda"].into_iter().find_map(shell::which).context(
        "recording needs etcd, PostgreSQL and Valkey. Install micromamba or conda, with which this command fetches \
         them, or install the Debian packages etcd-server, postgresql and valkey-server",
    )?;
    let mut create = shell::command(installer);
    create.args(["create", "--yes", "--override-channels", "--channel", "conda-forge", "--prefix"]);
    shell::run_logged(create.arg(tools_dir("servers")).args(CONDA_PACKAGES), "installing the servers", "conda")
}
