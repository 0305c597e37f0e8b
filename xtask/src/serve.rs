//! The development server: rebuilds the site when a source changes, and live-reloads open pages.
//!
//! Changes to content, scripts and style sheets usually need no compilation and appear within seconds. [`dev_build`]
//! writes the site to `target/site/dev`, leaving `dist/` alone. After a failed build the server keeps the last good
//! site, and reports the failure in the terminal and in a banner on the page.
//!
//! HTTP handling is in [`faultline_static_server`], which the installed CLI uses too.

use crate::{
    dev_build::{self, DevSite},
    shell,
    watch::Snapshot,
};
use anyhow::{Error, Result};
use faultline_static_server::{NOT_FOUND_PAGE, Request};
use std::{
    fs,
    path::{Path, PathBuf},
    sync::{Arc, Condvar, Mutex, MutexGuard, PoisonError},
    thread,
    time::{Duration, Instant, SystemTime},
};

/// The command to suggest when the port is taken.
const COMMAND: &str = "cargo xtask serve";
const LONG_POLL_TIMEOUT: Duration = Duration::from_secs(25);

const RELOAD_SCRIPT: &str = include_str!("../tools/reload.js");
const RELOAD_TAG: &str = "<script type=\"module\" src=\"/__dev/reload.js\"></script>";

/// The status of the latest build.
#[derive(Clone, Copy, Default)]
struct BuildStatus {
    id: u64,
    failed: bool,
}

/// A shared [`BuildStatus`] that open pages long-poll.
#[derive(Default)]
struct LiveReload {
    status: Mutex<BuildStatus>,
    changed: Condvar,
}

impl LiveReload {
    fn lock(&self) -> MutexGuard<'_, BuildStatus> {
        self.status.lock().unwrap_or_else(PoisonError::into_inner)
    }

    fn update(&self, change: impl FnOnce(&mut BuildStatus)) {
        change(&mut self.lock());
        self.changed.notify_all();
    }

    /// Returns the status as soon as its id differs from `seen_id`, or after [`LONG_POLL_TIMEOUT`].
    fn wait_for_change(&self, seen_id: Option<u64>) -> BuildStatus {
        let unchanged = |status: &mut BuildStatus| Some(status.id) == seen_id;
        let result = self.changed.wait_timeout_while(self.lock(), LONG_POLL_TIMEOUT, unchanged);
        *result.unwrap_or_else(PoisonError::into_inner).0
    }
}

/// Builds and serves the site until the process is stopped.
pub fn run(port: u16) -> Result<()> {
    let (listener, _) = faultline_static_server::listen(port, COMMAND).map_err(Error::msg)?;
    let mut site = DevSite::default();
    let reload = Arc::new(LiveReload::default());
    // Starting the ids at the current time lets a page from an earlier server process notice the restart.
    let first_id = SystemTime::UNIX_EPOCH.elapsed().map_or(0, |time| time.as_secs());
    reload.update(|status| status.id = first_id);
    let mut snapshot = Snapshot::take();
    let dir = site.dir.clone();
    let shared_reload = reload.clone();
    thread::spawn(move || {
        faultline_static_server::serve(&listener, move |request| handle(request, &dir, &shared_reload));
    });
    println!("Serving http://127.0.0.1:{port}/ once the first build finishes (press Ctrl-C to stop)");
    rebuild(&mut site, &reload, true);
    loop {
        let latest = snapshot.wait_for_change();
        println!("\nChange detected");
        rebuild(&mut site, &reload, latest.code_differs_from(&snapshot));
        snapshot = latest;
    }
}

/// Serves a directory on a free port until the process exits. Returns its URL.
pub fn serve_dir(dir: PathBuf) -> Result<String> {
    let (listener, address) = faultline_static_server::listen(0, COMMAND).map_err(Error::msg)?;
    let read = move |path: &str| fs::read(dir.join(path)).ok();
    thread::spawn(move || {
        faultline_static_server::serve(&listener, move |request| faultline_static_server::serve_file(request, &read));
    });
    Ok(format!("http://{address}/"))
}

/// Builds the site and notifies open pages.
fn rebuild(site: &mut DevSite, reload: &LiveReload, code_changed: bool) {
    let start = Instant::now();
    let result = site.build(code_changed);
    match &result {
        Ok(()) => println!("Built in {}", shell::format_duration(start.elapsed())),
        Err(error) => eprintln!("\nerror: {error:#}\nServing the last good build and waiting for changes"),
    }
    reload.update(|status| {
        status.id += 1;
        status.failed = result.is_err();
    });
}

fn handle(request: Request, dir: &Path, reload: &LiveReload) {
    let url = request.url().to_string();
    if url == "/__dev/reload.js" {
        faultline_static_server::send(request, 200, "text/javascript; charset=utf-8", RELOAD_SCRIPT.as_bytes());
    } else if let Some(seen_id) = url.strip_prefix("/__dev/wait?seen=") {
        let status = reload.wait_for_change(seen_id.parse().ok());
        let json = format!("{{\"build\":{},\"failed\":{}}}", status.id, status.failed);
        faultline_static_server::send(request, 200, "application/json", json.as_bytes());
    } else {
        faultline_static_server::serve_file(request, &|path| read_file(dir, path));
    }
}

/// Returns a file of the site or, for a route, the app shell with the live-reload script.
fn read_file(dir: &Path, path: &str) -> Option<Vec<u8>> {
    if let Ok(bytes) = fs::read(dir.join(path)) {
        return Some(bytes);
    }
    // A path with a dot is a missing asset, not a route.
    let is_route = path == NOT_FOUND_PAGE || path.strip_suffix("index.html").is_some_and(|route| !route.contains('.'));
    if !is_route {
        return dev_build::embed_options(path);
    }
    // The placeholder reloads itself after the first successful build.
    let page = fs::read_to_string(dir.join(dev_build::APP_SHELL));
    let page =
        page.unwrap_or("<!doctype html><title>Faultline</title><p>Waiting for the first build.</p></body>".into());
    Some(page.replace("</body>", &format!("{RELOAD_TAG}</body>")).into_bytes())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_long_poll_returns_at_once_if_there_is_a_newer_build() {
        let reload = LiveReload::default();
        reload.update(|status| status.id = 7);
        assert_eq!(reload.wait_for_change(None).id, 7);
        assert_eq!(reload.wait_for_change(Some(6)).id, 7);
    }

    #[test]
    fn routes_fall_back_to_the_app_shell_but_missing_assets_do_not() {
        let is_served = |path: &str| read_file(Path::new("no-such-dir"), path).is_some();
        assert!(is_served("index.html") && is_served("labs/cap/index.html") && is_served(NOT_FOUND_PAGE));
        assert!(!is_served("assets/a.js") && !is_served("assets/a.js/index.html"));
    }
}
