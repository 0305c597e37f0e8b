//! The state of the editor page: the task and its program, what is saved, and the search.

use std::rc::Rc;

use faultline_platform::embed;
use faultline_platform::navigation::Site;
use faultline_platform::query::QueryWarning;
use faultline_script::challenges::Scenario;
use faultline_script::search::SearchResult;
use faultline_study::programs::{Program, SavedProgram};
use wasm_bindgen::JsValue;
use yew::prelude::*;

use super::link::is_address_outdated;
use super::params::EditorParams;
use super::storage::{TaskStore, load_all};
use super::worker_client::ScriptWorker;

/// The page's initial state, from the URL and localStorage.
pub struct InitialState {
    pub params: EditorParams,
    pub warnings: Vec<QueryWarning>,
    store: Rc<TaskStore>,
    /// Whether the URL has a program other than the user's own. Edits to it are saved as another version.
    is_from_link: bool,
}

impl InitialState {
    fn load(query: &str) -> InitialState {
        let (mut params, warnings) = EditorParams::from_query(query);
        let store = Rc::new(TaskStore::open(&params.task));

        // The address follows the typing with a delay. What it holds meanwhile is an earlier state of the saved program.
        let has_program = params.program != params.task.starter() && !is_address_outdated(&params);
        let is_from_link = has_program && store.has_other_work(&params.program);

        // Only the saved copy of a program reliably says whether it needs a rewrite.
        let is_meant = |own: &Program| !has_program || own.source == params.program.source;
        if let Some(own) = store.saved().program.filter(is_meant) {
            params.program = if params.task.is_starter(&own) { params.task.starter() } else { own };
        }
        InitialState { params, warnings, store, is_from_link }
    }
}

/// State of the counterexample search.
#[derive(Clone, PartialEq)]
pub enum SearchState {
    Idle,
    /// Progress in thousandths.
    Running(u16),
    Finished(Rc<SearchResult>),
}

/// Handles to the page's state, which callbacks clone.
#[derive(Clone)]
pub struct EditorState {
    pub initial: Rc<InitialState>,
    pub params: UseStateHandle<EditorParams>,
    store: UseStateHandle<Rc<TaskStore>>,
    pub is_from_link: UseStateHandle<bool>,
    pub challenge_progress: UseStateHandle<Vec<SavedProgram>>,
    pub worker: Rc<ScriptWorker>,
    pub search: UseStateHandle<SearchState>,
}

impl EditorState {
    pub fn store(&self) -> Rc<TaskStore> {
        (*self.store).clone()
    }

    pub fn is_searching(&self) -> bool {
        matches!(*self.search, SearchState::Running(_))
    }

    /// Cancels a running search, or discards the result of a finished one.
    pub fn reset_search(&self) {
        self.worker.cancel();
        self.search.set(SearchState::Idle);
    }

    /// Puts a program in the editor, without saving it.
    pub fn show_program(&self, program: Program) {
        self.reset_search();
        self.params.set(EditorParams { program, ..(*self.params).clone() });
    }

    pub fn show_scenario(&self, scenario: Scenario) {
        self.params.set(EditorParams { scenario, ..(*self.params).clone() });
    }

    pub fn reload_progress(&self) {
        self.challenge_progress.set(load_all());
    }
}

#[hook]
pub fn use_editor_state(site: &Site) -> EditorState {
    let initial = use_memo(site.navigation_id, |_| InitialState::load(&site.location.query));
    EditorState {
        params: use_state(|| initial.params.clone()),
        store: use_state(|| initial.store.clone()),
        is_from_link: use_state_eq(|| initial.is_from_link),
        challenge_progress: use_state(load_all),
        worker: use_memo((), |()| ScriptWorker::default()),
        search: use_state_eq(|| SearchState::Idle),
        initial,
    }
}

/// Reloads the state on navigation: to another challenge, or Back to an earlier program.
#[hook]
pub fn use_reload_on_navigation(state: &EditorState, site: &Site) {
    let state = state.clone();
    use_effect_with(site.navigation_id, move |_| {
        state.reset_search();
        state.store.set(state.initial.store.clone());
        state.is_from_link.set(state.initial.is_from_link);
        state.reload_progress();
        state.params.set(state.initial.params.clone());
    });
}

/// Saves that the task is solved and notifies the host page.
#[hook]
pub fn use_solved(state: &EditorState, is_solved: bool) {
    let name = state.params.task.challenge.name;
    let store = state.store();
    let state = state.clone();
    use_effect_with(is_solved, move |is_solved| {
        if !is_solved {
            return;
        }
        store.mark_solved();
        state.reload_progress();
        embed::post_to_host("goal", &[("goal", JsValue::from_str(name)), ("reached", JsValue::TRUE)]);
    });
}
