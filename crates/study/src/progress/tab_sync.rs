//! Reconciles one tab's progress with localStorage. It has no clock or UI, so multi-tab and quota failures can be
//! tested natively.
//!
//! Every write is a read-merge-write, so a tab never removes stored reviews. If two tabs write at once, the one that
//! was overwritten is notified, finds its reviews missing and writes again. Only "Delete all progress" removes reviews.
//! It leaves a marker, by which other tabs distinguish it from cleared site data.

use std::rc::Rc;

use faultline_platform::browser::storage::StorageError;

use super::review_log::{Progress, ProgressError};
use super::storage::{
    ACTIVITY, DECKS, EXAM, LoadReport, PROGRESS, Storage, StorageStatus, StoredDocument, StoredTexts,
};

/// Storage key for the time of the last "Delete all progress".
pub(super) const DELETED_AT_KEY: &str = "faultline.progress.forgotten";

/// The quarantined text of each document that has any.
pub type Quarantined = Vec<(&'static StoredDocument, String)>;

/// One tab's copy of the progress, and its last view of storage.
#[derive(Debug, Clone, PartialEq)]
pub struct TabState {
    pub progress: Rc<Progress>,
    pub status: Rc<StorageStatus>,
    pub quarantined: Rc<Quarantined>,
    /// The storage contents as last read. A difference means that another tab has written.
    texts: Rc<StoredTexts>,
    deleted_at: Option<String>,
}

impl TabState {
    /// Creates the state from before storage has been read.
    pub fn unloaded() -> TabState {
        TabState {
            progress: Rc::default(),
            status: Rc::new(StorageStatus::NotLoaded),
            quarantined: Rc::default(),
            texts: Rc::default(),
            deleted_at: None,
        }
    }

    /// Merges this state, storage and `added`, quarantines `corrupt`, and writes back if storage lacks anything.
    pub fn sync(&self, storage: &dyn Storage, added: &Progress, corrupt: &str) -> TabState {
        let mut progress = (*self.progress).clone();
        let texts = PROGRESS.read_all(storage);
        let deleted_at = storage.read(DELETED_AT_KEY);
        let (Ok(texts), Ok(deleted_at)) = (texts, deleted_at) else {
            progress.join(added);
            let status = StorageStatus::MemoryOnly(StorageError::Blocked);
            return TabState { progress: Rc::new(progress), status: Rc::new(status), ..self.clone() };
        };

        let is_persisted = self.status.is_persisted();
        let has_new = *added != Progress::default() || !corrupt.is_empty();
        let is_storage_unchanged = texts == *self.texts && deleted_at == self.deleted_at;
        if !has_new && is_persisted && is_storage_unchanged {
            return TabState { quarantined: Rc::new(read_quarantined(storage)), ..self.clone() };
        }

        let is_newly_deleted = deleted_at.is_some() && deleted_at != self.deleted_at;
        if is_newly_deleted {
            progress = Progress::default();
        }
        progress.join(added);

        let (stored, mut report) = load_progress(&texts);
        report.corrupt += corrupt;
        progress.join(&stored);

        // If storage is empty, the user may have cleared site data on purpose. Write back only after a new answer.
        let may_write_back = has_new || !is_persisted || !texts.is_empty();
        let is_storage_behind = progress != stored && may_write_back;
        let must_write = is_storage_behind || report.needs_cleanup();
        let written = if must_write { PROGRESS.save(storage, &report, &progress.to_text()) } else { Ok(()) };

        TabState {
            progress: Rc::new(progress),
            status: Rc::new(report.status(written)),
            quarantined: Rc::new(read_quarantined(storage)),
            texts: Rc::new(PROGRESS.read_all(storage).unwrap_or_default()),
            deleted_at,
        }
    }

    /// Deletes all reviews, settings and quarantined lines. `now` distinguishes this deletion from earlier ones.
    pub fn delete_all(&self, storage: &dyn Storage, now: u64) -> TabState {
        for (key, _) in PROGRESS.read_all(storage).unwrap_or_default() {
            let _ = storage.remove(&key);
        }
        let _ = storage.remove(&PROGRESS.quarantine_key());
        let _ = storage.write(DELETED_AT_KEY, &now.to_string());
        TabState::unloaded().sync(storage, &Progress::default(), "")
    }

    /// Serialises a backup: the progress followed by its quarantined lines.
    pub fn to_backup(&self) -> String {
        let quarantined =
            self.quarantined.iter().find(|(document, _)| **document == PROGRESS).map_or("", |(_, text)| text);
        self.progress.to_text() + quarantined
    }
}

fn read_quarantined(storage: &dyn Storage) -> Quarantined {
    let lookup = |document: &'static StoredDocument| Some((document, storage.read(&document.quarantine_key()).ok()??));
    [&PROGRESS, &ACTIVITY, &DECKS, &EXAM].into_iter().filter_map(lookup).collect()
}

/// Parses the stored texts, and merges them into one.
fn load_progress(texts: &StoredTexts) -> (Progress, LoadReport) {
    let mut stored = Progress::default();
    let report = PROGRESS.load(texts, &mut |text| match Progress::parse(text) {
        Ok((parsed, corrupt)) => {
            stored.join(&parsed);
            Ok(corrupt)
        }
        Err(ProgressError::TooNew(version)) => Err(version),
        Err(_) => Ok(text.to_owned()),
    });
    (stored, report)
}
