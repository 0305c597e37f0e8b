//! The header of a set of cards, with its progress line, and the list of terms that ends it.

use yew::prelude::*;

use crate::content::{self, Term};
use crate::ui::rich_text::definition;
use crate::ui::widgets::{dynamic_text, placeholder};

/// With more cards, the segments of the progress line have no gaps.
const SPACED_MAX: usize = 70;
const TERMS_MAX: usize = 7;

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

/// Renders a set's title, the student's position in it, its `tools` and its progress line.
pub fn set_header(title: Html, position: String, marks: &[Mark], tools: Html) -> Html {
    let length = if marks.len() > SPACED_MAX {
        "1"
    } else if marks.len() > 20 {
        ".88"
    } else {
        ".97"
    };
    let segments = |mark: Mark, class: &'static str| {
        let indices = marks.iter().enumerate().filter(|(_, other)| **other == mark);
        html! { <path {class} d={indices.map(|(index, _)| format!("M{index} 1h{length}")).collect::<String>()} /> }
    };
    html! {
        <div class="set-header">
            { title }
            <p class="card-place">{ dynamic_text(position) }</p>
            <div class="set-tools">{ tools }</div>
            <svg class="set-progress" viewBox={format!("0 0 {} 2", marks.len().max(1))} preserveAspectRatio="none" aria-hidden="true">
                if marks.len() > SPACED_MAX {
                    <path d={format!("M0 1h{}", marks.len())} />
                } else {
                    { segments(Mark::Open, "open") }
                }
                { segments(Mark::Current, "current") }
                { segments(Mark::Correct, "correct") }
                { segments(Mark::Missed, "missed") }
            </svg>
        </div>
    }
}

/// Renders the glossary terms of the answered cards, missed ones first. Each card's id comes with whether it was
/// answered correctly.
pub fn key_terms(results: &[(&str, bool)]) -> Html {
    let mut terms: Vec<(&'static Term, bool)> = Vec::new();
    for wanted in [false, true] {
        let cards = results.iter().filter(|(_, is_right)| *is_right == wanted).filter_map(|(id, _)| content::card(id));
        for term in cards.filter_map(|card| content::term(&card.term)) {
            if terms.len() < TERMS_MAX && terms.iter().all(|(other, _)| other.id != term.id) {
                terms.push((term, wanted));
            }
        }
    }
    if terms.is_empty() {
        return placeholder();
    }
    let entry = |(term, is_right): (&'static Term, bool)| {
        let (class, sign, name) = if is_right { ("right", "✓", "Correct") } else { ("wrong", "✗", "Missed") };
        html! {
            <li key={term.id.clone()}>
                <span {class} role="img" aria-label={name}>{ sign }</span>
                <p><b>{ format!("{}. ", term.title) }</b>{ definition(&term.definition) }</p>
            </li>
        }
    };
    html! {
        <div class="key-terms">
            <h3>{ "Terms to take away" }</h3>
            <ul>{ for terms.into_iter().map(entry) }</ul>
        </div>
    }
}
