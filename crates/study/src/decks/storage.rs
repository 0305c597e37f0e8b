//! Persists user decks in localStorage and syncs them between tabs. Each page that uses decks loads them with this
//! hook.
//!
//! All decks are stored as one line-based text under the rules in `progress::storage`: unreadable decks are
//! quarantined, and a text from a newer version is left untouched. Every change re-reads storage first and applies to
//! the deck as stored at that moment, so one tab does not overwrite another's work.

use std::cell::{Cell, RefCell};
use std::rc::Rc;

use faultline_platform::browser::storage::StorageError;
use faultline_platform::content::{self, Topic};
use gloo::timers::callback::Timeout;
use yew::prelude::*;

use super::collection::{CollectionError, DeckCollection, deck_header};
use super::edit::{Edit, EditResult};
use super::{UserDeck, deck_to_topic};
use crate::progress::backup_reminder::request_persistence;
use crate::progress::storage::{DECKS, LoadReport, LocalStorage, Storage, StorageStatus, StoredTexts};
use crate::progress::storage_events::use_storage_refresh;

/// The note in the title of a deck that was kept because two tabs changed it.
const OTHER_TAB: &str = "from another tab";

/// Handle for reading and changing the user's decks.
#[derive(Clone, PartialEq)]
pub struct DecksHandle {
    pub collection: Rc<DeckCollection>,
    pub status: StorageStatus,
    /// The decks as topics.
    pub topics: Vec<&'static Topic>,
    state: UseReducerHandle<DecksState>,
}

impl DecksHandle {
    /// Adds or replaces a deck and saves it. Its topic is built in a later task, since both are slow for a large deck.
    pub fn put(&self, deck: UserDeck) {
        request_persistence();
        let rendered = self.collection.deck(&deck.id).cloned();
        self.change(move |collection| replace_seen(collection, rendered.as_ref(), deck.clone()));
        let decks = self.clone();
        Timeout::new(0, move || decks.refresh()).forget();
    }

    /// Adds the decks of a backup, as [`DeckCollection::add_missing`] does. Returns how many were new.
    ///
    /// # Errors
    /// Returns a `StorageError` if they last only until the page is closed.
    pub fn restore(&self, backup: DeckCollection) -> Result<usize, StorageError> {
        let n_added = Rc::new(Cell::new(0));
        let count = n_added.clone();
        self.change(move |collection| count.set(collection.add_missing(&backup)));
        self.refresh();
        match LAST_STATE.with_borrow(|state| state.as_ref().map(|state| state.status)) {
            Some(StorageStatus::MemoryOnly(error)) => Err(error),
            _ => Ok(n_added.get()),
        }
    }

    /// Changes the decks as they are stored now, and saves them. If storage refuses, they last until the page is closed.
    pub fn update<T>(&self, change: impl FnOnce(&mut DeckCollection) -> T) -> T {
        let stored = DecksState::last().sync(&LocalStorage, None);
        let mut changed = (*stored.collection).clone();
        let result = change(&mut changed);
        self.change(move |collection| collection.clone_from(&changed));
        self.refresh();
        result
    }

    /// Removes a deck, unless another tab has changed it since it was rendered. Its cards' review history is kept.
    pub fn remove(&self, id: &str) {
        let Some(rendered) = self.collection.deck(id).cloned() else { return };
        self.change(move |collection| {
            if collection.deck(&rendered.id) == Some(&rendered) {
                collection.remove(&rendered.id);
            }
        });
        self.refresh();
    }

    /// Applies an edit to the deck as currently stored. `rendered` is the page's copy, which is restored if another tab
    /// has removed the deck. The deck's topic reflects the edit after a [`refresh`](Self::refresh).
    pub fn edit(&self, rendered: &UserDeck, edit: Edit) -> EditResult {
        request_persistence();
        let rendered = rendered.clone();
        let result = Rc::new(RefCell::new(Ok("")));
        let outcome = result.clone();
        self.change(move |collection| {
            let mut deck = collection.deck(&rendered.id).unwrap_or(&rendered).clone();
            *outcome.borrow_mut() = edit.apply(&mut deck);
            if outcome.borrow().is_ok() {
                replace(collection, deck);
            }
        });
        result.replace(Ok(""))
    }

    /// Reloads from storage, and rebuilds the topics if the decks have changed.
    pub fn refresh(&self) {
        self.state.dispatch(Action::Refresh);
    }

    fn change(&self, change: impl FnMut(&mut DeckCollection) + 'static) {
        self.state.dispatch(Action::Change(Box::new(change)));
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
    LAST_STATE.with_borrow(|state| {
        let state = state.as_ref().filter(|state| !state.status.is_persisted())?;
        (!state.collection.decks().is_empty()).then(|| state.collection.to_text())
    })
}

/// Returns whether there is anything to read, in storage or in this page's memory.
pub fn may_have_decks() -> bool {
    LAST_STATE.with_borrow(Option::is_some) || DECKS.read_all(&LocalStorage).is_ok_and(|texts| !texts.is_empty())
}

/// Returns the decks as topics, as they were last read.
pub fn last_topics() -> Option<Vec<&'static Topic>> {
    LAST_STATE.with_borrow(|state| state.as_ref().map(|state| state.topics.clone()))
}

/// Reads the decks, and returns them as topics.
pub fn read_topics((): &()) -> Vec<&'static Topic> {
    Rc::new(DecksState::last()).reduce(Action::Refresh).topics.clone()
}

thread_local! {
    /// The latest state, carried across navigation. Without it, decks would be lost when storage is unavailable.
    static LAST_STATE: RefCell<Option<DecksState>> = const { RefCell::new(None) };
}

#[derive(Clone, PartialEq)]
struct DecksState {
    collection: Rc<DeckCollection>,
    status: StorageStatus,
    topics: Vec<&'static Topic>,
    /// The decks that `topics` was built from. Topics are leaked to get `'static`, so they are not rebuilt on every
    /// edit.
    topics_source: Rc<DeckCollection>,
    /// The storage contents as last read. A difference means that another tab has written.
    texts: StoredTexts,
}

enum Action {
    /// Reload from storage.
    Refresh,
    Change(Box<dyn FnMut(&mut DeckCollection)>),
}

impl Reducible for DecksState {
    type Action = Action;

    fn reduce(self: Rc<Self>, action: Action) -> Rc<Self> {
        let next = match action {
            Action::Refresh => self.sync(&LocalStorage, None),
            Action::Change(mut change) => self.sync(&LocalStorage, Some(&mut *change)),
        };
        LAST_STATE.set(Some(next.clone()));
        Rc::new(next)
    }
}

impl DecksState {
    fn last() -> DecksState {
        LAST_STATE.with_borrow(Clone::clone).unwrap_or_else(DecksState::unloaded)
    }

    fn unloaded() -> DecksState {
        DecksState {
            collection: Rc::default(),
            status: StorageStatus::NotLoaded,
            topics: Vec::new(),
            topics_source: Rc::default(),
            texts: StoredTexts::new(),
        }
    }

    /// Reloads from storage, applies `change` if there is one, and tries to save the result.
    fn sync(&self, storage: &dyn Storage, change: Option<&mut dyn FnMut(&mut DeckCollection)>) -> DecksState {
        let texts = DECKS.read_all(storage);
        let has_change = change.is_some();
        let is_persisted = self.status.is_persisted();
        if is_persisted && texts.as_ref() == Ok(&self.texts) && !has_change {
            return self.clone().with_current_topics();
        }

        let (stored, report) = load_collection(texts.as_ref().unwrap_or(&self.texts));
        // Removing the last deck leaves an empty collection, so a missing key means that site data was cleared.
        let is_cleared = is_persisted && texts.as_ref().is_ok_and(Vec::is_empty);

        let mut collection = stored.clone();
        // Keep decks that exist only in memory.
        if is_cleared || !is_persisted {
            self.merge_unsaved(&mut collection);
        }
        if let Some(change) = change {
            change(&mut collection);
        }

        let stays_cleared = is_cleared && !has_change;
        let is_up_to_date = collection == stored && !report.needs_cleanup();
        let written = match texts {
            Err(error) => Err(error),
            Ok(_) if stays_cleared || is_up_to_date => Ok(()),
            Ok(_) => DECKS.save(storage, &report, &collection.to_text()),
        };

        let next = DecksState {
            collection: Rc::new(collection),
            status: report.status(written),
            topics: self.topics.clone(),
            topics_source: self.topics_source.clone(),
            texts: DECKS.read_all(storage).unwrap_or_default(),
        };
        if has_change { next } else { next.with_current_topics() }
    }

    /// Merges this tab's decks into the stored ones. If both tabs have changed a deck, both versions are kept.
    fn merge_unsaved(&self, stored: &mut DeckCollection) {
        let was_read = |deck: &UserDeck| self.texts.iter().any(|(_, text)| text.contains(&deck_header(deck)));
        for own in self.collection.decks() {
            let theirs = stored.deck(&own.id).filter(|theirs| !was_read(theirs));
            if theirs.is_none() {
                stored.put(own.clone());
            } else if !was_read(own) {
                replace_seen(stored, None, own.clone());
            }
        }
    }

    /// Rebuilds the topics if the decks have changed since they were built.
    fn with_current_topics(mut self) -> DecksState {
        if self.topics_source != self.collection {
            self.topics = content::register_user_topics(self.collection.decks().iter().map(deck_to_topic).collect());
            self.topics_source = self.collection.clone();
        }
        self
    }
}

/// Parses the stored texts, and merges them into one collection.
fn load_collection(texts: &StoredTexts) -> (DeckCollection, LoadReport) {
    let mut collection = DeckCollection::default();
    let report = DECKS.load(texts, &mut |text| match DeckCollection::parse(text) {
        Ok((parsed, corrupt)) => {
            collection.merge(&parsed);
            Ok(corrupt)
        }
        Err(CollectionError::TooNew(version)) => Err(version),
        Err(CollectionError::OtherFormat) => Ok(text.to_owned()),
    });
    (collection, report)
}

/// Loads the user's decks after the first render, and again whenever another tab writes to storage.
#[hook]
pub fn use_decks() -> DecksHandle {
    let state = use_reducer_eq(DecksState::last);
    let dispatcher = state.dispatcher();
    use_storage_refresh(move || dispatcher.dispatch(Action::Refresh));
    let DecksState { collection, status, topics, .. } = (*state).clone();
    DecksHandle { collection, status, topics, state }
}

#[cfg(test)]
mod tests {
    use expect_test::expect;

    use super::*;
    use crate::testing::FakeStorage;

    const HEADER: &str = "faultline-decks,1\n";
    const DECK: &str = "#deck a 1 A\nid,question,answer\nx,Is it?,Yes\n";

    fn put(state: &DecksState, storage: &dyn Storage) -> DecksState {
        let text = format!("{HEADER}#deck b 2 B\nid,question,answer\ny,Why?,So\n");
        let (added, _) = DeckCollection::parse(&text).expect("the header is valid");
        state.sync(storage, Some(&mut |collection| collection.merge(&added)))
    }

    fn ids(state: &DecksState) -> Vec<&str> {
        state.collection.decks().iter().map(|deck| deck.id.as_str()).collect()
    }

    #[test]
    fn a_corrupt_deck_is_quarantined_and_its_valid_cards_kept() {
        let disk = FakeStorage::with(&[(DECKS.key, &format!("{HEADER}{DECK}z,\"What?,No\n"))]);
        let view = disk.view();
        let state = put(&DecksState::unloaded().sync(&view, None), &view);
        assert_eq!((ids(&state), state.status), (vec!["a", "b"], StorageStatus::Persisted));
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
        let state = DecksState::unloaded().sync(&disk.view(), None);
        let changed = put(&state, &disk.view());
        assert_eq!((titles(&state), titles(&changed)), (vec!["A"], vec!["A"]));
        assert_eq!(titles(&changed.sync(&disk.view(), None)), ["A", "B"]);
    }

    #[test]
    fn decks_survive_newer_versions_full_storage_and_cleared_data() {
        let newer = FakeStorage::with(&[(DECKS.key, "faultline-decks,2\nwho knows\n")]);
        let state = put(&DecksState::unloaded(), &newer.view());
        assert_eq!((ids(&state), state.status), (vec!["b"], StorageStatus::NewerVersion(2)));
        assert_eq!(ids(&DecksState::unloaded().sync(&newer.view(), None)), ["b"]);
        assert_eq!(newer.texts.borrow()[DECKS.key], "faultline-decks,2\nwho knows\n");

        let disk = FakeStorage::with(&[(DECKS.key, &format!("{HEADER}{DECK}"))]);
        disk.bytes_max.replace(Some(0));
        let state = put(&DecksState::unloaded(), &disk.view());
        assert_eq!((ids(&state), state.status), (vec!["a", "b"], StorageStatus::MemoryOnly(StorageError::Full)));
        disk.bytes_max.take();
        let state = state.sync(&disk.view(), None);
        assert_eq!((ids(&state), state.status), (vec!["a", "b"], StorageStatus::Persisted));

        disk.texts.take();
        let state = state.sync(&disk.view(), None);
        assert_eq!((ids(&state), disk.dump().as_str()), (vec!["a", "b"], ""));
        put(&state, &disk.view());
        assert_eq!(ids(&DecksState::unloaded().sync(&disk.view(), None)), ["a", "b"]);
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
            DecksState::unloaded().sync(&disk.view(), Some(&mut |collection| replace(collection, edited.clone())))
        };
        disk.bytes_max.replace(Some(0));
        let unsaved = edit("Mine", 9);
        disk.bytes_max.take();
        edit("Theirs", 5);
        assert_eq!(titles(&unsaved.sync(&disk.view(), None).collection), ["A", "A (from another tab)"]);
        assert!(disk.dump().contains("Mine") && disk.dump().contains("Theirs"), "{}", disk.dump());
    }
}
