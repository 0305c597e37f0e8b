//! The development server: builds, serves, watches, rebuilds, and tells the open pages to reload.
//!
//! Where only texts, scripts or style sheets changed, the program is not compiled: they are on screen within seconds.
//!
//! [`dev_build`](crate::dev_build) makes the site, in `target/site/dev`, so that `dist/` holds nothing but what `build` put
//! there. A failing build keeps the last good site and says so in the terminal and in a bar on the page. Changes are
//! noticed by looking at the files' times a few times a second: hundreds of files are nothing, and it works on every
//! file system.
//!
//! How files are answered stands in `crates/server`, which the installed program has in common with it.

use crate::{
    dev_build::{self, Site},
    shell,
};
use anyhow::{Error, Result};
use faultline_server::{LOST, Request};
use std::{
    fs,
    path::{Path, PathBuf},
    sync::{Arc, Condvar, Mutex, MutexGuard, PoisonError},
    thread,
    time::{Duration, Instant, SystemTime},
};

/// What a change of leads to a new build.
const WATCHED: &[&str] = &["src", "crates", "content", "static", "index.html", "Cargo.toml", "Cargo.lock", "build"];
/// What of it is no part of the program. `content` is, but for its texts.
const BESIDE: &[&str] = &["content", "static", "index.html"];
/// How this command is called, where another port is needed.
const SELF: &str = "cargo xtask serve";
/// How often files are looked at.
const LOOK: Duration = Duration::from_millis(300);
/// How long a page's question for news is kept open.
const WAIT_MAX: Duration = Duration::from_secs(25);

const RELOAD: &str = include_str!("../tools/reload.js");
const RELOAD_TAG: &str = "<script type=\"module\" src=\"/__dev/reload.js\"></script>";

/// Which build the site is from.
#[derive(Default)]
struct News {
    state: Mutex<State>,
    changed: Condvar,
}

#[derive(Clone, Copy, Default)]
struct State {
    build: u64,
    failed: bool,
}

/// Builds and serves until stopped.
pub fn run(port: u16) -> Result<()> {
    let (server, _) = faultline_server::listen(port, SELF).map_err(Error::msg)?;
    let mut site = Site::new();
    let news = Arc::new(News::default());
    // A start later than all earlier ones: a page left open from yesterday notices the restart.
    let first = SystemTime::UNIX_EPOCH.elapsed().map_or(0, |time| time.as_secs());
    news.tell(|state| state.build = first);
    let mut seen = looked();
    let (folder, shared) = (site.folder.clone(), news.clone());
    thread::spawn(move || {
        faultline_server::answer_each(&server, move |request| answer(request, &folder, &shared));
    });
    println!("http://127.0.0.1:{port}/ shows the playground once it is built (stop with Ctrl-C)");
    rebuild(&mut site, &news, false);
    loop {
        thread::sleep(LOOK);
        let now = looked();
        if now != seen {
            let now = settled(now);
            let is_light = is_beside(&seen, &now);
            seen = now;
            println!("\nsomething changed");
            rebuild(&mut site, &news, is_light);
        }
    }
}

/// Serves a folder on a free port, in the background until the program ends; gives the address.
pub fn serve_folder(folder: PathBuf) -> Result<String> {
    let (server, address) = faultline_server::listen(0, SELF).map_err(Error::msg)?;
    let read = move |path: &str| fs::read(folder.join(path)).ok();
    thread::spawn(move || {
        faultline_server::answer_each(&server, move |request| faultline_server::answer(request, &read));
    });
    Ok(format!("http://{address}/"))
}

/// Builds, and tells the open pages.
fn rebuild(site: &mut Site, news: &News, is_light: bool) {
    let start = Instant::now();
    let result = site.build(is_light);
    match &result {
        Ok(()) => println!("built in {}", shell::duration(start.elapsed())),
        Err(error) => eprintln!("\nerror: {error:#}\n(the last good build stays; waiting for a change)"),
    }
    news.tell(|state| {
        state.build += 1;
        state.failed = result.is_err();
    });
}

// --- Watching

/// Paths, times and sizes of files.
type Seen = Vec<(PathBuf, Option<SystemTime>, u64)>;

/// Whether all that changed lies beside the program.
fn is_beside(before: &Seen, now: &Seen) -> bool {
    let is_light = |path: &Path| BESIDE.iter().any(|name| path.starts_with(crate::root().join(name)));
    let changed =
        |one: &Seen, other: &Seen| one.iter().filter(|file| !other.contains(file)).all(|file| is_light(&file.0));
    changed(before, now) && changed(now, before)
}

/// All watched files.
fn looked() -> Seen {
    let mut found = Vec::new();
    for name in WATCHED {
        look(&crate::root().join(name), &mut found);
    }
    found
}

fn look(path: &Path, found: &mut Seen) {
    let Ok(data) = fs::metadata(path) else {
        return; // it went while we looked
    };
    if data.is_dir() {
        let mut entries: Vec<_> = fs::read_dir(path).into_iter().flatten().flatten().map(|e| e.path()).collect();
        entries.sort();
        entries.iter().for_each(|entry| look(entry, found));
    } else {
        found.push((path.to_path_buf(), data.modified().ok(), data.len()));
    }
}

/// Waits until nothing changes any more: an editor saves several files one after another.
fn settled(mut last: Seen) -> Seen {
    loop {
        thread::sleep(LOOK / 2);
        let now = looked();
        if now == last {
            return now;
        }
        last = now;
    }
}

// --- Answering

impl News {
    fn lock(&self) -> MutexGuard<'_, State> {
        self.state.lock().unwrap_or_else(PoisonError::into_inner)
    }

    fn tell(&self, change: impl FnOnce(&mut State)) {
        change(&mut self.lock());
        self.changed.notify_all();
    }

    /// The state as soon as it is another build than `seen`, or after [`WAIT_MAX`].
    fn after(&self, seen: Option<u64>) -> State {
        let unchanged = |state: &mut State| Some(state.build) == seen;
        let waited = self.changed.wait_timeout_while(self.lock(), WAIT_MAX, unchanged);
        *waited.unwrap_or_else(PoisonError::into_inner).0
    }
}

fn answer(request: Request, folder: &Path, news: &News) {
    let url = request.url().to_string();
    if url == "/__dev/reload.js" {
        faultline_server::send(request, 200, "text/javascript; charset=utf-8", RELOAD.as_bytes());
    } else if let Some(seen) = url.strip_prefix("/__dev/wait?seen=") {
        let state = news.after(seen.parse().ok());
        let json = format!("{{\"build\":{},\"failed\":{}}}", state.build, state.failed);
        faultline_server::send(request, 200, "application/json", json.as_bytes());
    } else {
        faultline_server::answer(request, &|path| read(folder, path));
    }
}

/// A file of the site, or the page that stands at all addresses, with the script that reloads it.
fn read(folder: &Path, path: &str) -> Option<Vec<u8>> {
    if let Ok(bytes) = fs::read(folder.join(path)) {
        return Some(bytes);
    }
    // A file that is not there is no page.
    let is_page = path == LOST || path.strip_suffix("index.html").is_some_and(|address| !address.contains('.'));
    if !is_page {
        return dev_build::knobs(path);
    }
    // Before the first good build, a page waits for one.
    let page = fs::read_to_string(folder.join(dev_build::PAGE));
    let page = page.unwrap_or("<!doctype html><title>Faultline</title><p>Nothing is built yet.</p></body>".to_string());
    Some(page.replace("</body>", &format!("{RELOAD_TAG}</body>")).into_bytes())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_question_for_news_is_answered_at_once_when_there_are_some() {
        let news = News::default();
        news.tell(|state| state.build = 7);
        assert_eq!(news.after(None).build, 7);
        assert_eq!(news.after(Some(6)).build, 7);
    }

    #[test]
    fn every_address_without_a_file_is_a_page_and_no_missing_file_is() {
        let read = |path: &str| read(Path::new("no-such-folder"), path).is_some();
        assert!(read("index.html") && read("labs/cap/index.html") && read(LOST));
        assert!(!read("assets/a.js") && !read("assets/a.js/index.html"));
    }
}
