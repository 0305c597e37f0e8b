//! The kinds of messages: what each looks like in a space-time diagram, and whether it answers another.

use faultline_model::ids::{Endpoint, MessageId};
use yew::prelude::*;

use super::playback::trace_index::Film;
use super::strings;

/// The look of a kind of messages: each has a colour of its own.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Shape {
    Circle,
    Square,
    Diamond,
    Triangle,
    Hexagon,
    Star,
}

/// How messages of a kind are drawn. The kind is the first word of a message's label.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct Kind {
    pub word: &'static str,
    pub shape: Shape,
    /// Answers are hollow.
    pub is_answer: bool,
}

pub const CLIENT_ASKS: Kind = Kind { word: strings::ASK, shape: Shape::Square, is_answer: false };
pub const CLIENT_TOLD: Kind = Kind { word: strings::ANSWER, shape: Shape::Square, is_answer: true };
pub const OTHER: Kind = Kind { word: strings::OTHER, shape: Shape::Star, is_answer: false };

impl Shape {
    /// Its name in the style sheet.
    pub fn class(self) -> &'static str {
        match self {
            Shape::Circle => "circle",
            Shape::Square => "square",
            Shape::Diamond => "diamond",
            Shape::Triangle => "triangle",
            Shape::Hexagon => "hexagon",
            Shape::Star => "star",
        }
    }
}

/// The kind of a message.
pub fn kind_of(film: &Film, kinds: &[Kind], message: MessageId) -> Kind {
    let journey = film.recording().journey(message);
    match (journey.from, journey.to) {
        (Endpoint::Client(_), _) => CLIENT_ASKS,
        (_, Endpoint::Client(_)) => CLIENT_TOLD,
        _ => {
            let label = film.recording().label(message);
            let word = label.split(' ').next().unwrap_or_default();
            kinds.iter().find(|kind| kind.word == word).copied().unwrap_or(OTHER)
        }
    }
}

/// The lines of the diagram and what they stand for.
pub fn legend(kinds: &[Kind]) -> Html {
    let entry = |kind: &Kind| {
        html! {
            <li key={kind.word}>
                <svg viewBox="-10 -10 20 20" width="18" height="18" aria-hidden="true">
                    <g class={classes!("glyph", kind.shape.class(), kind.is_answer.then_some("hollow"))}>
                        <path class="way" d="M-9 6L9-6" />
                    </g>
                </svg>
                { kind.word }
            </li>
        }
    };
    html! { <ul class="legend">{ for kinds.iter().chain(&[CLIENT_ASKS, CLIENT_TOLD]).map(entry) }</ul> }
}

/// Writes tenths without the machinery of formatting: this happens some hundred times a frame.
pub fn push_tenths(text: &mut String, value: i32) {
    let mut digits = [0; 10];
    let mut rest = value.unsigned_abs();
    let mut n_digits = 0;
    while rest > 0 || n_digits < 2 {
        digits[n_digits] = b'0' + (rest % 10) as u8;
        rest /= 10;
        n_digits += 1;
    }
    if value < 0 {
        text.push('-');
    }
    for at in (0..n_digits).rev() {
        if at == 0 {
            text.push('.');
        }
        text.push(char::from(digits[at]));
    }
}

/// `123` tenths as `12.3`.
pub fn tenths(value: i32) -> String {
    let mut text = String::new();
    push_tenths(&mut text, value);
    text
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn tenths_are_written_with_their_sign_and_their_point() {
        let table = [(0, "0.0"), (7, "0.7"), (-7, "-0.7"), (123, "12.3"), (-1_230, "-123.0")];
        for (value, text) in table {
            assert_eq!(tenths(value), text);
        }
    }
}
