//! The end of a round: the score, the terms to take away, a retry and the next step.

use yew::prelude::*;

use crate::content::{self, Term};
use crate::platform::navigation::Link;
use crate::platform::route::Route;
use crate::study::round::Round;
use crate::ui::rich_text::definition;
use crate::ui::widgets::placeholder;

const TERMS_MAX: usize = 7;

/// What the source of a round adds to its summary.
#[derive(Clone, Default, PartialEq)]
pub struct Ending {
    /// A sentence on what comes next.
    pub note: String,
    /// The main button. Without one, the retry is.
    pub next: Option<Html>,
    /// Further buttons.
    pub others: Html,
}

/// Renders the summary. `on_retry` receives the positions of the cards that were missed or skipped.
pub fn summary(round: &Round, ending: &Ending, on_retry: Option<Callback<Vec<usize>>>) -> Html {
    let answered = round.cards.iter().zip(&round.answers);
    let results: Vec<(&str, bool)> =
        answered.filter_map(|(id, answer)| Some((id.as_str(), answer.as_ref()?.review.is_right()))).collect();
    let is_open = |at: &usize| round.answers[*at].as_ref().is_none_or(|answer| !answer.review.is_right());
    let n = round.cards.len();
    let open = (0..round.cards.len()).filter(is_open).collect::<Vec<_>>();
    let n_open = open.len();
    let n_skipped = n - results.len();
    let retry = on_retry.filter(|_| n_open > 0).map(|on_retry| {
        let name = match n_skipped {
            0 => format!("Retry the {n_open} you missed"),
            _ if n_skipped == n_open => format!("Answer the {n_open} you skipped"),
            _ => format!("Retry the {n_open} you missed or skipped"),
        };
        let onclick = on_retry.reform(move |_: MouseEvent| open.clone());
        html! { <button type="button" class={classes!(ending.next.is_none().then_some("primary"))} {onclick}>{ name }</button> }
    });
    let retried = if round.has_retry() { "That includes your retry. " } else { "" };
    let skipped = if n_skipped > 0 { format!("You skipped {n_skipped}. ") } else { String::new() };
    html! {
        <div class="set-summary">
            <div>
                <h2 class="prompt score" tabindex="-1" data-announce="">{ format!("{} of {n} ", n - n_open) }<small>{ "correct" }</small></h2>
                <p class="lead">{ format!("{retried}{skipped}{}", ending.note) }</p>
                <p class="actions">{ for ending.next.clone() }{ for retry }{ ending.others.clone() }</p>
                <p class="to-quiz"><Link to={Route::Quiz}>{ "Back to Quiz" }</Link></p>
            </div>
            { key_terms(&results) }
        </div>
    }
}

/// Renders the glossary terms of the answered cards, missed ones first. Each card's id comes with whether it was
/// answered correctly.
fn key_terms(results: &[(&str, bool)]) -> Html {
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
            <p class="hint">{ "A tick marks a term that you knew, and a cross one to revise." }</p>
            <ul>{ for terms.into_iter().map(entry) }</ul>
        </div>
    }
}
