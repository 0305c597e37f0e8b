//! The card view that the daily quiz, the topic cards, numeric practice and interview practice share: the question and
//! its feedback on one side, and a picture on the other.
//!
//! Only the buttons differ between those pages. [`set`] has the header and the summary of a set of cards.

mod actions;
mod answering;
mod keyboard;
mod player;
mod question;
pub mod set;
mod stage;
mod text;
mod timeline;

use yew::prelude::*;

use self::answering::CardController;
use crate::content::{self, Card, CardKind, Inline, TextBundle, feedback_for};
use crate::platform::loader::use_text_bundles;
use crate::study::practice::NumericQuestion;
use crate::study::progress::{Review, use_progress};
use crate::study::shuffle::{Arrangement, shuffled_for_attempt};
use crate::ui::rich_text::{definitions, rich_text};

/// What happens to an answer.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum CardMode {
    /// It is saved, and the student rates a correct answer.
    Study,
    /// It is saved. The student rates only recall cards, which the page cannot mark.
    Browse,
    /// It is neither saved nor scheduled.
    Practice,
}

#[derive(Properties, PartialEq)]
pub struct CardViewProps {
    pub card: &'static Card,
    pub mode: CardMode,
    /// The card's position or topic, such as "3 of 12". It completes the card's accessible name.
    pub position: AttrValue,
    /// Seed for a numeric card's values and for the order of choices. Defaults to the card's number of reviews.
    #[prop_or_default]
    pub seed: Option<u64>,
    /// Called when the page has marked an answer.
    #[prop_or_default]
    pub on_marked: Callback<Review>,
    /// Called when the student has chosen a rating. It replaces any earlier review of this question.
    #[prop_or_default]
    pub on_rated: Callback<Review>,
    /// Renders the page's buttons, given whether the card is finished. Enter presses the primary one.
    pub buttons: Callback<bool, Html>,
    /// Replaces the question and its feedback, and ends the run's pause.
    #[prop_or_default]
    pub follow_up: Option<Html>,
}

/// One card.
#[component]
pub fn CardView(props: &CardViewProps) -> Html {
    let card = props.card;
    let progress = use_progress();
    // Computed once, so that recording a review does not change the question on screen.
    let seed = *use_state(|| {
        let n_reviews = || progress.progress.reviews().iter().filter(|review| review.card == card.id).count() as u64;
        props.seed.unwrap_or_else(n_reviews)
    });
    let controller = CardController {
        card,
        mode: props.mode,
        order: shuffled_for_attempt(card.distractors.len() + 1, &card.id, seed),
        numeric: use_state(|| NumericQuestion::from_card(card, seed)),
        typed: use_state(String::new),
        error: use_state(String::new),
        arrangement: use_state(|| Arrangement::for_attempt(steps_of(card).len(), &card.id, seed)),
        ticked: use_state(Vec::new),
        revealed: use_state(|| None),
        progress,
        on_marked: props.on_marked.clone(),
        on_rated: props.on_rated.clone(),
    };
    use_effect_with((), |()| {
        let listener = keyboard::listen();
        move || drop(listener)
    });
    // The term is not needed until the card is answered, so it is not in the topic's bundle.
    let _ = use_text_bundles(if card.term.is_empty() { Vec::new() } else { vec![TextBundle::Glossary] });
    let term = content::term(&card.term);
    let prompt = controller.substituted(&card.prompt);
    let why = text::with_term(controller.substituted(&card.why), term);
    let (setup, question) = text::setup_and_question(&prompt);
    let is_answered = controller.revealed.is_some() || props.follow_up.is_some();
    let evidence = card.evidence.as_ref().map(|evidence| match &*controller.numeric {
        Some(numeric) => numeric.evidence(evidence),
        None => evidence.clone(),
    });
    let stage = stage::Stage { card, evidence, setup: &setup, question: &question, term, is_answered };
    // Where Cleo stands beside the question, she says the situation. In one column, the heading does.
    let in_bubble = stage.has_speech().then_some("in-bubble");
    let heading = match in_bubble.is_some() && setup.is_empty() {
        true => html! {
            <>
                <b class="in-bubble">{ rich_text(&question) }</b>
                <b class="instruction" aria-hidden="true">{ instruction(&card.kind) }</b>
            </>
        },
        false => html! {
            <>
                <span class={classes!("setup", in_bubble)}>{ rich_text(&setup) }</span>
                <b>{ rich_text(&question) }</b>
            </>
        },
    };
    let topic = content::topic_of_card(&card.id).filter(|_| props.mode != CardMode::Browse);
    let kind = topic
        .map_or_else(|| kind_name(&card.kind).to_owned(), |it| format!("{} · {}", kind_name(&card.kind), it.title));
    let class = classes!("card", "card-view", is_answered.then_some("answered"));
    html! {
        <article {class} aria-label={format!("Card {}", props.position)}>
            <div class="card-text">
                if let Some(follow_up) = &props.follow_up {
                    { follow_up.clone() }
                } else {
                    <p class="card-place">{ kind }</p>
                    <h2 class="prompt" tabindex="-1">{ heading }</h2>
                    <div class="card-answer">{ controller.answer_view() }{ controller.feedback_view(&why) }</div>
                }
            </div>
            { controller.actions_view(&props.buttons, props.follow_up.is_some()) }
            { stage.view() }
            { definitions(texts_of(card).map(|text| -> &[Inline] { text }).chain([why.as_slice()])) }
        </article>
    }
}

fn kind_name(kind: &CardKind) -> &'static str {
    match kind {
        CardKind::Recall => "Explain",
        CardKind::Choice => "Multiple choice",
        CardKind::Numeric(_) => "Calculate",
        CardKind::Order(_) => "Put in order",
        CardKind::Predict(_) => "Predict",
    }
}

/// Returns the heading for a card whose whole prompt is in the speech bubble.
fn instruction(kind: &CardKind) -> &'static str {
    match kind {
        CardKind::Recall => "Explain it in your own words",
        CardKind::Choice | CardKind::Predict(_) => "Choose one",
        CardKind::Numeric(_) => "Work it out",
        CardKind::Order(_) => "Put the steps in order",
    }
}

fn steps_of(card: &'static Card) -> &'static [Vec<Inline>] {
    match &card.kind {
        CardKind::Order(steps) => steps,
        _ => &[],
    }
}

/// Returns every text that the card can show, except its explanation.
fn texts_of(card: &'static Card) -> impl Iterator<Item = &'static [Inline]> {
    let wrong = card
        .distractors
        .iter()
        .flat_map(|distractor| [Some(distractor.text.as_slice()), feedback_for(distractor).map(|note| note.because)]);
    let main_texts = [&card.prompt, &card.answer].into_iter().chain(steps_of(card));
    main_texts.map(Vec::as_slice).chain(wrong.flatten())
}
