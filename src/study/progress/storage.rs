//! A text under a key of the browser's storage, and what becomes of what cannot be read.
//!
//! ```text
//! faultline.progress          what is kept
//! faultline.progress.v2       what is new, while a later version's text stands in the first place
//! faultline.progress.aside    what could not be read, until somebody has dealt with it
//! faultline.progress.damaged  a whole text that an earlier release set aside for one damaged line; also with .2 to .9
//! ```
//!
//! A text gives way only when all that it says is either read or set aside.

use crate::platform::browser::storage::{self, StorageError};

/// Texts under keys: the browser's storage, or one that a test makes full.
pub trait Storage {
    /// The text under a key.
    ///
    /// # Errors
    /// [`StorageError::Blocked`]
    fn read(&self, key: &str) -> Result<Option<String>, StorageError>;

    /// Keeps a text under a key.
    ///
    /// # Errors
    /// [`StorageError`]
    fn write(&self, key: &str, text: &str) -> Result<(), StorageError>;

    /// Forgets the text under a key.
    ///
    /// # Errors
    /// [`StorageError::Blocked`]
    fn remove(&self, key: &str) -> Result<(), StorageError>;
}

/// The storage of the browser that shows the page.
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

/// How well something is kept.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Status {
    /// Before the storage has been read.
    Unread,
    /// All of it is kept.
    Kept,
    /// The browser keeps nothing, or has no room: what is new lives as long as the page.
    OnlyThisPage(StorageError),
    /// A later version of Faultline, which is named, wrote what was there. What is new is kept beside it.
    Beside(u32),
}

/// What is kept as one text, and where.
#[derive(Debug, PartialEq, Eq)]
pub struct KeptText {
    pub key: &'static str,
    /// Where it is kept while a later version's text stands under the key. It names the version of the format, so that
    /// each version finds its own.
    pub beside: &'static str,
}

/// The answers.
pub const PROGRESS: KeptText = KeptText { key: "faultline.progress", beside: "faultline.progress.v2" };
/// The reader's own decks.
pub const DECKS: KeptText = KeptText { key: "faultline.decks", beside: "faultline.decks.v1" };
/// The exam under way.
pub const EXAM: KeptText = KeptText { key: "faultline.exam", beside: "faultline.exam.v1" };

/// Every text that holds something of it, with its key.
pub type Texts = Vec<(String, String)>;

/// What was found in the texts, besides what could be read.
#[derive(Debug, Default)]
pub struct Found {
    /// The version of a text that is to be left alone.
    pub later: Option<u32>,
    /// What could not be read.
    pub damaged: String,
    /// Keys whose texts are of no more use when all is written to its own place.
    spent: Vec<String>,
}

impl Status {
    /// Whether nothing would be lost with the page.
    pub fn is_kept(self) -> bool {
        matches!(self, Status::Kept | Status::Beside(_))
    }
}

impl Found {
    /// Whether the texts are to be put in order, even if nothing is new.
    pub fn is_untidy(&self) -> bool {
        !self.damaged.is_empty() || !self.spent.is_empty()
    }

    /// How well something is kept that could, or could not, be written.
    pub fn status(&self, written: Result<(), StorageError>) -> Status {
        match written {
            Ok(()) => self.later.map_or(Status::Kept, Status::Beside),
            Err(error) => Status::OnlyThisPage(error),
        }
    }
}

impl KeptText {
    /// Looks at the storage.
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

    /// Reads the texts. `read` takes in what it can of one and gives back the rest; of a later version's text it gives
    /// the version.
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
            // Two texts may have the same fault.
            if !found.damaged.contains(&damaged) {
                found.damaged += &damaged;
            }
            if key != self.key && (key != self.beside || found.later.is_none()) {
                found.spent.push(key.clone());
            }
        }
        found
    }

    /// Sets aside what could not be read, and then writes `text`, which holds all else.
    ///
    /// # Errors
    /// [`StorageError`]; what was there before is there still.
    pub fn keep(&self, storage: &dyn Storage, found: &Found, text: &str) -> Result<(), StorageError> {
        self.set_aside(storage, &found.damaged)?;
        storage.write(if found.later.is_some() { self.beside } else { self.key }, text)?;
        found.spent.iter().try_for_each(|key| storage.remove(key))
    }

    /// Where that is set aside which could not be read.
    pub fn aside_key(&self) -> String {
        format!("{}.aside", self.key)
    }

    /// Sets a text aside, behind what is there already.
    fn set_aside(&self, storage: &dyn Storage, text: &str) -> Result<(), StorageError> {
        let key = self.aside_key();
        let mut aside = storage.read(&key)?.unwrap_or_default();
        // Two tabs may find the same.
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
