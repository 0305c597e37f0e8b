//! The editor's state: the draft, and the place in it that is open.

use std::cell::RefCell;
use std::rc::Rc;

use faultline_study::own::draft_tab::{DraftTab, SaveStatus};
use faultline_study::own::drafts::DraftStorage;
use faultline_study::own::story_file::{Story, StoryStep};
use yew::prelude::*;

use crate::pages::teach::own_work::now;

/// What the form beside the picture is about.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Place {
    Step(usize),
    /// The picture is not part of the story yet.
    New {
        /// The index that it would have.
        index: usize,
        /// Whether the author made it from the step before, whose picture it may therefore replace.
        has_origin: bool,
    },
    /// "What you learned".
    Learned,
}

#[derive(PartialEq)]
pub struct EditorState {
    tab: DraftTab<Story>,
    view: EditorViewState,
    /// Steps as they were before each change of their kind, oldest first.
    set_aside: Vec<StoryStep>,
}

/// The part of the state that is not saved.
#[derive(Clone, PartialEq)]
pub struct EditorViewState {
    pub place: Place,
    /// Whether a question's picture stops before its answer.
    pub is_before_answer: bool,
    /// Counts the times that the picture has to return to the open place. Zero leaves the URL's scene in it.
    pub n_cues: u32,
    /// A message about the latest press, or empty.
    pub message: String,
}

impl EditorState {
    pub fn new(tab: DraftTab<Story>, has_scene: bool) -> EditorState {
        let place = Place::New { index: tab.value.steps.len(), has_origin: false };
        let view =
            EditorViewState { place, is_before_answer: true, n_cues: u32::from(!has_scene), message: String::new() };
        EditorState { tab, view, set_aside: Vec::new() }
    }

    /// Returns to a place that exists, after the steps have changed underneath.
    fn recue(&mut self) {
        let n_steps = self.tab.value.steps.len();
        self.view.place = match self.view.place {
            Place::Step(index) if index < n_steps => Place::Step(index),
            Place::Learned => Place::Learned,
            _ => Place::New { index: n_steps, has_origin: false },
        };
        self.view.n_cues += 1;
        self.view.message.clear();
    }
}

/// The state as of a render, and the handle that changes it.
#[derive(Clone)]
pub struct Editor {
    pub id: String,
    pub story: Rc<Story>,
    pub view: EditorViewState,
    pub status: SaveStatus,
    pub can_undo: bool,
    state: Rc<RefCell<EditorState>>,
    redraw: UseForceUpdateHandle,
}

impl PartialEq for Editor {
    fn eq(&self, other: &Self) -> bool {
        self.story == other.story && self.view == other.view
    }
}

impl Editor {
    pub fn new(state: Rc<RefCell<EditorState>>, redraw: UseForceUpdateHandle) -> Editor {
        let EditorState { tab, view, .. } = &*state.borrow();
        let id = tab.id.clone();
        let story = Rc::new(tab.value.clone());
        let can_undo = tab.can_undo();
        Editor { id, story, view: view.clone(), status: tab.status, can_undo, state: state.clone(), redraw }
    }

    /// Returns the open step with its index.
    pub fn step(&self) -> Option<(usize, &StoryStep)> {
        let Place::Step(index) = self.view.place else { return None };
        Some((index, self.story.steps.get(index)?))
    }

    /// Returns [`EditorViewState::n_cues`] as it is now, which may be after this render.
    pub fn latest_cue(&self) -> u32 {
        self.state.borrow().view.n_cues
    }

    pub fn callback<T>(&self, handle: impl Fn(&Editor, T) + 'static) -> Callback<T> {
        let editor = self.clone();
        Callback::from(move |value| handle(&editor, value))
    }

    /// Returns the handler for typing in the field with this name.
    pub fn on_input(&self, field: &str, set: impl Fn(&mut Story, String) + 'static) -> Callback<String> {
        let field = format!("{field} {:?}", self.view.place);
        self.callback(move |editor, text| editor.edit(&field, |story| set(story, text)))
    }

    /// Returns the handler for typing in a field of the open step.
    pub fn on_step_input(&self, field: &str, set: impl Fn(&mut StoryStep, String) + 'static) -> Callback<String> {
        let index = self.step().map_or(usize::MAX, |(index, _)| index);
        self.on_input(field, move |story, text| {
            story.steps.get_mut(index).into_iter().for_each(|step| set(step, text.clone()))
        })
    }

    /// Changes the draft, as one undo step.
    pub fn change(&self, change: impl FnOnce(&mut Story)) {
        self.edit("", change);
    }

    pub fn change_step(&self, change: impl FnOnce(&mut StoryStep)) {
        let index = self.step().map_or(usize::MAX, |(index, _)| index);
        self.change(|story| story.steps.get_mut(index).map_or((), change));
    }

    /// Remembers a step whose kind is about to change. Returns all its remembered versions, oldest first.
    pub fn set_aside(&self, step: &StoryStep) -> Vec<StoryStep> {
        let mut state = self.state.borrow_mut();
        state.set_aside.push(step.clone());
        state.set_aside.iter().filter(|it| it.id == step.id).cloned().collect()
    }

    /// Opens a place, and shows its picture.
    pub fn open(&self, place: Place) {
        self.update(|state| {
            state.view = EditorViewState {
                place,
                is_before_answer: true,
                n_cues: state.view.n_cues + 1,
                message: String::new(),
            };
        });
    }

    pub fn open_new_step(&self) {
        let index = self.state.borrow().tab.value.steps.len();
        self.open(Place::New { index, has_origin: false });
    }

    /// Notes that the picture is no longer that of the open step.
    pub fn leave_step(&self) {
        self.update(|state| {
            state.view.place = match state.view.place {
                Place::Step(index) => Place::New { index: index + 1, has_origin: true },
                Place::Learned => Place::New { index: state.tab.value.steps.len(), has_origin: false },
                new @ Place::New { .. } => new,
            };
            state.view.message.clear();
        });
    }

    pub fn show_before_answer(&self, is_before: bool) {
        self.update(|EditorState { view, .. }| {
            view.n_cues += u32::from(view.is_before_answer != is_before);
            view.is_before_answer = is_before;
        });
    }

    pub fn say(&self, message: String) {
        self.update(|state| state.view.message = message);
    }

    pub fn undo(&self) {
        self.update(|state| {
            state.tab.undo(&DraftStorage, now());
            state.recue();
        });
    }

    pub fn follow_other_tab(&self) {
        self.update(|state| {
            if state.tab.refresh(&DraftStorage) {
                state.recue();
            }
        });
    }

    fn edit(&self, field: &str, change: impl FnOnce(&mut Story)) {
        self.update(|state| {
            state.tab.change(&DraftStorage, now(), field, change);
            state.view.message.clear();
        });
    }

    fn update(&self, change: impl FnOnce(&mut EditorState)) {
        change(&mut self.state.borrow_mut());
        self.redraw.force_update();
    }
}
