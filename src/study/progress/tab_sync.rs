//! Reconciles one tab's progress with localStorage. It has no clock or UI, so multi-tab and quota failures can be
//! tested natively.
//!
//! Every write is a read-merge-write, so a tab never removes stored reviews. If two tabs write at once, the one that
//! was overwritten is notified, finds its reviews missing and writes again. Only "Delete all progress" removes reviews.
//! It leaves a marker, by which other tabs distinguish it from cleared site data.

use std::rc::Rc;

use super::review_log::{Progress, ProgressError};
use super::storage::{DECKS, EXAM, KeptText, PROGRESS, Status, Storage, Texts};
use crate::platform::browser::storage::StorageError;

/// Storage key for the time of the last "Delete all progress".
const FORGOTTEN_KEY: &str = "faultline.progress.forgotten";

/// The quarantined text of each document that has any.
pub type Aside = Vec<(&'static KeptText, String)>;

/// One tab's copy of the progress, and its last view of storage.
#[derive(Debug, Clone, PartialEq)]
pub struct Kept {
    pub progress: Rc<Progress>,
    pub status: Rc<Status>,
    pub aside: Rc<Aside>,
    /// The storage contents as last read. A difference means that another tab has written.
    texts: Rc<Texts>,
    forgotten: Option<String>,
}

impl Kept {
    /// Creates the state from before storage has been read.
    pub fn unread() -> Kept {
        Kept {
            progress: Rc::default(),
            status: Rc::new(Status::Unread),
            aside: Rc::default(),
            texts: Rc::default(),
            forgotten: None,
        }
    }

    /// Merges this state, storage and `added`, quarantines `corrupt`, and writes back if storage lacks anything.
    pub fn with(&self, storage: &dyn Storage, added: &Progress, damaged: &str) -> Kept {
        let mut progress = (*self.progress).clone();
        let (Ok(texts), Ok(forgotten)) = (PROGRESS.texts(storage), storage.read(FORGOTTEN_KEY)) else {
            progress.join(added);
            let status = Status::OnlyThisPage(StorageError::Blocked);
            return Kept { progress: Rc::new(progress), status: Rc::new(status), ..self.clone() };
        };
        let is_kept = self.status.is_kept();
        let has_more = *added != Progress::default() || !damaged.is_empty();
        if !has_more && is_kept && texts == *self.texts && forgotten == self.forgotten {
            return Kept { aside: Rc::new(aside(storage)), ..self.clone() };
        }
        if forgotten.is_some() && forgotten != self.forgotten {
            progress = Progress::default();
        }
        progress.join(added);
        let mut stored = Progress::default();
        let mut found = PROGRESS.take(&texts, &mut |text| match Progress::parse(text) {
            Ok((read, damaged)) => {
                stored.join(&read);
                Ok(damaged)
            }
            Err(ProgressError::TooNew(version)) => Err(version),
            Err(_) => Ok(text.to_owned()),
        });
        found.damaged += damaged;
        progress.join(&stored);
        // If storage is empty, the user may have cleared site data on purpose. Write back only after a new answer.
        let is_missing = progress != stored && (has_more || !is_kept || !texts.is_empty());
        let mut written = Ok(());
        if is_missing || found.is_untidy() {
            written = PROGRESS.keep(storage, &found, &progress.to_text());
        }
        Kept {
            progress: Rc::new(progress),
            status: Rc::new(found.status(written)),
            aside: Rc::new(aside(storage)),
            texts: Rc::new(PROGRESS.texts(storage).unwrap_or_default()),
            forgotten,
        }
    }

    /// Deletes all reviews, settings and quarantined lines. `now` distinguishes this deletion from earlier ones.
    pub fn forget(&self, storage: &dyn Storage, now: u64) -> Kept {
        for (key, _) in PROGRESS.texts(storage).unwrap_or_default() {
            let _ = storage.remove(&key);
        }
        let _ = storage.remove(&PROGRESS.aside_key());
        let _ = storage.write(FORGOTTEN_KEY, &now.to_string());
        Kept::unread().with(storage, &Progress::default(), "")
    }

    /// Serialises a backup: the progress followed by its quarantined lines.
    pub fn to_file(&self) -> String {
        let aside = self.aside.iter().find(|(of, _)| **of == PROGRESS).map_or("", |(_, text)| text);
        self.progress.to_text() + aside
    }
}

fn aside(storage: &dyn Storage) -> Aside {
    let of = |text: &'static KeptText| Some((text, storage.read(&text.aside_key()).ok()??));
    [&PROGRESS, &DECKS, &EXAM].into_iter().filter_map(of).collect()
}
