//! The list of cards as a revision sheet for the ticked topics, to read or to print.

mod formulas;
mod notes;

use faultline_platform::browser;
use faultline_platform::content::{self, Card, Distractor, Inline, TextBundle, Topic};
use faultline_platform::format::pluralise;
use faultline_platform::loader::use_text_bundles;
use faultline_platform::navigation::Link;
use faultline_platform::route::Route;
use faultline_study::progress::activity::use_activity;
use faultline_study::progress::use_progress;
use faultline_ui::rich_text::definition;
use faultline_ui::widgets::{dynamic_text, hint};
use yew::prelude::*;

use self::notes::{OwnMistake, TopicNotes, own_mistakes};
use crate::pages::quiz::due::use_study_scope;

const NO_MISTAKES: &str = "What you miss in these topics will come first here. Mistakes in other topics are left out.";

pub fn render((): &()) -> Html {
    html! { <RevisionSheet /> }
}

#[component]
fn RevisionSheet() -> Html {
    let scope = use_study_scope();
    let progress = use_progress().progress;
    let activity = use_activity();

    let topics = if scope.is_loaded { scope.active.as_slice() } else { &[] };
    let bundles = bundles(topics);
    let is_ready = scope.is_loaded && bundles.iter().all(|bundle| bundle.texts().is_some());
    let loading = use_text_bundles(bundles);

    let body = if is_ready {
        let mistakes = own_mistakes(topics, &progress, &activity);
        let notes = TopicNotes::of_topics(topics, &mistakes);
        html! { <div class="columns">{ mistakes_section(&mistakes) }{ for notes.iter().map(topic_section) }</div> }
    } else {
        loading.view()
    };

    html! {
        <div class="page revision">
            <div class="answers-head">
                <h1 tabindex="-1">{ "Revision sheet" }</h1>
                <p class="actions">
                    <button type="button" class="primary" disabled={!is_ready} onclick={|_| browser::print()}>{ "Print" }</button>
                    <Link to={Route::Quiz}>{ dynamic_text(format!("{}: change", pluralise(topics.len(), "topic"))) }</Link>
                </p>
            </div>
            { body }
        </div>
    }
}

/// Lists the glossary, and the files that have the topics' cards. Some cards are in the file of an earlier topic.
fn bundles(topics: &[&'static Topic]) -> Vec<TextBundle> {
    let mut bundles = vec![TextBundle::Glossary];
    for card in topics.iter().flat_map(|topic| notes::studied_cards(topic)) {
        let bundle = content::topic_of_card(card).map(TextBundle::Cards);
        bundles.extend(bundle.filter(|bundle| !bundles.contains(bundle)));
    }
    bundles
}

fn mistakes_section(mistakes: &[OwnMistake]) -> Html {
    if mistakes.is_empty() {
        return html! { <div class="actions">{ hint(NO_MISTAKES) }</div> };
    }

    let entry = |mistake: &OwnMistake| match mistake {
        OwnMistake::Card { prompt, answer, why, .. } => html! {
            <li dir="auto">{ definition(prompt) }{ " " }<b>{ "→ " }{ definition(answer) }{ full_stop(answer) }</b>{ " " }{ definition(why) }</li>
        },
        OwnMistake::Problem(kind) => {
            html! { <li><b>{ kind.title }</b>{ format!(". Practise this problem: {}.", kind.summary) }</li> }
        }
    };
    html! { <section class="own"><h2>{ "Your mistakes" }</h2><ul>{ for mistakes.iter().map(entry) }</ul></section> }
}

/// Returns the full stop that a short answer lacks.
fn full_stop(answer: &[Inline]) -> &'static str {
    if content::plain(answer).ends_with(['.', '?', '!']) { "" } else { "." }
}

fn topic_section(notes: &TopicNotes) -> Html {
    let definitions = notes.terms.iter().map(|term| entry(&format!("{}.", term.title), &term.definition));
    let formulas = notes.formulas.iter().map(|(name, rule)| html! { <li>{ format!("{name}: ") }<b>{ *rule }</b></li> });
    let traps = notes.traps.iter().map(|trap| entry(&false_belief(&trap.name), &trap.explanation));
    let wrong_answers = notes.wrong_answers.iter().map(|(card, choice)| wrong_answer(card, choice));
    let answers = notes.own_cards.iter().map(|card| entry(&card.title(), &card.answer));

    html! {
        <section key={notes.topic.id}>
            <h2 dir="auto">{ notes.topic.title }</h2>
            { for list("Definitions", definitions.collect()) }
            { for list("Formulas", formulas.collect()) }
            { for list("Traps", traps.chain(wrong_answers).collect()) }
            { for list("Cards", answers.collect()) }
        </section>
    }
}

/// Quotes a belief, and marks it as false.
fn false_belief(belief: &str) -> String {
    let quoted = belief.replace('“', "‘").replace('”', "’");
    format!("✗ “{quoted}”")
}

fn wrong_answer(card: &Card, choice: &Distractor) -> Html {
    html! {
        <li>
            { definition(&card.prompt) }{ " " }<b>{ false_belief(&content::plain(&choice.text)) }</b>{ " " }
            { definition(&choice.because) }
        </li>
    }
}

fn entry(head: &str, text: &[Inline]) -> Html {
    html! { <li dir="auto"><b>{ head }</b>{ " " }{ definition(text) }</li> }
}

fn list(title: &'static str, entries: Vec<Html>) -> Option<Html> {
    (!entries.is_empty()).then(|| html! { <><h3>{ title }</h3><ul>{ for entries }</ul></> })
}
