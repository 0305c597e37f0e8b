//! Drafts of stories and courses in localStorage, each under a key of its own.
//!
//! ```text
//! faultline.own.story.7k2m0aq      faultline-story,1,1764000000000,from another tab
//!                                  format = 1 …
//! ```
//!
//! The first line has the format, the time of the last change and a note on a copy. The rest is the file, which this
//! module never parses. A text that this tab has not seen is never overwritten: it is kept as a copy.

use std::cell::RefCell;

use faultline_platform::browser::storage::{self, StorageError};

use super::hashed_id;
use crate::progress::backup_reminder::request_persistence;
use crate::progress::storage::{LocalStorage, Storage, StoredTexts};

/// The start of every draft's key.
pub const KEY_PREFIX: &str = "faultline.own.";
const VERSION: &str = "1";

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Kind {
    Story,
    Course,
}

/// A stored story or course.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Draft {
    pub id: String,
    /// The time of the last change, in Unix milliseconds.
    pub saved_at: u64,
    /// Where a copy came from, or empty.
    pub note: String,
    pub text: String,
}

impl Kind {
    pub fn noun(self) -> &'static str {
        match self {
            Kind::Story => "story",
            Kind::Course => "course",
        }
    }

    pub fn key(self, id: &str) -> String {
        format!("{KEY_PREFIX}{}.{id}", self.noun())
    }

    fn id_in(self, key: &str) -> Option<&str> {
        key.strip_prefix(&self.key("")).filter(|id| is_id(id))
    }

    /// Parses a stored text. Returns `None` if it is damaged or from a newer version.
    pub fn parse(self, id: &str, stored: &str) -> Option<Draft> {
        let (header, text) = stored.split_once('\n')?;
        let (saved_at, note) =
            header.strip_prefix(&format!("faultline-{},{VERSION},", self.noun()))?.split_once(',')?;
        Some(Draft {
            id: id.to_owned(),
            saved_at: saved_at.parse().ok()?,
            note: note.to_owned(),
            text: text.to_owned(),
        })
    }

    pub fn load(self, storage: &dyn Storage, id: &str) -> Option<Draft> {
        self.parse(id, &storage.read(&self.key(id)).ok()??)
    }

    /// Returns the drafts among `keys`, the latest first.
    pub fn list(self, storage: &dyn Storage, keys: &[String]) -> Vec<Draft> {
        let mut drafts: Vec<Draft> = keys.iter().filter_map(|key| self.load(storage, self.id_in(key)?)).collect();
        drafts.sort_by(|a, b| (b.saved_at, &b.id).cmp(&(a.saved_at, &a.id)));
        drafts
    }

    /// Stores a draft over whatever has its id.
    ///
    /// # Errors
    /// Fails if storage is blocked or full.
    pub fn save(self, storage: &dyn Storage, Draft { id, saved_at, note, text }: &Draft) -> Result<(), StorageError> {
        storage.write(&self.key(id), &format!("faultline-{},{VERSION},{saved_at},{note}\n{text}", self.noun()))
    }

    /// Stores a draft without replacing another. If its id is taken, it becomes a copy with `note`.
    ///
    /// Returns its id, and whether it is new and saved.
    pub fn add(self, storage: &dyn Storage, draft: Draft, note: &str) -> (String, Result<bool, StorageError>) {
        let derived_ids = (0..).map(|nth| derived_id(&draft.text, nth));
        let ids = Some(draft.id.clone()).filter(|id| is_id(id)).into_iter().chain(derived_ids);
        for id in ids {
            match storage.read(&self.key(&id)).unwrap_or_default() {
                Some(stored) if self.parse(&id, &stored).is_some_and(|it| it.text == draft.text) => {
                    return (id, Ok(false));
                }
                Some(_) => {}
                None => {
                    let note = if id == draft.id { draft.note.clone() } else { note.to_owned() };
                    let saved = self.save(storage, &Draft { id: id.clone(), note, ..draft.clone() });
                    return (id, saved.map(|()| true));
                }
            }
        }
        unreachable!("there are infinitely many ids")
    }
}

/// Returns one of the ids for a draft with this text, which has none or whose own is taken.
pub fn derived_id(text: &str, nth: usize) -> String {
    hashed_id(&format!("{nth}{text}"))
}

/// Returns whether a text can be part of a key, a URL and a file name.
pub fn is_id(text: &str) -> bool {
    (1..=20).contains(&text.len()) && text.bytes().all(|byte| byte.is_ascii_lowercase() || byte.is_ascii_digit())
}

/// Adds a backup's stored text. Returns its kind and whether it is new and saved, or `None` if it is unreadable.
pub fn restore(storage: &dyn Storage, key: &str, stored: &str) -> Option<(Kind, Result<bool, StorageError>)> {
    let (kind, id) = [Kind::Story, Kind::Course].into_iter().find_map(|kind| Some((kind, kind.id_in(key)?)))?;
    Some((kind, kind.add(storage, kind.parse(id, stored)?, "from a backup").1))
}

thread_local! {
    static REFUSED: RefCell<StoredTexts> = const { RefCell::new(Vec::new()) };
}

/// localStorage, with what it has refused kept until the page is closed. So a draft survives its own preview.
pub struct DraftStorage;

impl DraftStorage {
    pub fn keys() -> Vec<String> {
        let mut keys = storage::keys();
        keys.retain(|key| !DraftStorage::has_refused(key));
        REFUSED.with_borrow(|refused| keys.extend(refused.iter().map(|(key, _)| key.clone())));
        keys
    }

    pub fn list(kind: Kind) -> Vec<Draft> {
        kind.list(&DraftStorage, &DraftStorage::keys())
    }

    pub fn has_refused(key: &str) -> bool {
        REFUSED.with_borrow(|refused| refused.iter().any(|(it, _)| it == key))
    }

    fn forget_refused(key: &str) {
        REFUSED.with_borrow_mut(|refused| refused.retain(|(it, _)| it != key));
    }
}

impl Storage for DraftStorage {
    fn read(&self, key: &str) -> Result<Option<String>, StorageError> {
        REFUSED
            .with_borrow(|refused| refused.iter().find(|(it, _)| it == key).map(|(_, text)| text.clone()))
            .map_or_else(|| LocalStorage.read(key), |it| Ok(Some(it)))
    }

    fn write(&self, key: &str, text: &str) -> Result<(), StorageError> {
        DraftStorage::forget_refused(key);
        let keep = |_: &_| REFUSED.with_borrow_mut(|refused| refused.push((key.to_owned(), text.to_owned())));
        LocalStorage.write(key, text).inspect(|()| request_persistence()).inspect_err(keep)
    }

    fn remove(&self, key: &str) -> Result<(), StorageError> {
        DraftStorage::forget_refused(key);
        LocalStorage.remove(key)
    }
}
