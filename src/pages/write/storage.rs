//! Connects the editor to the task's saved programs, and follows what other tabs save.

use std::cell::{Cell, RefCell};

use faultline_platform::browser::IS_BROWSER;
use faultline_platform::browser::storage::StorageError;
use faultline_platform::embed;
use faultline_script::challenges::CHALLENGES;
use faultline_study::programs::{Program, ProgramTab, SavedProgram};
use faultline_study::progress::backup_reminder::WorkStorage;
use faultline_study::progress::storage::Storage;
use faultline_study::progress::storage_events::use_storage_listener;
use yew::prelude::*;

use super::params::Task;

/// The storage of a prerendered page, and of an embed whose host has not enabled it.
struct NoStorage;

impl Storage for NoStorage {
    fn read(&self, _: &str) -> Result<Option<String>, StorageError> {
        Err(StorageError::Blocked)
    }

    fn write(&self, _: &str, _: &str) -> Result<(), StorageError> {
        Err(StorageError::Blocked)
    }

    fn remove(&self, _: &str) -> Result<(), StorageError> {
        Err(StorageError::Blocked)
    }
}

pub fn storage() -> &'static dyn Storage {
    if IS_BROWSER && !embed::is_storage_disabled() { &WorkStorage } else { &NoStorage }
}

/// The saved programs of the task on screen. Changing them does not re-render the page.
pub struct TaskStore {
    task: Task,
    tab: RefCell<ProgramTab>,
    /// What the user should know about another tab's work, if anything.
    pub note: Cell<Option<&'static str>>,
    /// The number of times that the editor has moved to another version. Undo must not lead back across such a move,
    /// because it would overwrite that version.
    pub n_switches: Cell<u32>,
}

const ADOPTED: &str = "The editor now shows the latest version.";

impl TaskStore {
    pub fn open(task: &Task) -> TaskStore {
        let tab = RefCell::new(ProgramTab::open(storage(), task.id(), &task.former_ids()));
        TaskStore { task: task.clone(), tab, note: Cell::new(None), n_switches: Cell::new(0) }
    }

    pub fn saved(&self) -> SavedProgram {
        self.tab.borrow().saved.clone()
    }

    /// Returns why the last change was not saved, if it was not.
    pub fn error(&self) -> Option<StorageError> {
        self.tab.borrow().error
    }

    /// Returns whether the user has work on this task that is not `program`.
    pub fn has_other_work(&self, program: &Program) -> bool {
        let saved = self.saved();
        let current = saved.program.filter(|current| !self.task.is_starter(current));
        current.or(saved.previous).is_some_and(|own| own.source != program.source)
    }

    /// Saves what the user has typed.
    pub fn edit(&self, program: Program) {
        self.note_conflict(self.tab.borrow_mut().edit(storage(), program));
    }

    /// Saves what the user has typed into a program from a link, as one of the other versions.
    pub fn edit_linked(&self, program: Program) {
        self.tab.borrow_mut().edit_linked(storage(), program);
    }

    /// Saves a different program, and keeps the user's own as the previous one.
    pub fn replace(&self, program: Program) {
        let is_own_work = |own: &Program| !self.task.is_starter(own) && own.source != self.task.challenge.solution;
        self.note_conflict(self.tab.borrow_mut().replace(storage(), program, &is_own_work));
    }

    /// Exchanges the current program with one of the other versions.
    pub fn switch_to(&self, version: Program) {
        self.tab.borrow_mut().switch_to(storage(), version);
        self.note_switch(None);
    }

    /// Deletes one of the other versions.
    pub fn delete(&self, version: &Program) {
        self.tab.borrow_mut().delete(storage(), version);
        self.note.set(None);
    }

    pub fn mark_solved(&self) {
        self.tab.borrow_mut().mark_solved(storage());
    }

    /// Returns the program that another tab has saved, if the editor should show it instead of `shown`.
    pub fn adopt(&self, shown: &Program) -> Option<Program> {
        let newer = self.tab.borrow_mut().adopt(storage(), shown, &self.task.starter())?;
        self.note_switch(Some(ADOPTED));
        Some(newer)
    }

    fn note_conflict(&self, is_conflict: bool) {
        // The note about an adopted program is out of date after the first edit.
        let earlier = self.note.get().filter(|note| *note != ADOPTED);
        self.note.set(
            is_conflict
                .then_some("Nothing is lost: that tab’s program is under “Other versions”, below the editor.")
                .or(earlier),
        );
    }

    fn note_switch(&self, note: Option<&'static str>) {
        self.note.set(note);
        self.n_switches.set(self.n_switches.get() + 1);
    }
}

/// Loads the saved state of every challenge, in order.
pub fn load_all() -> Vec<SavedProgram> {
    CHALLENGES.iter().map(|challenge| SavedProgram::read(storage(), &Task::new(challenge).id())).collect()
}

/// Calls the latest render's `on_change` whenever another tab may have written to storage.
#[hook]
pub fn use_other_tabs(on_change: Callback<()>) {
    let latest = use_mut_ref(Callback::<()>::noop);
    latest.replace(on_change);
    use_storage_listener(move || {
        // The callback may re-render, which replaces it.
        let on_change = latest.borrow().clone();
        on_change.emit(());
    });
}
