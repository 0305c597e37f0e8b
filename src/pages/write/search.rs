//! Starts and stops the search for a counterexample.

use faultline_script::rpc::{Request, Response, encode_request};
use yew::prelude::*;

use super::params::EditorParams;
use super::state::{EditorState, SearchState};
use super::worker_client::OnResponse;

/// Starts a search, or stops the one that is running. `on_found` is called just before a counterexample is shown.
pub fn on_toggle(state: &EditorState, on_found: Callback<()>) -> Callback<MouseEvent> {
    let state = state.clone();
    Callback::from(move |_| {
        if state.is_searching() {
            return state.reset_search();
        }

        state.search.set(SearchState::Running(0));
        let EditorParams { task, program, .. } = &*state.params;
        let request = encode_request(&task.challenge, &program.source, &Request::Search(task.run.clone()));
        let is_long = true;
        state.worker.request(&request, is_long, on_response(&state, on_found.clone()));
    })
}

fn on_response(state: &EditorState, on_found: Callback<()>) -> OnResponse {
    // The worker keeps this callback. With the whole state, it would keep itself alive.
    let search = state.search.setter();
    let params = state.params.clone();
    Callback::from(move |response| match response {
        Some(Response::Running(permille)) => search.set(SearchState::Running(permille)),
        Some(Response::SearchDone(result)) => {
            if let Some(counterexample) = &result.found {
                on_found.emit(());
                params.set(EditorParams { scenario: counterexample.scenario.clone(), ..(*params).clone() });
            }
            search.set(SearchState::Finished(result.into()));
        }
        _ => search.set(SearchState::Idle),
    })
}
