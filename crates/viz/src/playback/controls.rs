//! Playback controls of replay mode: play and pause, step buttons, a scrubber and the event caption.

use std::cell::Cell;
use std::rc::Rc;

use faultline_model::sim::scenario::Action;
use faultline_model::units::tick::Tick;
use faultline_platform::browser::IS_BROWSER;
use web_sys::HtmlInputElement;
use yew::prelude::*;

use super::Playhead;
use super::trace_index::TraceIndex;
use crate::captions::event_caption;
use crate::strings;

/// Number of distinguishable positions of the scrubber's thumb.
const THUMB_POSITIONS: u64 = 200;

const BACK: &str = "M11 3v10l-8-5z";
const PLAY: &str = "M4 2v12l9-6z";
const PAUSE: &str = "M3 3h3.5v10h-3.5zM9.5 3h3.5v10h-3.5z";
const FORWARD: &str = "M5 3v10l8-5z";

/// Renders the playback controls for these runs. The first run supplies the scrubber's marks and text.
pub fn playback_controls(playhead: &Playhead, indexes: &[Rc<TraceIndex>]) -> Html {
    let button = |name: &'static str, icon_path: &'static str, act: fn(&Playhead)| {
        let playhead = playhead.clone();
        let onclick = Callback::from(move |_| act(&playhead));
        html! { <button key={name} type="button" {onclick} aria-label={name} title={name}>{ icon(icon_path) }</button> }
    };
    html! {
        <div class="timeline" role="group" aria-label={strings::TIMELINE}>
            <div class="transport">
                { play_button(playhead) }
                { button(strings::STEP_BACK, BACK, |playhead| playhead.step(false)) }
                { button(strings::STEP_ON, FORWARD, |playhead| playhead.step(true)) }
            </div>
            <div class="along">{ scrubber(playhead, indexes) }</div>
        </div>
    }
}

fn play_button(playhead: &Playhead) -> Html {
    let (name, icon_path) = if playhead.is_playing { (strings::PAUSE, PAUSE) } else { (strings::PLAY, PLAY) };
    let onclick = {
        let playhead = playhead.clone();
        Callback::from(move |_| playhead.toggle())
    };
    html! { <button key="play" type="button" class="primary play" data-playback={playhead.state_name()} {onclick}>{ icon(icon_path) }{ name }</button> }
}

/// Renders an icon as SVG, because not every system has glyphs for these symbols.
fn icon(path: &'static str) -> Html {
    html! { <svg class="icon" viewBox="0 0 16 16" width="16" height="16" aria-hidden="true"><path d={path} /></svg> }
}

/// Renders the time slider. The first run supplies its marks and text.
pub fn scrubber(playhead: &Playhead, indexes: &[Rc<TraceIndex>]) -> Html {
    let slider = NodeRef::default();
    let output = NodeRef::default();
    follow_playhead(playhead, &slider, &output);

    let oninput = scrub_handler(playhead.clone());
    let at = playhead.at;
    let end = playhead.end;
    let value_text =
        indexes.first().map_or_else(|| strings::format_time(at), |index| strings::playhead_caption(index, at));
    let text = if IS_BROWSER {
        Html::default()
    } else {
        html! { { strings::playhead_position(at, end) } }
    };

    html! {
        <div class="scrubber">
            <span class="track">
                <input ref={slider} type="range" min="0" max={end.0.max(1).to_string()} step="1"
                    value={at.0.to_string()} aria-label={strings::PLAYHEAD} aria-valuetext={value_text} {oninput}
                    onkeydown={slider_keys(playhead)} />
                { for indexes.first().map(|index| marks(index, end)) }
            </span>
            <output aria-live="off" ref={output}>{ text }</output>
        </div>
    }
}

fn scrub_handler(playhead: Playhead) -> Callback<InputEvent> {
    Callback::from(move |event: InputEvent| {
        let slider: HtmlInputElement = event.target_unchecked_into();
        if let Ok(at) = slider.value().parse() {
            playhead.scrub(Tick(at));
        }
    })
}

/// Updates the scrubber and its text on each frame. Moving the thumb forces a layout, so it is skipped unless the
/// change is visible.
fn follow_playhead(playhead: &Playhead, slider: &NodeRef, output: &NodeRef) {
    let slider = slider.clone();
    let output = output.clone();
    let end = playhead.end;
    let seen = Cell::new(u64::MAX);
    playhead.on_frame(move |at, _| {
        let position = at.0.saturating_mul(THUMB_POSITIONS) / end.0.max(1);
        if seen.replace(position) == position && at != end {
            return;
        }
        if let Some(slider) = slider.cast::<HtmlInputElement>() {
            slider.set_value(&at.0.to_string());
        }
        if let Some(output) = output.get() {
            output.set_text_content(Some(&strings::playhead_position(at, end)));
        }
    });
}

/// Makes the arrow keys step by event instead of by microsecond.
fn slider_keys(playhead: &Playhead) -> Callback<KeyboardEvent> {
    let playhead = playhead.clone();
    Callback::from(move |event: KeyboardEvent| {
        let key = match event.key().as_str() {
            "ArrowUp" => "ArrowRight".to_owned(),
            "ArrowDown" => "ArrowLeft".to_owned(),
            key => key.to_owned(),
        };
        if playhead.handle_key(&key) {
            event.prevent_default();
            event.stop_propagation();
        }
    })
}

/// Renders the steps along the scrubber: tall marks for faults, short ones for requests.
fn marks(index: &TraceIndex, end: Tick) -> Html {
    let mut faults = String::new();
    let mut requests = String::new();
    for (at, step) in index.steps_until(end) {
        let x = at.0.saturating_mul(1_000) / end.0.max(1);
        match step.action {
            Action::Request(_) => requests.push_str(&format!("M{x} 3v4")),
            _ => faults.push_str(&format!("M{x} 0v10")),
        }
    }
    html! {
        <svg class="marks" viewBox="0 0 1000 10" preserveAspectRatio="none" aria-hidden="true">
            <path class="ask" d={requests} />
            <path class="fault-mark" d={faults} />
        </svg>
    }
}

/// Renders the caption of the latest event.
pub fn caption(playhead: &Playhead, index: &TraceIndex) -> Html {
    let newest = index.latest_event(playhead.at);
    let (at, sentence) = newest.map_or_else(
        || (strings::format_time(Tick::ZERO), strings::before_first_event(index, playhead.at).to_owned()),
        |event| (strings::format_time_rounded(event.at), event_caption(index.recording(), event)),
    );
    html! { <p class="caption" data-announce="caption"><b>{ at }</b>{ " " }<span>{ sentence }</span></p> }
}
