//! Versioned documents in localStorage, with quarantine for corrupt data.
//!
//! Reviews, user decks and the exam in progress are each stored as one line-based text, under keys like these:
//!
//! ```text
//! faultline.progress          the document
//! faultline.progress.v2       fallback for new data while the main key holds a newer format version
//! faultline.progress.aside    quarantine: unreadable lines, until the student deals with them
//! faultline.progress.damaged  a whole text that an earlier release quarantined for one bad line; also .2 to .9
//! ```
//!
//! The same rules apply to all three:
//!
//! - A text is overwritten only after everything in it has been parsed or quarantined.
//! - While there is quarantined data, every page that asks cards shows a notice, until the student has viewed, saved or
//!   discarded it.
//! - A text written by a newer version is never modified. New data goes to the fallback key.

use crate::platform::browser::storage::{self, StorageError};

/// A key-value store of strings: localStorage, or a fake in tests.
pub trait Storage {
    /// Reads the value of a key.
    ///
    /// # Errors
    /// [`StorageError::Blocked`]
    fn read(&self, key: &str) -> Result<Option<String>, StorageError>;

    /// Writes the value of a key.
    ///
    /// # Errors
    /// [`StorageError`]
    fn write(&self, key: &str, text: &str) -> Result<(), StorageError>;

    /// Removes a key.
    ///
    /// # Errors
    /// [`StorageError::Blocked`]
    fn remove(&self, key: &str) -> Result<(), StorageError>;
}

/// The browser's localStorage.
pub struct Browser;

impl Storage for Browser {
    fn read(&self, key: &str) -> Result<Option<String>, StorageError> {
        storage::read(key)
    }

    fn write(&self, key: &str, text: &str) -> Result<(), StorageError> {
        storage::write(key, text)
    }

    fn remove(&self, key: &str) -> Result<(), StorageError> {
        storage::remove(key)
    }
}

/// The persistence state of a document.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Status {
    /// Storage has not been read yet.
    Unread,
    /// Everything is saved.
    Kept,
    /// Storage is blocked or full, so new data is lost when the page closes.
    OnlyThisPage(StorageError),
    /// The main key holds this newer format version. New data is saved under the fallback key.
    Beside(u32),
}

/// The storage keys of one document.
#[derive(Debug, PartialEq, Eq)]
pub struct KeptText {
    pub key: &'static str,
    /// Key used while the main key holds a newer format. It includes the format version, so each version finds its own
    /// data.
    pub beside: &'static str,
}

/// The review log.
pub const PROGRESS: KeptText = KeptText { key: "faultline.progress", beside: "faultline.progress.v2" };
/// The user's decks.
pub const DECKS: KeptText = KeptText { key: "faultline.decks", beside: "faultline.decks.v1" };
/// The exam in progress.
pub const EXAM: KeptText = KeptText { key: "faultline.exam", beside: "faultline.exam.v1" };

/// All stored texts of one document, as (key, text).
pub type Texts = Vec<(String, String)>;

/// Problems found while loading a document.
#[derive(Debug, Default)]
pub struct Found {
    /// Set if the main key holds a newer format version, which must not be overwritten.
    pub later: Option<u32>,
    /// The text that could not be parsed.
    pub damaged: String,
    /// Keys to remove once their contents have been merged and saved.
    spent: Vec<String>,
}

impl Status {
    /// Returns whether all data would survive closing the page.
    pub fn is_kept(self) -> bool {
        matches!(self, Status::Kept | Status::Beside(_))
    }
}

impl Found {
    /// Returns whether storage should be rewritten even if nothing has changed.
    pub fn is_untidy(&self) -> bool {
        !self.damaged.is_empty() || !self.spent.is_empty()
    }

    /// Returns the status that results from a write attempt.
    pub fn status(&self, written: Result<(), StorageError>) -> Status {
        match written {
            Ok(()) => self.later.map_or(Status::Kept, Status::Beside),
            Err(error) => Status::OnlyThisPage(error),
        }
    }
}

impl KeptText {
    /// Reads the document's main, fallback and legacy keys.
    ///
    /// # Errors
    /// [`StorageError::Blocked`]
    pub fn texts(&self, storage: &dyn Storage) -> Result<Texts, StorageError> {
        let mut texts = Texts::new();
        let numbered = (2..=9).map(|n| format!("{}.damaged.{n}", self.key));
        let keys = [self.key.to_owned(), self.beside.to_owned(), format!("{}.damaged", self.key)];
        for key in keys.into_iter().chain(numbered) {
            if let Some(text) = storage.read(&key)? {
                texts.push((key, text));
            }
        }
        Ok(texts)
    }

    /// Passes each text to `parse`, which loads what it can and returns the corrupt remainder, or fails with the
    /// version of a newer format.
    pub fn take(&self, texts: &Texts, read: &mut dyn FnMut(&str) -> Result<String, u32>) -> Found {
        let mut found = Found::default();
        for (key, text) in texts {
            let damaged = match read(text) {
                Ok(damaged) => damaged,
                Err(version) if key == self.key => {
                    found.later = Some(version);
                    continue;
                }
                Err(_) => text.clone(),
            };
            // Several texts may contain the same corrupt lines.
            if !found.damaged.contains(&damaged) {
                found.damaged += &damaged;
            }
            if key != self.key && (key != self.beside || found.later.is_none()) {
                found.spent.push(key.clone());
            }
        }
        found
    }

    /// Quarantines the corrupt data, writes `text` and removes obsolete keys.
    ///
    /// # Errors
    /// Returns a [`StorageError`]. No stored data is lost in that case.
    pub fn keep(&self, storage: &dyn Storage, found: &Found, text: &str) -> Result<(), StorageError> {
        self.set_aside(storage, &found.damaged)?;
        storage.write(if found.later.is_some() { self.beside } else { self.key }, text)?;
        found.spent.iter().try_for_each(|key| storage.remove(key))
    }

    /// Returns the key under which corrupt data is quarantined.
    pub fn aside_key(&self) -> String {
        format!("{}.aside", self.key)
    }

    /// Appends `text` to the quarantine.
    fn set_aside(&self, storage: &dyn Storage, text: &str) -> Result<(), StorageError> {
        let key = self.aside_key();
        let mut aside = storage.read(&key)?.unwrap_or_default();
        // Another tab may have quarantined it already.
        if aside.contains(text) {
            return Ok(());
        }
        aside += text;
        if !aside.ends_with('\n') {
            aside.push('\n');
        }
        storage.write(&key, &aside)
    }
}
