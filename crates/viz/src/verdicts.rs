//! Verdict lists: each checked property, whether it holds, and a button that seeks to its violation.

use faultline_model::units::tick::Tick;
use faultline_ui::term::with_terms;
use faultline_ui::widgets::{dynamic_text, panel};
use yew::prelude::*;

use super::playback::Playhead;
use super::strings;

/// The view model of one verdict.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct VerdictLine {
    /// The property, such as `No stale read`.
    pub name: String,
    pub status: VerdictStatus,
    /// A one-sentence explanation.
    pub sentence: String,
    /// The time of the violation.
    pub show_at: Option<Tick>,
}

/// The result of checking a property in one run.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum VerdictStatus {
    Holds,
    Violated,
    /// Nothing in the run could have violated the property.
    NotTested,
    /// The checker gave up.
    Undecided,
}

/// Renders the Guarantees panel: a headline and every verdict.
pub fn guarantees_panel(lines: &[VerdictLine], playhead: &Playhead) -> Html {
    guarantees_panel_with(lines, playhead, &|_| Html::default())
}

/// Like [`guarantees_panel`], and appends `more(index)` to each verdict.
pub fn guarantees_panel_with(lines: &[VerdictLine], playhead: &Playhead, more: &dyn Fn(usize) -> Html) -> Html {
    let with_status = |status: VerdictStatus| lines.iter().filter(move |line| line.status == status);
    let violated: Vec<String> = with_status(VerdictStatus::Violated).map(|line| as_object(&line.name)).collect();
    let n_tested = violated.len() + with_status(VerdictStatus::Holds).count();
    let main = violated.iter().find(|name| *name == LINEARIZABILITY).or(violated.first());
    let (class, sign) = if violated.is_empty() { ("holds", "✓") } else { ("broken", "✗") };
    let headline = html! {
        <p class={classes!("guarantees-headline", class)}>
            <span class="sign" aria-hidden="true">{ sign }</span>{ " " }
            <span data-announce="">{ dynamic_text(strings::guarantees_headline(n_tested, violated.len(), main.map(String::as_str))) }</span>
        </p>
    };
    panel("promises-panel", strings::GUARANTEES, vec![headline, verdicts_with(lines, playhead, more)])
}

const LINEARIZABILITY: &str = "linearizability";

/// Returns a guarantee's name as it reads inside a sentence.
fn as_object(name: &str) -> String {
    match name {
        "Linearizable" => LINEARIZABILITY.to_owned(),
        "Converged" => "convergence".to_owned(),
        "Available" => "availability".to_owned(),
        name => format!("“{name}”"),
    }
}

/// Renders the verdicts as a list.
pub fn verdicts(lines: &[VerdictLine], playhead: &Playhead) -> Html {
    verdicts_with(lines, playhead, &|_| Html::default())
}

/// Like [`verdicts`], and appends `more(index)` to each verdict.
pub fn verdicts_with(lines: &[VerdictLine], playhead: &Playhead, more: &dyn Fn(usize) -> Html) -> Html {
    html! { <ul class="verdicts">{ for lines.iter().enumerate().map(|(at, line)| verdict(line, playhead, more(at))) }</ul> }
}

/// Renders a list of guarantees, each with a description of the row that violates it, if any.
pub fn guarantee_list<const N: usize>(all: [(&str, Option<String>); N]) -> Html {
    let guarantee = |(name, violation): (&str, Option<String>)| match violation {
        Some(case) => guarantee_item(name, ["broken", "✗"], &format!("Violated at one or more crash points. {case}")),
        None => guarantee_item(name, ["holds", "✓"], "Holds at every crash point."),
    };
    html! { <ul class="verdicts">{ for all.into_iter().map(guarantee) }</ul> }
}

/// Renders a guarantee that has no moment to jump to. Both texts may link glossary terms.
pub fn guarantee_item(name: &str, [class, sign]: [&'static str; 2], text: &str) -> Html {
    html! {
        <li {class}>
            <span class="sign" aria-hidden="true">{ sign }</span>
            <div><strong>{ with_terms(name) }</strong><p>{ with_terms(text) }</p></div>
        </li>
    }
}

fn verdict(line: &VerdictLine, playhead: &Playhead, more: Html) -> Html {
    let (class, sign, word) = match line.status {
        VerdictStatus::Holds => ("holds", "✓", strings::HOLDS_IN_RUN),
        VerdictStatus::Violated => ("broken", "✗", strings::VIOLATED),
        VerdictStatus::NotTested => ("unknown", "–", strings::NOT_TESTED),
        VerdictStatus::Undecided => ("unknown", "–", strings::UNDECIDED),
    };
    let show = line.show_at.map(|at| {
        let playhead = playhead.clone();
        let onclick = Callback::from(move |_| playhead.seek(at));
        let label = strings::show(&line.name, at);
        html! { <button type="button" {onclick} aria-label={label}>{ strings::SHOW_ME }</button> }
    });
    html! {
        <li key={line.name.clone()} {class}>
            <span class="sign" aria-hidden="true">{ sign }</span>
            <div>
                <strong>{ &line.name }</strong>{ ": " }<em>{ dynamic_text(word) }</em>
                <p>{ dynamic_text(line.sentence.clone()) }</p>
            </div>
            { show.unwrap_or_default() }
            { more }
        </li>
    }
}
