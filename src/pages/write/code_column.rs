//! The page's first column: the editor, the search and its results.

use faultline_platform::browser::storage::StorageError;
use faultline_script::ScriptError;
use faultline_study::programs::Program;
use faultline_ui::notice::notice;
use faultline_ui::widgets::{dynamic_text, paragraph, placeholder};
use faultline_viz::playback::Playhead;
use yew::prelude::*;

use super::editor::{Editor, PROGRAM};
use super::link::fits_address;
use super::results::Results;
use super::state::EditorState;
use super::storage::TaskStore;
use super::{edits, help, search, versions};

const OTHER_TAB: &str = "This program was changed in another tab";

pub fn view(state: &EditorState, error: Option<ScriptError>, results: &Results, playhead: &Playhead) -> Html {
    let params = &*state.params;
    let store = state.store();
    let saved = store.saved();

    let own_program = state.is_from_link.then(|| saved.program.clone().unwrap_or_else(|| params.task.starter()));
    let document = format!("{} {} {}", params.task.id(), *state.is_from_link, store.n_switches.get());
    let replace = edits::save_and_show(state, TaskStore::replace);

    html! {
        <section class="code" aria-label={PROGRAM}>
            { help::program_notes(params, own_program, &replace) }
            <Editor {document} program={params.program.source.clone()} {error} on_input={edits::on_input(state)} />
            { why_unsaved(state).map_or_else(placeholder, |why| notice("Your changes are not saved", paragraph(why))) }
            { store.note.get().map_or_else(placeholder, |note| notice(OTHER_TAB, paragraph(note))) }
            <p class="actions">
                <button type="button" class="primary" disabled={params.program.needs_rewrite}
                    onclick={search::on_toggle(state, playhead.on_run())}>
                    { dynamic_text(if state.is_searching() { "Stop" } else { "Find a run that breaks this" }) }
                </button>
                { help::reset_buttons(params, &saved, &replace) }
            </p>
            { results.view() }
            { other_versions(state, &saved.others) }
            { help::help(params, &replace) }
        </section>
    }
}

const NOT_SAVED: &str = "This page cannot use the browser’s storage, and the program is too long for the page’s link. \
    Copy its text before you reload or leave.";

/// Returns why the user's changes would be lost on a reload, if they would.
fn why_unsaved(state: &EditorState) -> Option<&'static str> {
    match state.store().error()? {
        StorageError::Full => {
            Some("The browser’s storage is full. Copy the program’s text before you leave, or free some space.")
        }
        StorageError::Blocked => (!fits_address(&state.params, *state.is_from_link)).then_some(NOT_SAVED),
    }
}

fn other_versions(state: &EditorState, others: &[Program]) -> Html {
    let is_listed = |other: &&Program| !state.params.task.is_starter(other) && **other != state.params.program;
    let own: Vec<Program> = others.iter().filter(is_listed).cloned().collect();
    let on_open = edits::save_and_show(state, TaskStore::switch_to);
    versions::other_versions(&own, &on_open, &edits::on_delete_version(state))
}
