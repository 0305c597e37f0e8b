//! Clients and their speech bubbles.

use faultline_platform::format::{fixed, rounded_ms};
use faultline_ui::memo::memo;
use yew::prelude::*;

use super::cards::{card_grid, pitch};
use super::{participant_name, text_width};
use crate::avatar::{self, PORTRAIT_RADIUS, face, portrait};
use crate::cluster::layout::{Bubble, ClientSlot, ClusterLayout, RING_RADIUS};
use crate::cluster::seats::HEAD_SCALE;
use crate::cluster::view_model::{Expression, Participant, QuorumKind, SecondLine, Speech, ValueCard};
use crate::shapes::{LEGIBLE_FONT_SIZE, Point, Rect, centred_text, coord, text};

/// The room between the middle of a ring's line and the client inside it, or its name outside.
const RING_CLEARANCE: f64 = 5.0;

/// Renders the clients and their speech bubbles.
pub fn clients(layout: &ClusterLayout, speeches: &[Speech]) -> Html {
    let name_size_min = layout.small_font().max(14.0);
    let slots = (0_u8..).zip(&layout.clients).filter_map(|(client, slot)| Some((client, (*slot)?)));
    let avatars = slots.map(|(client, slot)| {
        let speech = speeches.get(usize::from(client)).cloned().unwrap_or_default();
        let has_ring = layout.has_ring(&slot);
        let seat = Seat { slot, has_ring, name_size_min, max_y: layout.size.1 };
        memo((client, seat, speech), |(client, seat, speech)| client_avatar(*client, *seat, speech))
    });
    html! { <g>{ for avatars }</g> }
}

/// A client's place in a picture.
#[derive(Clone, Copy, PartialEq)]
struct Seat {
    slot: ClientSlot,
    has_ring: bool,
    name_size_min: f64,
    /// The height of the picture.
    max_y: f64,
}

fn client_avatar(client: u8, seat: Seat, speech: &Speech) -> Html {
    let slot = seat.slot;
    let expression = match speech.expression {
        Expression::Calm => avatar::Expression::Calm,
        Expression::Good => avatar::Expression::Good,
        Expression::Failed | Expression::Bad => avatar::Expression::Bad,
    };
    let client_class = ["ana", "ben", "cleo"][usize::from(client % 3)];
    let expression_class = ["calm", "good", "empty", "bad"][speech.expression as usize];

    let (x, y) = slot.at;
    let (person, scale) = if seat.has_ring {
        let inner_radius = RING_RADIUS * slot.scale - RING_CLEARANCE;
        (portrait(client, expression), inner_radius / PORTRAIT_RADIUS)
    } else {
        (face(client, expression), slot.scale)
    };
    let transform = format!("translate({} {}) scale({})", coord(x), coord(y), fixed(scale, 2));
    let name_size = (16.0 * slot.scale).max(seat.name_size_min);
    let name = participant_name(Participant::Client(client));

    html! {
        <g>
            <g class={classes!("person", client_class, expression_class)} {transform}>{ person }</g>
            { text("", name_position(seat, name_size), name_size, name) }
            if speech.text.is_empty() {
                <g></g>
            } else {
                { bubble(slot.bubble, speech, expression_class) }
            }
        </g>
    }
}

/// Places a client's name beside a small avatar, and below a larger one.
fn name_position(Seat { slot, has_ring, max_y, .. }: Seat, name_size: f64) -> Point {
    let ClientSlot { at: (x, y), scale, bubble } = slot;
    if scale <= HEAD_SCALE {
        return (x + 28.0, y + 5.0);
    }

    // Outside the ring, on the side that the bubble leaves free.
    if has_ring {
        let distance = RING_RADIUS * scale + RING_CLEARANCE;
        let is_bubble_below = bubble.corner.1 > y;
        return (x, if is_bubble_below { y - distance - 4.0 } else { y + distance + name_size * 0.8 });
    }

    // Above the head if the picture ends below it.
    let below = y + 47.0 * scale + name_size;
    (x, if below + 2.0 > max_y { y - 45.0 * scale } else { below })
}

/// Renders a speech bubble: text, value cards and a second line. Its size is fixed to avoid layout shifts, so cards
/// that do not fit beside the text take the place of the second line.
fn bubble(bubble: Bubble, speech: &Speech, expression_class: &'static str) -> Html {
    let Bubble { corner: (left, top), size: (width, height), font_size, tail } = bubble;
    let cards = &speech.cards;
    let mut second = match &speech.second_line {
        SecondLine::None => String::new(),
        SecondLine::Note(note) => note.clone(),
        SecondLine::ShouldBe(value) => format!("should be {value}"),
        SecondLine::After(value) => format!("after {value}"),
        SecondLine::Progress { kind, n_answered, n_needed } => progress_line(*kind, *n_answered, *n_needed, width),
        SecondLine::Took(time) => format!("after {}", rounded_ms(time.0 as f64, 0)),
    };
    if text_width(&second, LEGIBLE_FONT_SIZE) > width {
        second.clear();
    }
    let is_progress = matches!(speech.second_line, SecondLine::Progress { .. });

    let second_size = (font_size * 0.85).min((width - 8.0) / text_width(&second, 1.0)).max(LEGIBLE_FONT_SIZE);
    let second_at = (left + width / 2.0, top + height - second_size * 0.42);
    let row_height = height - 6.0 - if second.is_empty() { 0.0 } else { second_size + 2.0 };
    let first = FirstLine::new(bubble, speech.text, cards, row_height);
    if first.is_wrapped {
        second.clear();
    }

    html! {
        <g class={classes!("bubble", expression_class)}>
            <path class="skin" d={bubble_path(bubble.corner, bubble.size, tail)} />
            { centred_text("", first.word_at, first.word_size, speech.text) }
            <g>{ for first.card_area.map(|area| card_grid(cards, area, first.card_side)) }</g>
            { text(if is_progress { "progress" } else { "second" }, second_at, second_size, second) }
        </g>
    }
}

/// Counts a request's answers: `1 of 2 confirmed`. The verb is left out of a bubble that is too narrow for it.
fn progress_line(kind: QuorumKind, n_answered: u8, n_needed: u8, bubble_width: f64) -> String {
    let count = format!("{n_answered} of {n_needed}");
    let verb = match kind {
        QuorumKind::Write => "confirmed",
        QuorumKind::Read => "replied",
    };
    let line = format!("{count} {verb}");
    if text_width(&line, LEGIBLE_FONT_SIZE) < bubble_width - 4.0 { line } else { count }
}

/// Where a bubble's word and its cards go.
struct FirstLine {
    word_at: Point,
    word_size: f64,
    card_area: Option<Rect>,
    card_side: f64,
    /// Whether the cards are below the word, because it would be illegible beside them.
    is_wrapped: bool,
}

impl FirstLine {
    fn new(bubble: Bubble, word: &str, cards: &[ValueCard], row_height: f64) -> FirstLine {
        let Bubble { corner: (left, top), size: (width, height), font_size, .. } = bubble;
        let x = left + width / 2.0;
        let y = top + 3.5 + row_height / 2.0;

        let card_side = (font_size * if cards.len() > 1 { 1.2 } else { 1.45 }).min(row_height - 2.0);
        let cards_width = pitch(cards, row_height, card_side) * cards.len() as f64;
        let fitting_size = (width - 10.0 - cards_width) / (text_width(word, 1.0) * 1.08);
        let word_size = font_size.min(fitting_size).max(LEGIBLE_FONT_SIZE);
        let word_alone = FirstLine { word_at: (x, y), word_size, card_area: None, card_side, is_wrapped: false };
        if cards.is_empty() {
            return word_alone;
        }

        if fitting_size >= LEGIBLE_FONT_SIZE {
            let cards_x = x + text_width(word, word_size) * 0.54 + 3.0;
            let beside = Rect::new((cards_x, y), (cards_width, row_height));
            return FirstLine { word_at: (x - cards_width / 2.0 - 1.5, y), card_area: Some(beside), ..word_alone };
        }

        let below = Rect::new((x, top + height / 2.0 + 7.0), (width - 8.0, height - 19.0));
        FirstLine { word_at: (x, top + 9.0), card_area: Some(below), is_wrapped: true, ..word_alone }
    }
}

/// Returns the path of a rounded box, with a tail on the side that faces `tip`.
fn bubble_path((left, top): Point, (width, height): Point, tip: Point) -> String {
    const RADIUS: f64 = 7.0;
    const HALF_TAIL: f64 = 8.0;
    let right = left + width;
    let bottom = top + height;

    // Clockwise: each side's direction, its last corner, and the foot of the tail if it has it.
    let sides = [
        ((1.0, 0.0), (right, top), (tip.1 < top).then_some((tip.0, top))),
        ((0.0, 1.0), (right, bottom), (tip.0 > right).then_some((right, tip.1))),
        ((-1.0, 0.0), (left, bottom), (tip.1 > bottom).then_some((tip.0, bottom))),
        ((0.0, -1.0), (left, top), (tip.0 < left).then_some((left, tip.1))),
    ];

    let mut path = format!("M{} {}", coord(left + RADIUS), coord(top));
    for (along, corner, foot) in sides {
        if let Some(foot) = foot {
            let tail_start = moved(foot, along, -HALF_TAIL);
            let tail_end = moved(foot, along, HALF_TAIL);
            path += &format!("L{tail_start}L{}L{tail_end}", moved(tip, along, 0.0));
        }

        let next = (-along.1, along.0);
        let curve_start = moved(corner, along, -RADIUS);
        let curve_end = moved(corner, next, RADIUS);
        path += &format!("L{curve_start}Q{} {curve_end}", moved(corner, along, 0.0));
    }
    path + "Z"
}

/// Formats the point at a distance from another one, in a direction.
fn moved((x, y): Point, (dx, dy): Point, distance: f64) -> String {
    format!("{} {}", coord(x + dx * distance), coord(y + dy * distance))
}
