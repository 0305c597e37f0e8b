//! One tab's copy of the progress.
//!
//! If two tabs write at once, the one that was overwritten is notified, finds its reviews missing and writes again. Only
//! "Delete all progress" removes reviews. It leaves a marker, by which other tabs distinguish it from cleared site data.

use std::rc::Rc;

use super::review_log::{Progress, ProgressError};
use super::storage::{ACTIVITY, DECKS, EXAM, PROGRESS, Storage, StoredDocument};
use super::synced::{Synced, SyncedDocument, Trigger};

/// Storage key for the time of the last "Delete all progress".
pub(super) const DELETED_AT_KEY: &str = "faultline.progress.forgotten";

/// The quarantined text of each document that has any.
pub type Quarantined = Vec<(&'static StoredDocument, String)>;

impl SyncedDocument for Progress {
    const KEYS: &'static StoredDocument = &PROGRESS;
    const IS_CRDT: bool = true;

    fn read(&mut self, text: &str) -> Result<String, u32> {
        match Progress::parse(text) {
            Ok((parsed, corrupt)) => {
                self.join(&parsed);
                Ok(corrupt)
            }
            Err(ProgressError::TooNew(version)) => Err(version),
            Err(_) => Ok(text.to_owned()),
        }
    }

    fn write(&self) -> String {
        self.to_text()
    }

    fn reconcile(own: &Synced<Self>, stored: Option<Self>) -> Self {
        let mut merged = stored.unwrap_or_default();
        merged.join(&own.value);
        merged
    }
}

/// One tab's copy of the progress, and its last view of the quarantine.
#[derive(Debug, Clone, Default, PartialEq)]
pub struct TabState {
    pub progress: Synced<Progress>,
    pub quarantined: Rc<Quarantined>,
    deleted_at: Option<String>,
}

impl TabState {
    /// Adopts what other tabs have stored.
    pub fn refresh(&mut self, storage: &dyn Storage) {
        self.follow_deletion(storage);
        self.progress.refresh(storage);
        self.quarantined = Rc::new(read_quarantined(storage));
    }

    /// Merges in reviews and settings, and saves them.
    pub fn add(&mut self, storage: &dyn Storage, trigger: Trigger, added: &Progress) {
        self.follow_deletion(storage);
        self.progress.sync(storage, trigger, |progress| progress.join(added));
        self.quarantined = Rc::new(read_quarantined(storage));
    }

    /// Drops this tab's copy if all progress has been deleted since it last looked.
    fn follow_deletion(&mut self, storage: &dyn Storage) {
        let Ok(deleted_at) = storage.read(DELETED_AT_KEY) else { return };
        if deleted_at.is_some() && deleted_at != self.deleted_at {
            self.progress = Synced::default();
        }
        self.deleted_at = deleted_at;
    }

    /// Deletes all reviews, settings and quarantined lines. `now` distinguishes this deletion from earlier ones.
    pub fn delete_all(&mut self, storage: &dyn Storage, now: u64) {
        PROGRESS.delete(storage);
        let _ = storage.write(DELETED_AT_KEY, &now.to_string());
        *self = TabState::default();
        self.refresh(storage);
    }

    /// Serialises a backup: the progress followed by its quarantined lines.
    pub fn to_backup(&self) -> String {
        let quarantined =
            self.quarantined.iter().find(|(document, _)| **document == PROGRESS).map_or("", |(_, text)| text);
        self.progress.value.to_text() + quarantined
    }
}

fn read_quarantined(storage: &dyn Storage) -> Quarantined {
    let lookup = |document: &'static StoredDocument| Some((document, storage.read(&document.quarantine_key()).ok()??));
    [&PROGRESS, &ACTIVITY, &DECKS, &EXAM].into_iter().filter_map(lookup).collect()
}
