//! The page's second column: the run, and what can be done with it. On narrow screens it is below the editor.

use faultline_platform::navigation::Site;
use faultline_platform::{browser, embed};
use faultline_ui::widgets::{button, dynamic_text, placeholder};
use faultline_viz::playback::Playhead;
use yew::prelude::*;

use super::edits;
use super::homework::Homework;
use super::link::copy_link_button;
use super::run_view::RunView;
use super::state::{EditorState, SearchState};

/// DOM id of the run view.
const RUN_VIEW_ID: &str = "what-happens";

const SERVER_STATE: &str = "Each server's disk and memory";

pub fn view(state: &EditorState, run_view: &RunView, site: &Site, copy_status: &UseStateHandle<&'static str>) -> Html {
    html! {
        <div class="run" id={RUN_VIEW_ID}>
            { run_view.failure() }
            { run_view.view() }
            { run_view.console() }
            { run_view.narration() }
            <p class="actions">
                { button("Remove all faults", edits::on_reset_scenario(state)) }
                { copy_link_button(&state.params, site, copy_status) }
            </p>
            <p data-announce="" class="hint">{ dynamic_text(**copy_status) }</p>
            <details class="kept"><summary>{ SERVER_STATE }</summary>{ run_view.state_table() }</details>
            if !embed::is_embedded() {
                <Homework key={state.params.task.id()} params={(*state.params).clone()} />
            } else {
                { placeholder() }
            }
        </div>
    }
}

/// Plays the run, and brings it into view.
pub fn on_watch(playhead: &Playhead, is_narrow: bool) -> Callback<MouseEvent> {
    let on_run = playhead.on_run();
    Callback::from(move |_| {
        on_run.emit(());
        if is_narrow {
            browser::scroll_to(RUN_VIEW_ID);
        }
    })
}

/// Brings the run into view when the search finds a counterexample. On a laptop, the verdict beside it comes too.
#[hook]
pub fn use_scroll_to_counterexample(search: &SearchState) {
    let has_counterexample = matches!(search, SearchState::Finished(result) if result.found.is_some());
    use_effect_with(has_counterexample, |is_found| {
        if *is_found {
            browser::scroll_to(RUN_VIEW_ID);
        }
    });
}
