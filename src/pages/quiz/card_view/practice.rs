//! A card that is marked as soon as it is answered: by the page if it can, and otherwise by the student.

use yew::prelude::*;

use super::answer_event::AnswerEvent;
use super::draft::use_draft;
use super::recall::{self, Ratings};
use super::{AnswerControls, CardFrame, Phase, answer_controls, marked, marked_answer, use_glossary};
use crate::content::{Card, CardKind, Distractor, Unit, plain};
use crate::platform::{browser, embed};
use crate::study::practice::Verdict;
use crate::study::progress::{AnswerMode, Progress, Rating, Review, use_progress};
use crate::study::question::{AnswerText, Question, QuestionKind, Response};
use crate::study::round::Answer;
use crate::study::scheduler::Schedule;
use crate::ui::format::format_interval;
use crate::ui::widgets::dynamic_text;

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

#[component]
pub fn PracticeCard(props: &PracticeCardProps) -> Html {
    let PracticeCardProps { card, seed, ref answer, .. } = *props;
    let progress = use_progress().progress;
    // The notes on a recall card, or else the response so far.
    let (draft, on_draft) = use_draft(&card.id, seed);
    let error = use_state(|| None::<String>);
    let has_second_try = use_state(|| true);
    let ticked = use_state(Vec::new);
    let is_revealed = use_state(|| false);
    use_glossary(!card.term.is_empty());
    let is_answered = answer.is_some() || *is_revealed;
    let was_answered = use_mut_ref(|| is_answered);
    use_effect_with(is_answered, move |is_answered| {
        // The pressed control has been removed.
        if was_answered.replace(*is_answered) != *is_answered {
            // On the question, a screen reader would read it all again before the verdict.
            browser::focus(if *is_answered && card.kind != CardKind::Recall {
                ".card-actions .primary"
            } else {
                ".prompt"
            });
            browser::focus_if_lost(".prompt");
            scroll_to_explanation();
        }
    });
    let button = |class: &'static str, name: &'static str, onclick: Callback<MouseEvent>| {
        html! { <button key={name} type="button" {class} {onclick}>{ name }</button> }
    };
    let question = Question::new(card, seed);
    let (body, buttons) = match (&question, answer) {
        (Some(question), Some(answer)) => {
            (marked_answer(question, answer.response.as_ref()), vec![next_review(&progress, &answer.review)])
        }
        (Some(question), None) => {
            let draft = Response::parse(&draft).filter(|response| question.accepts(response));
            let submit = marker(question, &props.on_answer);
            let mut buttons = vec![button("plain", "I don’t know", submit.reform(|_| None))];
            let on_change = if let QuestionKind::Choice(_) = question.kind {
                submit
            } else {
                let on_check = checker(question, draft.clone(), submit, error.setter(), has_second_try.clone());
                buttons.push(button("primary", "Check", on_check));
                let error = error.setter();
                Callback::from(move |response: Option<Response>| {
                    on_draft.emit(response.as_ref().map(Response::to_string).unwrap_or_default());
                    error.set(None);
                })
            };
            let response = draft.as_ref();
            let reading = (*error).clone().map_or(Ok(String::new()), Err);
            (answer_controls(AnswerControls { question, response, is_selectable: false, reading, on_change }), buttons)
        }
        (None, _) if is_answered => {
            let intervals =
                || Schedule::new([card.id.as_str()].into_iter(), &progress, browser::local_time()).intervals(&card.id);
            let given = answer.as_ref().and_then(|answer| answer.review.rating).ok_or_else(intervals);
            let on_rate = props.on_answer.reform(move |rating| rate(card, rating));
            let body = html! {
                <>{ recall::model_answer(card, &draft, &ticked) }<div class="feedback">{ marked::why(card, None) }</div></>
            };
            (body, vec![recall::ratings(card, Ratings { n_ticked: ticked.len(), given, on_rate })])
        }
        (None, _) => {
            let reveal = Callback::from(move |_| is_revealed.set(true));
            (recall::notes_field(&draft, &on_draft), vec![button("primary", "Reveal the answer", reveal)])
        }
    };
    let verdict = match question.as_ref().zip(answer.as_ref()) {
        Some((_, answer)) if answer.review.is_right() => "Correct.".to_owned(),
        Some((question, _)) => format!("Not correct. The answer is: {}", question.grade(None).right.plain()),
        None => String::new(),
    };
    let actions = html! { <><>{ for buttons }</><div class="session-moves">{ props.moves.clone() }</div></> };
    let numeric = question.as_ref().and_then(Question::numeric).cloned();
    let phase = if is_answered { Phase::Answered } else { Phase::Open };
    html! {
        <CardFrame {card} {numeric} {phase} name={&props.name} {actions}>
            <p class="hidden-name" data-announce="guide">{ dynamic_text(verdict) }</p>
            <div>{ body }</div>
            <div hidden={!is_answered}>{ props.aside.clone() }</div>
        </CardFrame>
    }
}

/// Says when a card comes back, if its review has been saved.
fn next_review(progress: &Progress, review: &Review) -> Html {
    let plan = Schedule::new([review.card.as_str()].into_iter(), progress, browser::local_time()).plan(|_| true);
    let days = plan.next.map_or(0, |(days, _)| days);
    html! {
        <span key="next" class="rating-when" hidden={progress.latest(&review.card) != Some(review)}>
            { dynamic_text(format!("Next review: {}", format_interval(days))) }
        </span>
    }
}

/// Scrolls the explanation out from under the buttons, as far as the question stays in view.
fn scroll_to_explanation() -> Option<()> {
    let document = browser::document().filter(|_| !embed::is_embedded())?;
    let area = |selector| Some(document.query_selector(selector).ok()??.get_bounding_client_rect());
    let hidden = area(".card-answer .feedback")?.bottom() - area(".card-actions")?.top();
    web_sys::window()?.scroll_by_with_x_and_y(0.0, hidden.min(area(".prompt")?.top()).max(0.0));
    Some(())
}

/// Returns the handler of Check. It submits the steps as they stand, or a number if it can be read. A number that
/// is only slightly off gets one more try.
fn checker(
    question: &Question,
    draft: Option<Response>,
    submit: Callback<Option<Response>>,
    error: UseStateSetter<Option<String>>,
    has_second_try: UseStateHandle<bool>,
) -> Callback<MouseEvent> {
    let kind = question.kind.clone();
    Callback::from(move |_| match &kind {
        QuestionKind::Number(numeric) => {
            match numeric.check(draft.as_ref().and_then(Response::text).unwrap_or_default()) {
                // A count that is off by one is another answer, not a rounded one.
                Ok((_, Verdict::Near)) if *has_second_try && numeric.unit() != Unit::Count => {
                    has_second_try.set(false);
                    error.set(Some("Close, but not close enough. Check your rounding, and try once more.".to_owned()));
                    browser::focus("#number-answer");
                }
                Ok(_) => submit.emit(draft.clone()),
                Err(message) => {
                    error.set(Some(message));
                    browser::focus("#number-answer");
                }
            }
        }
        QuestionKind::Order(initial) | QuestionKind::Choice(initial) => {
            submit.emit(draft.clone().or_else(|| Some(Response::Order(initial.clone()))));
        }
    })
}

/// Returns the callback that rates a response as Good if it is correct, and as Again otherwise.
fn marker(question: &Question, on_answer: &Callback<Answer>) -> Callback<Option<Response>> {
    let question = question.clone();
    on_answer.reform(move |response: Option<Response>| {
        let card = question.card;
        let grade = question.grade(response.as_ref());
        let rating = if grade.is_right { Rating::Good } else { Rating::Again };
        let mode =
            if let CardKind::Predict(_) = card.kind { AnswerMode::Prediction } else { question.kind.answer_mode() };
        let given = grade.given.as_ref().map(AnswerText::plain).unwrap_or_default();
        let expected = grade.right.plain();
        AnswerEvent {
            card: &card.id,
            mode,
            is_right: Some(grade.is_right),
            rating,
            given: given.trim(),
            expected: &expected,
        }
        .post();
        let misconception = grade.distractor.and_then(Distractor::misconception_id).map(str::to_owned);
        Answer { response, review: Review { misconception, ..review(card, rating, mode) } }
    })
}

/// Returns the answer for a rating of a recall card.
fn rate(card: &Card, rating: Rating) -> Answer {
    let mode = AnswerMode::Recall;
    AnswerEvent { card: &card.id, mode, is_right: None, rating, given: "", expected: &plain(&card.answer) }.post();
    Answer { response: None, review: review(card, rating, mode) }
}

fn review(card: &Card, rating: Rating, mode: AnswerMode) -> Review {
    let now = browser::local_time();
    let card = card.id.clone();
    let rating = Some(rating);
    let utc_offset_min = Some(now.utc_offset_min);
    Review { card, at: now.at, rating, mode, misconception: None, utc_offset_min }
}
