//! Persists user decks in localStorage and syncs them between tabs. Each page that uses decks loads them with this
//! hook.
//!
//! Every change applies to the deck as stored at that moment, so one tab does not overwrite another's work.

use std::cell::RefCell;
use std::rc::Rc;

use faultline_platform::browser::storage::StorageError;
use faultline_platform::content::{self, Topic};
use gloo::timers::callback::Timeout;
use yew::prelude::*;

use super::collection::{DeckCollection, deck_header};
use super::edit::{Edit, EditResult};
use super::{UserDeck, deck_to_topic};
use crate::progress::backup_reminder::request_persistence;
use crate::progress::storage::{DECKS, LocalStorage, Storage, StorageStatus, StoredDocument};
use crate::progress::storage_events::{StoreHandle, use_store};
use crate::progress::synced::{Synced, SyncedDocument};

/// The note in the title of a deck that was kept because two tabs changed it.
const OTHER_TAB: &str = "from another tab";

/// Handle for reading and changing the user's decks.
#[derive(Clone, PartialEq)]
pub struct DecksHandle {
    pub collection: Rc<DeckCollection>,
    pub status: StorageStatus,
    /// The decks as topics.
    pub topics: Vec<&'static Topic>,
    store: StoreHandle<DecksState>,
}

impl DecksHandle {
    /// Adds or replaces a deck and saves it. Its topic is built in a later task, since both are slow for a large deck.
    pub fn put(&self, deck: UserDeck) {
        request_persistence();
        self.change(|collection| replace_seen(collection, self.collection.deck(&deck.id), deck));
        let decks = self.clone();
        Timeout::new(0, move || decks.refresh()).forget();
    }

    /// Adds the decks of a backup, as [`DeckCollection::add_missing`] does. Returns how many were new.
    ///
    /// # Errors
    /// Returns a `StorageError` if they last only until the page is closed.
    pub fn restore(&self, backup: &DeckCollection) -> Result<usize, StorageError> {
        let n_added = self.update(|collection| collection.add_missing(backup));
        match STATE.with_borrow(|state| state.decks.status) {
            StorageStatus::MemoryOnly(error) => Err(error),
            _ => Ok(n_added),
        }
    }

    /// Changes the decks as they are stored now, and saves them. If storage refuses, they last until the page is closed.
    pub fn update<T>(&self, change: impl FnOnce(&mut DeckCollection) -> T) -> T {
        let result = self.change(change);
        self.refresh();
        result
    }

    /// Removes a deck, unless another tab has changed it since it was rendered. Its cards' review history is kept.
    pub fn remove(&self, id: &str) {
        self.update(|collection| {
            if collection.deck(id) == self.collection.deck(id) {
                collection.remove(id);
            }
        });
    }

    /// Applies an edit to the deck as currently stored. `rendered` is the page's copy, which is restored if another tab
    /// has removed the deck. The deck's topic reflects the edit after a [`refresh`](Self::refresh).
    pub fn edit(&self, rendered: &UserDeck, edit: Edit) -> EditResult {
        request_persistence();
        self.change(|collection| {
            let mut deck = collection.deck(&rendered.id).unwrap_or(rendered).clone();
            let result = edit.apply(&mut deck);
            if result.is_ok() {
                replace(collection, deck);
            }
            result
        })
    }

    /// Reloads from storage, and rebuilds the topics if the decks have changed.
    pub fn refresh(&self) {
        self.store.update(|state| state.refresh(&LocalStorage));
    }

    fn change<T>(&self, change: impl FnOnce(&mut DeckCollection) -> T) -> T {
        self.store.update(|state| state.decks.edit(&LocalStorage, change))
    }

    /// Returns the built-in topics followed by the user's decks.
    pub fn all_topics(&self) -> Vec<&'static Topic> {
        content::published_topics_with(&self.topics)
    }
}

/// Replaces the deck with the same id. Its timestamp is raised if needed, so that it wins despite clock skew.
fn replace(collection: &mut DeckCollection, deck: UserDeck) {
    let at = collection.deck(&deck.id).map_or(deck.at, |existing| deck.at.max(existing.at + 1));
    collection.put(UserDeck { at, ..deck });
}

/// Replaces the deck that the user has `seen`. If another tab has stored a different one, that is kept as a copy.
fn replace_seen(collection: &mut DeckCollection, seen: Option<&UserDeck>, deck: UserDeck) {
    let is_unseen = |stored: &&UserDeck| stored.cards != deck.cards && seen.is_none_or(|it| it.cards != stored.cards);
    if let Some(theirs) = collection.deck(&deck.id).filter(is_unseen).cloned() {
        collection.put_copy(&theirs, OTHER_TAB);
    }
    replace(collection, deck);
}

/// Returns the text of this tab's decks if storage has refused it.
pub fn unsaved_text() -> Option<String> {
    let Synced { value, status, .. } = STATE.with_borrow(|state| state.decks.clone());
    (status.is_memory_only() && !value.decks().is_empty()).then(|| value.to_text())
}

/// Returns whether there is anything to read, in storage or in this page's memory.
pub fn may_have_decks() -> bool {
    last_topics().is_some() || DECKS.read_all(&LocalStorage).is_ok_and(|texts| !texts.is_empty())
}

/// Returns the decks as topics, as they were last read.
pub fn last_topics() -> Option<Vec<&'static Topic>> {
    STATE.with_borrow(|state| (state.decks.status != StorageStatus::NotLoaded).then(|| state.topics.clone()))
}

/// Reads the decks, and returns them as topics.
pub fn read_topics((): &()) -> Vec<&'static Topic> {
    STATE.with_borrow_mut(|state| {
        state.refresh(&LocalStorage);
        state.topics.clone()
    })
}

thread_local! {
    static STATE: RefCell<DecksState> = RefCell::default();
}

#[derive(Clone, Default, PartialEq)]
struct DecksState {
    decks: Synced<DeckCollection>,
    topics: Vec<&'static Topic>,
    /// The decks that `topics` was built from. Topics are leaked to get `'static`, so they are not rebuilt on every
    /// edit.
    topics_source: Rc<DeckCollection>,
}

impl DecksState {
    /// Reloads from storage, and rebuilds the topics if the decks have changed since they were built.
    fn refresh(&mut self, storage: &dyn Storage) {
        self.decks.refresh(storage);
        if self.topics_source != self.decks.value {
            self.topics = content::register_user_topics(self.decks.value.decks().iter().map(deck_to_topic).collect());
            self.topics_source = self.decks.value.clone();
        }
    }
}

impl SyncedDocument for DeckCollection {
    const KEYS: &'static StoredDocument = &DECKS;
    const IS_CRDT: bool = false;

    fn read(&mut self, text: &str) -> Result<String, u32> {
        let (parsed, corrupt) = DeckCollection::parse(text)?;
        self.merge(&parsed);
        Ok(corrupt)
    }

    fn write(&self) -> String {
        self.to_text()
    }

    /// Keeps the decks that exist only in memory. If both tabs have changed a deck, both versions are kept.
    fn reconcile(own: &Synced<Self>, stored: Option<Self>) -> Self {
        // Removing the last deck leaves an empty collection, so a missing key means that site data was cleared.
        let Some(mut merged) = stored else { return (*own.value).clone() };
        if own.status.is_persisted() {
            return merged;
        }

        let was_read = |deck: &UserDeck| own.texts.iter().any(|(_, text)| text.contains(&deck_header(deck)));
        for deck in own.value.decks() {
            if merged.deck(&deck.id).is_none_or(was_read) {
                merged.put(deck.clone());
            } else if !was_read(deck) {
                replace_seen(&mut merged, None, deck.clone());
            }
        }
        merged
    }
}

/// Loads the user's decks after the first render, and again whenever another tab writes to storage.
#[hook]
pub fn use_decks() -> DecksHandle {
    let store = use_store(&STATE, |state: &mut DecksState| state.refresh(&LocalStorage));
    let DecksState { decks, topics, .. } = (*store.state).clone();
    DecksHandle { collection: decks.value, status: decks.status, topics, store }
}

#[cfg(test)]
mod tests {
    use expect_test::expect;

    use super::*;
    use crate::testing::FakeStorage;

    const HEADER: &str = "faultline-decks,1\n";
    const DECK: &str = "#deck a 1 A\nid,question,answer\nx,Is it?,Yes\n";

    fn refreshed(state: &DecksState, storage: &dyn Storage) -> DecksState {
        let mut state = state.clone();
        state.refresh(storage);
        state
    }

    fn load(storage: &dyn Storage) -> DecksState {
        refreshed(&DecksState::default(), storage)
    }

    fn put(state: &DecksState, storage: &dyn Storage) -> DecksState {
        let text = format!("{HEADER}#deck b 2 B\nid,question,answer\ny,Why?,So\n");
        let (added, _) = DeckCollection::parse(&text).expect("the header is valid");
        let mut state = state.clone();
        state.decks.edit(storage, |collection| collection.merge(&added));
        state
    }

    fn ids(state: &DecksState) -> Vec<&str> {
        state.decks.value.decks().iter().map(|deck| deck.id.as_str()).collect()
    }

    #[test]
    fn a_corrupt_deck_is_quarantined_and_its_valid_cards_kept() {
        let disk = FakeStorage::with(&[(DECKS.key, &format!("{HEADER}{DECK}z,\"What?,No\n"))]);
        let view = disk.view();
        let state = put(&load(&view), &view);
        assert_eq!((ids(&state), state.decks.status), (vec!["a", "b"], StorageStatus::Persisted));
        expect![[r##"
            [faultline.decks]
            faultline-decks,1
            #deck a 1 A
            id,question,answer
            x,Is it?,Yes
            #deck b 2 B
            id,question,answer
            y,Why?,So
            [faultline.decks.aside]
            #deck a 1 A
            id,question,answer
            x,Is it?,Yes
            z,"What?,No
        "##]]
        .assert_eq(&disk.dump());
    }

    #[test]
    fn topics_are_rebuilt_on_refresh_and_not_on_each_change() {
        let disk = FakeStorage::with(&[(DECKS.key, &format!("{HEADER}{DECK}"))]);
        let titles = |state: &DecksState| state.topics.iter().map(|topic| topic.title).collect::<Vec<_>>();
        let state = load(&disk.view());
        let changed = put(&state, &disk.view());
        assert_eq!((titles(&state), titles(&changed)), (vec!["A"], vec!["A"]));
        assert_eq!(titles(&refreshed(&changed, &disk.view())), ["A", "B"]);
    }

    #[test]
    fn decks_survive_newer_versions_full_storage_and_cleared_data() {
        let newer = FakeStorage::with(&[(DECKS.key, "faultline-decks,2\nwho knows\n")]);
        let state = put(&DecksState::default(), &newer.view());
        assert_eq!((ids(&state), state.decks.status), (vec!["b"], StorageStatus::NewerVersion(2)));
        assert_eq!(ids(&load(&newer.view())), ["b"]);
        assert_eq!(newer.texts.borrow()[DECKS.key], "faultline-decks,2\nwho knows\n");

        let disk = FakeStorage::with(&[(DECKS.key, &format!("{HEADER}{DECK}"))]);
        disk.bytes_max.replace(Some(0));
        let state = put(&DecksState::default(), &disk.view());
        assert_eq!((ids(&state), state.decks.status), (vec!["a", "b"], StorageStatus::MemoryOnly(StorageError::Full)));
        disk.bytes_max.take();
        let state = refreshed(&state, &disk.view());
        assert_eq!((ids(&state), state.decks.status), (vec!["a", "b"], StorageStatus::Persisted));

        disk.texts.take();
        let state = refreshed(&state, &disk.view());
        assert_eq!((ids(&state), disk.dump().as_str()), (vec!["a", "b"], ""));
        put(&state, &disk.view());
        assert_eq!(ids(&load(&disk.view())), ["a", "b"]);
    }

    fn titles(collection: &DeckCollection) -> Vec<&str> {
        collection.decks().iter().map(|deck| deck.title.as_str()).collect()
    }

    fn deck(text: &str) -> UserDeck {
        DeckCollection::parse(&format!("{HEADER}{text}")).expect("the header is valid").0.decks()[0].clone()
    }

    #[test]
    fn replacing_a_deck_keeps_changes_that_the_tab_has_not_shown() {
        let [old, newer, file] = ["Yes", "Newer", "File"].map(|answer| deck(&DECK.replace("Yes", answer)));
        for (seen, expected) in [(&newer, vec!["A"]), (&old, vec!["A", "A (from another tab)"])] {
            let mut collection = DeckCollection::default();
            collection.put(newer.clone());
            replace_seen(&mut collection, Some(seen), file.clone());
            assert_eq!((titles(&collection), &collection.decks()[0].cards), (expected, &file.cards));
        }
    }

    #[test]
    fn a_deck_that_could_not_be_saved_does_not_overwrite_another_tabs_version() {
        let disk = FakeStorage::with(&[(DECKS.key, &format!("{HEADER}{DECK}"))]);
        let edit = |answer: &str, at: u64| {
            let edited = UserDeck { at, ..deck(&DECK.replace("Yes", answer)) };
            let mut state = DecksState::default();
            state.decks.edit(&disk.view(), |collection| replace(collection, edited));
            state
        };
        disk.bytes_max.replace(Some(0));
        let unsaved = edit("Mine", 9);
        disk.bytes_max.take();
        edit("Theirs", 5);
        assert_eq!(titles(&refreshed(&unsaved, &disk.view()).decks.value), ["A", "A (from another tab)"]);
        assert!(disk.dump().contains("Mine") && disk.dump().contains("Theirs"), "{}", disk.dump());
    }
}
