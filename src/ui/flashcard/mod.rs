//! The flashcard component: a question, the student's answer, then the correct answer, its explanation, the evidence
//! and the rating.
//!
//! A card may also ask for a number ([`numeric`]), an order ([`ordering`]) or the outcome of a run
//! ([`prediction_iframe`]). The page marks what it can, and the student then rates how well they knew a correct answer.
//!
//! Keys 1 to 4 select a choice or a rating, and Enter or Space reveals the answer and continues. They work only while
//! focus is in the card, where browsers and screen readers have no other use for them. A click outside any control
//! would lose focus, so the card takes it back.

pub mod answer_event;
mod answering;
pub mod choices;
pub mod numeric;
pub mod ordering;
pub mod prediction_iframe;
mod ratings;
pub mod shortcuts;
mod view;

use gloo::events::EventListener;
use yew::prelude::*;

use self::answering::{CardController, CardStage};
pub use self::ratings::format_interval;
use super::rich_text::{definitions, rich_text};
use crate::content::{Card, CardKind, Inline, feedback_for};
use crate::platform::browser;
use crate::platform::markup::html;
use crate::study::practice::NumericQuestion;
use crate::study::progress::{Review, use_progress};
use crate::study::shuffle::Arrangement;
use crate::study::shuffle::shuffled_for_attempt;

#[derive(Properties, PartialEq)]
pub struct FlashcardProps {
    pub card: &'static Card,
    /// The card's position in the session, such as "3 of 12".
    #[prop_or_default]
    pub position: AttrValue,
    /// Seed for a numeric card's values and for the order of choices. Defaults to the card's number of reviews.
    #[prop_or_default]
    pub seed: Option<u64>,
    /// Whether this is practice, whose reviews are neither stored nor scheduled.
    #[prop_or_default]
    pub is_practice: bool,
    /// Called for each review, including one that replaces the previous rating.
    #[prop_or_default]
    pub on_review: Callback<Review>,
    /// Called when the user presses the key to continue.
    #[prop_or_default]
    pub on_next: Callback<()>,
}

/// One flashcard.
#[component]
pub fn Flashcard(props: &FlashcardProps) -> Html {
    let card = props.card;
    let progress = use_progress();
    // Computed once, so that recording a review does not change the question on screen.
    let seed = *use_state(|| {
        let n_reviews = || progress.progress.reviews().iter().filter(|review| review.card == card.id).count() as u64;
        props.seed.unwrap_or_else(n_reviews)
    });
    let numeric = use_state(|| NumericQuestion::from_card(card, seed));
    let typed = use_state(String::new);
    let error = use_state(String::new);
    let arrangement = use_state(|| Arrangement::for_attempt(steps_of(card).len(), &card.id, seed));
    let controller = CardController {
        card,
        order: shuffled_for_attempt(card.distractors.len() + 1, &card.id, seed),
        numeric,
        typed,
        error,
        arrangement,
        stage: use_state(|| CardStage::Thinking),
        progress,
        is_practice: props.is_practice,
        on_review: props.on_review.clone(),
        on_next: props.on_next.clone(),
    };
    use_effect_with((), |()| {
        let document = browser::document().expect("effects run in a browser");
        let listener = EventListener::new(&document, "click", |_| browser::focus_if_idle(".prompt"));
        move || drop(listener)
    });
    let (for_rating, for_key) = (controller.clone(), controller.clone());
    let on_rate = Callback::from(move |rating| for_rating.rate(rating));
    let onkeydown = Callback::from(move |event: KeyboardEvent| for_key.on_key(&event));
    let prompt =
        (*controller.numeric).as_ref().map_or_else(|| card.prompt.clone(), |numeric| numeric.text(&card.prompt));
    html! {
        <article class="card" aria-label={format!("Card {}", props.position)} {onkeydown}>
            <div>
                <p class="card-place">{ &props.position }</p>
                <h2 class="prompt" tabindex="-1">{ rich_text(&prompt) }</h2>
                { controller.view() }
                { controller.feedback_view(&on_rate) }
            </div>
            { controller.run_view() }
            { definitions(texts_of(card)) }
        </article>
    }
}

fn steps_of(card: &'static Card) -> &'static [Vec<Inline>] {
    match &card.kind {
        CardKind::Order(steps) => steps,
        _ => &[],
    }
}

/// Returns every text that the card can show.
fn texts_of(card: &'static Card) -> impl Iterator<Item = &'static [Inline]> {
    let wrong = card
        .distractors
        .iter()
        .flat_map(|distractor| [Some(distractor.text.as_slice()), feedback_for(distractor).map(|note| note.because)]);
    let main_texts = [&card.prompt, &card.answer, &card.why].into_iter().chain(steps_of(card));
    main_texts.map(Vec::as_slice).chain(wrong.flatten())
}

/// Returns a choice's text by its index in the card; 0 is the correct answer.
pub fn choice_text(card: &Card, at: usize) -> &[Inline] {
    match at.checked_sub(1) {
        None => &card.answer,
        Some(at) => &card.distractors[at].text,
    }
}
