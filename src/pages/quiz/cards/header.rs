//! The header of a round, with its progress line.

use faultline_ui::widgets::dynamic_text;
use yew::prelude::*;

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

/// Renders a round's title, the student's position in it, its `tools` and its progress line.
pub fn round_header(title: &str, position: Html, marks: &[ProgressMark], tools: Html) -> Html {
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
pub fn progress_line(marks: &[ProgressMark]) -> Html {
    let segments = |(mark, class): (ProgressMark, &'static str)| {
        let indices = marks.iter().enumerate().filter(|(_, other)| **other == mark);
        html! { <path {class} d={indices.map(|(index, _)| format!("M{index} 1h.97")).collect::<String>()} /> }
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
