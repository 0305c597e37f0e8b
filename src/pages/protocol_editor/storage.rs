//! Persists each task's program, its previous version and its solved flag in localStorage.
//!
//! ```text
//! faultline.write.back-in-time          faultline-program,2,solved
//!                                       function write(key, value) {
//!                                       …
//! faultline.write.back-in-time.before   faultline-program,1
//!                                       …
//! ```
//!
//! Format 2 holds JavaScript, and format 1 the legacy language. Each task has its own key, so two tabs on different
//! tasks do not overwrite each other. A value written by a newer version is left untouched, and this version then uses
//! a key ending in `.v2`.

use faultline_script::challenges::CHALLENGES;
use faultline_script::program::{Language, Program};

use super::params::Task;
use crate::platform::browser::IS_BROWSER;
use crate::platform::embed;
use crate::study::progress::storage::{LocalStorage, Storage};

const KEY_PREFIX: &str = "faultline.write.";
const PREVIOUS_SUFFIX: &str = ".before";
const HEADER: &str = "faultline-program,";
const LEGACY_VERSION: &str = "1";
const VERSION: &str = "2";
const SOLVED: &str = "solved";

/// The saved state of one task.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct SavedProgram {
    /// `None` until the user has edited the program.
    pub program: Option<Program>,
    /// The user's program from before it was replaced, for example by the solution.
    pub previous: Option<Program>,
    pub is_solved: bool,
}

impl SavedProgram {
    /// Loads a task's saved state. It is empty during prerendering and in embeds without storage.
    pub fn load(task: &Task) -> SavedProgram {
        if IS_BROWSER && !embed::is_storage_disabled() {
            SavedProgram::read(&LocalStorage, &task.id())
        } else {
            SavedProgram::default()
        }
    }

    /// Saves the state. If that fails, the URL still holds the program.
    pub fn save(&self, task: &Task) {
        if !embed::is_storage_disabled() {
            self.write(&LocalStorage, &task.id());
        }
    }

    /// Returns whether the user has work on this task that is not `program`.
    pub fn has_other_work(&self, task: &Task, program: &Program) -> bool {
        let current = self.program.as_ref().filter(|current| !task.is_starter(current));
        current.or(self.previous.as_ref()).is_some_and(|own| own != program)
    }

    fn read(storage: &dyn Storage, id: &str) -> SavedProgram {
        let key = format!("{KEY_PREFIX}{id}");
        let (program, is_solved) = read(storage, &key);
        SavedProgram { program, previous: read(storage, &format!("{key}{PREVIOUS_SUFFIX}")).0, is_solved }
    }

    fn write(&self, storage: &dyn Storage, id: &str) {
        let key = format!("{KEY_PREFIX}{id}");
        write(storage, &key, self.program.as_ref(), self.is_solved);
        write(storage, &format!("{key}{PREVIOUS_SUFFIX}"), self.previous.as_ref(), false);
    }
}

/// Loads the saved state of every challenge, in order.
pub fn load_all() -> Vec<SavedProgram> {
    CHALLENGES.iter().map(|challenge| SavedProgram::load(&Task::new(challenge))).collect()
}

/// Reads a program and its solved flag.
fn read(storage: &dyn Storage, key: &str) -> (Option<Program>, bool) {
    let Ok(Some(text)) = storage.read(&effective_key(storage, key)) else { return (None, false) };
    let (header, program) = text.split_once('\n').unwrap_or((&text, ""));
    match header.strip_prefix(HEADER) {
        Some(flags) => {
            let is_solved = flags.split(',').any(|flag| flag == SOLVED);
            let language = if flags.starts_with(VERSION) { Language::JavaScript } else { Language::Legacy };
            ((!program.is_empty()).then(|| Program { language, source: program.to_owned() }), is_solved)
        }
        // A value without a header is treated as a program.
        None => (Some(Program::legacy(text)), false),
    }
}

fn write(storage: &dyn Storage, key: &str, program: Option<&Program>, is_solved: bool) {
    let target_key = effective_key(storage, key);
    let flag = if is_solved { format!(",{SOLVED}") } else { String::new() };
    // If saving fails, the program remains in the page and its URL.
    let _ = match (program, is_solved) {
        (None, false) => storage.remove(&target_key),
        (program, _) => {
            let Program { language, source } = program.cloned().unwrap_or_default();
            let version = if language == Language::Legacy { LEGACY_VERSION } else { VERSION };
            storage.write(&target_key, &format!("{HEADER}{version}{flag}\n{source}"))
        }
    };
}

/// Returns `key`, or a versioned fallback key if a newer version has written to `key`.
fn effective_key(storage: &dyn Storage, key: &str) -> String {
    let text = storage.read(key).ok().flatten().unwrap_or_default();
    let version = text.strip_prefix(HEADER).and_then(|rest| rest.split([',', '\n']).next());
    if version.is_some_and(|version| version != VERSION && version != LEGACY_VERSION) {
        format!("{key}.v{VERSION}")
    } else {
        key.to_owned()
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::study::progress::fault_tests::FakeStorage;

    fn saved(program: &str, previous: Option<&str>, is_solved: bool) -> SavedProgram {
        SavedProgram { program: Some(Program::javascript(program)), previous: previous.map(Program::legacy), is_solved }
    }

    #[test]
    fn saved_programs_round_trip() {
        let disk = FakeStorage::default();
        assert_eq!(SavedProgram::read(&disk.view(), "a"), SavedProgram::default());
        for last in
            [saved("one\n\n  two ä\n", None, false), saved("three", Some("one\n"), true), SavedProgram::default()]
        {
            last.write(&disk.view(), "a");
            assert_eq!(SavedProgram::read(&disk.view(), "a"), last);
        }
        assert_eq!(disk.dump(), "", "saving the empty state removes all keys");
        let solved = SavedProgram { is_solved: true, ..SavedProgram::default() };
        solved.write(&disk.view(), "a");
        assert_eq!(SavedProgram::read(&disk.view(), "a"), solved);
    }

    #[test]
    fn every_released_format_loads_whole() {
        for (text, language) in [
            (include_str!("../../../tests/saved/program-1.txt"), Language::Legacy),
            (include_str!("../../../tests/saved/program-2.txt"), Language::JavaScript),
        ] {
            let (_, source) = text.split_once('\n').expect("the first line is the header");
            let program = Some(Program { language, source: source.to_owned() });
            let unsolved = text.replacen(",solved", "", 1);
            let disk =
                FakeStorage::with(&[("faultline.write.a", text), ("faultline.write.a.before", unsolved.as_str())]);
            let expected = SavedProgram { program: program.clone(), previous: program, is_solved: true };
            assert_eq!(SavedProgram::read(&disk.view(), "a"), expected);
        }
    }

    #[test]
    fn released_format_is_read_and_newer_versions_are_untouched() {
        let old = FakeStorage::with(&[("faultline.write.a", "faultline-program,1,solved\nfunction read(key) { }\n")]);
        let legacy = SavedProgram {
            program: Some(Program::legacy("function read(key) { }\n")),
            previous: None,
            is_solved: true,
        };
        assert_eq!(SavedProgram::read(&old.view(), "a"), legacy);
        saved("mine", None, true).write(&old.view(), "a");
        assert!(old.dump().contains("faultline-program,2,solved\nmine"), "{}", old.dump());
        let newer = FakeStorage::with(&[("faultline.write.a", "faultline-program,3,zipped\n###")]);
        assert_eq!(SavedProgram::read(&newer.view(), "a"), SavedProgram::default());
        saved("mine", None, false).write(&newer.view(), "a");
        assert_eq!(SavedProgram::read(&newer.view(), "a"), saved("mine", None, false));
        assert!(newer.dump().contains("faultline-program,3,zipped\n###"), "{}", newer.dump());
        let headerless = FakeStorage::with(&[("faultline.write.a", "function read(key) {\n}")]);
        assert_eq!(
            SavedProgram::read(&headerless.view(), "a").program,
            Some(Program::legacy("function read(key) {\n}"))
        );
    }

    #[test]
    fn blocked_storage_is_tolerated() {
        let disk = FakeStorage { is_blocked: true, ..FakeStorage::default() };
        saved("mine", None, true).write(&disk.view(), "a");
        assert_eq!(SavedProgram::read(&disk.view(), "a"), SavedProgram::default());
    }
}
