//! The card player: a question, its answer controls and its feedback, beside a picture if it has one.
//!
//! [`CardFrame`] lays a card out. [`PracticeCard`] marks an answer at once, and the exam fills the
//! same frame with [`answer_controls`] and, once it is handed in, with [`marked_answer`].

mod answer_event;
mod controls;
mod draft;
mod keyboard;
mod marked;
mod numeric;
mod ordering;
mod player;
mod practice;
mod recall;
mod stage;
mod text;
mod timeline;

use faultline_platform::content::{self, Card, CardKind, Inline, TextBundle, feedback_for};
use faultline_platform::loader::use_text_bundles;
use faultline_study::practice::NumericQuestion;
use faultline_ui::rich_text::{definition, definitions, rich_text};
use yew::prelude::*;

pub use self::controls::{AnswerControls, answer_controls, choice_button};
pub use self::draft::{is_session_kept, kept_draft};
pub use self::keyboard::{key_hint, use_card_keys};
pub use self::marked::{answer_rows, marked_answer};
pub use self::numeric::NumberField;
pub use self::practice::PracticeCard;

/// How much a card shows.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum CardPhase {
    /// The question, without any help.
    Exam,
    /// The question, with its glossary terms and a link to the lesson.
    Open,
    /// The answer too. The run plays.
    Answered,
}

#[derive(Properties, PartialEq)]
pub struct CardFrameProps {
    pub card: &'static Card,
    /// The generated values of a numeric card.
    pub numeric: Option<NumericQuestion>,
    pub phase: CardPhase,
    /// The accessible name, such as "Card 3 of 10".
    pub name: AttrValue,
    /// The buttons. Enter presses the primary one.
    pub actions: Html,
    /// The answer controls, or the marked answer.
    pub children: Html,
}

#[component]
pub fn CardFrame(props: &CardFrameProps) -> Html {
    let &CardFrameProps { card, phase, .. } = props;
    let numeric = props.numeric.as_ref();
    let evidence = card.evidence.as_ref().map(|run| numeric.map_or_else(|| run.clone(), |it| it.evidence(run)));
    let prompt = displayed(&card.prompt, numeric);
    let stage = stage::CardStage { card, evidence, prompt: &prompt, phase };
    let picture = stage.picture();

    let layout = layout_class(card, picture.is_some());
    let class = classes!("card", "card-view", layout, (phase == CardPhase::Answered).then_some("answered"));
    let topic = content::topic_of_card(&card.id).map_or("", |topic| topic.title);
    let render_prompt = if phase == CardPhase::Exam { definition } else { rich_text };
    let why = explanation(card, numeric);
    let texts = texts_of(card).map(|text| -> &[Inline] { text }).chain([why.as_slice()]);

    html! {
        <article {class} aria-label={&props.name} tabindex="-1">
            <div class="card-text">
                <p class="card-place">{ format!("{} · {topic}", kind_name(&card.kind)) }</p>
                <h2 class="prompt" tabindex="-1" dir="auto">{ prompt_view(&prompt, render_prompt) }</h2>
                <div class="card-answer"><div>{ props.children.clone() }</div>{ stage.links() }</div>
            </div>
            <div class="card-actions">{ props.actions.clone() }</div>
            <div class="card-stage" hidden={picture.is_none()}>{ for picture }</div>
            { definitions(texts) }
        </article>
    }
}

fn layout_class(card: &Card, has_picture: bool) -> Option<&'static str> {
    if !has_picture {
        return Some("single");
    }
    let comes_with_answer = !card.picture.is_shown_first() && card.picture.timeline.is_empty();
    comes_with_answer.then_some("late-picture")
}

/// Loads the glossary if a card has a term. It is not needed until the card is answered, so no topic's bundle has it.
#[hook]
pub fn use_glossary(is_needed: bool) {
    let _ = use_text_bundles(if is_needed { vec![TextBundle::Glossary] } else { Vec::new() });
}

/// Renders a prompt with its last sentence in bold.
pub fn prompt_view(prompt: &[Inline], render: fn(&[Inline]) -> Html) -> Html {
    let (setup, question) = text::setup_and_question(prompt);
    html! { <><span class="setup">{ render(&setup) }</span><b>{ render(&question) }</b></> }
}

/// Returns one of a card's texts with its numbers filled in and its formulas kept on one line.
fn displayed(text: &[Inline], numeric: Option<&NumericQuestion>) -> Vec<Inline> {
    text::bind_formulas(numeric.map_or_else(|| text.to_vec(), |numeric| numeric.text(text)))
}

/// Returns a card's explanation, which links its term.
fn explanation(card: &Card, numeric: Option<&NumericQuestion>) -> Vec<Inline> {
    text::with_term(displayed(&card.why, numeric), content::term(&card.term))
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

/// Returns the letter of a choice or point, which is also its shortcut.
fn letter(index: usize) -> Option<String> {
    ('A'..='Z').nth(index).map(String::from)
}

/// Returns every text that may link a term, except the explanation.
fn texts_of(card: &'static Card) -> impl Iterator<Item = &'static [Inline]> {
    let notes = card.distractors.iter().filter_map(feedback_for).map(|note| note.because);
    [card.prompt.as_slice(), card.answer.as_slice()].into_iter().chain(notes)
}
