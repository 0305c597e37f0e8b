//! Message styles: the colour of each message type in a space-time diagram, and whether it is a reply.

use faultline_model::ids::{Endpoint, MessageId};
use yew::prelude::*;

use super::playback::trace_index::Film;
use super::strings;

/// The visual category of a message type. Each has its own colour.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Shape {
    Circle,
    Square,
    Diamond,
    Triangle,
    Hexagon,
    Star,
}

/// The style of a message type, which is identified by the first word of a message's label.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct Kind {
    pub word: &'static str,
    pub shape: Shape,
    /// Replies are drawn hollow.
    pub is_answer: bool,
}

pub const CLIENT_ASKS: Kind = Kind { word: strings::ASK, shape: Shape::Square, is_answer: false };
pub const CLIENT_TOLD: Kind = Kind { word: strings::ANSWER, shape: Shape::Square, is_answer: true };
pub const OTHER: Kind = Kind { word: strings::OTHER, shape: Shape::Star, is_answer: false };

impl Shape {
    /// Returns the CSS class.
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

/// Returns the style of a message, or [`OTHER`] if its type is not in `styles`.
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

/// Renders the legend of message styles.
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

/// Appends a number of tenths as a decimal. It bypasses `std::fmt`, because it runs hundreds of times per frame.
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

/// Formats a number of tenths: `123` becomes `12.3`.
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
