//! The playback controls of the slots. They count operations, because a time would be mistaken for a response time.

use faultline_ui::widgets::dynamic_text;
use faultline_viz::playback::Playhead;
use faultline_viz::playback::transport::{Progress, transport};
use web_sys::HtmlInputElement;
use yew::prelude::*;

use crate::run::timeline::{INTERVAL, start_of};

pub fn clock(playhead: &Playhead) -> Html {
    let n_operations = playhead.end.0 / INTERVAL.0;
    // A paused picture shows the operation at the playhead as complete.
    let n_done = if playhead.is_playing { playhead.at.0 / INTERVAL.0 } else { playhead.at.0.div_ceil(INTERVAL.0) };
    let position = format!("{n_done} of {n_operations}");
    let oninput = {
        let playhead = playhead.clone();
        Callback::from(move |event: InputEvent| {
            let slider: HtmlInputElement = event.target_unchecked_into();
            if let Ok(n_done) = slider.value().parse() {
                playhead.scrub(start_of(n_done));
            }
        })
    };
    let scrubber = html! {
        <div class="scrubber">
            <span class="track">
                <input type="range" min="0" max={n_operations.to_string()} value={n_done.to_string()}
                    aria-label="Operations played" aria-valuetext={position.clone()} {oninput} />
            </span>
            <output aria-live="off">{ dynamic_text(position) }</output>
        </div>
    };
    transport(playhead, Progress::Scrubber(scrubber), Callback::noop())
}
