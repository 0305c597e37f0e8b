//! One tab's copy of a draft. Every change is saved at once and can be undone.

use super::drafts::{Draft, Kind};
use super::newer_version;
use crate::progress::storage::Storage;

const UNDO_MAX: usize = 100;

/// What a draft holds.
pub trait Document: Clone + PartialEq {
    const KIND: Kind;

    /// # Errors
    /// Returns sentences with the problem and its fix.
    fn parse(text: &str) -> Result<Self, String>;

    fn to_text(&self) -> String;

    /// Gives ids to the document and those of its parts that have none. The document itself takes `id`.
    fn identify(&mut self, id: &str);

    /// Dates what an undo has changed, when this version takes the place of `undone`.
    fn note_undo(&mut self, _undone: &Self, _now: u64) {}

    /// Parses a text, and then calls [`Self::identify`].
    ///
    /// # Errors
    /// See [`Self::parse`].
    fn parse_as(text: &str, id: &str) -> Result<Self, String> {
        let mut document = Self::parse(text)?;
        document.identify(id);
        Ok(document)
    }

    /// Stores the document as a draft without replacing another, under `id` if that is free. A draft that equals it
    /// becomes the latest instead. Returns the draft's id.
    fn store(&self, storage: &dyn Storage, id: &str, now: u64) -> String {
        let is_same = |draft: &Draft| Self::parse_as(&draft.text, id).as_ref() == Ok(self);
        let same = Self::KIND.load(storage, id).filter(is_same);
        let text = same.map_or_else(|| self.to_text(), |draft| draft.text);
        let draft = Draft { id: id.to_owned(), saved_at: now, note: String::new(), text };
        // If storage refuses it, it lasts until the page is closed, and its editor says so.
        let (id, _) = Self::KIND.add(storage, draft, "a copy");
        if let Some(stored) = Self::KIND.load(storage, &id) {
            let _ = Self::KIND.save(storage, &Draft { saved_at: now, ..stored });
        }
        id
    }
}

/// What has happened to the latest change.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum SaveStatus {
    /// Nothing has been changed or stored yet.
    Blank,
    Saved,
    /// Another tab's change has replaced this tab's version, which Undo brings back.
    FromOtherTab,
    /// Both tabs had changed the draft, so the other tab's version is now a copy.
    KeptBoth,
    /// Storage is blocked or full.
    Refused,
}

#[derive(Debug, Clone, PartialEq)]
pub struct DraftTab<T> {
    pub id: String,
    pub value: T,
    pub status: SaveStatus,
    /// The file as this tab last read or wrote it.
    seen: Option<String>,
    past: Vec<T>,
    /// The field that was typed in last. Further typing there joins the same undo step.
    field: String,
}

impl SaveStatus {
    pub fn text(self) -> &'static str {
        match self {
            SaveStatus::Blank => "Saved in this browser as you type",
            SaveStatus::Saved => "Saved in this browser",
            SaveStatus::FromOtherTab => "Updated from another tab",
            SaveStatus::KeptBoth => "Saved. Another tab’s version is kept as a copy",
            SaveStatus::Refused => "Not saved: storage is blocked or full. Download the file before you leave",
        }
    }
}

impl<T: Document> DraftTab<T> {
    /// Opens the draft with this id, or starts it as `blank`.
    ///
    /// # Errors
    /// Fails if something is stored that cannot be read. It is left as it is.
    pub fn open(storage: &dyn Storage, id: &str, blank: T) -> Result<DraftTab<T>, String> {
        let stored = storage.read(&T::KIND.key(id)).unwrap_or_default();
        let draft = stored.map(|stored| T::KIND.parse(id, &stored).ok_or_else(|| newer_version(T::KIND.noun())));
        let seen = draft.transpose()?.map(|draft| draft.text);
        let mut value = seen.as_deref().map_or(Ok(blank), T::parse)?;
        value.identify(id);
        let status = if seen.is_some() { SaveStatus::Saved } else { SaveStatus::Blank };
        Ok(DraftTab { id: id.to_owned(), value, status, seen, past: Vec::new(), field: String::new() })
    }

    pub fn can_undo(&self) -> bool {
        !self.past.is_empty()
    }

    /// Changes and saves the draft. `field` names the text field that is being typed in, or is empty.
    pub fn change(&mut self, storage: &dyn Storage, now: u64, field: &str, change: impl FnOnce(&mut T)) {
        let before = self.value.clone();
        change(&mut self.value);
        self.value.identify(&self.id);
        if self.value == before {
            return;
        }
        if field.is_empty() || field != self.field {
            self.remember(before);
        }
        field.clone_into(&mut self.field);
        self.save(storage, now);
    }

    /// Makes a change that the user has not asked for, and that undo therefore keeps.
    pub fn amend(&mut self, storage: &dyn Storage, now: u64, change: impl Fn(&mut T)) {
        let before = self.value.clone();
        change(&mut self.value);
        if self.value != before {
            self.past.iter_mut().for_each(change);
            self.save(storage, now);
        }
    }

    pub fn undo(&mut self, storage: &dyn Storage, now: u64) {
        if let Some(mut before) = self.past.pop() {
            before.note_undo(&self.value, now);
            self.value = before;
            self.field = String::new();
            self.save(storage, now);
        }
    }

    /// Removes the draft from storage, and starts again as `blank`. Undo brings it back.
    pub fn delete(&mut self, storage: &dyn Storage, blank: T) {
        // Blocked storage has nothing to remove.
        let _ = storage.remove(&T::KIND.key(&self.id));
        let before = std::mem::replace(&mut self.value, blank);
        self.remember(before);
        self.seen = None;
        self.status = SaveStatus::Blank;
        self.field = String::new();
    }

    /// Follows what another tab has saved. Returns whether the draft has changed.
    pub fn refresh(&mut self, storage: &dyn Storage) -> bool {
        let theirs =
            self.unseen(storage).and_then(|draft| Some((T::parse_as(&draft.text, &self.id).ok()?, draft.text)));
        let Some((value, text)) = theirs else { return false };
        let before = std::mem::replace(&mut self.value, value);
        self.remember(before);
        self.seen = Some(text);
        self.status = SaveStatus::FromOtherTab;
        self.field = String::new();
        true
    }

    fn remember(&mut self, before: T) {
        self.past.push(before);
        self.past.drain(..self.past.len().saturating_sub(UNDO_MAX));
    }

    fn unseen(&self, storage: &dyn Storage) -> Option<Draft> {
        T::KIND.load(storage, &self.id).filter(|draft| Some(&draft.text) != self.seen.as_ref())
    }

    fn save(&mut self, storage: &dyn Storage, now: u64) {
        let draft = Draft { id: self.id.clone(), saved_at: now, note: String::new(), text: self.value.to_text() };
        let theirs = self.unseen(storage).filter(|theirs| theirs.text != draft.text);
        let copied =
            theirs.map(|theirs| T::KIND.add(storage, Draft { id: String::new(), ..theirs }, "from another tab").1);
        // Without room for the copy, saving would destroy the other tab's version.
        let saved = copied.unwrap_or(Ok(false)).and_then(|_| {
            self.seen = Some(draft.text.clone());
            T::KIND.save(storage, &draft)
        });
        self.status = match saved {
            Err(_) => SaveStatus::Refused,
            Ok(()) if copied.is_some() => SaveStatus::KeptBoth,
            Ok(()) => SaveStatus::Saved,
        };
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::own::course::Course;
    use crate::own::drafts::restore;
    use crate::testing::FakeStorage;

    fn open(disk: &FakeStorage) -> DraftTab<Course> {
        DraftTab::open(&disk.view(), "a", Course::default()).expect("readable")
    }

    /// Returns each course's title and note, sorted.
    fn titles(disk: &FakeStorage) -> Vec<String> {
        let keys: Vec<String> = disk.texts.borrow().keys().cloned().collect();
        let title = |draft: Draft| format!("{} {}", Course::parse(&draft.text).expect("a course").title, draft.note);
        let mut titles: Vec<String> = Kind::Course.list(&disk.view(), &keys).into_iter().map(title).collect();
        titles.sort();
        titles
    }

    fn rename(tab: &mut DraftTab<Course>, storage: &FakeStorage, title: &str) {
        tab.change(&storage.view(), 1, "title", |course| course.title = title.to_owned());
    }

    #[test]
    fn typing_is_saved_and_is_one_undo_step() {
        let storage = FakeStorage::default();
        let mut tab = open(&storage);
        let blank = tab.value.clone();
        ["W", "We", "Week"].into_iter().for_each(|title| rename(&mut tab, &storage, title));
        assert_eq!(open(&storage).value.title, "Week");
        tab.undo(&storage.view(), 2);
        assert_eq!((open(&storage).value, tab.can_undo()), (blank, false));
    }

    #[test]
    fn a_tab_follows_the_other_or_keeps_its_version_as_a_copy() {
        let storage = FakeStorage::default();
        let (mut one, mut other) = (open(&storage), open(&storage));
        rename(&mut one, &storage, "One");
        assert!(other.refresh(&storage.view()) && other.value.title == "One");
        rename(&mut one, &storage, "Two");
        rename(&mut other, &storage, "Three");
        assert_eq!(other.status, SaveStatus::KeptBoth);
        assert_eq!(titles(&storage), ["Three ", "Two from another tab"]);
    }

    #[test]
    fn a_backup_replaces_nothing_and_adds_nothing_twice() {
        let (storage, key) = (FakeStorage::default(), Kind::Course.key("a"));
        let mut tab = open(&storage);
        rename(&mut tab, &storage, "Old");
        let backup = storage.texts.borrow()[&key].clone();
        rename(&mut tab, &storage, "New");
        assert_eq!(restore(&storage.view(), &key, &backup), Some((Kind::Course, Ok(true))));
        assert_eq!(restore(&storage.view(), &key, &backup), Some((Kind::Course, Ok(false))));
        assert_eq!(titles(&storage), ["New ", "Old from a backup"]);
    }

    #[test]
    fn a_draft_from_a_newer_version_is_not_opened() {
        let storage = FakeStorage::default();
        storage.view().write(&Kind::Course.key("a"), "faultline-course,2,1,\nformat = 2").expect("room");
        assert!(
            DraftTab::open(&storage.view(), "a", Course::default()).is_err_and(|error| error.contains("newer version"))
        );
    }
}
