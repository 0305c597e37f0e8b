//! A run's clock: the play, step and speed buttons, and how far the run is.

use std::rc::Rc;

use faultline_ui::icon::{self, icon};
use faultline_ui::widgets::dynamic_text;
use yew::prelude::*;

use super::Playhead;
use super::controls::scrubber;
use super::trace_index::TraceIndex;

/// The playback speeds in the order in which the button offers them: quarters of the normal speed, and their label.
const SPEEDS: [(u64, &str); 5] = [(4, "1×"), (8, "2×"), (16, "4×"), (1, "¼×"), (2, "½×")];

/// What shows how far a run is.
pub enum Progress {
    /// The time slider of a finite run, which can also be stepped backwards.
    Scrubber(Html),
    /// The counts of an open-ended run.
    Tally(Html),
}

/// Renders the row. `on_press` is called after the user has played or stepped the run.
pub fn transport(playhead: &Playhead, progress: Progress, on_press: Callback<()>) -> Html {
    let button = |class: &'static str, name: &'static str, path: &'static str, act: fn(&Playhead)| {
        let playback = (class == "play").then(|| playhead.state_name());
        let playhead = playhead.clone();
        let onclick = on_press.reform(move |_: MouseEvent| act(&playhead));
        html! { <button type="button" {class} aria-label={name} title={name} data-playback={playback} {onclick}>{ icon(path) }</button> }
    };
    let (name, path) = if playhead.is_playing { ("Pause", icon::PAUSE) } else { ("Run", icon::PLAY) };
    let (back, progress) = match progress {
        Progress::Scrubber(scrubber) => {
            (Some(button("step", "Step back", icon::STEP_BACK, |it| it.step(false))), scrubber)
        }
        Progress::Tally(tally) => (None, tally),
    };
    html! {
        <div class={classes!("timeline", back.is_some().then_some("finite"), (!playhead.is_playing).then_some("paused"))}
            role="group" aria-label="Playback">
            { button("play", name, path, Playhead::toggle) }
            <span>{ for back }</span>
            { button("", "Step forward", icon::STEP_FORWARD, |playhead| playhead.step(true)) }
            { speed_button(playhead.clone()) }
            { progress }
        </div>
    }
}

/// Renders the clock of finite runs. The first run supplies the scrubber's marks and text.
pub fn finite_transport(playhead: &Playhead, indexes: &[Rc<TraceIndex>]) -> Html {
    transport(playhead, Progress::Scrubber(scrubber(playhead, indexes)), Callback::noop())
}

fn speed_button(playhead: Playhead) -> Html {
    let normal = playhead.normal_speed();
    let nth = SPEEDS.iter().position(|(quarters, _)| normal * quarters / 4 == playhead.speed).unwrap_or_default();
    let onclick = Callback::from(move |_: MouseEvent| match SPEEDS.get(nth + 1) {
        Some((quarters, _)) => playhead.set_speed(normal * quarters / 4),
        None => playhead.reset_speed(),
    });
    let label = SPEEDS[nth].1;
    html! { <button type="button" class="speed" aria-label={format!("Speed: {label}")} title="Speed" {onclick}>{ dynamic_text(label) }</button> }
}
