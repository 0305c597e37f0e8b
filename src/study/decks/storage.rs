//! Persists user decks in localStorage and syncs them between tabs. Each page that uses decks loads them with this
//! hook.
//!
//! All decks are stored as one line-based text under the rules in `study::progress::storage`: unreadable decks are
//! quarantined, and a text from a newer version is left untouched. Every change re-reads storage first and applies to
//! the deck as stored at that moment, so one tab does not overwrite another's work.

use std::cell::RefCell;
use std::rc::Rc;

use gloo::events::EventListener;
use yew::prelude::*;

use super::collection::{Shelf, ShelfError};
use super::edit::{Edit, Edited};
use super::{OwnDeck, topic_of};
use crate::content::{self, Topic};
use crate::study::progress::storage::{Browser, DECKS, Status, Storage, Texts};

/// Handle for reading and changing the user's decks.
#[derive(Clone, PartialEq)]
pub struct DecksHandle {
    pub shelf: Rc<Shelf>,
    pub status: Status,
    /// The decks as topics.
    pub topics: Vec<&'static Topic>,
    state: UseReducerHandle<Kept>,
}

impl DecksHandle {
    /// Adds or replaces a deck and saves it.
    pub fn put(&self, deck: OwnDeck) {
        self.change(move |shelf| replace(shelf, deck.clone()));
        self.refresh();
    }

    /// Removes a deck. Its cards' review history is kept.
    pub fn remove(&self, id: &str) {
        let id = id.to_owned();
        self.change(move |shelf| shelf.remove(&id));
        self.refresh();
    }

    /// Applies an edit to the deck as currently stored. `rendered` is the page's copy, which is restored if another tab
    /// has removed the deck. The deck's topic reflects the edit after a [`refresh`](Self::refresh).
    pub fn edit(&self, shown: &OwnDeck, edit: Edit) -> Edited {
        let (shown, edited) = (shown.clone(), Rc::new(RefCell::new(Ok(""))));
        let outcome = edited.clone();
        self.change(move |shelf| {
            let mut deck = shelf.deck(&shown.id).unwrap_or(&shown).clone();
            *outcome.borrow_mut() = edit.apply(&mut deck);
            if outcome.borrow().is_ok() {
                replace(shelf, deck);
            }
        });
        edited.replace(Ok(""))
    }

    /// Reloads from storage, and rebuilds the topics if the decks have changed.
    pub fn refresh(&self) {
        self.state.dispatch(Action::Refresh);
    }

    fn change(&self, change: impl FnMut(&mut Shelf) + 'static) {
        self.state.dispatch(Action::Change(Box::new(change)));
    }

    /// Returns the topic for a deck id.
    pub fn topic(&self, deck: &str) -> Option<&'static Topic> {
        self.topics.iter().copied().find(|topic| topic.id.strip_prefix(super::PREFIX) == Some(deck))
    }

    /// Returns the built-in topics followed by the user's decks.
    pub fn all_topics(&self) -> Vec<&'static Topic> {
        content::open_topics().chain(self.topics.iter().copied()).collect()
    }
}

/// Replaces the deck with the same id. Its timestamp is raised if needed, so that it wins despite clock skew.
fn replace(shelf: &mut Shelf, deck: OwnDeck) {
    let at = shelf.deck(&deck.id).map_or(deck.at, |known| deck.at.max(known.at + 1));
    shelf.put(OwnDeck { at, ..deck });
}

thread_local! {
    /// The latest state, carried across navigation. Without it, decks would be lost when storage is unavailable.
    static LAST: RefCell<Option<Kept>> = const { RefCell::new(None) };
}

#[derive(Clone, PartialEq)]
struct Kept {
    shelf: Rc<Shelf>,
    status: Status,
    topics: Vec<&'static Topic>,
    /// The decks that `topics` was built from. Topics are leaked to get `'static`, so they are not rebuilt on every
    /// edit.
    in_topics: Rc<Shelf>,
    /// The storage contents as last read. A difference means that another tab has written.
    texts: Texts,
}

enum Action {
    /// Reload from storage.
    Refresh,
    Change(Box<dyn FnMut(&mut Shelf)>),
}

impl Reducible for Kept {
    type Action = Action;

    fn reduce(self: Rc<Self>, action: Action) -> Rc<Self> {
        let next = match action {
            Action::Refresh => self.with(&Browser, None),
            Action::Change(mut change) => self.with(&Browser, Some(&mut *change)),
        };
        LAST.set(Some(next.clone()));
        Rc::new(next)
    }
}

impl Kept {
    fn unread() -> Kept {
        Kept {
            shelf: Rc::default(),
            status: Status::Unread,
            topics: Vec::new(),
            in_topics: Rc::default(),
            texts: Texts::new(),
        }
    }

    /// Reloads from storage, applies `change` if there is one, and tries to save the result.
    fn with(&self, storage: &dyn Storage, change: Option<&mut dyn FnMut(&mut Shelf)>) -> Kept {
        let texts = DECKS.texts(storage);
        let is_change = change.is_some();
        let is_known = self.status.is_kept() && texts.as_ref() == Ok(&self.texts) && self.in_topics == self.shelf;
        if is_known && !is_change {
            return self.clone();
        }
        // Removing the last deck leaves an empty collection, so a missing key means that site data was cleared.
        let is_cleared = self.status.is_kept() && texts.as_ref().is_ok_and(Vec::is_empty);
        let mut shelf = Shelf::default();
        let found = DECKS.take(texts.as_ref().unwrap_or(&self.texts), &mut |text| match Shelf::parse(text) {
            Ok((read, damaged)) => {
                shelf.join(&read);
                Ok(damaged)
            }
            Err(ShelfError::TooNew(version)) => Err(version),
            Err(ShelfError::OtherFormat) => Ok(text.to_owned()),
        });
        let stored = shelf.clone();
        // Keep decks that exist only in memory.
        if is_cleared || !self.status.is_kept() {
            shelf.join(&self.shelf);
        }
        let is_silent = is_cleared && !is_change;
        change.into_iter().for_each(|change| change(&mut shelf));
        let written = match texts {
            Err(error) => Err(error),
            Ok(_) if is_silent || shelf == stored && !found.is_untidy() => Ok(()),
            Ok(_) => DECKS.keep(storage, &found, &shelf.to_text()),
        };
        let (status, texts) = (found.status(written), DECKS.texts(storage).unwrap_or_default());
        let shelf = Rc::new(shelf);
        let (topics, topics_shelf) = if is_change || shelf == self.in_topics {
            (self.topics.clone(), self.in_topics.clone())
        } else {
            (content::take_own_topics(shelf.decks().iter().map(topic_of).collect()), shelf.clone())
        };
        Kept { shelf, status, topics, in_topics: topics_shelf, texts }
    }
}

/// Loads the user's decks after the first render, and again whenever another tab writes to storage.
#[hook]
pub fn use_deck_keeper() -> DecksHandle {
    let state = use_reducer_eq(|| LAST.with_borrow(Clone::clone).unwrap_or_else(Kept::unread));
    {
        let state = state.dispatcher();
        use_effect_with((), move |()| {
            state.dispatch(Action::Refresh);
            let window = web_sys::window().expect("effects run in a browser");
            let listeners = ["storage", "pageshow"].map(|name| {
                let state = state.clone();
                EventListener::new(&window, name, move |_| state.dispatch(Action::Refresh))
            });
            move || drop(listeners)
        });
    }
    let Kept { shelf, status, topics, .. } = (*state).clone();
    DecksHandle { shelf, status, topics, state }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::platform::browser::storage::StorageError;
    use crate::study::progress::fault_tests::Disk;
    use expect_test::expect;

    const HEAD: &str = "faultline-decks,1\n";
    const DECK: &str = "#deck a 1 A\nid,question,answer\nx,Is it?,Yes\n";

    fn put(kept: &Kept, storage: &dyn Storage) -> Kept {
        let text = format!("{HEAD}#deck b 2 B\nid,question,answer\ny,Why?,So\n");
        let (added, _) = Shelf::parse(&text).expect("a shelf");
        kept.with(storage, Some(&mut |shelf| shelf.join(&added)))
    }

    fn ids(kept: &Kept) -> Vec<&str> {
        kept.shelf.decks().iter().map(|deck| deck.id.as_str()).collect()
    }

    #[test]
    fn a_damaged_deck_is_set_aside_and_its_sound_cards_stay() {
        let disk = Disk::with(&[(DECKS.key, &format!("{HEAD}{DECK}z,\"What?,No\n"))]);
        let view = disk.view();
        let kept = put(&Kept::unread().with(&view, None), &view);
        assert_eq!((ids(&kept), kept.status), (vec!["a", "b"], Status::Kept));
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
        .assert_eq(&disk.shown());
    }

    #[test]
    fn topics_are_made_when_a_page_asks_and_not_for_each_change() {
        let disk = Disk::with(&[(DECKS.key, &format!("{HEAD}{DECK}"))]);
        let titles = |kept: &Kept| kept.topics.iter().map(|topic| topic.title).collect::<Vec<_>>();
        let kept = Kept::unread().with(&disk.view(), None);
        let changed = put(&kept, &disk.view());
        assert_eq!((titles(&kept), titles(&changed)), (vec!["A"], vec!["A"]));
        assert_eq!(titles(&changed.with(&disk.view(), None)), ["A", "B"]);
    }

    #[test]
    fn decks_outlive_a_later_version_a_full_storage_and_cleared_data() {
        let later = Disk::with(&[(DECKS.key, "faultline-decks,2\nwho knows\n")]);
        let kept = put(&Kept::unread(), &later.view());
        assert_eq!((ids(&kept), kept.status), (vec!["b"], Status::Beside(2)));
        assert_eq!(ids(&Kept::unread().with(&later.view(), None)), ["b"]);
        assert_eq!(later.texts.borrow()[DECKS.key], "faultline-decks,2\nwho knows\n");

        let disk = Disk::with(&[(DECKS.key, &format!("{HEAD}{DECK}"))]);
        disk.bytes_max.replace(Some(0));
        let kept = put(&Kept::unread(), &disk.view());
        assert_eq!((ids(&kept), kept.status), (vec!["a", "b"], Status::OnlyThisPage(StorageError::Full)));
        disk.bytes_max.take();
        let kept = kept.with(&disk.view(), None);
        assert_eq!((ids(&kept), kept.status), (vec!["a", "b"], Status::Kept));

        disk.texts.take();
        let kept = kept.with(&disk.view(), None);
        assert_eq!((ids(&kept), disk.shown().as_str()), (vec!["a", "b"], ""));
        put(&kept, &disk.view());
        assert_eq!(ids(&Kept::unread().with(&disk.view(), None)), ["a", "b"]);
    }
}
