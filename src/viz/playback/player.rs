//! A self-contained player: a visualisation with a play button and a time slider.
//!
//! A new run plays from its start, except while a slider on the page is dragged, when each run is shown at the same
//! time. Under reduced motion it shows the end.

use faultline_model::tick::Tick;
use web_sys::HtmlInputElement;
use yew::prelude::*;

use crate::ui::slider::Drag;
use crate::ui::widgets::dynamic_text;
use crate::viz::playback::{animated, use_clip};
use crate::viz::strings::{PAUSE, PLAY};

const TIME: &str = "Time";

#[derive(Properties)]
pub struct PlayerProps {
    /// Identifies the run.
    pub run: usize,
    /// Identifies all other inputs of the visualisation.
    #[prop_or_default]
    pub look: AttrValue,
    /// Where automatic playback stops.
    pub at: Tick,
    /// The end of the slider.
    pub end: Tick,
    pub drag: Drag,
    /// Renders the visualisation at a time.
    pub draw: Callback<Tick, Html>,
    #[prop_or_default]
    pub step: Option<Step>,
}

/// A button that pauses at the next event.
#[derive(Clone)]
pub struct Step {
    pub label: &'static str,
    /// Returns the time of the event that follows a time, if there is one.
    pub next: Callback<Tick, Option<Tick>>,
}

/// Ignores `draw` and `step`, which have new closures on every render.
impl PartialEq for PlayerProps {
    fn eq(&self, other: &Self) -> bool {
        (self.run, &self.look, self.at, self.end) == (other.run, &other.look, other.at, other.end)
    }
}

/// A visualisation with playback controls.
#[component]
pub fn Player(props: &PlayerProps) -> Html {
    let PlayerProps { end, .. } = *props;
    let at = props.at.min(end);
    let time = use_clip(at, end);
    {
        let (time, is_dragged) = (time.clone(), props.drag.get());
        use_effect_with((props.run, at), move |_| {
            if !is_dragged {
                time.play_briefly(Tick::ZERO, at);
            }
        });
    }
    let onclick = {
        let time = time.clone();
        Callback::from(move |_: MouseEvent| time.toggle_briefly(Tick::ZERO, end))
    };
    let oninput = {
        let time = time.clone();
        Callback::from(move |event: InputEvent| {
            let field: HtmlInputElement = event.target_unchecked_into();
            time.seek(Tick(field.value_as_number() as u64));
        })
    };
    let step = props.step.clone().map(|Step { label, next }| {
        let time = time.clone();
        let onclick =
            Callback::from(move |_: MouseEvent| next.emit(time.now()).into_iter().for_each(|at| time.seek(at)));
        html! { <button type="button" {onclick}>{ label }</button> }
    });
    let (now, draw) = (time.at, props.draw.clone());
    html! {
        <div class="squared played">
            { animated(&time, move |at| draw.emit(at)) }
            <div class="player">
                <button type="button" {onclick}>{ dynamic_text(if time.is_playing { PAUSE } else { PLAY }) }</button>
                { step.unwrap_or_default() }
                <input type="range" aria-label={TIME} aria-valuetext={now.to_string()} min="0" max={end.0.to_string()}
                    step="any" value={now.0.to_string()} {oninput} />
            </div>
        </div>
    }
}
