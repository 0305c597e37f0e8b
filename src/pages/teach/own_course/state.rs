//! The course that is open: the latest draft in this browser, or another that the lecturer chooses.

use std::cell::RefCell;
use std::rc::Rc;

use faultline_study::decks::DecksHandle;
use faultline_study::own::course::{Course, Item, N_ITEMS_MAX};
use faultline_study::own::draft_tab::{DraftTab, SaveStatus};
use faultline_study::own::drafts::{DraftStorage, Kind};
use faultline_study::own::story_file::{self, Story};
use faultline_study::progress::storage_events::use_storage_listener;
use yew::prelude::*;

use super::opened_file::OpenedFile;
use crate::pages::teach::own_work::{new_id, now, save_as_draft};

const NO_IDS: &str =
    " Save it as a file again, and use that file from now on: it has the ids that keep students’ progress.";

struct CourseState {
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
    state: Rc<RefCell<CourseState>>,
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

/// Opens the latest course, and keeps it up to date with changes from other tabs.
#[hook]
pub fn use_course() -> CourseHandle {
    let state = use_mut_ref(|| CourseState { tab: latest(), message: String::new(), revision: 0 });
    let redraw = use_force_update();
    let handle = {
        let CourseState { tab, message, revision } = &*state.borrow();
        CourseHandle {
            id: tab.id.clone(),
            value: Rc::new(tab.value.clone()),
            status: tab.status,
            can_undo: tab.can_undo(),
            message: message.clone(),
            revision: *revision,
            state: state.clone(),
            redraw,
        }
    };

    let listener_handle = handle.clone();
    use_storage_listener(move || {
        listener_handle.update(|state| {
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

    /// Changes the course, as one undo step.
    pub fn change(&self, change: impl FnOnce(&mut Course)) {
        self.edit("", change);
    }

    /// Changes the course while `field` is typed in. Consecutive edits of a field are one undo step, unless its name
    /// is empty.
    pub fn edit(&self, field: &str, change: impl FnOnce(&mut Course)) {
        self.update(|state| {
            state.tab.change(&DraftStorage, now(), field, change);
            state.message.clear();
        });
    }

    /// Adds an item at the end, or removes it.
    pub fn set_item(&self, item: Item, is_on: bool) {
        if !is_on {
            return self.change(|course| course.items.retain(|other| *other != item));
        }

        let mut is_full = false;
        self.change(|course| {
            if course.items.contains(&item) {
                return;
            }
            is_full = course.items.len() >= N_ITEMS_MAX;
            if !is_full {
                course.items.push(item);
            }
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
                self.update(|state| *state = CourseState { tab, message: String::new(), revision: state.revision + 1 })
            }
            Err(error) => self.say(error),
        }
    }

    pub fn start_another(&self) {
        self.open(&new_id());
    }

    pub fn delete(&self) {
        // What is typed next is another course, which must not pass for this one in an LMS.
        let mut blank = Course::default();
        blank.id = new_id();
        self.update(|state| state.tab.delete(&DraftStorage, blank));
        self.say("The course is deleted. Undo brings it back. Its stories and decks stay in this browser.".to_owned());
    }

    /// Makes a change that Undo keeps, unless another course has been opened since this render.
    pub fn amend(&self, change: impl Fn(&mut Course)) {
        self.update(|state| {
            if state.tab.id == self.id {
                state.tab.amend(&DraftStorage, now(), change);
            }
        });
    }

    /// Opens a course's file beside the courses that are here, or adds a file's stories to the open one.
    pub fn open_file(&self, text: Result<String, String>, decks: &DecksHandle) {
        match text.and_then(|text| OpenedFile::parse(&text)) {
            Ok(OpenedFile::Stories(stories)) => self.add_stories(&stories),
            Ok(OpenedFile::Course(file)) => {
                let title = file.contents.title.clone();
                let advice = if file.contents.id.is_empty() { NO_IDS } else { "" };
                self.open(&decks.update(|decks| file.store(&DraftStorage, decks, now())));
                self.say(format!("“{title}” is open. Nothing that was in this browser has been replaced.{advice}"));
            }
            Err(error) => self.say(error),
        }
    }

    fn add_stories(&self, stories: &[Story]) {
        if self.value.items.len() + stories.len() > N_ITEMS_MAX {
            return self
                .say(format!("A course has at most {N_ITEMS_MAX} items. Remove some, and open the file again."));
        }
        for story in stories {
            self.set_item(Item::SavedStory(save_as_draft(story)), true);
        }
        self.say(match stories {
            [story] => format!("The story “{}” is now in this course.", story_file::name(story)),
            _ => format!("The file’s {} stories are now in this course.", stories.len()),
        });
    }

    pub fn say(&self, message: String) {
        self.update(|state| state.message = message);
    }

    fn update(&self, change: impl FnOnce(&mut CourseState)) {
        change(&mut self.state.borrow_mut());
        self.redraw.force_update();
    }
}
