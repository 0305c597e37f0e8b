//! The circuit breaker: a switch on the wire, with its state above it and what it is counting below.

use faultline_model::topics::retry_storm::FailureCount;
use faultline_model::topics::retry_storm::breaker::{Defaults, State, Window};
use faultline_model::units::tick::Tick;
use faultline_viz::shapes::{SMALL, Tone, chip, disc, lines, rect, rounded_rect, stroke, text};
use yew::prelude::*;

use super::Picture;
use super::geometry::Geometry;
use super::view_model::BreakerView;
use crate::strings;

const STATES: [State; 3] = [State::Closed, State::Open, State::HalfOpen];

pub fn breaker(picture: &Picture, view: &BreakerView) -> Html {
    let geometry = picture.geometry;
    let Geometry { wire_y, switch: [hinge, contact], .. } = *geometry;
    // The lever's direction, in hundredths of its length.
    let (direction, gauge) = match view.state {
        State::Closed => ([100, 0], failures(geometry, view)),
        State::Open => ([81, -58], countdown(geometry, view)),
        State::HalfOpen => ([98, -20], trials(geometry, view)),
    };
    let [dx, dy] = direction.map(|share| (contact - hinge) * share / 100);
    html! {
        <g class="storm-breaker">
            <g>{ states(picture, view.state) }</g>
            { stroke("lever", format!("M{hinge} {wire_y}l{dx} {dy}"), Tone::Ink) }
            { disc([hinge, wire_y], 6, Tone::Solid) }
            { disc([contact, wire_y], 6, Tone::Ink) }
            <g>{ gauge }</g>
        </g>
    }
}

/// Renders the current state, among the other two if there is room.
fn states(picture: &Picture, current: State) -> Html {
    let Geometry { switch: [hinge, contact], is_narrow, .. } = *picture.geometry;
    let middle = hinge.midpoint(contact);
    let lit = match current {
        State::Closed => Tone::Pen,
        State::Open => Tone::Solid,
        State::HalfOpen => Tone::Wash,
    };
    if is_narrow {
        return chip([middle, 20], [84, 32], lit, SMALL, &format!("Breaker\n{}", strings::breaker_state(current)));
    }
    let pill = |(nth, state): (i32, State)| {
        let x = middle + (nth - 1) * 70;
        let tone = if state == current { lit } else { Tone::Well };
        html! {
            <g class={classes!(tone.class(), (state == current).then_some("current"))}>
                { rounded_rect(tone, [x - 33, 7], [66, 24], 12) }
                { text("toned", [x, 23], 13, strings::breaker_state(state)) }
            </g>
        }
    };
    let shown = STATES.into_iter().filter(|state| *state == current || !picture.is_asking);
    html! { <>{ text("end", [middle - 112, 24], 14, strings::BREAKER) }{ for (0..).zip(shown).map(pill) }</> }
}

/// Renders the failures that a closed breaker has counted: a dot for each if it counts them in a row.
fn failures(geometry: &Geometry, view: &BreakerView) -> Html {
    let Geometry { wire_y, switch: [hinge, contact], .. } = *geometry;
    let middle = hinge.midpoint(contact) - geometry.pick(0, 6);
    if view.rules.window != Window::Consecutive {
        return lines("soft", [middle, wire_y + 35], SMALL, &failure_count(view));
    }
    let n_dots = view.rules.n_min as i32;
    let n_failed = view.count.n_failed as i32;
    let dot = |nth: i32| {
        let tone = if nth < n_failed { Tone::Red } else { Tone::Plain };
        disc([middle + 12 * nth - 6 * (n_dots - 1), wire_y + 27], 4, tone)
    };
    html! { <>{ for (0..n_dots).map(dot) }{ text("soft", [middle, wire_y + 46], SMALL, "failures") }</> }
}

/// Returns two lines: what a breaker with a window has counted, and what it needs to open.
fn failure_count(breaker: &BreakerView) -> String {
    let FailureCount { n_calls, n_failed, .. } = breaker.count;
    let Defaults { n_min, failed_percent, .. } = breaker.rules;
    if breaker.lacks_calls() {
        format!("{n_failed} of {n_calls} failed\nneeds {n_min} calls")
    } else {
        format!("{}\u{a0}% failed\nopens at {failed_percent}\u{a0}%", n_failed * 100 / n_calls.max(1))
    }
}

/// Renders the time for which the breaker stays open.
fn countdown(geometry: &Geometry, view: &BreakerView) -> Html {
    let Geometry { wire_y, switch: [hinge, contact], .. } = *geometry;
    let corner = [hinge + 10, wire_y + 18];
    let width = contact - hinge;
    let width_left = (width as u64 * view.time_left.0 / view.rules.open_for.0) as i32;
    html! {
        <>
            { rect(Tone::Well, corner, [width, 6]) }
            { rect(Tone::Solid, corner, [width_left, 6]) }
            { text("soft", [corner[0] + width / 2, wire_y + 40], SMALL, time_left(view.time_left)) }
        </>
    }
}

fn time_left(time: Tick) -> String {
    format!("{}\u{a0}s left", time.0.div_ceil(Tick::SECOND.0))
}

fn trials(geometry: &Geometry, view: &BreakerView) -> Html {
    let Geometry { wire_y, switch: [hinge, contact], font_size, .. } = *geometry;
    lines("pen", [hinge.midpoint(contact) + 10, wire_y + 29], font_size, &trials_text(view.rules.n_trials))
}

fn trials_text(n: u32) -> String {
    format!("{n} trial\n{}", if n == 1 { "request" } else { "requests" })
}
