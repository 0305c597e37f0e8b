//! Watches the sources for the development server.
//!
//! It polls modification times a few times a second, which is cheap for hundreds of files and works on every file
//! system.

use std::{
    collections::BTreeSet,
    fs,
    path::{Path, PathBuf},
    thread,
    time::{Duration, SystemTime},
};

/// Paths whose changes require the wasm to be recompiled.
const CODE_PATHS: &[&str] = &["src", "crates", "labs", "build", "Cargo.toml", "Cargo.lock", "static/editor"];
/// Other watched paths. A change to `content/` may still alter the compiled index, which the build detects itself.
const ASSET_PATHS: &[&str] = &["content", "static", "index.html"];
const POLL_INTERVAL: Duration = Duration::from_millis(300);

/// The path, modification time and size of each file in a set.
type FileStates = BTreeSet<(PathBuf, Option<SystemTime>, u64)>;

/// The state of all watched files at one moment.
#[derive(PartialEq)]
pub struct Snapshot {
    code: FileStates,
    assets: FileStates,
}

impl Snapshot {
    pub fn take() -> Snapshot {
        let scan_all = |paths: &[&str]| {
            let mut states = FileStates::new();
            paths.iter().for_each(|path| scan(&crate::root().join(path), &mut states));
            states
        };
        // The labs' style sheets are next to their code, but are not compiled.
        let (mut assets, mut code): (FileStates, FileStates) =
            scan_all(CODE_PATHS).into_iter().partition(|(path, ..)| path.extension() == Some("css".as_ref()));
        // The build writes the index itself.
        code.retain(|(path, ..)| !path.ends_with(crate::content::INDEX));
        assets.extend(scan_all(ASSET_PATHS));
        Snapshot { code, assets }
    }

    /// Blocks until a watched file changes, and returns the new snapshot.
    pub fn wait_for_change(&self) -> Snapshot {
        let mut latest = Snapshot::take();
        while latest == *self {
            thread::sleep(POLL_INTERVAL);
            latest = Snapshot::take();
        }
        // Debounce, because an editor may save several files in a row.
        loop {
            thread::sleep(POLL_INTERVAL / 2);
            let next = Snapshot::take();
            if next == latest {
                return latest;
            }
            latest = next;
        }
    }

    pub fn code_differs_from(&self, other: &Snapshot) -> bool {
        self.code != other.code
    }
}

fn scan(path: &Path, states: &mut FileStates) {
    // A file may be deleted during the scan.
    let Ok(metadata) = fs::metadata(path) else { return };
    if metadata.is_dir() {
        fs::read_dir(path).into_iter().flatten().flatten().for_each(|entry| scan(&entry.path(), states));
    } else {
        states.insert((path.to_path_buf(), metadata.modified().ok(), metadata.len()));
    }
}
