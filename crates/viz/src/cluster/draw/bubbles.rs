//! The clients' speech bubbles.

use faultline_platform::format::rounded_ms;
use yew::prelude::*;

use super::cards::{card_grid, pitch};
use super::text_width;
use crate::cluster::layout::Bubble;
use crate::cluster::view_model::{QuorumKind, SecondLine, Speech, ValueCard};
use crate::shapes::{LEGIBLE_FONT_SIZE, Point, Rect, centred_text, coord, text};

/// The room between the parts of a row.
const SPACE: f64 = 4.0;

/// Renders a speech bubble: text, value cards and a second line. Its size is fixed to avoid layout shifts, so cards
/// that do not fit beside the text take the place of the second line.
pub fn bubble(bubble: Bubble, speech: &Speech, expression_class: &'static str) -> Html {
    let Bubble { corner: (left, top), size: (width, height), font_size, tail } = bubble;
    let cards = &speech.cards;
    let mut second = match &speech.second_line {
        SecondLine::Then(next) => return two_rows(bubble, [speech, next], expression_class),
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

/// Renders a bubble with two requests or results.
fn two_rows(bubble: Bubble, rows: [&Speech; 2], expression_class: &'static str) -> Html {
    let Bubble { corner: (left, top), size: (width, height), font_size, tail } = bubble;
    let row_height = height / 2.0 - 3.0;
    let place = |nth: f64| {
        let centre = (left + width / 2.0, top + 3.0 + row_height * (nth + 0.5));
        Rect::new(centre, (width - 2.0 * SPACE, row_height))
    };

    html! {
        <g class={classes!("bubble", expression_class)}>
            <path class="skin" d={bubble_path(bubble.corner, bubble.size, tail)} />
            { row(rows[0], place(0.0), font_size - 1.5) }
            { row(rows[1], place(1.0), font_size - 1.5) }
        </g>
    }
}

/// Renders a word, its cards, and the first word of its term, which has no room for a label: `Got 1 stale`.
fn row(speech: &Speech, place: Rect, font_size: f64) -> Html {
    let Rect { centre: (x, y), size: (width, height) } = place;
    let remark = speech.term.and_then(|term| term.text.split(' ').next()).unwrap_or_default();
    let [word_width, remark_width] = [speech.text, remark].map(|words| text_width(words, font_size) * 1.08);

    let card_side = height - 4.0;
    let wanted = pitch(&speech.cards, height, card_side) * speech.cards.len() as f64;
    let cards_width = wanted.min(width - word_width - remark_width);
    let padded_width = if speech.cards.is_empty() { 0.0 } else { cards_width + SPACE };
    let left = x - (word_width + padded_width + remark_width) / 2.0;
    let cards = Rect::new((left + word_width + padded_width / 2.0, y), (cards_width, height));

    html! {
        <g>
            { centred_text("", (left + word_width / 2.0, y), font_size, speech.text) }
            <g>{ card_grid(&speech.cards, cards, card_side) }</g>
            { centred_text("second start", (left + word_width + padded_width, y), font_size, remark) }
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
