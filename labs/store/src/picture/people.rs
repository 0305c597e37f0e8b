//! Ana and Ben with their speech bubbles, and the labels that name what is happening.

use faultline_model::partitioning::store::{Client, LOCAL_ROUND_TRIP, Status};
use faultline_viz::avatar::{Expression, avatar};
use faultline_viz::cluster::draw::card;
use faultline_viz::cluster::labels::{PARTITION, STALE_READ, TIMEOUT, Term, Tone, pill};
use faultline_viz::cluster::view_model::{ValueCard, ValueStyle};
use faultline_viz::shapes::{Point, Rect, centred_rect, legible_text, path, point};
use yew::prelude::*;

use super::layout::StoreLayout;
use crate::run::frame::{Bubble, StoreFrame};
use crate::strings;

const UNAVAILABLE: Term = Term { text: "unavailable", id: "refused-request", tone: Tone::Anomaly };
const STREAMING: Term = Term { text: "streaming", id: "streaming", tone: Tone::Plain };

const HEAD_Y: i32 = 22;
const NAME_SIZE: f64 = 13.0;
const BUBBLE_SIZE: Point = (102.0, 37.0);

/// Returns 1 if a client's bubble is on its right, and −1 otherwise.
fn side(client: Client) -> f64 {
    if client == Client::Writer { 1.0 } else { -1.0 }
}

fn bubble_place(client: Client, layout: &StoreLayout) -> Rect {
    let offset = 30.0 + BUBBLE_SIZE.0 / 2.0;
    Rect::new((layout.client(client).0 + side(client) * offset, f64::from(HEAD_Y)), BUBBLE_SIZE)
}

fn status(bubble: &Option<Bubble>) -> Option<Status> {
    Some(bubble.as_ref()?.result?.0)
}

pub fn view(frame: &StoreFrame, layout: &StoreLayout) -> Html {
    html! { <g>{ for Client::BOTH.map(|client| person(client, frame, layout)) }</g> }
}

fn person(client: Client, frame: &StoreFrame, layout: &StoreLayout) -> Html {
    let (x, feet) = layout.client(client);
    let bubble = &frame.bubbles[client as usize];
    let expression = match status(bubble) {
        None => Expression::Calm,
        Some(Status::Ok) => Expression::Good,
        Some(_) => Expression::Bad,
    };
    let speech = bubble.as_ref().map(|bubble| speech(client, bubble, bubble_place(client, layout), expression));

    html! {
        <g>
            { avatar(client as u8, [x as i32, HEAD_Y], "0.48", expression) }
            { legible_text("", (x, feet - NAME_SIZE * 0.65), NAME_SIZE, strings::client(client)) }
            <g>{ for speech }</g>
        </g>
    }
}

fn speech(client: Client, bubble: &Bubble, place: Rect, expression: Expression) -> Html {
    let Rect { centre: (x, y), size: (width, _) } = place;
    let side = side(client);
    let edge = x - side * (width / 2.0 - 1.0);
    let tail = format!("M{}l{}l{}", point((edge, y - 7.0)), point((-side * 10.0, 7.0)), point((side * 10.0, 7.0)));

    html! {
        <g class={classes!("bubble", expression.class())}>
            { centred_rect("", place, 7.0) }
            { path("", tail) }
            <g>{ bubble_content(client, bubble, place) }</g>
        </g>
    }
}

/// Writes a client's request in its speech bubble, or the result once there is one.
fn bubble_content(client: Client, &Bubble { value, result, counted, .. }: &Bubble, place: Rect) -> Html {
    let Rect { centre: (x, y), size: (_, height) } = place;
    let font = height * 0.28 + 4.5;
    let words_x = x + font * 0.6;
    let value_card = |style| card((x + font * 1.75, y), &ValueCard::new(value, style), font * 1.6);

    match result {
        None if client == Client::Writer => {
            html! { <>{ legible_text("end", (words_x, y), font, "Write") }{ value_card(ValueStyle::Latest) }</> }
        }
        None => legible_text("", (x, y), font, "Read …"),
        Some((Status::Refused, _)) => legible_text("", (x, y), font, "Refused"),
        Some((Status::TimedOut, _)) => legible_text("", (x, y), font, "No answer"),
        Some((status, took)) => {
            let is_only_hinted = counted == 0;
            let verb = match client {
                Client::Writer if is_only_hinted => "Hinted",
                Client::Writer => "Saved",
                _ => "Got",
            };
            let time_class = if took > LOCAL_ROUND_TRIP { "end slow" } else { "end soft" };
            let time = format!("in {}", strings::ms(took));
            let style = if status == Status::Stale { ValueStyle::Anomalous } else { ValueStyle::Latest };
            html! {
                <>
                    { legible_text("end", (words_x, y - font * 0.45), font, verb) }
                    { legible_text(time_class, (words_x, y + font * 0.55), font * 0.76, time) }
                    { value_card(style) }
                </>
            }
        }
    }
}

/// Renders the labels. Unless `is_interactive`, they are plain text.
pub fn labels(frame: &StoreFrame, layout: &StoreLayout, is_interactive: bool) -> Html {
    let epoch = &frame.epoch;
    let metrics = layout.metrics;
    let label = |term, at| html! { <g>{ pill(term, at, metrics.font, metrics.width, is_interactive) }</g> };
    let mut labels = Vec::new();

    // With three regions, these labels would cover the buttons that cut the links.
    if layout.regions.len() < 3 {
        for client in Client::BOTH {
            let Some(term) = status(&frame.bubbles[client as usize]).and_then(failure_term) else { continue };
            let place = bubble_place(client, layout);
            labels.push(label(term, (place.centre.0, place.bottom() + metrics.font)));
        }
    }

    // A phone has no room between the two bubbles.
    if metrics.panel > 0.0 {
        let middle = f64::midpoint(metrics.panel, metrics.width);
        if !epoch.faults.cut().is_empty() {
            labels.push(label(&PARTITION, (middle, metrics.link - metrics.font * 2.2)));
        }
        let is_streaming = epoch.cluster.topology().joiner().is_some() && epoch.stream_blocker().is_none();
        if is_streaming {
            labels.push(label(&STREAMING, (middle, metrics.link - metrics.font * 4.3)));
        }
    }

    html! { <g>{ for labels }</g> }
}

fn failure_term(status: Status) -> Option<&'static Term> {
    match status {
        Status::Ok => None,
        Status::Stale => Some(&STALE_READ),
        Status::Refused => Some(&UNAVAILABLE),
        _ => Some(&TIMEOUT),
    }
}
