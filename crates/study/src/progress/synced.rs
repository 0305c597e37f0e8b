//! One tab's copy of a document in localStorage. It has no clock or UI, so several tabs and failing storage can be
//! tested natively.
//!
//! The same rules apply to reviews, activity, decks and attempts:
//!
//! - Every write is a read-merge-write, so a tab that has missed another's changes does not overwrite them.
//! - A text is overwritten only after everything in it has been parsed or quarantined.
//! - A text written by a newer version is never modified. New data goes to the fallback key.
//! - What storage refuses stays in memory, and the next synchronisation tries again.
//! - The user may have cleared site data on purpose, so empty storage is written only after a change.

use std::rc::Rc;

use faultline_platform::browser::storage::StorageError;

use super::storage::{Storage, StorageStatus, StoredDocument, StoredTexts};

/// The format of a document, and its rule for merging.
pub trait SyncedDocument: Clone + Default + PartialEq {
    const KEYS: &'static StoredDocument;
    /// Whether a tab restores what another tab has overwritten without waiting for a change. Only a CRDT may, since
    /// two tabs could otherwise overwrite each other for ever.
    const IS_CRDT: bool;

    /// Merges in a text, and returns the part that could not be parsed.
    ///
    /// # Errors
    /// Returns the version of a newer format, in which case none of the text is used.
    fn read(&mut self, text: &str) -> Result<String, u32>;

    fn write(&self) -> String;

    /// Merges a tab's `own` copy with the `stored` one, which is `None` if storage is empty.
    fn reconcile(own: &Synced<Self>, stored: Option<Self>) -> Self;
}

/// The reason for a synchronisation.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Trigger<'a> {
    /// This tab wants the latest state.
    Refresh,
    /// Another tab has written, and may still be appending to the fallback key. This tab's view of storage may lag
    /// behind, so it does not tidy up.
    OtherTab,
    /// The user has changed the document.
    Edit,
    /// This text from a backup is merged in, and its unreadable lines are quarantined.
    Import(&'a str),
}

/// One tab's copy of a document.
#[derive(Debug, Clone, Default, PartialEq)]
pub struct Synced<D> {
    pub value: Rc<D>,
    pub status: StorageStatus,
    /// The storage contents as last read. A difference means that another tab has written.
    pub texts: Rc<StoredTexts>,
}

impl<D: SyncedDocument> Synced<D> {
    /// Adopts what other tabs have stored. It parses nothing if they have stored nothing.
    pub fn refresh(&mut self, storage: &dyn Storage) {
        let is_current = self.status.is_persisted() && D::KEYS.read_all(storage).as_ref() == Ok(&*self.texts);
        if !is_current {
            self.sync(storage, Trigger::Refresh, |_| ());
        }
    }

    /// Changes the latest state of the document, and saves it.
    pub fn edit<T>(&mut self, storage: &dyn Storage, change: impl FnOnce(&mut D) -> T) -> T {
        self.sync(storage, Trigger::Edit, change)
    }

    /// Merges this copy with storage, applies `change`, and writes back if storage lacks anything.
    pub fn sync<T>(&mut self, storage: &dyn Storage, trigger: Trigger, change: impl FnOnce(&mut D) -> T) -> T {
        let imported = if let Trigger::Import(text) = trigger { text } else { "" };
        let Ok(texts) = D::KEYS.read_all(storage) else {
            self.status = StorageStatus::MemoryOnly(StorageError::Blocked);
            let value = Rc::make_mut(&mut self.value);
            let _ = value.read(imported);
            return change(value);
        };

        let mut stored = Stored::<D>::parse(&texts);
        let mut value = D::reconcile(self, (!texts.is_empty()).then(|| stored.value.clone()));
        stored.corrupt += &value.read(imported).unwrap_or_default();
        let result = change(&mut value);

        let has_news = trigger == Trigger::Edit || !imported.is_empty() || self.status.is_memory_only();
        let may_write = has_news || (D::IS_CRDT && !texts.is_empty());
        let tidies_up = stored.needs_cleanup() && trigger != Trigger::OtherTab;
        let must_write = (may_write && value != stored.value) || tidies_up;
        let written = if must_write { stored.replace(storage, &value.write()) } else { Ok(()) };

        self.value = Rc::new(value);
        self.status = match written {
            Ok(()) => stored.newer_version.map_or(StorageStatus::Persisted, StorageStatus::NewerVersion),
            Err(error) => StorageStatus::MemoryOnly(error),
        };
        self.texts = Rc::new(D::KEYS.read_all(storage).unwrap_or_default());
        result
    }
}

/// What all the keys of a document hold.
#[derive(Default)]
struct Stored<D> {
    value: D,
    /// Set if the main key holds a newer format version, which must not be overwritten.
    newer_version: Option<u32>,
    /// The text that could not be parsed.
    corrupt: String,
    /// Keys to remove once their contents have been merged and saved.
    obsolete_keys: Vec<String>,
}

impl<D: SyncedDocument> Stored<D> {
    fn parse(texts: &StoredTexts) -> Self {
        let mut stored = Self::default();
        for (key, text) in texts {
            let corrupt = match stored.value.read(text) {
                Ok(corrupt) => corrupt,
                Err(version) if key == D::KEYS.key => {
                    stored.newer_version = Some(version);
                    continue;
                }
                Err(_) => text.clone(),
            };
            // Several texts may contain the same corrupt lines.
            if !stored.corrupt.contains(&corrupt) {
                stored.corrupt += &corrupt;
            }
            if key != stored.writable_key() {
                stored.obsolete_keys.push(key.clone());
            }
        }
        stored
    }

    fn writable_key(&self) -> &'static str {
        if self.newer_version.is_some() { D::KEYS.fallback_key } else { D::KEYS.key }
    }

    fn needs_cleanup(&self) -> bool {
        !self.corrupt.is_empty() || !self.obsolete_keys.is_empty()
    }

    /// Quarantines the corrupt data, writes `text` and removes obsolete keys. A failure loses no stored data.
    fn replace(&self, storage: &dyn Storage, text: &str) -> Result<(), StorageError> {
        D::KEYS.quarantine(storage, &self.corrupt)?;
        storage.write(self.writable_key(), text)?;
        self.obsolete_keys.iter().try_for_each(|key| storage.remove(key))
    }
}
