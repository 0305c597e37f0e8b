//! The header of a round, with its progress line.

use yew::prelude::*;

use crate::pages::quiz::card_view::top_bar;

/// A card's state on the progress line.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum ProgressMark {
    Open,
    Current,
    Correct,
    Missed,
}

impl ProgressMark {
    pub fn from_result(is_right: bool) -> ProgressMark {
        if is_right { ProgressMark::Correct } else { ProgressMark::Missed }
    }
}

/// Renders a round's title, its progress line, the student's position in it and its `tools`.
pub fn round_header(title: &str, position: Html, marks: &[ProgressMark], tools: Html) -> Html {
    let rest = html! {
        <>
            { progress_line(marks) }
            <p class="card-place">{ position }</p>
            <div class="set-tools">{ tools }</div>
        </>
    };
    top_bar(title, rest)
}

/// Renders a segment for each card.
pub fn progress_line(marks: &[ProgressMark]) -> Html {
    let segments = |(mark, class): (ProgressMark, &'static str)| {
        let indices = marks.iter().enumerate().filter(|(_, other)| **other == mark);
        html! { <path {class} d={indices.map(|(index, _)| format!("M{index} 1h.94")).collect::<String>()} /> }
    };
    let classes = [
        (ProgressMark::Open, "open"),
        (ProgressMark::Current, "current"),
        (ProgressMark::Correct, "correct"),
        (ProgressMark::Missed, "missed"),
    ];
    html! {
        <svg class="set-progress" viewBox={format!("0 0 {} 2", marks.len().max(1))} preserveAspectRatio="none" aria-hidden="true">
            { for classes.map(segments) }
        </svg>
    }
}
