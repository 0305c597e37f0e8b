//! The storage format of a task's program, its earlier versions and its solved flag.
//!
//! ```text
//! faultline.write.back-in-time          faultline-program,2,solved
//!                                       function write(key, value) {
//!                                       …
//! faultline.write.back-in-time.before   faultline-program,1
//!                                       …
//! faultline.write.back-in-time.other.1  faultline-program,2
//!                                       …
//! ```
//!
//! Format 2 holds JavaScript, and format 1 a program that [needs a rewrite](Program::needs_rewrite). Each task has its
//! own key, so two tabs on different tasks do not overwrite each other. A value written by a newer version is left
//! untouched, and this version then uses a key ending in `.v2`.

use faultline_platform::browser::storage::StorageError;

use super::Program;
use crate::progress::storage::{PROGRAM_KEY_PREFIX, Storage};

const OTHER_INFIX: &str = ".other.";
const PREVIOUS_SUFFIX: &str = ".before";
const HEADER: &str = "faultline-program,";
const OLD_LANGUAGE_VERSION: &str = "1";
const VERSION: &str = "2";
const SOLVED: &str = "solved";

/// The saved state of one task.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct SavedProgram {
    /// `None` until the user has edited the program.
    pub program: Option<Program>,
    /// The user's program from before it was replaced, for example by the solution.
    pub previous: Option<Program>,
    /// Older programs, and those from another tab, a link or a backup. Only the user deletes them.
    pub others: Vec<Program>,
    pub is_solved: bool,
}

impl SavedProgram {
    /// Loads the state of the task with this id. It is empty if storage is blocked.
    pub fn read(storage: &dyn Storage, id: &str) -> SavedProgram {
        let key = format!("{PROGRAM_KEY_PREFIX}{id}");
        let (program, is_solved) = read(storage, &key);
        let mut saved = SavedProgram { program, is_solved, ..SavedProgram::default() };
        saved.previous = read(storage, &format!("{key}{PREVIOUS_SUFFIX}")).0;
        (1..).map_while(|n| read(storage, &other_key(&key, n)).0).for_each(|other| saved.keep(other));
        saved
    }

    /// Writes the current program last, so that it is overwritten only once its copy has been saved.
    pub(super) fn write(&self, storage: &dyn Storage, id: &str) -> Result<(), StorageError> {
        let key = format!("{PROGRAM_KEY_PREFIX}{id}");
        for (index, other) in self.others.iter().enumerate() {
            write_version(storage, &other_key(&key, index + 1), Some(other))?;
        }
        // Remove the versions that are left over from a longer list.
        let unused = (self.others.len() + 1..).map(|n| other_key(&key, n));
        for key in unused.take_while(|key| read(storage, key).0.is_some()) {
            write_version(storage, &key, None)?;
        }
        write_version(storage, &format!("{key}{PREVIOUS_SUFFIX}"), self.previous.as_ref())?;
        write(storage, &key, self.program.as_ref(), self.is_solved)
    }

    /// Adds a program to the other versions, unless it is empty or among them.
    pub(super) fn keep(&mut self, program: Program) {
        if !program.source.is_empty() && !self.others.contains(&program) {
            self.others.push(program);
        }
    }
}

/// Merges in one key and its value from a backup. A program whose place is taken becomes one of the other versions.
/// Returns whether the program was new, or `None` if this release cannot read it.
///
/// # Errors
/// Returns a `StorageError`. No stored program is lost in that case.
pub fn restore(storage: &dyn Storage, key: &str, text: &str) -> Result<Option<bool>, StorageError> {
    let Some(name) = key.strip_prefix(PROGRAM_KEY_PREFIX) else { return Ok(None) };
    if is_newer(text) {
        return Ok(None);
    }

    let name = name.strip_suffix(&format!(".v{VERSION}")).unwrap_or(name);
    let id_length = name.find(OTHER_INFIX).or(name.find(PREVIOUS_SUFFIX)).unwrap_or(name.len());
    let (id, suffix) = name.split_at(id_length);

    let (program, is_solved) = parse(text);
    let mut saved = SavedProgram::read(storage, id);
    let is_new = program.is_some_and(|program| merge(&mut saved, program, suffix));
    saved.is_solved |= is_solved;
    saved.write(storage, id)?;
    Ok(Some(is_new))
}

/// Moves everything that is saved under `former_id` to `id`. A program whose place is taken becomes one of the other
/// versions.
///
/// # Errors
/// Returns a `StorageError`. No stored program is lost in that case.
pub(super) fn migrate(storage: &dyn Storage, former_id: &str, id: &str) -> Result<(), StorageError> {
    let former = SavedProgram::read(storage, former_id);
    if former == SavedProgram::default() {
        return Ok(());
    }

    let mut saved = SavedProgram::read(storage, id);
    saved.is_solved |= former.is_solved;
    let current = former.program.map(|program| (program, ""));
    let previous = former.previous.map(|program| (program, PREVIOUS_SUFFIX));
    let others = former.others.into_iter().map(|program| (program, OTHER_INFIX));
    for (program, suffix) in current.into_iter().chain(previous).chain(others) {
        merge(&mut saved, program, suffix);
    }

    saved.write(storage, id)?;
    SavedProgram::default().write(storage, former_id)
}

/// Adds a program that was stored under a key that ends in `suffix`. Returns whether it was new.
fn merge(saved: &mut SavedProgram, program: Program, suffix: &str) -> bool {
    // An empty editor takes the incoming current program, even if that is also an earlier version here.
    if suffix.is_empty() && saved.program.is_none() {
        saved.program = Some(program);
        return true;
    }
    if saved.program.iter().chain(&saved.previous).chain(&saved.others).any(|known| *known == program) {
        return false;
    }

    if suffix == PREVIOUS_SUFFIX && saved.previous.is_none() {
        saved.previous = Some(program);
    } else {
        saved.keep(program);
    }
    true
}

fn other_key(key: &str, n: usize) -> String {
    format!("{key}{OTHER_INFIX}{n}")
}

/// Reads a program and its solved flag.
fn read(storage: &dyn Storage, key: &str) -> (Option<Program>, bool) {
    storage.read(&effective_key(storage, key)).ok().flatten().map_or((None, false), |text| parse(&text))
}

fn parse(text: &str) -> (Option<Program>, bool) {
    let (header, program) = text.split_once('\n').unwrap_or((text, ""));
    match header.strip_prefix(HEADER) {
        Some(flags) => {
            let is_solved = flags.split(',').any(|flag| flag == SOLVED);
            let needs_rewrite = !flags.starts_with(VERSION);
            ((!program.is_empty()).then(|| Program { source: program.to_owned(), needs_rewrite }), is_solved)
        }
        // A value without a header is a program in the old language.
        None => (Some(Program { source: text.to_owned(), needs_rewrite: true }), false),
    }
}

fn write(storage: &dyn Storage, key: &str, program: Option<&Program>, is_solved: bool) -> Result<(), StorageError> {
    let target_key = effective_key(storage, key);
    let flag = if is_solved { format!(",{SOLVED}") } else { String::new() };
    match (program, is_solved) {
        (None, false) => storage.remove(&target_key),
        (program, _) => {
            let Program { source, needs_rewrite } = program.cloned().unwrap_or_default();
            let version = if needs_rewrite { OLD_LANGUAGE_VERSION } else { VERSION };
            storage.write(&target_key, &format!("{HEADER}{version}{flag}\n{source}"))
        }
    }
}

/// Writes an earlier or other version, or removes it if it is `None`. Only the current one has the solved flag.
fn write_version(storage: &dyn Storage, key: &str, program: Option<&Program>) -> Result<(), StorageError> {
    let is_solved = false;
    write(storage, key, program, is_solved)
}

/// Returns whether a newer release wrote this value.
fn is_newer(text: &str) -> bool {
    let version = text.strip_prefix(HEADER).and_then(|rest| rest.split([',', '\n']).next());
    version.is_some_and(|version| version != VERSION && version != OLD_LANGUAGE_VERSION)
}

/// Returns `key`, or a versioned fallback key if a newer version has written to `key`.
fn effective_key(storage: &dyn Storage, key: &str) -> String {
    let text = storage.read(key).ok().flatten().unwrap_or_default();
    if is_newer(&text) { format!("{key}.v{VERSION}") } else { key.to_owned() }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::testing::FakeStorage;

    fn old(source: &str) -> Program {
        Program { source: source.to_owned(), needs_rewrite: true }
    }

    fn saved(program: &str, previous: Option<&str>, is_solved: bool) -> SavedProgram {
        SavedProgram {
            program: Some(Program::new(program)),
            previous: previous.map(old),
            others: Vec::new(),
            is_solved,
        }
    }

    #[test]
    fn saved_programs_round_trip() {
        let disk = FakeStorage::default();
        assert_eq!(SavedProgram::read(&disk.view(), "a"), SavedProgram::default());
        for last in
            [saved("one\n\n  two ä\n", None, false), saved("three", Some("one\n"), true), SavedProgram::default()]
        {
            last.write(&disk.view(), "a").expect("there is room");
            assert_eq!(SavedProgram::read(&disk.view(), "a"), last);
        }
        assert_eq!(disk.dump(), "", "saving the empty state removes all keys");
        let solved = SavedProgram { is_solved: true, ..SavedProgram::default() };
        solved.write(&disk.view(), "a").expect("there is room");
        assert_eq!(SavedProgram::read(&disk.view(), "a"), solved);
    }

    #[test]
    fn every_released_format_loads_whole() {
        for (text, needs_rewrite) in [
            (include_str!("../../../../tests/saved/program-1.txt"), true),
            (include_str!("../../../../tests/saved/program-2.txt"), false),
        ] {
            let (_, source) = text.split_once('\n').expect("the first line is the header");
            let program = Some(Program { source: source.to_owned(), needs_rewrite });
            let unsolved = text.replacen(",solved", "", 1);
            let disk =
                FakeStorage::with(&[("faultline.write.a", text), ("faultline.write.a.before", unsolved.as_str())]);
            let expected =
                SavedProgram { program: program.clone(), previous: program, others: Vec::new(), is_solved: true };
            assert_eq!(SavedProgram::read(&disk.view(), "a"), expected);
        }
    }

    #[test]
    fn released_format_is_read_and_newer_versions_are_untouched() {
        let disk = FakeStorage::with(&[("faultline.write.a", "faultline-program,1,solved\nfunction read(key) { }\n")]);
        let expected = SavedProgram {
            program: Some(old("function read(key) { }\n")),
            previous: None,
            others: Vec::new(),
            is_solved: true,
        };
        assert_eq!(SavedProgram::read(&disk.view(), "a"), expected);
        saved("mine", None, true).write(&disk.view(), "a").expect("there is room");
        assert!(disk.dump().contains("faultline-program,2,solved\nmine"), "{}", disk.dump());
        let newer = FakeStorage::with(&[("faultline.write.a", "faultline-program,3,zipped\n###")]);
        assert_eq!(SavedProgram::read(&newer.view(), "a"), SavedProgram::default());
        saved("mine", None, false).write(&newer.view(), "a").expect("there is room");
        assert_eq!(SavedProgram::read(&newer.view(), "a"), saved("mine", None, false));
        assert!(newer.dump().contains("faultline-program,3,zipped\n###"), "{}", newer.dump());
        let headerless = FakeStorage::with(&[("faultline.write.a", "function read(key) {\n}")]);
        assert_eq!(SavedProgram::read(&headerless.view(), "a").program, Some(old("function read(key) {\n}")));
    }

    #[test]
    fn migrating_moves_every_version_and_overwrites_nothing() {
        let disk = FakeStorage::with(&[
            ("faultline.write.a.1f", "faultline-program,1,solved\ncurrent"),
            ("faultline.write.a.1f.before", "faultline-program,1\nprevious"),
            ("faultline.write.a.1f.other.1", "faultline-program,2\nother"),
            ("faultline.write.a.2e", "faultline-program,2\nhere"),
        ]);
        assert_eq!(migrate(&disk.view(), "a.1f", "a.2e"), Ok(()));

        let others = vec![old("current"), Program::new("other")];
        let expected = SavedProgram { others, ..saved("here", Some("previous"), true) };
        assert_eq!(SavedProgram::read(&disk.view(), "a.2e"), expected);
        assert!(!disk.dump().contains("a.1f"), "{}", disk.dump());
    }

    #[test]
    fn blocked_storage_is_tolerated() {
        let disk = FakeStorage { is_blocked: true, ..FakeStorage::default() };
        saved("mine", None, true).write(&disk.view(), "a").expect("there is room");
        assert_eq!(SavedProgram::read(&disk.view(), "a"), SavedProgram::default());
    }

    #[test]
    fn restoring_fills_empty_places_and_overwrites_nothing() {
        let disk = FakeStorage::with(&[("faultline.write.a.1f", "faultline-program,2\nhere")]);
        for (suffix, text, is_new) in [
            ("", "faultline-program,2,solved\nthere", Some(true)),
            ("", "faultline-program,2\nthere", Some(false)),
            (".before.v2", "faultline-program,1\nolder", Some(true)),
            (".other.1", "faultline-program,2\nhere", Some(false)),
            ("", "faultline-program,3\n###", None),
        ] {
            assert_eq!(restore(&disk.view(), &format!("faultline.write.a.1f{suffix}"), text), Ok(is_new), "{text}");
        }
        let expected = SavedProgram { others: vec![Program::new("there")], ..saved("here", Some("older"), true) };
        assert_eq!(SavedProgram::read(&disk.view(), "a.1f"), expected);
    }
}
