//! The header of a round, with its progress line.

use yew::prelude::*;

use crate::ui::widgets::dynamic_text;

/// A card's state on the progress line.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Mark {
    Open,
    Current,
    Correct,
    Missed,
}

impl Mark {
    pub fn from_result(is_right: bool) -> Mark {
        if is_right { Mark::Correct } else { Mark::Missed }
    }
}

/// Renders a round's title, the student's position in it, its `tools` and its progress line.
pub fn round_header(title: &str, position: Html, marks: &[Mark], tools: Html) -> Html {
    html! {
        <div class="set-header">
            <h1 tabindex="-1">{ dynamic_text(title.to_owned()) }</h1>
            <p class="card-place">{ position }</p>
            <div class="set-tools">{ tools }</div>
            { progress_line(marks) }
        </div>
    }
}

/// Renders a segment for each card.
pub fn progress_line(marks: &[Mark]) -> Html {
    let segments = |(mark, class): (Mark, &'static str)| {
        let indices = marks.iter().enumerate().filter(|(_, other)| **other == mark);
        html! { <path {class} d={indices.map(|(index, _)| format!("M{index} 1h.97")).collect::<String>()} /> }
    };
    let classes =
        [(Mark::Open, "open"), (Mark::Current, "current"), (Mark::Correct, "correct"), (Mark::Missed, "missed")];
    html! {
        <svg class="set-progress" viewBox={format!("0 0 {} 2", marks.len().max(1))} preserveAspectRatio="none" aria-hidden="true">
            { for classes.map(segments) }
        </svg>
    }
}
