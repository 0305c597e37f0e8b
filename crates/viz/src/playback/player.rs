//! The clock of a short clip from a long run: a play button and a time slider.
//!
//! A new run plays, except while a slider on the page is dragged, when each run is shown at the same
//! time. Under reduced motion it shows the end.

use std::ops::Range;

use faultline_model::units::tick::Tick;
use faultline_ui::icon::{self, icon};
use faultline_ui::memo::MemoKey;
use faultline_ui::slider::Drag;
use web_sys::HtmlInputElement;
use yew::prelude::*;

use crate::playback::{Playhead, use_clip};

const TIME: &str = "Time";

/// A button that pauses at the next event.
#[derive(Clone)]
pub struct StepButton {
    pub label: &'static str,
    /// Returns the time of the event that follows a time, if there is one.
    pub next: Callback<Tick, Option<Tick>>,
}

/// Returns the playhead of a clip. `run` has the run's identity and its end, and a new run plays the `part`.
#[hook]
pub fn use_player(run: Option<(MemoKey, Tick)>, part: Range<Tick>, drag: &Drag) -> Playhead {
    let (run_key, end) = run.unzip();
    let end = end.unwrap_or_default();
    let at = part.end.min(end);
    let playhead = use_clip(at, end);
    let played = playhead.clone();
    let is_dragged = drag.get();
    use_effect_with((run_key, at), move |_| {
        if !is_dragged {
            played.play_briefly(part.start.min(at), at);
        }
    });
    playhead
}

/// Renders the play button and the time slider of a clip.
pub fn clip_clock(playhead: &Playhead, step: Option<StepButton>) -> Html {
    let time = playhead.clone();
    let onclick = Callback::from(move |_: MouseEvent| time.toggle_briefly(Tick::ZERO, time.end));
    let time = playhead.clone();
    let oninput = Callback::from(move |event: InputEvent| {
        let field: HtmlInputElement = event.target_unchecked_into();
        time.seek(Tick(field.value_as_number() as u64));
    });
    let step = step.map(|StepButton { label, next }| {
        let time = playhead.clone();
        let onclick =
            Callback::from(move |_: MouseEvent| next.emit(time.now()).into_iter().for_each(|at| time.seek(at)));
        html! { <button type="button" aria-label={label} title={label} {onclick}>{ icon(icon::STEP_FORWARD) }</button> }
    });
    let (name, path) = if playhead.is_playing { ("Pause", icon::PAUSE) } else { ("Run", icon::PLAY) };
    html! {
        <div class="timeline" role="group" aria-label="Playback">
            <button type="button" class="play" data-playback={playhead.state_name()} aria-label={name} title={name} {onclick}>{ icon(path) }</button>
            { for step }
            <input type="range" aria-label={TIME} aria-valuetext={playhead.at.to_string()} min="0" max={playhead.end.0.to_string()}
                step="any" value={playhead.at.0.to_string()} {oninput} />
        </div>
    }
}
