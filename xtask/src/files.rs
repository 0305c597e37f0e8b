//! File system helpers whose errors name the path.

use anyhow::{Context, Result};
use std::{collections::BTreeSet, fs, path::Path};

pub fn read(path: &Path) -> Result<Vec<u8>> {
    fs::read(path).with_context(|| format!("cannot read {}", path.display()))
}

pub fn read_to_string(path: &Path) -> Result<String> {
    fs::read_to_string(path).with_context(|| format!("cannot read {}", path.display()))
}

/// Writes a file, creating its parent directories.
pub fn write(path: &Path, contents: impl AsRef<[u8]>) -> Result<()> {
    create_parent(path)?;
    fs::write(path, contents).with_context(|| format!("cannot write {}", path.display()))
}

/// Copies a file, creating the parent directories of `to`.
pub fn copy(from: &Path, to: &Path) -> Result<()> {
    create_parent(to)?;
    fs::copy(from, to).map(drop).with_context(|| format!("cannot copy {} to {}", from.display(), to.display()))
}

/// Copies a directory recursively.
pub fn copy_dir(from: &Path, to: &Path) -> Result<()> {
    list(from)?.iter().try_for_each(|path| copy(&from.join(path), &to.join(path)))
}

pub fn remove(path: &Path) -> Result<()> {
    fs::remove_file(path).with_context(|| format!("cannot remove {}", path.display()))
}

/// Lists all files below `dir` as relative, `/`-separated paths.
pub fn list(dir: &Path) -> Result<BTreeSet<String>> {
    fn walk(dir: &Path, prefix: &str, paths: &mut BTreeSet<String>) -> Result<()> {
        for entry in fs::read_dir(dir).with_context(|| format!("cannot read {}", dir.display()))? {
            let entry = entry?;
            let path = format!("{prefix}{}", entry.file_name().to_string_lossy());
            if entry.file_type()?.is_dir() {
                walk(&entry.path(), &format!("{path}/"), paths)?;
            } else {
                paths.insert(path);
            }
        }
        Ok(())
    }
    let mut paths = BTreeSet::new();
    walk(dir, "", &mut paths)?;
    Ok(paths)
}

/// Returns the last segment of a `/`-separated path.
pub fn file_name(path: &str) -> &str {
    path.rsplit('/').next().unwrap_or(path)
}

/// Creates an empty directory, deleting any previous contents.
pub fn recreate_dir(dir: &Path) -> Result<()> {
    if dir.exists() {
        fs::remove_dir_all(dir).with_context(|| format!("cannot clear {}", dir.display()))?;
    }
    fs::create_dir_all(dir).with_context(|| format!("cannot create {}", dir.display()))
}

/// Replaces the directory `target` with `staging`. The old contents wait in `backup` and are restored on failure.
pub fn replace_dir(staging: &Path, target: &Path, backup: &Path) -> Result<()> {
    let context = || format!("cannot replace {}", target.display());
    create_parent(target)?;
    if backup.exists() {
        fs::remove_dir_all(backup).with_context(context)?;
    }
    let existed = target.exists();
    if existed {
        fs::rename(target, backup).with_context(context)?;
    }
    if let Err(error) = fs::rename(staging, target) {
        if existed {
            fs::rename(backup, target).with_context(context)?;
        }
        return Err(error).with_context(context);
    }
    if existed {
        fs::remove_dir_all(backup).with_context(context)?;
    }
    Ok(())
}

fn create_parent(path: &Path) -> Result<()> {
    let Some(parent) = path.parent() else { return Ok(()) };
    fs::create_dir_all(parent).with_context(|| format!("cannot create {}", parent.display()))
}

/// A temporary directory for tests, deleted on drop.
pub struct TempDir(pub std::path::PathBuf);

impl TempDir {
    /// Creates a directory that contains the given `(path, contents)` pairs.
    pub fn new(files: &[(&str, impl AsRef<[u8]>)]) -> TempDir {
        use std::sync::atomic::{AtomicU32, Ordering};
        static NEXT_ID: AtomicU32 = AtomicU32::new(0);
        let name = format!("faultline-xtask-{}-{}", std::process::id(), NEXT_ID.fetch_add(1, Ordering::Relaxed));
        let dir = TempDir(std::env::temp_dir().join(name));
        recreate_dir(&dir.0).expect("the directory can be created");
        for (path, contents) in files {
            write(&dir.0.join(path), contents).expect("the file can be written");
        }
        dir
    }
}

impl Drop for TempDir {
    fn drop(&mut self) {
        let _ = fs::remove_dir_all(&self.0);
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn replace_dir_cleans_up_on_success_and_rolls_back_on_failure() {
        let dir = TempDir::new(&[("staging/page", "")]);
        let [staging, target, backup] = ["staging", "nested/target", "backup"].map(|name| dir.0.join(name));
        for text in ["first", "second"] {
            write(&staging.join("page"), text).unwrap();
            replace_dir(&staging, &target, &backup).unwrap();
            assert_eq!(read_to_string(&target.join("page")).unwrap(), text);
            assert!(!staging.exists() && !backup.exists());
        }
        assert!(replace_dir(&staging, &target, &backup).is_err(), "the staging directory is missing");
        assert_eq!(read_to_string(&target.join("page")).unwrap(), "second");
    }
}
