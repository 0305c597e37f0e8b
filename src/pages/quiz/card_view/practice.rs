//! A card that is marked as soon as it is answered: by the page if it can, and otherwise by the student.

use faultline_platform::content::{Card, CardKind, Distractor, Unit, plain};
use faultline_platform::format::format_interval;
use faultline_platform::{browser, embed};
use faultline_study::practice::NumberVerdict;
use faultline_study::progress::{AnswerMode, Progress, Rating, Review, use_progress};
use faultline_study::question::{AnswerText, Question, QuestionKind, Response};
use faultline_study::round::Answer;
use faultline_study::scheduler::Schedule;
use faultline_ui::widgets::dynamic_text;
use yew::prelude::*;

use super::answer_event::AnswerEvent;
use super::draft::use_draft;
use super::recall::{self, Ratings};
use super::{AnswerControls, CardFrame, CardPhase, answer_controls, marked, marked_answer, use_glossary};

#[derive(Properties, PartialEq)]
pub struct PracticeCardProps {
    pub card: &'static Card,
    /// Determines the order of the options and the numbers.
    pub seed: u64,
    /// The accessible name, such as "Card 3 of 10".
    pub name: AttrValue,
    pub answer: Option<Answer>,
    pub on_answer: Callback<Answer>,
    /// The round's buttons, which follow the card's own.
    pub moves: Html,
    /// Further text to show under the explanation.
    pub aside: Html,
}

/// A card that is marked as soon as it is answered, or that the student rates after revealing it.
#[component]
pub fn PracticeCard(props: &PracticeCardProps) -> Html {
    let PracticeCardProps { card, seed, ref answer, .. } = *props;
    let progress = use_progress().progress;
    let input = use_student_input(card, seed);
    use_glossary(!card.term.is_empty());
    let is_answered = answer.is_some() || *input.is_revealed;
    use_focus_after_answer(card, is_answered);

    // A recall card has no question that the page can mark.
    let question = Question::new(card, seed);
    let CardContent { body, buttons } = match (&question, answer) {
        (Some(question), Some(answer)) => marked_question(question, answer, &progress),
        (Some(question), None) => open_question(question, &input, &props.on_answer),
        (None, _) if is_answered => revealed_recall(props, &input, &progress),
        (None, _) => open_recall(&input),
    };

    let spoken_verdict = match question.as_ref().zip(answer.as_ref()) {
        Some((_, answer)) if answer.review.is_right() => "Correct.".to_owned(),
        Some((question, _)) => {
            let right_answer = question.grade(None).right.plain();
            format!("Not correct. The answer is: {right_answer}")
        }
        None => String::new(),
    };
    let actions = html! {
        <>
            <>{ for buttons }</>
            <div class="session-moves">{ props.moves.clone() }</div>
        </>
    };
    let numeric = question.as_ref().and_then(Question::numeric).cloned();
    let phase = if is_answered { CardPhase::Answered } else { CardPhase::Open };

    html! {
        <CardFrame {card} {numeric} {phase} name={&props.name} {actions}>
            <p class="hidden-name" data-announce="guide">{ dynamic_text(spoken_verdict) }</p>
            <div>{ body }</div>
            <div hidden={!is_answered}>{ props.aside.clone() }</div>
        </CardFrame>
    }
}

/// What the student has done on a card, short of answering it.
struct StudentInput {
    /// The notes on a recall card, or else the response so far.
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
fn use_student_input(card: &'static Card, seed: u64) -> StudentInput {
    let (draft, on_draft) = use_draft(&card.id, seed);
    let error = use_state(|| None);
    let has_second_try = use_state(|| true);
    let ticked = use_state(Vec::new);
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
        let has_verdict = is_answered && card.kind != CardKind::Recall;
        browser::focus(if has_verdict { ".card-actions .primary" } else { ".prompt" });
        browser::focus_if_lost(".prompt");
        scroll_to_explanation();
    });
}

/// What a card shows below its prompt.
struct CardContent {
    body: Html,
    buttons: Vec<Html>,
}

fn open_question(question: &Question, input: &StudentInput, on_answer: &Callback<Answer>) -> CardContent {
    let draft = Response::parse(&input.draft).filter(|response| question.accepts(response));
    let submit = marker(question, on_answer);

    let mut buttons = vec![button("plain", "I don’t know", submit.reform(|_| None))];
    let on_change = if let QuestionKind::Choice(_) = question.kind {
        submit
    } else {
        buttons.push(button("primary", "Check", checker(question, draft.clone(), submit, input)));
        draft_keeper(input)
    };

    let response = draft.as_ref();
    let reading = (*input.error).clone().map_or(Ok(String::new()), Err);
    let body = answer_controls(AnswerControls { question, response, is_selectable: false, reading, on_change });
    CardContent { body, buttons }
}

fn marked_question(question: &Question, answer: &Answer, progress: &Progress) -> CardContent {
    let body = marked_answer(question, answer.response.as_ref());
    CardContent { body, buttons: vec![next_review(progress, &answer.review)] }
}

fn open_recall(input: &StudentInput) -> CardContent {
    let is_revealed = input.is_revealed.clone();
    let reveal = Callback::from(move |_| is_revealed.set(true));
    let body = recall::notes_field(&input.draft, &input.on_draft);
    CardContent { body, buttons: vec![button("primary", "Reveal the answer", reveal)] }
}

fn revealed_recall(props: &PracticeCardProps, input: &StudentInput, progress: &Progress) -> CardContent {
    let card = props.card;
    let rating = props.answer.as_ref().and_then(|answer| answer.review.rating);
    let given = rating.ok_or_else(|| schedule_of(&card.id, progress).intervals(&card.id));
    let on_rate = props.on_answer.reform(move |rating| rate(card, rating));

    let body = html! {
        <>
            { recall::model_answer(card, &input.draft, &input.ticked) }
            <div class="feedback">{ marked::why(card, None) }</div>
        </>
    };
    let ratings = recall::ratings(card, Ratings { n_ticked: input.ticked.len(), given, on_rate });
    CardContent { body, buttons: vec![ratings] }
}

fn button(class: &'static str, name: &'static str, onclick: Callback<MouseEvent>) -> Html {
    html! { <button key={name} type="button" {class} {onclick}>{ name }</button> }
}

/// Builds the current schedule of a single card.
fn schedule_of<'a>(card: &'a str, progress: &Progress) -> Schedule<'a> {
    Schedule::new([card].into_iter(), progress, browser::local_time())
}

/// Says when a card comes back, if its review has been saved.
fn next_review(progress: &Progress, review: &Review) -> Html {
    let plan = schedule_of(&review.card, progress).plan(|_| true);
    let days = plan.next.map_or(0, |(days, _)| days);
    html! {
        <span key="next" class="rating-when" hidden={progress.latest(&review.card) != Some(review)}>
            { dynamic_text(format!("Next review: {}", format_interval(days))) }
        </span>
    }
}

/// Scrolls the explanation out from under the buttons, as far as the question stays in view.
fn scroll_to_explanation() -> Option<()> {
    let document = browser::document()?;
    if embed::is_embedded() {
        return None;
    }

    let area = |selector| Some(document.query_selector(selector).ok()??.get_bounding_client_rect());
    let hidden_height = area(".card-answer .feedback")?.bottom() - area(".card-actions")?.top();
    let room_above = area(".prompt")?.top();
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
) -> Callback<MouseEvent> {
    let numeric = match question.kind.clone() {
        QuestionKind::Number(numeric) => numeric,
        // A choice is submitted when it is pressed, and has no Check button.
        QuestionKind::Choice(_) => return Callback::noop(),
        QuestionKind::Order(initial) => {
            let order = draft.unwrap_or(Response::Order(initial));
            return Callback::from(move |_| submit.emit(Some(order.clone())));
        }
    };

    let error = input.error.setter();
    let has_second_try = input.has_second_try.clone();
    Callback::from(move |_| {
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
    Answer { response, review: Review { misconception, ..review(card, rating, mode) } }
}

/// Returns the answer for a rating of a recall card.
fn rate(card: &Card, rating: Rating) -> Answer {
    let mode = AnswerMode::Recall;
    AnswerEvent { card: &card.id, mode, is_right: None, rating, given: "", expected: &plain(&card.answer) }.post();
    Answer { response: None, review: review(card, rating, mode) }
}

fn review(card: &Card, rating: Rating, mode: AnswerMode) -> Review {
    let now = browser::local_time();
    Review {
        card: card.id.clone(),
        at: now.at,
        rating: Some(rating),
        mode,
        misconception: None,
        utc_offset_min: Some(now.utc_offset_min),
    }
}
