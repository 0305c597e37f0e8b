//! A card that is marked as soon as it is answered: by the page if it can, and otherwise by the student.

use faultline_platform::content::{Card, CardKind, Distractor, Unit, plain};
use faultline_platform::format::{format_interval, pluralise};
use faultline_platform::{browser, embed};
use faultline_study::points::{self, points};
use faultline_study::practice::NumberVerdict;
use faultline_study::progress::{AnswerMode, Progress, Rating, Review, use_progress};
use faultline_study::question::{AnswerText, Question, QuestionKind, Response};
use faultline_study::round::Answer;
use faultline_study::scheduler::Schedule;
use faultline_ui::widgets::dynamic_text;
use yew::prelude::*;

use super::answer_event::AnswerEvent;
use super::draft::use_draft;
use super::{
    AnswerControls, CardFrame, CardPhase, Footer, answer_controls, answer_rows, feedback, onward_button, plain_button,
    recall, single_click, use_glossary,
};

const GIVE_UP: &str = "I don’t know";

/// The round's ways on from a card.
#[derive(Clone, PartialEq)]
pub struct Onward {
    pub next_name: &'static str,
    pub on_next: Callback<()>,
    /// Takes the latest answer back, if there is one.
    pub on_undo: Option<Callback<()>>,
}

#[derive(Properties, PartialEq)]
pub struct PracticeCardProps {
    pub card: &'static Card,
    /// Determines the order of the options and the numbers.
    pub seed: u64,
    /// The accessible name, such as "Card 3 of 10".
    pub name: AttrValue,
    pub answer: Option<Answer>,
    pub on_answer: Callback<Answer>,
    pub onward: Onward,
    /// Further text to show under the explanation.
    pub aside: Html,
}

/// A card that is marked as soon as it is answered, or whose points the student ticks after revealing them.
#[component]
pub fn PracticeCard(props: &PracticeCardProps) -> Html {
    let PracticeCardProps { card, seed, ref answer, .. } = *props;
    let progress = use_progress().progress;
    let input = use_student_input(card, seed, answer.as_ref());
    use_glossary(!card.term.is_empty());
    let is_answered = answer.is_some() || *input.is_revealed;
    use_focus_after_answer(card, is_answered);

    // A recall card has no question that the page can mark.
    let question = Question::new(card, seed);
    let CardContent { front, back, status, buttons } = match (&question, answer) {
        (Some(question), Some(answer)) => marked_question(question, answer, &props.onward, &progress),
        (Some(question), None) => open_question(question, &input, &props.on_answer),
        (None, _) if is_answered => revealed_recall(props, &input, &progress),
        (None, _) => open_recall(card, &input),
    };

    let spoken_verdict = match question.as_ref().zip(answer.as_ref()) {
        Some((_, answer)) if answer.review.is_right() => "Correct.".to_owned(),
        Some((question, _)) => {
            let right_answer = question.grade(None).right.plain();
            format!("Not correct. The answer is: {right_answer}")
        }
        None => String::new(),
    };
    let undo = props.onward.on_undo.as_ref().map(|on_undo| plain_button("Undo", on_undo.reform(|_| ())));
    let footer = Footer { tools: undo.unwrap_or_default(), status, buttons: buttons.into_iter().collect() };
    let back = html! { <><>{ back }</><div hidden={!is_answered}>{ props.aside.clone() }</div></> };
    let numeric = question.as_ref().and_then(Question::numeric).cloned();
    let phase = if is_answered { CardPhase::Answered } else { CardPhase::Open };

    html! {
        <CardFrame {card} {numeric} {phase} name={&props.name} {back} {footer}>
            <p class="hidden-name" data-announce="guide">{ dynamic_text(spoken_verdict) }</p>
            <>{ front }</>
        </CardFrame>
    }
}

/// What the student has done on a card, short of answering it.
struct StudentInput {
    /// What has been written on a recall card, or else the response so far.
    draft: String,
    on_draft: Callback<String>,
    /// Why Check did not accept the number.
    error: UseStateHandle<Option<String>>,
    has_second_try: UseStateHandle<bool>,
    /// The ticked points of a recall card's model answer.
    ticked: UseStateHandle<Vec<usize>>,
    is_revealed: UseStateHandle<bool>,
}

#[hook]
fn use_student_input(card: &'static Card, seed: u64, answer: Option<&Answer>) -> StudentInput {
    let (draft, on_draft) = use_draft(&card.id, seed);
    let error = use_state(|| None);
    let has_second_try = use_state(|| true);
    let saved_ticks = answer.and_then(|answer| answer.response.as_ref()?.set()).unwrap_or_default();
    let ticked = use_state(|| (0..u32::BITS as usize).filter(|point| saved_ticks >> point & 1 == 1).collect());
    let is_revealed = use_state(|| false);
    StudentInput { draft, on_draft, error, has_second_try, ticked, is_revealed }
}

/// Moves the focus when the card is answered or asked again, because the pressed control has been removed.
#[hook]
fn use_focus_after_answer(card: &'static Card, is_answered: bool) {
    let was_answered = use_mut_ref(|| is_answered);
    use_effect_with(is_answered, move |&is_answered| {
        if was_answered.replace(is_answered) == is_answered {
            return;
        }

        // On the question, a screen reader would read it all again before the verdict.
        let target = match (is_answered, &card.kind) {
            (false, _) => ".prompt",
            (true, CardKind::Recall) => "#model-answer",
            (true, _) => ".card-actions .primary",
        };
        browser::focus(target);
        browser::focus_if_lost(".prompt");
        scroll_to_explanation();
    });
}

/// What a card shows besides its prompt and its picture.
#[derive(Default)]
struct CardContent {
    front: Html,
    back: Html,
    status: Html,
    buttons: Vec<Html>,
}

fn open_question(question: &Question, input: &StudentInput, on_answer: &Callback<Answer>) -> CardContent {
    let draft = Response::parse(&input.draft).filter(|response| question.accepts(response));
    let submit = marker(question, on_answer);
    let give_up = single_click(submit.reform(|()| None));

    let (on_change, buttons) = if let QuestionKind::Choice(_) = question.kind {
        (submit, vec![button("", GIVE_UP, give_up)])
    } else {
        let check = single_click(checker(question, draft.clone(), submit, input));
        (draft_keeper(input), vec![plain_button(GIVE_UP, give_up), button("primary", "Check", check)])
    };

    let response = draft.as_ref();
    let reading = (*input.error).clone().map_or(Ok(String::new()), Err);
    let front = answer_controls(AnswerControls { question, response, is_selectable: false, reading, on_change });
    CardContent { front, buttons, ..CardContent::default() }
}

fn marked_question(question: &Question, answer: &Answer, onward: &Onward, progress: &Progress) -> CardContent {
    let response = answer.response.as_ref();
    let next = onward_button(onward.next_name, single_click(onward.on_next.clone()));
    let is_saved = progress.latest(&question.card.id) == Some(&answer.review);

    CardContent {
        front: html! { <div key="marked">{ answer_rows(question, response) }</div> },
        back: feedback(question, response),
        status: if is_saved { next_review(days_to_review(question.card, progress)) } else { Html::default() },
        buttons: vec![html! { <span key="moves" class="session-moves">{ next }</span> }],
    }
}

fn open_recall(card: &Card, input: &StudentInput) -> CardContent {
    let is_revealed = input.is_revealed.clone();
    let reveal = single_click(Callback::from(move |()| is_revealed.set(true)));
    CardContent {
        front: recall::answer_field(&input.draft, "Think it through, or type your answer here.", &input.on_draft),
        back: recall::covered_points(card, "How many can you make?"),
        buttons: vec![button("primary", "Show the answer", reveal)],
        ..CardContent::default()
    }
}

/// The ticks are the rating, which the main button saves.
fn revealed_recall(props: &PracticeCardProps, input: &StudentInput, progress: &Progress) -> CardContent {
    let card = props.card;
    let n_points = points(&card.answer).len();
    let rating = points::rating(input.ticked.len(), n_points);
    let ticks = Some(Response::Set(input.ticked.iter().map(|point| 1 << point).sum()));
    let is_saved = props.answer.as_ref().is_some_and(|answer| answer.response == ticks);

    let on_next = props.onward.on_next.clone();
    let save = props.on_answer.reform(move |()| rate(card, rating, ticks.clone()));
    let main_button = if embed::is_single_card() {
        html! { <button key="done" type="button" class="primary" disabled={is_saved} onclick={single_click(save)}>{ "Done" }</button> }
    } else {
        onward_button(props.onward.next_name, single_click(if is_saved { on_next } else { save }))
    };

    let days = match &props.answer {
        Some(_) => is_saved.then(|| days_to_review(card, progress)),
        None => Some(schedule_of(&card.id, progress).intervals(&card.id)[rating as usize]),
    };
    let score = format!("{} of {}", input.ticked.len(), pluralise(n_points, "point"));
    let ticked = input.ticked.setter();

    CardContent {
        front: recall::own_answer(&input.draft, "You answered in your head."),
        back: recall::point_list(card, &input.ticked, Some(&Callback::from(move |ticks| ticked.set(ticks)))),
        status: html! { <><b>{ dynamic_text(score) }</b>{ " " }{ for days.map(next_review) }</> },
        buttons: vec![main_button],
    }
}

fn button(class: &'static str, name: &'static str, onclick: Callback<MouseEvent>) -> Html {
    html! { <button key={name} type="button" {class} {onclick}>{ name }</button> }
}

/// Builds the current schedule of a single card.
fn schedule_of<'a>(card: &'a str, progress: &Progress) -> Schedule<'a> {
    Schedule::new([card].into_iter(), progress, browser::local_time())
}

fn days_to_review(card: &Card, progress: &Progress) -> u32 {
    schedule_of(&card.id, progress).plan(|_| true).next.map_or(0, |(days, _)| days)
}

fn next_review(days: u32) -> Html {
    html! { <span class="next-review">{ dynamic_text(format!("Next review: {}", format_interval(days))) }</span> }
}

/// On a phone, scrolls the explanation out from under the buttons, as far as the answers stay in view.
fn scroll_to_explanation() -> Option<()> {
    let document = browser::document()?;
    if embed::is_embedded() {
        return None;
    }

    let area = |selector| Some(document.query_selector(selector).ok()??.get_bounding_client_rect());
    let hidden_height = area(".card-told .why, .card-told .point")?.bottom() - area(".card-actions")?.top();
    let is_stacked = area(".card-back")?.top() > area(".card-front")?.top();
    let room_above = if is_stacked { area(".card-answer")?.top() } else { 0.0 };
    web_sys::window()?.scroll_by_with_x_and_y(0.0, hidden_height.min(room_above).max(0.0));
    Some(())
}

/// Returns the callback that keeps a changed response as the draft, and withdraws the error about the old one.
fn draft_keeper(input: &StudentInput) -> Callback<Option<Response>> {
    let on_draft = input.on_draft.clone();
    let error = input.error.setter();
    Callback::from(move |response: Option<Response>| {
        on_draft.emit(response.as_ref().map(Response::to_string).unwrap_or_default());
        error.set(None);
    })
}

/// Returns the handler of Check. It submits the steps as they stand, or a number if it can be read. A number that
/// is only slightly off gets one more try.
fn checker(
    question: &Question,
    draft: Option<Response>,
    submit: Callback<Option<Response>>,
    input: &StudentInput,
) -> Callback<()> {
    let numeric = match question.kind.clone() {
        QuestionKind::Number(numeric) => numeric,
        // A choice is submitted when it is pressed, and has no Check button.
        QuestionKind::Choice(_) => return Callback::noop(),
        QuestionKind::Order(initial) => {
            let order = draft.unwrap_or(Response::Order(initial));
            return Callback::from(move |()| submit.emit(Some(order.clone())));
        }
    };

    let error = input.error.setter();
    let has_second_try = input.has_second_try.clone();
    Callback::from(move |()| {
        let typed = draft.as_ref().and_then(Response::text).unwrap_or_default();
        let message = match numeric.check(typed) {
            // A count that is off by one is another answer, not a rounded one.
            Ok((_, NumberVerdict::Near)) if *has_second_try && numeric.unit() != Unit::Count => {
                has_second_try.set(false);
                "Close, but not close enough. Check your rounding, and try once more.".to_owned()
            }
            Ok(_) => return submit.emit(draft.clone()),
            Err(message) => message,
        };
        error.set(Some(message));
        browser::focus("#number-answer");
    })
}

/// Returns the callback that rates a response as Good if it is correct, and as Again otherwise.
fn marker(question: &Question, on_answer: &Callback<Answer>) -> Callback<Option<Response>> {
    let question = question.clone();
    on_answer.reform(move |response| mark(&question, response))
}

/// Marks a response, and tells the host page.
fn mark(question: &Question, response: Option<Response>) -> Answer {
    let card = question.card;
    let grade = question.grade(response.as_ref());
    let rating = if grade.is_right { Rating::Good } else { Rating::Again };
    let mode = if let CardKind::Predict(_) = card.kind { AnswerMode::Prediction } else { question.kind.answer_mode() };

    let given = grade.given.as_ref().map(AnswerText::plain).unwrap_or_default();
    let expected = grade.right.plain();
    let is_right = Some(grade.is_right);
    AnswerEvent { card: &card.id, mode, is_right, rating, given: given.trim(), expected: &expected }.post();

    let misconception = grade.distractor.and_then(Distractor::misconception_id).map(str::to_owned);
    Answer { response, review: Review { misconception, ..Review::new(&card.id, rating, mode, browser::local_time()) } }
}

/// Returns the answer for a rating of a recall card.
fn rate(card: &Card, rating: Rating, ticks: Option<Response>) -> Answer {
    let mode = AnswerMode::Recall;
    AnswerEvent { card: &card.id, mode, is_right: None, rating, given: "", expected: &plain(&card.answer) }.post();
    Answer { response: ticks, review: Review::new(&card.id, rating, mode, browser::local_time()) }
}
