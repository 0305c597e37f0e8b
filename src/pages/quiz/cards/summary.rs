//! The end of a round: the score, the terms to take away, a retry and the next step.

use faultline_platform::content::{self, Term};
use faultline_platform::navigation::Link;
use faultline_platform::route::Route;
use faultline_study::round::Round;
use faultline_ui::rich_text::definition;
use faultline_ui::widgets::placeholder;
use yew::prelude::*;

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
    let n = round.cards.len();
    let n_skipped = n - results.len();

    let is_missed_or_skipped = |at: &usize| round.answers[*at].as_ref().is_none_or(|answer| !answer.review.is_right());
    let to_retry: Vec<usize> = (0..n).filter(is_missed_or_skipped).collect();
    let n_right = n - to_retry.len();
    let is_retry_primary = ending.next.is_none();
    let retry = match on_retry {
        Some(on_retry) if !to_retry.is_empty() => Some(retry_button(to_retry, n_skipped, is_retry_primary, &on_retry)),
        _ => None,
    };

    let retry_note = if round.has_retry() { "That includes your retry. " } else { "" };
    let skipped_note = if n_skipped > 0 { format!("You skipped {n_skipped}. ") } else { String::new() };
    html! {
        <div class="set-summary">
            <div>
                <h2 class="prompt score" tabindex="-1" data-announce="">
                    { format!("{n_right} of {n} ") }
                    <small>{ "correct" }</small>
                </h2>
                <p class="lead">{ format!("{retry_note}{skipped_note}{}", ending.note) }</p>
                <p class="actions">{ for ending.next.clone() }{ for retry }{ ending.others.clone() }</p>
                <p class="to-quiz"><Link to={Route::Quiz}>{ "Back to Quiz" }</Link></p>
            </div>
            { key_terms(&results) }
        </div>
    }
}

/// Renders the button that asks the `open` cards again, of which `n_skipped` have no answer.
fn retry_button(open: Vec<usize>, n_skipped: usize, is_primary: bool, on_retry: &Callback<Vec<usize>>) -> Html {
    let n_open = open.len();
    let name = if n_skipped == 0 {
        format!("Retry the {n_open} you missed")
    } else if n_skipped == n_open {
        format!("Answer the {n_open} you skipped")
    } else {
        format!("Retry the {n_open} you missed or skipped")
    };
    let onclick = on_retry.reform(move |_: MouseEvent| open.clone());
    html! { <button type="button" class={classes!(is_primary.then_some("primary"))} {onclick}>{ name }</button> }
}

/// Renders the glossary terms of the answered cards, missed ones first. Each card's id comes with whether it was
/// answered correctly.
fn key_terms(results: &[(&str, bool)]) -> Html {
    let mut terms: Vec<KeyTerm> = Vec::new();
    for is_known in [false, true] {
        let ids = results.iter().filter(|(_, is_right)| *is_right == is_known).map(|(id, _)| id);
        for term in ids.filter_map(|id| content::term(&content::card(id)?.term)) {
            if terms.len() < TERMS_MAX && terms.iter().all(|other| other.term.id != term.id) {
                terms.push(KeyTerm { term, is_known });
            }
        }
    }
    if terms.is_empty() {
        return placeholder();
    }

    html! {
        <div class="key-terms">
            <h3>{ "Terms to take away" }</h3>
            <p class="hint">{ "A tick marks a term that you knew, and a cross one to revise." }</p>
            <ul>{ for terms.into_iter().map(term_row) }</ul>
        </div>
    }
}

struct KeyTerm {
    term: &'static Term,
    is_known: bool,
}

fn term_row(KeyTerm { term, is_known }: KeyTerm) -> Html {
    let class = if is_known { "right" } else { "wrong" };
    let (sign, name) = if is_known { ("✓", "Correct") } else { ("✗", "Missed") };
    html! {
        <li key={term.id.clone()}>
            <span {class} role="img" aria-label={name}>{ sign }</span>
            <p><b>{ format!("{}. ", term.title) }</b>{ definition(&term.definition) }</p>
        </li>
    }
}
