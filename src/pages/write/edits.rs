//! The callbacks that change the program or the scenario.

use faultline_model::sim::scenario::Step;
use faultline_script::challenges::Scenario;
use faultline_study::programs::Program;
use yew::prelude::*;

use super::state::EditorState;
use super::storage::TaskStore;

/// Shows what the user types, and saves it immediately. A program from a link does not replace the user's own.
pub fn on_input(state: &EditorState) -> Callback<String> {
    let needs_rewrite = state.params.program.needs_rewrite;
    let is_from_link = *state.is_from_link;
    let store = state.store();
    let state = state.clone();
    Callback::from(move |source| {
        let program = Program { source, needs_rewrite };
        if is_from_link {
            store.edit_linked(program.clone());
        } else {
            store.edit(program.clone());
        }
        state.show_program(program);
    })
}

/// Saves a program with `save`, which makes it the user's own, and shows it.
pub fn save_and_show(state: &EditorState, save: fn(&TaskStore, Program)) -> Callback<Program> {
    let store = state.store();
    let state = state.clone();
    Callback::from(move |program: Program| {
        save(&store, program.clone());
        state.is_from_link.set(false);
        state.show_program(program);
    })
}

pub fn on_delete_version(state: &EditorState) -> Callback<Program> {
    let store = state.store();
    let state = state.clone();
    Callback::from(move |version| {
        store.delete(&version);
        state.reload_progress();
    })
}

/// Follows what another tab has saved. A program from a link stays on screen.
pub fn on_other_tab(state: &EditorState) -> Callback<()> {
    let own = if *state.is_from_link { None } else { Some(state.params.program.clone()) };
    let store = state.store();
    let state = state.clone();
    Callback::from(move |()| {
        if let Some(newer) = own.as_ref().and_then(|own| store.adopt(own)) {
            state.show_program(newer);
        }
        state.reload_progress();
    })
}

pub fn on_steps(state: &EditorState) -> Callback<Vec<Step>> {
    let state = state.clone();
    Callback::from(move |steps| state.show_scenario(Scenario { steps, ..state.params.scenario }))
}

pub fn on_reset_scenario(state: &EditorState) -> Callback<MouseEvent> {
    let state = state.clone();
    Callback::from(move |_| state.show_scenario(state.params.task.challenge.happy_path()))
}
