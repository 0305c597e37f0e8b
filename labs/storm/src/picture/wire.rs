//! The wire from Ana's page to the queue, with the requests on it.

use faultline_model::topics::retry_storm::Settings;
use faultline_model::topics::retry_storm::breaker::State;
use faultline_model::units::tick::Tick;
use faultline_platform::format::{counted, format_thousands};
use faultline_viz::shapes::{Tone, arrow, straight, stroke, text};
use yew::prelude::*;

use super::Picture;
use super::geometry::Geometry;
use super::service::n_columns;
use super::shapes::requests;
use super::view_model::{Snapshot, Square};
use crate::run::is_small;

/// The distance between two requests on the wire.
const GAP: i32 = 24;
/// The number of requests that pass a point in the whole of a large run. More would flicker.
const N_PASSING: u64 = 30;

/// Renders the wire. Behind a breaker that is not closed, it carries nothing but the trial requests.
pub fn wire(picture: &Picture, snapshot: &Snapshot, at: Tick) -> Html {
    let geometry = picture.geometry;
    let Geometry { wire_y: y, page: [_, from], switch: [hinge, contact], .. } = *geometry;
    let end = match n_columns(geometry, &snapshot.queue) {
        0 => geometry.server[0],
        n => geometry.queue_head - n * geometry.pitch,
    };
    let state = snapshot.breaker.map(|breaker| breaker.state);
    let behind = match state {
        None => stroke("", format!("M{hinge} {y}H{end}"), Tone::Ink),
        Some(State::Closed) => stroke("", format!("M{contact} {y}H{end}"), Tone::Ink),
        Some(State::Open) => stroke("thin dashed", format!("M{contact} {y}H{end}"), Tone::Plain),
        Some(State::HalfOpen) => arrow("thick", straight([contact, y], [end - 2, y]), Tone::Pen),
    };
    html! {
        <g class="storm-wire">
            { stroke("", format!("M{from} {y}H{hinge}"), Tone::Ink) }
            <g>{ behind }</g>
            { traffic(geometry, snapshot, offset(picture.run.settings(), at)) }
            <g>{ for (!snapshot.is_blocked()).then(|| rates(picture, snapshot.n_retries)) }</g>
        </g>
    }
}

/// Returns how far the requests have moved since they were last in their places.
fn offset(settings: &Settings, at: Tick) -> i32 {
    let period =
        if is_small(settings) { Tick::SECOND.0 / u64::from(settings.arrival_rate) } else { settings.end.0 / N_PASSING };
    (at.0 % period * GAP as u64 / period) as i32
}

/// Renders new requests on the wire, and retries below them.
fn traffic(geometry: &Geometry, snapshot: &Snapshot, offset: i32) -> Html {
    let Geometry { wire_y, page: [_, from], switch: [hinge, contact], .. } = *geometry;
    let until = if snapshot.is_blocked() { hinge } else { geometry.queue_tail() };
    let is_on_switch = |x: &i32| snapshot.breaker.is_some() && (hinge - 10..contact + 10).contains(x);
    let places = (from + offset..until - 6).step_by(GAP as usize).filter(|x| !is_on_switch(x));
    let mut squares: Vec<_> = places.clone().map(|x| (Square::Fresh, [x, wire_y])).collect();
    if snapshot.n_retries > 0 && !snapshot.is_blocked() {
        squares.extend(places.map(|x| (Square::Retry, [x, wire_y + 12])));
    }
    requests(&squares, 8)
}

/// Renders the load above the wire.
fn rates(picture: &Picture, n_retries: u32) -> Html {
    let Geometry { wire_y, page: [_, from], font_size, .. } = *picture.geometry;
    let x = from.midpoint(picture.geometry.queue_tail());
    let lower_y = wire_y - 13;
    let new_y = if n_retries > 0 { lower_y - font_size - 2 } else { lower_y };
    html! {
        <>
            { text("pen", [x, new_y], font_size, new_rate(picture.run.settings().arrival_rate)) }
            { text("red", [x, lower_y], font_size, retry_rate(n_retries)) }
        </>
    }
}

fn new_rate(per_s: u32) -> String {
    format!("{} new/s", format_thousands(per_s.into()))
}

fn retry_rate(per_s: u32) -> String {
    if per_s == 0 { String::new() } else { format!("+ {}/s", counted(per_s.into(), "retry", "retries")) }
}
