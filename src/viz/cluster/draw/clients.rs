//! Clients and their speech bubbles.

use yew::prelude::*;

use super::{LEGIBLE_FONT_SIZE, card, coord, participant_name, text_card, text_card_width, value_class};
use crate::ui::format::fixed;
use crate::ui::memo::memo;
use crate::viz::avatar::{self, face};
use crate::viz::cluster::layout::{Bubble, ClientSlot, ClusterLayout, Point};
use crate::viz::cluster::view_model::{Expression, Participant, SecondLine, Speech, ValueCard, ValueStyle};

/// A speech bubble, optionally followed by a value that is not a plain number: `x=milk`.
#[derive(Debug, Clone, PartialEq, Default)]
pub struct Utterance {
    pub speech: Speech,
    pub value: Option<(String, ValueStyle)>,
}

impl From<Speech> for Utterance {
    fn from(speech: Speech) -> Utterance {
        Utterance { speech, value: None }
    }
}

/// Renders the clients and their speech bubbles.
pub fn clients(layout: &ClusterLayout, speeches: &[Speech]) -> Html {
    clients_saying(layout, &speeches.iter().copied().map(Utterance::from).collect::<Vec<_>>())
}

/// Like [`clients`], for values of any type.
pub fn clients_saying(layout: &ClusterLayout, utterances: &[Utterance]) -> Html {
    // A wide picture is scaled down further than a narrow one.
    let name_size_min = if layout.is_narrow { 14.0 } else { 15.0 };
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
    let ((x, y), scale) = (slot.at, slot.scale);
    let name_size = (16.0 * scale).max(name_size_min);
    let below = y + 47.0 * scale + name_size;
    // Above the head if the picture ends below it.
    let name_y = if below + 2.0 > max_y { y - 45.0 * scale } else { below };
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
            <text x={coord(x)} y={coord(name_y)} font-size={coord(name_size)}>{ participant_name(Participant::Client(client)) }</text>
            if speech.text.is_empty() {
                <g></g>
            } else {
                { bubble(slot.bubble, utterance, expression_class) }
            }
        </g>
    }
}

/// Renders a speech bubble: text, value cards, and a second line for an anomaly. Its size is fixed to avoid layout
/// shifts.
fn bubble(bubble: Bubble, Utterance { speech, value }: &Utterance, expression_class: &'static str) -> Html {
    let Bubble { corner: (x, y), size: (width, height), font_size, tail } = bubble;
    let cards: Vec<ValueCard> = speech.cards.iter().copied().flatten().collect();
    let size = font_size * if cards.len() > 1 { 1.2 } else { 1.45 };
    let size = if speech.second_line == SecondLine::None { size } else { size.min(height * 0.47) };
    let text_width = speech.text.chars().count() as f64 * font_size * 0.52;
    let value_size =
        (width - 18.0 - text_width * 0.75, size * if speech.second_line == SecondLine::None { 1.0 } else { 0.8 });
    let cards_width = match value {
        Some((text, _)) => text_card_width(text, value_size),
        None => size * 1.08 * cards.len() as f64,
    };
    // Shrink long text to fit.
    let shrunk = ((width - 16.0 - cards_width) / text_width).min(1.0);
    let (font_size, text_width) = (font_size * shrunk, text_width * shrunk);
    let gap = if cards_width == 0.0 { 0.0 } else { 7.0 };
    let left = x + (width - text_width - gap - cards_width) / 2.0;
    let second = match speech.second_line {
        SecondLine::None => String::new(),
        SecondLine::ShouldBe(value) => format!("should be {value}"),
    };
    let middle = if second.is_empty() { y + height / 2.0 } else { y + height * 0.36 };
    let render_card = |(nth, value): (usize, &ValueCard)| {
        card((left + text_width + gap + size * 1.08 * (nth as f64 + 0.5), middle), *value, size)
    };
    html! {
        <g class={classes!("bubble", expression_class)}>
            <path class="skin" d={bubble_path((x, y), (width, height), tail)} />
            <text x={coord(left + text_width / 2.0)} y={coord(middle + font_size * 0.35)} font-size={coord(font_size)}>
                { speech.text }
            </text>
            { for cards.iter().enumerate().map(render_card) }
            { for value.iter().map(|(text, style)| {
                text_card((left + text_width + gap + cards_width / 2.0, middle), text, value_class(*style), value_size)
            }) }
            <text class="second" x={coord(x + width / 2.0)} y={coord(y + height - font_size * 0.5)}
                font-size={coord((bubble.font_size * 0.85).max(LEGIBLE_FONT_SIZE))}>
                { second }
            </text>
        </g>
    }
}

/// Returns the path of a rounded box with a tail that points down, up or left.
fn bubble_path((x, y): Point, (width, height): Point, (tail_x, tail_y): Point) -> String {
    const R: f64 = 7.0;
    let (right, bottom) = (x + width, y + height);
    let top = match tail_y < y {
        true => format!(
            "M{} {}H{}L{} {}L{} {}H{}",
            coord(x + R),
            coord(y),
            coord(tail_x - 10.0),
            coord(tail_x),
            coord(tail_y),
            coord(tail_x + 10.0),
            coord(y),
            coord(right - R)
        ),
        false => format!("M{} {}H{}", coord(x + R), coord(y), coord(right - R)),
    };
    let corners = format!(
        "Q{0} {1} {0} {2}V{3}Q{0} {4} {5} {4}",
        coord(right),
        coord(y),
        coord(y + R),
        coord(bottom - R),
        coord(bottom),
        coord(right - R)
    );
    let below = match tail_y > bottom {
        true => format!(
            "H{}L{} {}L{} {}",
            coord(tail_x + 10.0),
            coord(tail_x),
            coord(tail_y),
            coord(tail_x - 10.0),
            coord(bottom)
        ),
        false => String::new(),
    };
    let side = match (y..=bottom).contains(&tail_y) {
        true => {
            format!("V{}L{} {}L{} {}", coord(tail_y + 8.0), coord(tail_x), coord(tail_y), coord(x), coord(tail_y - 8.0))
        }
        false => String::new(),
    };
    format!(
        "{top}{corners}{below}H{}Q{1} {2} {1} {3}{side}V{4}Q{1} {5} {0} {5}Z",
        coord(x + R),
        coord(x),
        coord(bottom),
        coord(bottom - R),
        coord(y + R),
        coord(y)
    )
}
