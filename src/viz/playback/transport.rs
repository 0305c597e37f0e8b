//! The row under a running cluster: play, step and speed buttons, how far the run is, and the page's tools.

use yew::prelude::*;

use super::Playhead;
use crate::ui::icon::{self, icon};
use crate::ui::widgets::dynamic_text;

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
pub fn transport(playhead: &Playhead, progress: Progress, tools: Html, on_press: Callback<()>) -> Html {
    let button = |class: &'static str, name: &'static str, path: &'static str, act: fn(&Playhead)| {
        let playhead = playhead.clone();
        let onclick = on_press.reform(move |_: MouseEvent| act(&playhead));
        html! { <button type="button" {class} aria-label={name} title={name} {onclick}>{ icon(path) }</button> }
    };
    let (name, path) = if playhead.is_playing { ("Pause", icon::PAUSE) } else { ("Run", icon::PLAY) };
    let (back, progress) = match progress {
        Progress::Scrubber(scrubber) => (Some(button("", "Step back", icon::STEP_BACK, |it| it.step(false))), scrubber),
        Progress::Tally(tally) => (None, tally),
    };
    html! {
        <div class={classes!("controls-row", (!playhead.is_playing).then_some("paused"))}>
            <div class="timeline" role="group" aria-label="Playback">
                { button("play", name, path, Playhead::toggle) }
                <span>{ for back }</span>
                { button("", "Step forward", icon::STEP_FORWARD, |playhead| playhead.step(true)) }
                { speed_button(playhead.clone()) }
                { progress }
            </div>
            <div class="tools">{ tools }</div>
        </div>
    }
}

fn speed_button(playhead: Playhead) -> Html {
    let normal = playhead.normal_speed();
    let nth = SPEEDS.iter().position(|(quarters, _)| normal * quarters / 4 == playhead.speed).unwrap_or_default();
    let onclick = Callback::from(move |_: MouseEvent| match SPEEDS.get(nth + 1) {
        Some((quarters, _)) => playhead.set_speed(normal * quarters / 4),
        None => playhead.reset_speed(),
    });
    let label = SPEEDS[nth].1;
    html! { <button type="button" aria-label={format!("Speed: {label}")} title="Speed" {onclick}>{ dynamic_text(label) }</button> }
}
