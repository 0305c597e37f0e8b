//! A picture of a run that plays, with its button and its slider.
//!
//! Another run plays from its start. While a slider of the page is dragged, the same moment is shown of each run. Where
//! motion is unwelcome, the picture stands at its end.

use faultline_model::tick::Tick;
use web_sys::HtmlInputElement;
use yew::prelude::*;

use crate::ui::slider::Drag;
use crate::ui::widgets::changing;
use crate::viz::playback::tween::use_time;
use crate::viz::strings::{PAUSE, PLAY};

const TIME: &str = "Time";

#[derive(Properties)]
pub struct PlayedProps {
    /// Names the run; another one has another name.
    pub run: usize,
    /// Names all else that the picture shows.
    #[prop_or_default]
    pub look: AttrValue,
    /// Where the playing ends by itself.
    pub at: Tick,
    /// How far one can look.
    pub end: Tick,
    pub drag: Drag,
    /// Draws a moment.
    pub draw: Callback<Tick, Html>,
}

/// The way to draw is new each time; what it draws is not.
impl PartialEq for PlayedProps {
    fn eq(&self, other: &Self) -> bool {
        (self.run, &self.look, self.at, self.end) == (other.run, &other.look, other.at, other.end)
    }
}

/// The picture.
#[component]
pub fn Played(props: &PlayedProps) -> Html {
    let PlayedProps { end, .. } = *props;
    let at = props.at.min(end);
    let time = use_time(at);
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
        Callback::from(move |_: MouseEvent| match time.is_playing() {
            true => time.stand(time.at),
            false => time.play_briefly(if time.at < end { time.at } else { Tick::ZERO }, end),
        })
    };
    let oninput = {
        let time = time.clone();
        Callback::from(move |event: InputEvent| {
            let field: HtmlInputElement = event.target_unchecked_into();
            time.stand(Tick(field.value_as_number() as u64));
        })
    };
    let now = time.at.min(end);
    html! {
        <div class="squared played">
            { props.draw.emit(now) }
            <div class="player">
                <button type="button" {onclick}>{ changing(if time.is_playing() { PAUSE } else { PLAY }) }</button>
                <input type="range" aria-label={TIME} aria-valuetext={now.to_string()} min="0" max={end.0.to_string()}
                    step="any" value={now.0.to_string()} {oninput} />
            </div>
        </div>
    }
}
