//! Clients and their speech bubbles.

use yew::prelude::*;

use super::cards::{card_grid, pitch};
use super::{participant_name, text_width};
use crate::ui::format::fixed;
use crate::ui::memo::memo;
use crate::viz::avatar::{self, face};
use crate::viz::cluster::layout::{Bubble, ClientSlot, ClusterLayout};
use crate::viz::cluster::seats::HEAD_SCALE;
use crate::viz::cluster::view_model::{Expression, Participant, SecondLine, Speech, TextCard};
use crate::viz::shapes::{LEGIBLE_FONT_SIZE, Point, Rect, centred_text, coord, text};

/// A speech bubble, with what a finished run adds to it.
#[derive(Debug, Clone, PartialEq, Default)]
pub struct Utterance {
    pub speech: Speech,
    /// Values of any type, which follow the speech's own.
    pub values: Vec<TextCard>,
    /// A second line, such as `no majority`.
    pub note: String,
}

impl From<Speech> for Utterance {
    fn from(speech: Speech) -> Utterance {
        Utterance { speech, ..Utterance::default() }
    }
}

/// Renders the clients and their speech bubbles.
pub fn clients(layout: &ClusterLayout, speeches: &[Speech]) -> Html {
    clients_saying(layout, &speeches.iter().copied().map(Utterance::from).collect::<Vec<_>>())
}

/// Like [`clients`], for values of any type.
pub fn clients_saying(layout: &ClusterLayout, utterances: &[Utterance]) -> Html {
    let name_size_min = layout.small_font().max(14.0);
    let slots = (0_u8..).zip(&layout.clients).filter_map(|(client, slot)| Some((client, (*slot)?)));
    html! {
        <g>
            { for slots.map(|(client, slot)| {
                let utterance = utterances.get(usize::from(client)).cloned().unwrap_or_default();
                memo((client, slot, name_size_min, layout.size.1, utterance), |(client, slot, name_size_min, max_y, utterance)| {
                    client_avatar(*client, *slot, *name_size_min, *max_y, utterance)
                })
            }) }
        </g>
    }
}

fn client_avatar(client: u8, slot: ClientSlot, name_size_min: f64, max_y: f64, utterance: &Utterance) -> Html {
    let speech = utterance.speech;
    let (x, y) = slot.at;
    let scale = slot.scale;
    let name_size = (16.0 * scale).max(name_size_min);
    let below = y + 47.0 * scale + name_size;
    // Above the head if the picture ends below it.
    let name_y = if below + 2.0 > max_y { y - 45.0 * scale } else { below };
    let name_at = if scale > HEAD_SCALE { (x, name_y) } else { (x + 28.0, y + 5.0) };
    let expression = match speech.expression {
        Expression::Calm => avatar::Expression::Calm,
        Expression::Good => avatar::Expression::Good,
        Expression::Failed | Expression::Bad => avatar::Expression::Bad,
    };
    let client_class = ["ana", "ben", "cleo"][usize::from(client % 3)];
    let expression_class = ["calm", "good", "empty", "bad"][speech.expression as usize];
    html! {
        <g>
            <g class={classes!("person", client_class, expression_class)} transform={format!("translate({} {}) scale({})", coord(x), coord(y), fixed(scale, 2))}>
                { face(client, expression) }
            </g>
            { text("", name_at, name_size, participant_name(Participant::Client(client))) }
            if speech.text.is_empty() {
                <g></g>
            } else {
                { bubble(slot.bubble, utterance, expression_class) }
            }
        </g>
    }
}

/// Renders a speech bubble: text, value cards and a second line. Its size is fixed to avoid layout shifts, so cards
/// that do not fit beside the text take the place of the second line.
fn bubble(bubble: Bubble, Utterance { speech, values, note }: &Utterance, expression_class: &'static str) -> Html {
    let Bubble { corner: (left, top), size: (width, height), font_size, tail } = bubble;
    let x = left + width / 2.0;
    let counted = speech.cards.iter().flatten().map(|card| TextCard::from(*card));
    let cards: Vec<TextCard> = counted.chain(values.iter().cloned()).collect();
    let mut second = match speech.second_line {
        SecondLine::None => note.clone(),
        SecondLine::ShouldBe(value) => format!("should be {value}"),
        SecondLine::After(value) => format!("after {value}"),
    };
    let second_size = (font_size * 0.85).min((width - 8.0) / text_width(&second, 1.0)).max(LEGIBLE_FONT_SIZE);
    let row_height = height - 6.0 - if second.is_empty() { 0.0 } else { second_size + 2.0 };
    let y = top + 3.5 + row_height / 2.0;
    let side = (font_size * if cards.len() > 1 { 1.2 } else { 1.45 }).min(row_height - 2.0);
    let cards_width = pitch(&cards, row_height, side) * cards.len() as f64;
    let fitting = (width - 10.0 - cards_width) / (text_width(speech.text, 1.0) * 1.08);
    let word_size = font_size.min(fitting).max(LEGIBLE_FONT_SIZE);
    let (word_at, area) = if cards.is_empty() {
        ((x, y), None)
    } else if fitting >= LEGIBLE_FONT_SIZE {
        let cards_x = x + text_width(speech.text, word_size) * 0.54 + 3.0;
        ((x - cards_width / 2.0 - 1.5, y), Some(Rect::new((cards_x, y), (cards_width, row_height))))
    } else {
        second.clear();
        ((x, top + 9.0), Some(Rect::new((x, top + height / 2.0 + 7.0), (width - 8.0, height - 19.0))))
    };
    html! {
        <g class={classes!("bubble", expression_class)}>
            <path class="skin" d={bubble_path(bubble.corner, bubble.size, tail)} />
            { centred_text("", word_at, word_size, speech.text) }
            <g>{ for area.map(|area| card_grid(&cards, area, side)) }</g>
            { text("second", (x, top + height - second_size * 0.42), second_size, second) }
        </g>
    }
}

/// Returns the path of a rounded box, with a tail on the side that faces `tip`.
fn bubble_path((left, top): Point, (width, height): Point, tip: Point) -> String {
    const RADIUS: f64 = 7.0;
    const HALF_TAIL: f64 = 8.0;
    let right = left + width;
    let bottom = top + height;
    let point = |(x, y): Point, (dx, dy): Point, distance: f64| {
        format!("{} {}", coord(x + dx * distance), coord(y + dy * distance))
    };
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
            path += &format!(
                "L{}L{}L{}",
                point(foot, along, -HALF_TAIL),
                point(tip, along, 0.0),
                point(foot, along, HALF_TAIL)
            );
        }
        let next = (-along.1, along.0);
        path += &format!(
            "L{}Q{} {}",
            point(corner, along, -RADIUS),
            point(corner, along, 0.0),
            point(corner, next, RADIUS)
        );
    }
    path + "Z"
}
