//! The progress as one tab knows it, and how it is made equal to what the browser keeps. No clock and no component: a
//! month with two tabs and a full storage is a test.
//!
//! A tab never writes less than is there. It reads first, joins, and writes what is more; where two tabs wrote at once,
//! the one that is told of the other's text misses its own answers there and writes again. Only forgetting takes
//! answers away: it leaves a mark, by which the other tabs tell it from a browser that cleared its data.

use std::rc::Rc;

use super::review_log::{Progress, ProgressError};
use super::storage::{DECKS, EXAM, KeptText, PROGRESS, Status, Storage, Texts};
use crate::platform::browser::storage::StorageError;

/// When everything was forgotten last.
const FORGOTTEN_KEY: &str = "faultline.progress.forgotten";

/// What could not be read and nobody has dealt with yet, and of what.
pub type Aside = Vec<(&'static KeptText, String)>;

/// What a tab knows.
#[derive(Debug, Clone, PartialEq)]
pub struct Kept {
    pub progress: Rc<Progress>,
    pub status: Rc<Status>,
    pub aside: Rc<Aside>,
    /// What the storage held when it was last looked at: other texts are another tab's.
    texts: Rc<Texts>,
    forgotten: Option<String>,
}

impl Kept {
    /// Before the storage has been read.
    pub fn unread() -> Kept {
        Kept {
            progress: Rc::default(),
            status: Rc::new(Status::Unread),
            aside: Rc::default(),
            texts: Rc::default(),
            forgotten: None,
        }
    }

    /// With what the storage holds, and with more reviews and lines that could not be read.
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
        // Where everything is gone, somebody may have cleared the browser's data: it comes back with an answer only.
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

    /// Without a review, a pace, or a text that could not be read. `now` tells this time from others.
    pub fn forget(&self, storage: &dyn Storage, now: u64) -> Kept {
        for (key, _) in PROGRESS.texts(storage).unwrap_or_default() {
            let _ = storage.remove(&key);
        }
        let _ = storage.remove(&PROGRESS.aside_key());
        let _ = storage.write(FORGOTTEN_KEY, &now.to_string());
        Kept::unread().with(storage, &Progress::default(), "")
    }

    /// Everything as a file: the progress, and what was set aside of it.
    pub fn to_file(&self) -> String {
        let aside = self.aside.iter().find(|(of, _)| **of == PROGRESS).map_or("", |(_, text)| text);
        self.progress.to_text() + aside
    }
}

fn aside(storage: &dyn Storage) -> Aside {
    let of = |text: &'static KeptText| Some((text, storage.read(&text.aside_key()).ok()??));
    [&PROGRESS, &DECKS, &EXAM].into_iter().filter_map(of).collect()
}
