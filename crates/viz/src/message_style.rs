//! Message styles: the colour of each message type in a space-time diagram, and whether it is a reply.

use faultline_model::units::ids::{Endpoint, MessageId};
use yew::prelude::*;

use super::playback::trace_index::TraceIndex;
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
pub struct MessageStyle {
    pub label: &'static str,
    pub shape: Shape,
    /// Replies are drawn hollow.
    pub is_reply: bool,
}

pub const CLIENT_REQUEST: MessageStyle = MessageStyle { label: strings::ASK, shape: Shape::Square, is_reply: false };
pub const CLIENT_RESPONSE: MessageStyle = MessageStyle { label: strings::ANSWER, shape: Shape::Square, is_reply: true };
pub const OTHER: MessageStyle = MessageStyle { label: strings::OTHER, shape: Shape::Star, is_reply: false };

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
pub fn style_of(index: &TraceIndex, styles: &[MessageStyle], message: MessageId) -> MessageStyle {
    let record = index.recording().message_record(message);
    match (record.from, record.to) {
        (Endpoint::Client(_), _) => CLIENT_REQUEST,
        (_, Endpoint::Client(_)) => CLIENT_RESPONSE,
        _ => {
            let label = index.recording().label(message);
            let word = label.split(' ').next().unwrap_or_default();
            styles.iter().find(|style| style.label == word).copied().unwrap_or(OTHER)
        }
    }
}

/// Renders the legend of message styles.
pub fn legend(styles: &[MessageStyle]) -> Html {
    let entry = |style: &MessageStyle| {
        html! {
            <li key={style.label}>
                <svg viewBox="-10 -10 20 20" width="18" height="18" aria-hidden="true">
                    <g class={classes!("glyph", style.shape.class(), style.is_reply.then_some("hollow"))}>
                        <path class="way" d="M-9 6L9-6" />
                    </g>
                </svg>
                { style.label }
            </li>
        }
    };
    html! { <ul class="legend">{ for styles.iter().chain(&[CLIENT_REQUEST, CLIENT_RESPONSE]).map(entry) }</ul> }
}
