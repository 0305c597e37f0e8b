//! The protocol editor ("Write it yourself"): the user programs a server in JavaScript, and the page searches for a
//! counterexample.
//!
//! ```text
//! params (URL) ──request──▶ script service in a Web Worker ──transcript──▶ cluster view, history, results
//!    └──▶ localStorage, one entry per task
//! ```
//!
//! The judge and the challenges live in `faultline_script`. This page's chunk includes no engine. It
//! sends requests through [`worker_client`] and displays the resulting run as a lab would ([`run_view`],
//! [`history_table`]).
//!
//! A challenge can also be set as [`homework`]: a URL with the teacher's own wording, an iframe in a course page, or an
//! LMS package. The host page is notified when it is solved.

mod api;
mod code_column;
mod editor;
mod edits;
pub mod exercises;
mod help;
mod history_table;
mod homework;
mod link;
mod params;
mod picture;
pub mod play;
mod results;
mod run;
mod run_column;
mod run_view;
mod search;
mod state;
mod storage;
mod versions;
mod worker_client;

use faultline_platform::embed;
use faultline_platform::loader::{self, EDITOR_STYLES};
use faultline_platform::navigation::use_site;
use faultline_platform::route::Route;
use faultline_ui::notice::{notice, query_warnings};
use faultline_ui::viewport::use_viewport;
use faultline_ui::widgets::{dynamic_text, paragraph, placeholder};
use faultline_viz::fault_menu::ControlsState;
use yew::prelude::*;

use self::link::use_url_sync;
use self::results::Results;
use self::run::{use_run, use_run_playhead, use_worker_state};
use self::run_column::use_scroll_to_counterexample;
use self::run_view::RunView;
use self::state::{EditorState, use_editor_state, use_reload_on_navigation, use_solved};
use self::storage::use_other_tabs;

/// Debounce delay after typing, in milliseconds, before the program is run and the URL is updated.
const DEBOUNCE_MS: u32 = 300;

/// The page on which a student writes a protocol and watches it run.
#[component]
pub fn ProtocolEditorPage() -> Html {
    let site = use_site();
    let is_narrow = use_viewport().is_narrow;
    let state = use_editor_state(&site);
    let worker_state = use_worker_state(&state.initial.params);
    let controls = use_state_eq(ControlsState::default);
    let copy_status = use_state(|| "");

    use_effect_with((), |()| drop(loader::load_stylesheet(EDITOR_STYLES)));
    let playhead = use_run_playhead(&worker_state);
    use_reload_on_navigation(&state, &site);
    use_url_sync(&state.params, &site, *state.is_from_link);
    use_run(&state, &worker_state);
    use_other_tabs(edits::on_other_tab(&state));
    use_scroll_to_counterexample(&state.search);

    let results = Results::new(&state, &worker_state, run_column::on_watch(&playhead, is_narrow));
    use_solved(&state, results.is_solved());

    let run_view = RunView {
        challenge: state.params.task.challenge,
        steps: &state.params.scenario.steps,
        run: &worker_state.run,
        playhead: &playhead,
        selection: &controls,
        on_steps: edits::on_steps(&state),
    };
    let code_html = code_column::view(&state, worker_state.error_to_mark(), &results, &playhead);
    let run_html = run_column::view(&state, &run_view, &site, &copy_status);
    page(&state, *worker_state.is_available, code_html, run_html)
}

const NO_WORKER: &str = "The JavaScript engine could not be loaded. Check your connection, and reload the page.";

/// Renders the task above the two columns.
fn page(state: &EditorState, has_worker: bool, code: Html, run: Html) -> Html {
    let task = &state.params.task;
    html! {
        <div class="page write simulated">
            <div class="head-of-task">
                <h1 tabindex="-1">{ Route::ProtocolEditor.title() }</h1>
                // An embed shows only the chosen challenge.
                if !embed::is_embedded() {
                    { results::challenge_nav(Some(task), &state.challenge_progress) }
                } else {
                    { placeholder() }
                }
            </div>
            { query_warnings(&state.initial.warnings) }
            <h2 class="question">{ dynamic_text(task.question().to_owned()) }</h2>
            if !has_worker {
                { notice("Your program cannot run", paragraph(NO_WORKER)) }
            } else {
                { placeholder() }
            }
            <div class="bench">{ code }{ run }</div>
        </div>
    }
}
