//! The end of a round: what the student has gained, two cards that they missed, and the next step.

use faultline_platform::content::{self, Card, CardKind, Topic};
use faultline_platform::course_path::in_course_order;
use faultline_platform::embed;
use faultline_platform::format::pluralise;
use faultline_platform::navigation::Link;
use faultline_platform::route::Route;
use faultline_study::progress::{CardCounts, Progress, Review, use_progress};
use faultline_study::round::Round;
use faultline_ui::rich_text::definition;
use faultline_ui::widgets::dynamic_text;
use yew::prelude::*;

use crate::pages::common::sketches;
use crate::pages::quiz::card_view::{CardTable, Footer};
use crate::pages::quiz::onward::{continue_link, step_picture, use_next_step};
use crate::pages::quiz::plan::NextStep;
use crate::pages::quiz::topic_rows::{essential_counts, topic_cells};

const N_MISSED_SHOWN: usize = 2;

/// What the source of a round adds to its summary.
#[derive(Clone, Default, PartialEq)]
pub struct Ending {
    /// The main button, with a sentence on what it opens. Without one, the student's plan goes on.
    pub next: Option<(Html, String)>,
    /// Further links.
    pub others: Html,
    /// Whether the missed cards can be asked again at once. The day's rounds bring them back by themselves.
    pub has_retry: bool,
}

#[derive(Properties, PartialEq)]
pub struct SummaryProps {
    pub round: Round,
    pub ending: Ending,
    /// Whether the answers count towards knowing the cards.
    pub is_scheduled: bool,
    /// Receives the positions of the cards that were missed or not answered.
    pub on_retry: Option<Callback<Vec<usize>>>,
}

#[component]
pub fn Summary(SummaryProps { round, ending, is_scheduled, on_retry }: &SummaryProps) -> Html {
    let progress = use_progress().progress;
    let is_embedded = embed::is_embedded();
    let step = use_next_step(ending.next.is_none() && !is_embedded);

    let is_open = |at: &usize| round.answers[*at].as_ref().is_none_or(|answer| !answer.review.is_right());
    let open: Vec<usize> = (0..round.cards.len()).filter(is_open).collect();
    let gains = if *is_scheduled && !is_embedded { gains(round, &progress) } else { Vec::new() };
    let front = html! {
        <>
            { headline(round, open.len(), &gains) }
            <ul class="gains">{ for gains.iter().map(Gain::view) }</ul>
            { missed_cards(round, &open, !gains.is_empty()) }
        </>
    };

    let (main_button, back) = match (&ending.next, &step) {
        (Some((button, note)), _) => (Some(button.clone()), note_back(note)),
        (None, Some(step)) => (Some(continue_link(step)), step_back(step)),
        (None, None) => (None, Html::default()),
    };
    let retry = on_retry.as_ref().filter(|_| !open.is_empty());
    let retry = retry.map(|on_retry| retry_button(round, open, is_embedded && main_button.is_none(), on_retry));

    let tools = html! { <><Link to={Route::Quiz} class="stop">{ "Stop here" }</Link>{ ending.others.clone() }</> };
    let footer = Footer { tools, buttons: html! { <>{ retry }{ main_button }</> }, ..Footer::default() };
    CardTable { name: "Summary".into(), class: classes!("set-summary"), front, back, footer }.view()
}

/// A topic's standing after a round.
struct Gain {
    topic: &'static Topic,
    before: CardCounts,
    after: CardCounts,
}

impl Gain {
    fn n_gained(&self) -> usize {
        self.after.n_known.saturating_sub(self.before.n_known)
    }

    fn view(&self) -> Html {
        html! { <li key={self.topic.id} class="topic-row">{ topic_cells(self.topic, self.after, self.n_gained()) }</li> }
    }
}

/// Compares the topics of a round's essential cards with how they would stand without its answers.
fn gains(round: &Round, progress: &Progress) -> Vec<Gain> {
    let undone: Vec<Review> =
        round.answers.iter().flatten().map(|it| Review { rating: None, ..it.review.clone() }).collect();
    let mut before = progress.clone();
    before.merge(&undone);

    let decks =
        round.cards.iter().filter_map(|card| content::topic_of_card(card)).filter(|it| content::is_user_topic(it));
    let mut topics: Vec<&'static Topic> = content::published_topics().collect();
    for deck in decks {
        topics.extend(Some(deck).filter(|deck| !topics.contains(deck)));
    }

    let is_asked =
        |topic: &&Topic| round.cards.iter().any(|card| content::essential_cards(topic).contains(&card.as_str()));
    let gain =
        |topic| Gain { topic, before: essential_counts(&before, topic), after: essential_counts(progress, topic) };
    in_course_order(&topics).into_iter().filter(is_asked).map(gain).collect()
}

fn headline(round: &Round, n_open: usize, gains: &[Gain]) -> Html {
    let n_cards = round.cards.len();
    let n_skipped = round.answers.iter().filter(|answer| answer.is_none()).count();
    let mut score = format!("{} of {n_cards} right", n_cards - n_open);
    if round.has_retry() {
        score += ", with your retry";
    }
    if n_skipped > 0 {
        score += &format!(", {n_skipped} not answered");
    }

    let n_gained: usize = gains.iter().map(Gain::n_gained).sum();
    let n_started: usize = gains.iter().map(|gain| gain.after.n_answered - gain.before.n_answered).sum();
    let (above, headline) = match (n_gained, n_started) {
        (0, 0) => (String::new(), score),
        (0, _) => (score, format!("You have started {}", pluralise(n_started, "card"))),
        _ => (score, format!("You know {}", pluralise(n_gained, "more card"))),
    };
    let has_learning = gains.iter().any(|gain| gain.after.n_answered > gain.after.n_known);

    html! {
        <>
            <div data-announce="">
                <p class="eyebrow" hidden={above.is_empty()}>{ dynamic_text(above.clone()) }</p>
                <h2 class="prompt set-headline" tabindex="-1">{ dynamic_text(headline) }</h2>
            </div>
            <p class="aside" hidden={!has_learning}>{ "A card with choices counts as known when you get it right again at its next review." }</p>
        </>
    }
}

/// Renders the first of the `open` cards that were answered wrongly. `comes_back` says that the schedule will ask them.
fn missed_cards(round: &Round, open: &[usize], comes_back: bool) -> Html {
    let missed: Vec<usize> = open.iter().copied().filter(|at| round.answers[*at].is_some()).collect();
    let title = match (comes_back, missed.len()) {
        (_, 0) => return Html::default(),
        (true, 1) => "One card comes back soon".to_owned(),
        (true, n) => format!("{n} cards come back soon"),
        (false, n) => format!("You missed {n}"),
    };

    // A calculation's numbers were drawn afresh, and are not kept.
    let is_fixed = |card: &&Card| !matches!(card.kind, CardKind::Numeric(_));
    let cards = missed.iter().filter_map(|at| content::card(&round.cards[*at])).filter(is_fixed);
    let row = |card: &Card| {
        let is_short = matches!(card.kind, CardKind::Choice | CardKind::Predict(_));
        html! { <li dir="auto">{ definition(&card.prompt) }<b hidden={!is_short}>{ definition(&card.answer) }</b></li> }
    };
    html! { <><h3>{ title }</h3><ul class="recap">{ for cards.take(N_MISSED_SHOWN).map(row) }</ul></> }
}

/// Renders the button that asks the `open` cards again.
fn retry_button(round: &Round, open: Vec<usize>, is_primary: bool, on_retry: &Callback<Vec<usize>>) -> Html {
    let n_open = open.len();
    let n_skipped = open.iter().filter(|at| round.answers[**at].is_none()).count();
    let name =
        if n_skipped == 0 { format!("Retry the {n_open} you missed") } else { format!("Try the other {n_open}") };

    let onclick = on_retry.reform(move |_: MouseEvent| open.clone());
    html! { <button type="button" class={if is_primary { "primary" } else { "plain" }} {onclick}>{ name }</button> }
}

/// Renders a step of the plan on the back of the table.
pub fn step_back(step: &NextStep) -> Html {
    html! {
        <div class="step-back">
            { step_picture(step) }
            <div>
                <p class="eyebrow">{ dynamic_text(step.place.clone()) }</p>
                <h3 dir="auto">{ dynamic_text(step.title.clone()) }</h3>
                <p class="gist">{ dynamic_text(step.about.clone()) }</p>
            </div>
        </div>
    }
}

fn note_back(note: &str) -> Html {
    html! {
        <div class="step-back">
            <div class="step-picture squared">{ sketches::flashcards() }</div>
            <div><p class="eyebrow">{ "Next" }</p><h3>{ dynamic_text(note.to_owned()) }</h3></div>
        </div>
    }
}
