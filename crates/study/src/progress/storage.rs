//! Versioned documents in localStorage, with quarantine for corrupt data.
//!
//! Reviews, activity, user decks and attempts at exams are each stored as one line-based text, under such keys:
//!
//! ```text
//! faultline.progress          the document
//! faultline.progress.v2       fallback for new data while the main key holds a newer format version
//! faultline.progress.aside    quarantine: unreadable lines, until the student deals with them
//! faultline.progress.damaged  a whole text that an earlier release quarantined for one bad line; also .2 to .9
//! ```
//!
//! While there is quarantined data, every page that asks cards shows a notice, until the student has viewed, saved or
//! discarded it. `synced` has the rules for reading and writing these keys.

use faultline_platform::browser::storage::{self, StorageError};

/// A key-value store of strings: localStorage, or a fake in tests.
pub trait Storage {
    /// Reads the value of a key.
    ///
    /// # Errors
    /// `StorageError::Blocked`
    fn read(&self, key: &str) -> Result<Option<String>, StorageError>;

    /// Writes the value of a key.
    ///
    /// # Errors
    /// `StorageError`
    fn write(&self, key: &str, text: &str) -> Result<(), StorageError>;

    /// Removes a key.
    ///
    /// # Errors
    /// `StorageError::Blocked`
    fn remove(&self, key: &str) -> Result<(), StorageError>;
}

/// The browser's localStorage.
pub struct LocalStorage;

impl Storage for LocalStorage {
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
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq)]
pub enum StorageStatus {
    /// Storage has not been read yet.
    #[default]
    NotLoaded,
    /// Everything is saved.
    Persisted,
    /// Storage is blocked or full, so new data is lost when the page closes.
    MemoryOnly(StorageError),
    /// The main key holds this newer format version. New data is saved under the fallback key.
    NewerVersion(u32),
}

/// The storage keys of one document.
#[derive(Debug, PartialEq, Eq)]
pub struct StoredDocument {
    pub key: &'static str,
    /// Key used while the main key holds a newer format. It includes the format version, so each version finds its own
    /// data.
    pub fallback_key: &'static str,
}

/// The review log.
pub const PROGRESS: StoredDocument =
    StoredDocument { key: "faultline.progress", fallback_key: "faultline.progress.v2" };
/// The user's decks.
pub const DECKS: StoredDocument = StoredDocument { key: "faultline.decks", fallback_key: "faultline.decks.v1" };
/// The attempts at exams and homework.
pub const EXAM: StoredDocument = StoredDocument { key: "faultline.exam", fallback_key: "faultline.exam.v3" };

/// The activity in labs and lessons.
pub const ACTIVITY: StoredDocument =
    StoredDocument { key: "faultline.activity", fallback_key: "faultline.activity.v1" };

/// The start of every storage key that holds a program.
pub const PROGRAM_KEY_PREFIX: &str = "faultline.write.";

/// All stored texts of one document, as (key, text).
pub type StoredTexts = Vec<(String, String)>;

impl StorageStatus {
    /// Returns whether all data would survive closing the page.
    pub fn is_persisted(self) -> bool {
        matches!(self, StorageStatus::Persisted | StorageStatus::NewerVersion(_))
    }

    /// Returns whether storage has refused the latest data.
    pub fn is_memory_only(self) -> bool {
        matches!(self, StorageStatus::MemoryOnly(_))
    }
}

impl StoredDocument {
    /// Reads the document's main, fallback and legacy keys.
    ///
    /// # Errors
    /// `StorageError::Blocked`
    pub fn read_all(&self, storage: &dyn Storage) -> Result<StoredTexts, StorageError> {
        let mut texts = StoredTexts::new();
        let numbered = (2..=9).map(|n| format!("{}.damaged.{n}", self.key));
        let mut keys = vec![self.key.to_owned(), self.fallback_key.to_owned()];
        // A tab that still runs a release with an earlier format writes there.
        let numbered_keys = (1..).map(|version| format!("{}.v{version}", self.key));
        keys.extend(numbered_keys.take_while(|key| key != self.fallback_key));
        keys.push(format!("{}.damaged", self.key));
        for key in keys.into_iter().chain(numbered) {
            if let Some(text) = storage.read(&key)? {
                texts.push((key, text));
            }
        }
        Ok(texts)
    }

    /// Removes the document and its quarantined data. Blocked storage has nothing to remove.
    pub(super) fn delete(&self, storage: &dyn Storage) {
        for (key, _) in self.read_all(storage).unwrap_or_default() {
            let _ = storage.remove(&key);
        }
        let _ = storage.remove(&self.quarantine_key());
    }

    /// Returns the key under which corrupt data is quarantined.
    pub fn quarantine_key(&self) -> String {
        format!("{}.aside", self.key)
    }

    /// Appends `text` to the quarantine.
    pub(super) fn quarantine(&self, storage: &dyn Storage, text: &str) -> Result<(), StorageError> {
        let key = self.quarantine_key();
        let mut quarantined = storage.read(&key)?.unwrap_or_default();
        // Another tab may have quarantined it already.
        if quarantined.contains(text) {
            return Ok(());
        }
        quarantined += text;
        if !quarantined.ends_with('\n') {
            quarantined.push('\n');
        }
        storage.write(&key, &quarantined)
    }
}
