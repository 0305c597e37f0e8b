//! The backup file: the student's progress, followed by their decks, programs, exams, stories and courses in the format of `lines`.
//!
//! Restoring only adds. Attempts at exams are merged. Where anything else differs, both versions are kept.

mod lines;

use faultline_platform::browser::storage::StorageError;
use wasm_bindgen::JsValue;

pub use self::lines::{Work, split};
use super::decks::{self, DeckCollection};
use super::exam::{AttemptTab, Attempts, ImportOutcome, Imported};
use super::own::drafts::{self, DraftStorage, Kind};
use super::programs;
use super::progress::ProgressHandle;
use super::progress::storage::{DECKS, EXAM, PROGRAM_KEY_PREFIX, Storage};

/// The outcome of [`restore`]. The numbers count what was new.
#[derive(Debug, Default, PartialEq, Eq)]
pub struct Restored {
    pub n_decks: usize,
    pub n_programs: usize,
    pub n_stories: usize,
    pub n_courses: usize,
    /// The attempts at exams that were new, or had new answers.
    pub attempts: Vec<Imported>,
    /// Whether anything was damaged, or written by a newer release.
    pub has_unreadable: bool,
    /// Whether storage refused anything.
    pub has_unsaved: bool,
}

/// Downloads a backup of everything.
///
/// # Errors
/// Fails if the browser cannot create the file.
pub fn download(progress: &ProgressHandle) -> Result<(), JsValue> {
    progress.back_up(&work_lines(&DraftStorage, DraftStorage::keys(), decks::unsaved_text()))
}

/// Returns the lines of a backup for the decks, the exams, and the programs, stories and courses among `keys`.
pub fn work_lines(storage: &dyn Storage, keys: Vec<String>, unsaved_decks: Option<String>) -> String {
    let mut texts = match unsaved_decks {
        Some(text) => vec![(DECKS.key.to_owned(), text)],
        None => DECKS.read_all(storage).unwrap_or_default(),
    };
    texts.extend(EXAM.read_all(storage).unwrap_or_default());
    let own =
        keys.into_iter().filter(|key| [PROGRAM_KEY_PREFIX, drafts::KEY_PREFIX].iter().any(|it| key.starts_with(it)));
    texts.extend(own.filter_map(|key| storage.read(&key).ok()?.map(|text| (key, text))));
    lines::to_lines(&texts)
}

/// Adds a backup's work to those stored. `add_decks` saves decks and returns how many were new.
pub fn restore(
    storage: &dyn Storage,
    work: &Work,
    add_decks: &mut dyn FnMut(DeckCollection) -> Result<usize, StorageError>,
) -> Restored {
    let mut restored = Restored { has_unreadable: work.is_damaged, ..Restored::default() };
    for (key, text) in &work.texts {
        if key.starts_with(DECKS.key) {
            restore_decks(text, add_decks, &mut restored);
        } else if key.starts_with(EXAM.key) {
            restore_exams(storage, text, &mut restored);
        } else if key.starts_with(drafts::KEY_PREFIX) {
            restore_draft(storage, key, text, &mut restored);
        } else {
            restore_program(storage, key, text, &mut restored);
        }
    }
    restored
}

fn restore_decks(
    text: &str,
    add_decks: &mut dyn FnMut(DeckCollection) -> Result<usize, StorageError>,
    restored: &mut Restored,
) {
    let Ok((decks, corrupt)) = DeckCollection::parse(text) else {
        restored.has_unreadable = true;
        return;
    };
    restored.has_unreadable |= !corrupt.is_empty();

    match add_decks(decks) {
        Ok(n_added) => restored.n_decks += n_added,
        Err(_) => restored.has_unsaved = true,
    }
}

fn restore_exams(storage: &dyn Storage, text: &str, restored: &mut Restored) {
    let Ok((attempts, corrupt)) = Attempts::parse(text) else {
        restored.has_unreadable = true;
        return;
    };
    restored.has_unreadable |= !corrupt.is_empty();

    let mut tab = AttemptTab::default();
    let imported = tab.import(storage, &attempts);
    if tab.is_unsaved() {
        restored.has_unsaved = true;
        return;
    }

    let is_added = |it: &Imported| matches!(it.outcome, ImportOutcome::Added | ImportOutcome::AddedBeside);
    restored.attempts.extend(imported.into_iter().filter(|it| is_added(it) || it.n_answers > 0));
}

fn restore_draft(storage: &dyn Storage, key: &str, text: &str, restored: &mut Restored) {
    match drafts::restore(storage, key, text) {
        Some((Kind::Story, Ok(is_new))) => restored.n_stories += usize::from(is_new),
        Some((Kind::Course, Ok(is_new))) => restored.n_courses += usize::from(is_new),
        Some((_, Err(_))) => restored.has_unsaved = true,
        None => restored.has_unreadable = true,
    }
}

fn restore_program(storage: &dyn Storage, key: &str, text: &str, restored: &mut Restored) {
    match programs::restore(storage, key, text) {
        Ok(Some(is_new)) => restored.n_programs += usize::from(is_new),
        Ok(None) => restored.has_unreadable = true,
        Err(_) => restored.has_unsaved = true,
    }
}

#[cfg(test)]
mod tests {
    use faultline_platform::file_import::delimited::normalise_backup;

    use super::*;
    use crate::testing::FakeStorage;

    const RELEASED: &str = include_str!("../../../../tests/saved/backup-2-with-work.csv");
    /// The stored texts from which that backup was made.
    const STORED: [(&str, &str); 4] = [
        ("faultline.decks", include_str!("../../../../tests/saved/decks-1.txt")),
        ("faultline.exam", include_str!("../../../../tests/saved/exam-1-handed-in.txt")),
        ("faultline.write.tell-the-others", include_str!("../../../../tests/saved/program-1.txt")),
        ("faultline.write.wait-for-two", include_str!("../../../../tests/saved/program-2.txt")),
    ];

    fn import(disk: &FakeStorage, decks: &mut DeckCollection, file: &str) -> Restored {
        let (_, work) = split(&normalise_backup(file.to_owned()).expect("no time is rounded"));
        restore(&disk.view(), &work, &mut |added| Ok(decks.add_missing(&added)))
    }

    #[test]
    fn a_backup_holds_decks_programs_and_the_exam() {
        let disk = FakeStorage::with(&[&STORED[..], &[("faultline.theme", "dark")]].concat());
        let keys = disk.texts.borrow().keys().cloned().collect();
        let progress = include_str!("../../../../tests/saved/backup-2.csv");
        assert_eq!(progress.to_owned() + &work_lines(&disk.view(), keys, None), RELEASED);
        assert_eq!(split(RELEASED).0, progress);
    }

    #[test]
    fn a_released_backup_restores_everything_once() {
        let (disk, mut decks) = (FakeStorage::default(), DeckCollection::default());
        let attempts = vec![Imported { title: String::new(), outcome: ImportOutcome::Added, n_answers: 8 }];
        let expected = Restored { n_decks: 3, n_programs: 2, attempts, ..Restored::default() };
        assert_eq!(import(&disk, &mut decks, RELEASED), expected);
        assert_eq!(import(&disk, &mut decks, RELEASED), Restored::default());
        let exam = Attempts::parse(STORED[1].1).unwrap().0.to_text();
        assert_eq!(disk.dump(), FakeStorage::with(&[(STORED[1].0, &exam), STORED[2], STORED[3]]).dump());
        assert_eq!(DeckCollection::parse(STORED[0].1), Ok((decks, String::new())));
    }

    #[test]
    fn importing_leaves_existing_work_in_place() {
        let own = [
            ("faultline.exam", include_str!("../../../../tests/saved/exam-1.txt")),
            ("faultline.write.wait-for-two", "faultline-program,2,solved\nmine"),
        ];
        let disk = FakeStorage::with(&own);
        import(&disk, &mut DeckCollection::default(), RELEASED);
        let attempts = AttemptTab::load(&disk.view()).attempts().clone();
        let both = [own[0].1, STORED[1].1].map(|text| Attempts::parse(text).unwrap().0);
        assert!(attempts.iter().eq(both.iter().flat_map(Attempts::iter)));

        let texts = disk.texts.borrow();
        assert_eq!(texts[own[1].0], own[1].1);
        assert_eq!(texts["faultline.write.wait-for-two.other.1"], STORED[3].1.replacen(",solved", "", 1));
    }

    #[test]
    fn homework_that_was_continued_on_another_device_has_all_its_answers_in_either_order() {
        let monday = include_str!("../../../../tests/samples/backup-monday.csv");
        let tuesday = include_str!("../../../../tests/samples/backup-tuesday.csv");
        for (files, n_new) in [([monday, tuesday], [1, 2]), ([tuesday, monday], [3, 0])] {
            let disk = FakeStorage::default();
            let restored = files.map(|file| import(&disk, &mut DeckCollection::default(), file));
            assert_eq!(restored.map(|it| it.attempts.iter().map(|it| it.n_answers).sum::<usize>()), n_new);

            let attempts = AttemptTab::load(&disk.view()).attempts().clone();
            assert_eq!(attempts.iter().map(|attempt| attempt.n_answered()).collect::<Vec<_>>(), [3]);
        }
    }

    #[test]
    fn older_backups_and_full_storage_change_nothing() {
        let (disk, mut decks) = (FakeStorage::default(), DeckCollection::default());
        for file in [
            include_str!("../../../../tests/saved/progress-1.csv"),
            include_str!("../../../../tests/saved/backup-2.csv"),
        ] {
            assert_eq!((split(file).0.as_str(), import(&disk, &mut decks, file)), (file, Restored::default()));
        }
        disk.bytes_max.replace(Some(0));
        assert!(import(&disk, &mut decks, RELEASED).has_unsaved);
        assert_eq!(disk.dump(), "");
    }
}
