//! The states of the server and of the circuit breaker over time, as one lane each.

use std::ops::Range;

use faultline_model::topics::retry_storm::breaker::State;
use faultline_model::units::tick::Tick;
use faultline_viz::playback::reveal::x_of;
use faultline_viz::shapes::{SMALL, Tone, rounded_rect, text};
use yew::prelude::*;

use super::geometry::{Geometry, LANE_PITCH};
use crate::run::Run;
use crate::strings;

/// A generous width of one character of a label.
const CHAR_WIDTH: i32 = 6;

/// A period with one state.
struct Band {
    span: Range<Tick>,
    label: &'static str,
    tone: Tone,
}

pub fn n_lanes(run: &Run) -> i32 {
    1 + i32::from(run.settings().breaker.is_some())
}

/// Renders the lanes up to `at`. `window` is the time that the axis covers.
pub fn lanes(run: &Run, geometry: &Geometry, top: i32, window: Range<Tick>, at: Tick) -> Html {
    let x = |time: Tick| x_of(time.min(at).max(window.start) - window.start, window.end - window.start, geometry.axis);
    let lane = |(nth, (name, bands)): (i32, (&'static str, Vec<Band>))| {
        let y = top + nth * LANE_PITCH;
        let visible = bands.iter().filter(|band| band.span.start <= at && band.span.end > window.start);
        html! {
            <g class="storm-lane">
                { text("soft", [geometry.axis[0] / 2, y + 11], SMALL, name) }
                <g>{ for visible.map(|it| band(it, [x(it.span.start), x(it.span.end)], y)) }</g>
            </g>
        }
    };
    let all = [(strings::SERVER, server_bands(run)), ("Breaker", breaker_bands(run))];
    (0..n_lanes(run)).zip(all).map(lane).collect()
}

fn band(&Band { label, tone, .. }: &Band, [left, right]: [i32; 2], y: i32) -> Html {
    let fits = right - left > label.len() as i32 * CHAR_WIDTH;
    html! {
        <g class={tone.class()}>
            { rounded_rect(tone, [left, y], [(right - left).max(1), LANE_PITCH - 3], 1) }
            { text("toned", [left.midpoint(right), y + 11], SMALL, if fits { label } else { "" }) }
        </g>
    }
}

fn server_bands(run: &Run) -> Vec<Band> {
    let running = |span| Band { span, label: "running", tone: Tone::Well };
    let mut bands = Vec::new();
    let mut since = Tick::ZERO;
    for outage in &run.outages {
        bands.push(running(since..outage.span.start));
        bands.push(Band { span: outage.span.clone(), label: strings::fault(outage.incident), tone: Tone::Bad });
        since = outage.span.end;
    }
    bands.push(running(since..run.settings().end));
    bands
}

fn breaker_bands(run: &Run) -> Vec<Band> {
    let band = |(state, span): &(State, Range<Tick>)| {
        let tone = match state {
            State::Closed => Tone::Well,
            State::Open => Tone::Solid,
            State::HalfOpen => Tone::Wash,
        };
        Band { span: span.clone(), label: strings::breaker_state(*state), tone }
    };
    run.breaker_states.iter().map(band).collect()
}
