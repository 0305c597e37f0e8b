//! Ana and Ben with their speech bubbles, and the labels that name what is happening.

use faultline_model::store::{Client, LOCAL_ROUND_TRIP, Status};
use yew::prelude::*;

use super::layout::Layout;
use crate::labs::store::run::frame::{Bubble, Frame};
use crate::labs::store::strings;
use crate::viz::avatar::{Expression, avatar};
use crate::viz::cluster::draw::card;
use crate::viz::cluster::labels::{PARTITION, STALE_READ, TIMEOUT, Term, Tone, pill};
use crate::viz::cluster::view_model::{ValueCard, ValueStyle};
use crate::viz::shapes::{Point, Rect, centred_rect, legible_text, path, point};

const UNAVAILABLE: Term = Term { text: "unavailable", id: "refused-request", tone: Tone::Anomaly };
const STREAMING: Term = Term { text: "streaming", id: "streaming", tone: Tone::Plain };

const HEAD_Y: i32 = 22;
const NAME_SIZE: f64 = 13.0;
const BUBBLE_SIZE: Point = (102.0, 37.0);

/// Returns 1 if a client's bubble is on its right, and −1 otherwise.
fn side(client: Client) -> f64 {
    if client == Client::Writer { 1.0 } else { -1.0 }
}

fn bubble_place(client: Client, layout: &Layout) -> Rect {
    let offset = 30.0 + BUBBLE_SIZE.0 / 2.0;
    Rect::new((layout.client(client).0 + side(client) * offset, f64::from(HEAD_Y)), BUBBLE_SIZE)
}

fn status(bubble: &Option<Bubble>) -> Option<Status> {
    Some(bubble.as_ref()?.result?.0)
}

pub fn view(frame: &Frame, layout: &Layout) -> Html {
    let person = |client: Client| {
        let (x, feet) = layout.client(client);
        let bubble = &frame.bubbles[client as usize];
        let expression = match status(bubble) {
            None => Expression::Calm,
            Some(Status::Ok) => Expression::Good,
            Some(_) => Expression::Bad,
        };
        html! {
            <g>
                { avatar(client as u8, [x as i32, HEAD_Y], "0.48", expression) }
                { legible_text("", (x, feet - NAME_SIZE * 0.65), NAME_SIZE, strings::client(client)) }
                <g>{ for bubble.as_ref().map(|bubble| speech(client, bubble, bubble_place(client, layout), expression)) }</g>
            </g>
        }
    };
    html! { <g>{ for Client::BOTH.map(person) }</g> }
}

fn speech(
    client: Client,
    &Bubble { value, result, counted, .. }: &Bubble,
    place: Rect,
    expression: Expression,
) -> Html {
    let Rect { centre: (x, y), size: (width, height) } = place;
    let side = side(client);
    let font = height * 0.28 + 4.5;
    let is_write = client == Client::Writer;
    let card_at = (x + font * 1.75, y);
    let words_x = x + font * 0.6;
    let value_card = |style| card(card_at, ValueCard { value, style }, font * 1.6);
    let verb = match client {
        Client::Writer if counted == 0 => "Hinted",
        Client::Writer => "Saved",
        _ => "Got",
    };
    let content = match result {
        Some((Status::Refused, _)) => legible_text("", (x, y), font, "Refused"),
        Some((Status::TimedOut, _)) => legible_text("", (x, y), font, "No answer"),
        Some((status, took)) => html! {
            <>
                { legible_text("end", (words_x, y - font * 0.45), font, verb) }
                { legible_text(if took > LOCAL_ROUND_TRIP { "end slow" } else { "end soft" }, (words_x, y + font * 0.55), font * 0.76, format!("in {}", strings::ms(took))) }
                { value_card(if status == Status::Stale { ValueStyle::Anomalous } else { ValueStyle::Latest }) }
            </>
        },
        None if is_write => {
            html! { <>{ legible_text("end", (words_x, y), font, "Write") }{ value_card(ValueStyle::Latest) }</> }
        }
        None => legible_text("", (x, y), font, "Read …"),
    };
    let edge = x - side * (width / 2.0 - 1.0);
    let tail = format!("M{}l{}l{}", point((edge, y - 7.0)), point((-side * 10.0, 7.0)), point((side * 10.0, 7.0)));
    html! { <g class={classes!("bubble", expression.class())}>{ centred_rect("", place, 7.0) }{ path("", tail) }<g>{ content }</g></g> }
}

/// Renders the labels. Unless `is_interactive`, they are plain text.
pub fn labels(frame: &Frame, layout: &Layout, is_interactive: bool) -> Html {
    let epoch = &frame.epoch;
    let metrics = layout.metrics;
    let label = |term, at| html! { <g>{ pill(term, at, metrics.font, metrics.width, is_interactive) }</g> };
    // With three regions, these labels would cover the buttons that cut the links.
    let has_room = layout.regions.len() < 3;
    let of_client = |client: Client| {
        let term = match status(&frame.bubbles[client as usize])? {
            Status::Ok => return None,
            Status::Stale => &STALE_READ,
            Status::Refused => &UNAVAILABLE,
            _ => &TIMEOUT,
        };
        let place = bubble_place(client, layout);
        Some(label(term, (place.centre.0, place.bottom() + metrics.font)))
    };
    // A phone has no room between the two bubbles.
    let middle = Some(f64::midpoint(metrics.panel, metrics.width)).filter(|_| metrics.panel > 0.0);
    let is_streaming = epoch.cluster.topology().joiner().is_some() && epoch.stream_blocker().is_none();
    let partition = middle
        .filter(|_| !epoch.faults.cut().is_empty())
        .map(|x| label(&PARTITION, (x, metrics.link - metrics.font * 2.2)));
    let streaming = middle.filter(|_| is_streaming).map(|x| label(&STREAMING, (x, metrics.link - metrics.font * 4.3)));
    html! { <g>{ for Client::BOTH.into_iter().filter(|_| has_room).filter_map(of_client).chain(partition).chain(streaming) }</g> }
}
