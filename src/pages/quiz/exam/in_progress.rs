//! The exam in progress: the card player without marking, with a clock and free navigation.

use faultline_platform::browser;
use faultline_study::exam::{Change, ExamTask, Item, ProblemPart, ShownAnswer, Sitting, format_duration};
use faultline_study::problem::LETTERS;
use faultline_study::question::{Question, QuestionKind, Response};
use faultline_ui::dialog::Dialog;
use faultline_ui::notice::notice;
use faultline_ui::widgets::{checkbox, dynamic_text, hint, placeholder};
use yew::prelude::*;

use super::numbers::{NumberState, numbers};
use super::other_attempts::leave_attempt;
use super::part_view::{PartFrame, part_controls};
use super::storage::AttemptHandle;
use crate::pages::quiz::card_view::{AnswerControls, CardFrame, CardPhase, answer_controls, key_hint};

const MINUTE_MS: u64 = 60_000;
/// The remaining times that are announced, the shortest first.
const WARNINGS_MS: [u64; 2] = [MINUTE_MS, 5 * MINUTE_MS];

#[derive(Properties, PartialEq)]
pub struct ExamPaperProps {
    pub handle: AttemptHandle,
}

/// An exam in progress: the current question, the numbers of all questions, and the timer.
#[component]
pub fn ExamPaper(ExamPaperProps { handle }: &ExamPaperProps) -> Html {
    let is_confirming = use_state(|| false);
    // The first change saves the corrected version, but the student should have time to read about it.
    let correction_position =
        *use_state(|| handle.sitting.as_deref().filter(|it| it.version.is_corrected).map(Sitting::at));

    let Some(sitting) = handle.sitting.as_deref() else { return placeholder() };
    let config = &sitting.version.config;
    let at = sitting.at();
    let Some(item) = sitting.items().get(at) else {
        return html! { <p class="page">{ "These topics have no questions that a page can mark." }</p> };
    };

    let on_move = {
        let handle = handle.clone();
        Callback::from(move |to: usize| handle.update(move |attempt| attempt.at = to))
    };
    let set_confirming = Callback::from({
        let is_confirming = is_confirming.setter();
        move |is_open| is_confirming.set(is_open)
    });
    let on_hand_in = set_confirming.reform(|_: MouseEvent| true);
    let dialog = is_confirming.then(|| confirmation(sitting, handle, set_confirming.reform(|_| false)));

    let place = format!("{} of {}", item.label, sitting.version.questions.n_questions());
    let actions = actions(sitting, handle, &on_move, &on_hand_in);
    let note = correction_note(sitting.answers[at].change.as_ref(), correction_position == Some(at));
    let question = question(sitting, handle, format!("Question {place}"), actions, note);

    let left_ms = sitting.attempt.clock.left_ms(config.limit_ms());
    let has_time_limit = config.minutes.is_some();
    let timer = has_time_limit.then(|| {
        let text = format!("{} left", format_countdown(left_ms));
        html! { <p class="time-left" role="timer" aria-live="off">{ text }</p> }
    });
    let tip =
        item.card().map_or("A part that builds on a wrong answer earns no marks.", |question| key_hint(question.card));

    html! {
        <div class="page card-set exam sitting">
            <div class="set-header">
                <h1 tabindex="-1" dir="auto">{ config.name() }</h1>
                <p class="card-place" data-announce="">{ dynamic_text(place) }</p>
                { numbers(sitting.items().iter().zip(&sitting.answers).map(number_state), at, &on_move) }
                <>{ for timer }</>
                <button type="button" onclick={on_hand_in}>{ "Hand in" }</button>
            </div>
            <p class="hidden-name" data-announce="">{ time_warning(left_ms, config.minutes.unwrap_or_default()) }</p>
            { storage_warning(handle) }
            <div>{ question }</div>
            <div class="exam-foot">
                <p class="study-more">{ dynamic_text(tip) }</p>
                { leave_attempt(handle, config.is_homework()) }
            </div>
            <>{ for dialog }</>
        </div>
    }
}

/// Renders the buttons below the current question.
fn actions(
    sitting: &Sitting,
    handle: &AttemptHandle,
    on_move: &Callback<usize>,
    on_hand_in: &Callback<MouseEvent>,
) -> Html {
    let at = sitting.at();
    let on_previous = on_move.reform(move |_: MouseEvent| at.saturating_sub(1));
    let is_last = at + 1 == sitting.answers.len();
    let (name, on_next) =
        if is_last { ("Hand in", on_hand_in.clone()) } else { ("Next", on_move.reform(move |_| at + 1)) };

    let handle = handle.clone();
    let item = sitting.items()[at].clone();
    let on_flag = move |is_on| {
        let item = item.clone();
        handle.update(move |attempt| attempt.flag(&item, is_on));
    };

    html! {
        <>
            <button type="button" class="plain" disabled={at == 0} onclick={on_previous}>{ "Previous" }</button>
            <span>{ checkbox("flag", "Flag for later".to_owned(), sitting.answers[at].is_flagged, on_flag) }</span>
            <button type="button" class="primary" onclick={on_next}>{ name }</button>
        </>
    }
}

/// Renders the current question, with `note` above its controls.
fn question(sitting: &Sitting, handle: &AttemptHandle, name: String, actions: Html, note: Html) -> Html {
    let at = sitting.at();
    let item = &sitting.items()[at];
    let response = sitting.answers[at].response.as_ref();
    let on_change = on_change(handle, item);
    let reading = item.reading(response);

    match &item.task {
        ExamTask::Card(question) => html! {
            <CardFrame key={item.id()} card={question.card} numeric={question.numeric().cloned()}
                phase={CardPhase::Exam} {name} {actions}>
                { note }
                { card_controls(question, response, reading, on_change) }
            </CardFrame>
        },
        ExamTask::Part(part) => html! {
            <PartFrame key={item.id()} part={part.clone()} response={response.cloned()}
                on_change={Some(on_change.clone())} {name} {actions}>
                { note }
                { part_controls(part.part(), response, &reading, &on_change) }
                { for earlier_numbers(part, &sitting.answers[..at]) }
            </PartFrame>
        },
    }
}

/// Says how a question has changed since it was answered, or else that the exam `is_corrected`.
fn correction_note(change: Option<&Change>, is_corrected: bool) -> Html {
    let text = match change {
        Some(Change::Reworded) => "This question has been reworded since you answered it. Check your answer.",
        Some(Change::Replaced(Some(said))) => {
            &format!("You answered “{}” when this question had other choices or numbers. Answer it again.", said.trim())
        }
        Some(Change::Replaced(None)) => "You answered another version of this question. Answer it again.",
        None if is_corrected => "Your teacher has changed this homework since you began. Your answers have been kept.",
        None => return placeholder(),
    };
    html! { <p class="notice correction" data-announce="">{ dynamic_text(text.to_owned()) }</p> }
}

fn number_state((item, answer): (&Item, &ShownAnswer)) -> NumberState {
    let is_answered = answer.response.is_some();
    let answered = if is_answered { "answered" } else { "not answered" };
    let flagged = if answer.is_flagged { ", flagged" } else { "" };
    let class = classes!(is_answered.then_some("filled"), answer.is_flagged.then_some("flagged"));
    NumberState { label: item.label.clone(), class, sign: "", words: format!("{answered}{flagged}") }
}

/// Returns the callback that saves a response. Every keystroke is saved, because time may run out at any moment.
fn on_change(handle: &AttemptHandle, item: &Item) -> Callback<Option<Response>> {
    let handle = handle.clone();
    let item = item.clone();
    Callback::from(move |response: Option<Response>| {
        if let Some(Response::Choice(_)) = response {
            // Enter would press the choice again.
            browser::focus(".card-actions .primary");
        }
        let item = item.clone();
        handle.update(move |attempt| attempt.answer(&item, response));
    })
}

/// Repeats the numbers that the student has typed in a problem's earlier parts, on which a part may build.
fn earlier_numbers(part: &ProblemPart, answers_before: &[ShownAnswer]) -> Option<Html> {
    let of_problem = &answers_before[answers_before.len().saturating_sub(part.index)..];
    let typed =
        |(letter, answer): (char, &ShownAnswer)| Some(format!("({letter}) {}", answer.response.as_ref()?.text()?));
    let numbers: Vec<String> = LETTERS.into_iter().zip(of_problem).filter_map(typed).collect();
    (!numbers.is_empty()).then(|| hint(format!("Your answers so far: {}", numbers.join(" · "))))
}

fn card_controls(
    question: &Question,
    response: Option<&Response>,
    reading: Result<String, String>,
    on_change: Callback<Option<Response>>,
) -> Html {
    html! {
        <>
            { answer_controls(AnswerControls { question, response, is_selectable: true, reading, on_change }) }
            <p class="hint" hidden={!matches!(question.kind, QuestionKind::Order(_))}>
                { "It counts as answered once you have moved a step." }
            </p>
        </>
    }
}

fn storage_warning(handle: &AttemptHandle) -> Html {
    if handle.is_persisted {
        return placeholder();
    }
    let body = html! { <p>{ "Do not close or reload this page before you have handed in." }</p> };
    notice("This browser keeps nothing here, or has no room", body)
}

/// Renders the dialog that lists the unanswered, unreadable, reworded and flagged questions before the exam is handed in.
fn confirmation(sitting: &Sitting, handle: &AttemptHandle, on_close: Callback<Event>) -> Html {
    let text = last_checks(sitting) + "You cannot change your answers afterwards.";
    let handle = handle.clone();
    let onclick = Callback::from(move |_: MouseEvent| handle.submit());

    html! {
        <Dialog title="Hand in now?" {text} {on_close}>
            <form method="dialog" class="actions">
                <button>{ "Keep working" }</button>
                <button type="button" class="primary" {onclick}>{ "Hand in" }</button>
            </form>
        </Dialog>
    }
}

fn last_checks(sitting: &Sitting) -> String {
    let list = |label, is_listed| question_list(sitting, label, is_listed);
    let unanswered = list("You have not answered", |_, answer| answer.response.is_none());
    let unreadable =
        list("Check the number or its unit in", |item, answer| item.reading(answer.response.as_ref()).is_err());
    let reworded = list("You answered an earlier wording of", |_, answer| answer.change == Some(Change::Reworded));
    let flagged = list("You flagged", |_, answer| answer.is_flagged);

    let unanswered = if unanswered.is_empty() { "You have answered every question. " } else { &unanswered };
    format!("{unanswered}{unreadable}{reworded}{flagged}")
}

/// Returns a sentence that starts with `label` and names the listed questions, or nothing if there are none.
fn question_list(sitting: &Sitting, label: &str, is_listed: fn(&Item, &ShownAnswer) -> bool) -> String {
    let listed = sitting.items().iter().zip(&sitting.answers).filter(|(item, answer)| is_listed(item, answer));
    let numbers: Vec<&str> = listed.map(|(item, _)| item.label.as_str()).collect();
    let noun = match numbers.len() {
        0 => return String::new(),
        1 => "question",
        _ => "questions",
    };
    format!("{label} {noun} {}. ", numbers.join(", "))
}

/// Formats the remaining time as `12:05`.
fn format_countdown(left_ms: u64) -> String {
    let seconds = left_ms.div_ceil(1_000);
    format!("{}:{:02}", seconds / 60, seconds % 60)
}

/// Returns the screen reader announcement at five minutes and at one minute left, if the exam is longer than that.
fn time_warning(left_ms: u64, minutes: u8) -> String {
    let limit_ms = u64::from(minutes) * MINUTE_MS;
    let passed = WARNINGS_MS.into_iter().find(|warning_ms| *warning_ms < limit_ms && left_ms <= *warning_ms);
    passed.map_or_else(String::new, |warning_ms| format!("{} left", format_duration(warning_ms)))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn countdown_rounds_up_to_whole_seconds() {
        for (left_ms, expected) in
            [(0, "0:00"), (1, "0:01"), (59_001, "1:00"), (725_000, "12:05"), (7_200_000, "120:00")]
        {
            assert_eq!(format_countdown(left_ms), expected);
        }
    }

    #[test]
    fn time_is_announced_at_five_minutes_and_at_one() {
        for (left_ms, minutes, expected) in [
            (900_000, 20, ""),
            (300_001, 20, ""),
            (300_000, 20, "5 min left"),
            (60_001, 20, "5 min left"),
            (60_000, 20, "1 min left"),
            (240_000, 4, ""),
            (300_000, 5, ""),
            (60_000, 1, ""),
        ] {
            assert_eq!(time_warning(left_ms, minutes), expected, "{left_ms} of {minutes}");
        }
    }
}
