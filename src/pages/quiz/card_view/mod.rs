//! The card player: a question with its answers on the front, and its picture and explanation on the back.
//!
//! [`CardFrame`] lays a card out. [`PracticeCard`] marks an answer at once, and the exam fills the
//! same frame with [`answer_controls`] and, once it is handed in, with [`answer_rows`] and [`feedback`].

mod answer_event;
mod controls;
mod draft;
mod keyboard;
mod marked;
mod numeric;
mod ordering;
mod player;
mod practice;
pub mod recall;
mod stage;
mod table;
mod text;
mod timeline;

use faultline_platform::content::{self, Card, CardKind, Inline, TextBundle, feedback_for};
use faultline_platform::loader::use_text_bundles;
use faultline_study::practice::NumericQuestion;
use faultline_ui::rich_text::{definition, definitions, rich_text};
use faultline_ui::widgets::dynamic_text;
use yew::prelude::*;

pub use self::controls::{AnswerControls, answer_controls, choice_button};
pub use self::draft::{is_session_kept, kept_draft};
pub use self::keyboard::use_card_keys;
pub use self::marked::{answer_rows, feedback};
pub use self::numeric::NumberField;
pub use self::player::use_stage_size;
pub use self::practice::{Onward, PracticeCard};
pub use self::table::{CardTable, Footer, onward_button, plain_button, single_click, top_bar};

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
    /// What follows the topic above the question. The default is the kind of card.
    #[prop_or_default]
    pub note: Option<AttrValue>,
    /// The explanation of an answered card, or the model answer of an Explain card.
    #[prop_or_default]
    pub back: Html,
    pub footer: Footer,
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

    let topic = content::topic_of_card(&card.id).map_or("", |topic| topic.short);
    let note = props.note.as_deref().unwrap_or(kind_name(&card.kind));
    let render_prompt = if phase == CardPhase::Exam { definition } else { rich_text };
    let why = explanation(card, numeric);
    let texts = texts_of(card).map(|text| -> &[Inline] { text }).chain([why.as_slice()]);
    let front = html! {
        <>
            <p class="eyebrow">{ dynamic_text(format!("{topic} · {note}")) }</p>
            <h2 class="prompt" tabindex="-1" dir="auto">{ prompt_view(&prompt, render_prompt) }</h2>
            <div class="card-answer">{ props.children.clone() }</div>
            { definitions(texts) }
        </>
    };

    let is_answered = phase == CardPhase::Answered;
    let is_explain = card.kind == CardKind::Recall;
    let picture = if is_explain { None } else { stage.picture() };
    let has_picture = picture.is_some();
    let is_face_down = !has_picture && !is_answered && !is_explain;
    let back = html! {
        <>
            <div class="card-stage" hidden={!has_picture && !is_face_down}>
                { for picture.or_else(|| is_face_down.then(|| stage.face_down())) }
            </div>
            <div class="card-told" hidden={!is_answered && !is_explain}>
                <>{ props.back.clone() }</>
                <p class="card-links">{ stage.lesson_link().filter(|_| is_answered) }</p>
            </div>
        </>
    };

    let link = if is_answered { stage.lab_link() } else { stage.lesson_link() };
    let tools = html! { <><span class="card-links">{ link }</span><>{ props.footer.tools.clone() }</></> };
    let class =
        classes!(is_answered.then_some("answered"), is_explain.then_some("explain"), has_picture.then_some("drawn"));
    CardTable { name: props.name.clone(), class, front, back, footer: Footer { tools, ..props.footer.clone() } }.view()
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

/// Returns the last sentence of a prompt, or all of it if that is as short as "What happens?".
pub fn telling_part(prompt: &[Inline]) -> Vec<Inline> {
    const TELLING_LEN_MIN: usize = 40;
    let question = text::setup_and_question(prompt).1;
    if content::plain(&question).len() < TELLING_LEN_MIN { prompt.to_vec() } else { question }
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
        CardKind::Choice => "Choose one",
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
