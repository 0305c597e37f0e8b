//! Test helpers for reading the project's files and creating temporary folders.
//!
//! Files that git ignores (builds, tools, packages) are skipped.

use std::fs;
use std::path::{Path, PathBuf};
use std::sync::atomic::{AtomicU32, Ordering};

const IGNORED: &[&str] =
    &[".git", ".tools", "dist", "node_modules", "playwright-report", "target", "test-results", "proptest-regressions"];

/// A text file of the project.
pub struct File {
    /// Relative to the project root, with forward slashes.
    pub path: String,
    pub text: String,
}

/// Returns the project root.
pub fn root() -> &'static Path {
    Path::new(env!("CARGO_MANIFEST_DIR"))
}

/// Returns every text file of the project, sorted by path.
pub fn files() -> Vec<File> {
    let mut files = Vec::new();
    walk(root(), "", &mut files);
    files.sort_by(|a, b| a.path.cmp(&b.path));
    files
}

fn walk(folder: &Path, prefix: &str, files: &mut Vec<File>) {
    for entry in fs::read_dir(folder).expect("the project can be read") {
        let entry = entry.expect("the project can be read");
        let name = entry.file_name().into_string().expect("file names are UTF-8");
        let path = format!("{prefix}{name}");
        if IGNORED.contains(&name.as_str()) {
            continue;
        }
        if entry.path().is_dir() {
            walk(&entry.path(), &format!("{path}/"), files);
        } else if let Ok(text) = fs::read_to_string(entry.path()) {
            files.push(File { path, text });
        }
    }
}

/// A temporary folder, deleted on drop.
pub struct TemporaryFolder(PathBuf);

impl TemporaryFolder {
    pub fn new(purpose: &str) -> TemporaryFolder {
        static N_FOLDERS: AtomicU32 = AtomicU32::new(0);
        let n = N_FOLDERS.fetch_add(1, Ordering::Relaxed);
        let path = std::env::temp_dir().join(format!("faultline-{purpose}-{}-{n}", std::process::id()));
        fs::create_dir_all(&path).expect("a temporary folder can be made");
        TemporaryFolder(path)
    }

    pub fn path(&self) -> &Path {
        &self.0
    }

    /// Writes a file in the folder, creating any parent folders.
    pub fn write(&self, path: &str, text: &str) {
        let path = self.0.join(path);
        fs::create_dir_all(path.parent().expect("the path has a parent")).expect("a folder can be made");
        fs::write(path, text).expect("a file can be written");
    }
}

impl Drop for TemporaryFolder {
    fn drop(&mut self) {
        // A leftover in the system's temporary folder is harmless.
        let _ = fs::remove_dir_all(&self.0);
    }
}
