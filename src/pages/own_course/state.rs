//! The course that is open: the latest draft in this browser, or another that the lecturer chooses.

use std::cell::RefCell;
use std::rc::Rc;

use yew::prelude::*;

use super::items::{Contents, Entry};
use crate::pages::own_work::{new_id, now, save_as_draft, save_with_id};
use crate::study::decks::{DeckCollection, DecksHandle};
use crate::study::own::course::{Course, Item, N_ITEMS_MAX};
use crate::study::own::draft_tab::{Document, DraftTab, SaveStatus};
use crate::study::own::drafts::{DraftStorage, Kind};
use crate::study::own::story_file::{self, Story};
use crate::study::progress::storage_events::use_storage_listener;

struct State {
    tab: DraftTab<Course>,
    message: String,
    revision: u32,
}

/// The open course as of a render, and the handle that changes it.
#[derive(Clone)]
pub struct CourseHandle {
    pub id: String,
    pub value: Rc<Course>,
    pub status: SaveStatus,
    pub can_undo: bool,
    /// A message about the latest press, or empty.
    pub message: String,
    /// Changes whenever the stories in this browser may have.
    pub revision: u32,
    state: Rc<RefCell<State>>,
    redraw: UseForceUpdateHandle,
}

impl PartialEq for CourseHandle {
    fn eq(&self, other: &Self) -> bool {
        (&self.id, &self.value, self.revision) == (&other.id, &other.value, other.revision)
    }
}

/// Opens the course that was changed last, or a blank one.
fn latest() -> DraftTab<Course> {
    let ids = DraftStorage::list(Kind::Course).into_iter().map(|draft| draft.id).chain(std::iter::repeat_with(new_id));
    ids.filter_map(|id| DraftTab::open(&DraftStorage, &id, Course::default()).ok()).next().expect("a new id is free")
}

#[hook]
pub fn use_course() -> CourseHandle {
    let state = use_mut_ref(|| State { tab: latest(), message: String::new(), revision: 0 });
    let redraw = use_force_update();
    let handle = {
        let State { tab, message, revision } = &*state.borrow();
        let (id, value, message) = (tab.id.clone(), Rc::new(tab.value.clone()), message.clone());
        let (status, can_undo, revision) = (tab.status, tab.can_undo(), *revision);
        CourseHandle { id, value, status, can_undo, message, revision, state: state.clone(), redraw }
    };
    let follower = handle.clone();
    use_storage_listener(move || {
        follower.update(|state| {
            // A tab that has nothing of its own yet takes up the course that another has begun.
            if state.tab.status == SaveStatus::Blank && !state.tab.can_undo() {
                state.tab = latest();
            }
            state.tab.refresh(&DraftStorage);
            state.revision += 1;
        });
    });
    handle
}

impl CourseHandle {
    pub fn callback<T>(&self, handle: impl Fn(&CourseHandle, T) + 'static) -> Callback<T> {
        let course = self.clone();
        Callback::from(move |value| handle(&course, value))
    }

    /// Changes the course. `field` names the field that is being typed in, or is empty.
    pub fn edit(&self, field: &str, change: impl FnOnce(&mut Course)) {
        self.update(|state| {
            state.tab.change(&DraftStorage, now(), field, change);
            state.message.clear();
        });
    }

    /// Adds an item at the end, or removes it.
    pub fn set_item(&self, item: Item, is_on: bool) {
        let mut is_full = false;
        self.edit("", |course| match is_on {
            false => course.items.retain(|other| *other != item),
            true if course.items.contains(&item) => {}
            true if course.items.len() >= N_ITEMS_MAX => is_full = true,
            true => course.items.push(item),
        });
        if is_full {
            self.say(format!("A course has at most {N_ITEMS_MAX} items. Remove one to add another."));
        }
    }

    pub fn undo(&self) {
        self.update(|state| {
            state.tab.undo(&DraftStorage, now());
            state.message.clear();
        });
    }

    pub fn open(&self, id: &str) {
        match DraftTab::open(&DraftStorage, id, Course::default()) {
            Ok(tab) => {
                self.update(|state| *state = State { tab, message: String::new(), revision: state.revision + 1 })
            }
            Err(error) => self.say(error),
        }
    }

    pub fn start_another(&self) {
        self.open(&new_id());
    }

    pub fn delete(&self) {
        self.update(|state| state.tab.delete(&DraftStorage, Course::default()));
        self.say("The course is deleted. Undo brings it back. Its stories and decks stay in this browser.".to_owned());
    }

    /// Opens a course's file beside the courses that are here, or adds a story's file to the open one.
    pub fn open_file(&self, text: Result<String, String>, decks: &DecksHandle) {
        let opened = text.and_then(|text| match Story::parse(&text) {
            Ok(story) => {
                self.set_item(Item::SavedStory(save_as_draft(&story)), true);
                Ok(format!("The story “{}” is now in this course.", story_file::name(&story)))
            }
            Err(_) => {
                let course = Course::parse(&text)?;
                let Contents { title, entries } = Contents::from_file(&course)?;
                let items = entries.into_iter().map(|entry| adopt(entry, decks)).collect();
                self.open(&save_as_draft(&Course::new(title.clone(), items).with_handouts(course.handouts)));
                Ok(format!("“{title}” is open. Nothing that was in this browser has been replaced."))
            }
        });
        self.say(opened.unwrap_or_else(|error| error));
    }

    fn say(&self, message: String) {
        self.update(|state| state.message = message);
    }

    fn update(&self, change: impl FnOnce(&mut State)) {
        change(&mut self.state.borrow_mut());
        self.redraw.force_update();
    }
}

/// Stores a file's story or deck in this browser, and returns the item that refers to it.
fn adopt(entry: Entry, decks: &DecksHandle) -> Item {
    match entry {
        Entry::Topic(topic) => Item::Topic(topic.id.to_owned()),
        Entry::Story { id, story } => Item::SavedStory(save_with_id(&story, &id)),
        Entry::Deck(deck) => {
            if let Some(same) = decks.collection.decks().iter().find(|known| known.cards == deck.cards) {
                return Item::SavedDeck(same.id.clone());
            }
            let deck =
                if decks.collection.deck(&deck.id).is_some() { decks.collection.with_unique_id(&deck) } else { deck };
            let (id, mut added) = (deck.id.clone(), DeckCollection::default());
            added.put(deck);
            // If storage refuses it, it refuses the course too, which the page says.
            let _ = decks.restore(added);
            Item::SavedDeck(id)
        }
    }
}
