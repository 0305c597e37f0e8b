//! Persists each task's program, its previous version and its solved flag in localStorage.
//!
//! ```text
//! faultline.write.back-in-time          faultline-program,1,solved
//!                                       function write(key, value) {
//!                                       …
//! faultline.write.back-in-time.before   faultline-program,1
//!                                       …
//! ```
//!
//! Each task has its own key, so two tabs on different tasks do not overwrite each other. A value written by a newer
//! version is left untouched, and this version then uses a key ending in `.v1`.

use faultline_script::challenges::LADDER;

use super::params::Task;
use crate::platform::browser::IS_LIVE;
use crate::platform::embed;
use crate::study::progress::storage::{Browser, Storage};

const KEY: &str = "faultline.write.";
const BEFORE: &str = ".before";
const HEAD: &str = "faultline-program,";
const VERSION: &str = "1";
const SOLVED: &str = "solved";

/// The saved state of one task.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct Kept {
    /// `None` until the user has edited the program.
    pub program: Option<String>,
    /// The user's program from before it was replaced, for example by the solution.
    pub before: Option<String>,
    pub is_solved: bool,
}

impl Kept {
    /// Loads a task's saved state. It is empty during prerendering and in embeds without storage.
    pub fn of(task: &Task) -> Kept {
        if IS_LIVE && !embed::keeps_nothing() { Kept::read(&Browser, &task.id()) } else { Kept::default() }
    }

    /// Saves the state. If that fails, the URL still holds the program.
    pub fn keep(&self, task: &Task) {
        if !embed::keeps_nothing() {
            self.write(&Browser, &task.id());
        }
    }

    fn read(storage: &dyn Storage, id: &str) -> Kept {
        let key = format!("{KEY}{id}");
        let (program, is_solved) = read(storage, &key);
        Kept { program, before: read(storage, &format!("{key}{BEFORE}")).0, is_solved }
    }

    fn write(&self, storage: &dyn Storage, id: &str) {
        let key = format!("{KEY}{id}");
        write(storage, &key, self.program.as_deref(), self.is_solved);
        write(storage, &format!("{key}{BEFORE}"), self.before.as_deref(), false);
    }
}

/// Loads the saved state of every challenge, in order.
pub fn standings() -> Vec<Kept> {
    LADDER.iter().map(|challenge| Kept::of(&Task::of(challenge))).collect()
}

/// Reads a program and its solved flag.
fn read(storage: &dyn Storage, key: &str) -> (Option<String>, bool) {
    let Ok(Some(text)) = storage.read(&place(storage, key)) else { return (None, false) };
    let (head, program) = text.split_once('\n').unwrap_or((&text, ""));
    match head.strip_prefix(HEAD) {
        Some(marks) => {
            let is_solved = marks.split(',').any(|mark| mark == SOLVED);
            (Some(program.to_owned()).filter(|program| !program.is_empty()), is_solved)
        }
        // A value without a header is treated as a program.
        None => (Some(text), false),
    }
}

fn write(storage: &dyn Storage, key: &str, program: Option<&str>, is_solved: bool) {
    let place = place(storage, key);
    let mark = if is_solved { format!(",{SOLVED}") } else { String::new() };
    // If saving fails, the program remains in the page and its URL.
    let _ = match (program, is_solved) {
        (None, false) => storage.remove(&place),
        (program, _) => storage.write(&place, &format!("{HEAD}{VERSION}{mark}\n{}", program.unwrap_or_default())),
    };
}

/// Returns `key`, or a versioned fallback key if a newer version has written to `key`.
fn place(storage: &dyn Storage, key: &str) -> String {
    let text = storage.read(key).ok().flatten().unwrap_or_default();
    let version = text.strip_prefix(HEAD).and_then(|rest| rest.split([',', '\n']).next());
    if version.is_some_and(|version| version != VERSION) { format!("{key}.v{VERSION}") } else { key.to_owned() }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::study::progress::fault_tests::Disk;

    fn kept(program: &str, before: Option<&str>, is_solved: bool) -> Kept {
        Kept { program: Some(program.to_owned()), before: before.map(str::to_owned), is_solved }
    }

    #[test]
    fn a_program_comes_back_as_it_was() {
        let disk = Disk::default();
        assert_eq!(Kept::read(&disk.view(), "a"), Kept::default());
        for last in [kept("one\n\n  two ä\n", None, false), kept("three", Some("one\n"), true), Kept::default()] {
            last.write(&disk.view(), "a");
            assert_eq!(Kept::read(&disk.view(), "a"), last);
        }
        assert_eq!(disk.shown(), "", "nothing is left of what was taken back");
        let solved = Kept { is_solved: true, ..Kept::default() };
        solved.write(&disk.view(), "a");
        assert_eq!(Kept::read(&disk.view(), "a"), solved);
    }

    #[test]
    fn what_was_released_is_read_and_what_a_later_version_wrote_is_left_alone() {
        let old = Disk::with(&[("faultline.write.a", "faultline-program,1,solved\nfunction read(key) { }\n")]);
        assert_eq!(Kept::read(&old.view(), "a"), kept("function read(key) { }\n", None, true));
        let later = Disk::with(&[("faultline.write.a", "faultline-program,2,zipped\n###")]);
        assert_eq!(Kept::read(&later.view(), "a"), Kept::default());
        kept("mine", None, false).write(&later.view(), "a");
        assert_eq!(Kept::read(&later.view(), "a"), kept("mine", None, false));
        assert!(later.shown().contains("faultline-program,2,zipped\n###"), "{}", later.shown());
        let damaged = Disk::with(&[("faultline.write.a", "function read(key) {\n}")]);
        assert_eq!(Kept::read(&damaged.view(), "a").program.as_deref(), Some("function read(key) {\n}"));
    }

    #[test]
    fn a_blocked_storage_is_no_trouble() {
        let disk = Disk { is_blocked: true, ..Disk::default() };
        kept("mine", None, true).write(&disk.view(), "a");
        assert_eq!(Kept::read(&disk.view(), "a"), Kept::default());
    }
}
