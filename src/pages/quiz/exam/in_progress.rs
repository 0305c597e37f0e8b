//! The exam in progress: the card player without marking, with a clock and free navigation.

use faultline_platform::browser;
use faultline_platform::format::pluralise;
use faultline_study::exam::{Change, ExamTask, Item, ProblemPart, ShownAnswer, Sitting, format_duration};
use faultline_study::problem::LETTERS;
use faultline_study::question::{Question, QuestionKind, Response};
use faultline_ui::dialog::Dialog;
use faultline_ui::icon::{self, icon};
use faultline_ui::notice::notice;
use faultline_ui::widgets::{checkbox, dynamic_text, hint, placeholder};
use yew::prelude::*;

use super::numbers::{NumberState, numbers};
use super::other_attempts::leave_attempt;
use super::part_view::{PartFrame, part_controls};
use super::storage::AttemptHandle;
use super::written;
use crate::pages::quiz::card_view::{
    AnswerControls, CardFrame, CardPhase, Footer, answer_controls, onward_button, plain_button, top_bar,
};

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
    if sitting.n_positions() == 0 {
        return html! { <p class="page">{ "These topics have no questions." }</p> };
    }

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

    let name = format!("Question {} of {}", sitting.label(at), n_questions(sitting));
    let footer = footer(sitting, handle, &on_move, on_hand_in);
    let question = match sitting.written_at(at) {
        Some(question) => written::open_question(question, sitting, handle, name.clone(), footer),
        None => {
            let note = correction_note(sitting.answers[at].change.as_ref(), correction_position == Some(at));
            question(sitting, handle, name.clone(), footer, note)
        }
    };

    let left_ms = sitting.attempt.clock.left_ms(config.limit_ms());
    let timer = config.minutes.map(|_| {
        let left = html! { <>{ format_countdown(left_ms) }<span class="hidden-name">{ " left" }</span></> };
        html! { <p class="time-left" role="timer" aria-live="off">{ icon(icon::CLOCK) }{ left }</p> }
    });
    let states = (0..sitting.n_positions()).map(|position| number_state(sitting, position));
    let bar = html! {
        <>
            <p class="hidden-name" data-announce="">{ dynamic_text(name) }</p>
            { numbers(states, at, &on_move) }
            <>{ for timer }</>
        </>
    };

    html! {
        <div class="page card-set exam sitting">
            { top_bar(config.name(), bar) }
            <p class="hidden-name" data-announce="">{ time_warning(left_ms, config.minutes.unwrap_or_default()) }</p>
            { storage_warning(handle) }
            <div>{ question }</div>
            { leave_attempt(handle, config.is_homework()) }
            <>{ for dialog }</>
        </div>
    }
}

/// Counts all questions, including the written ones.
pub fn n_questions(sitting: &Sitting) -> usize {
    sitting.version.questions.n_questions() + sitting.written().len()
}

fn is_answered(sitting: &Sitting, position: usize) -> bool {
    match sitting.written_at(position) {
        Some(question) => !sitting.attempt.written_answer(question).is_blank(),
        None => sitting.answers[position].response.is_some(),
    }
}

fn footer(
    sitting: &Sitting,
    handle: &AttemptHandle,
    on_move: &Callback<usize>,
    on_hand_in: Callback<MouseEvent>,
) -> Footer {
    let at = sitting.at();
    let flag = sitting.items().get(at).map(|item| {
        let handle = handle.clone();
        let item = item.clone();
        checkbox("flag", "Flag for later".to_owned(), sitting.answers[at].is_flagged, move |is_on| {
            handle.update(|attempt| attempt.flag(&item, is_on));
        })
    });

    let (hand_in, main_button) = if at + 1 == sitting.n_positions() {
        (None, onward_button("Hand in", on_hand_in))
    } else {
        (Some(plain_button("Hand in", on_hand_in)), onward_button("Next", on_move.reform(move |_| at + 1)))
    };
    let n_open = (0..sitting.n_positions()).filter(|position| !is_answered(sitting, *position)).count();
    let has_parts = sitting.n_positions() > n_questions(sitting);
    let open = if has_parts { pluralise(n_open, "part") } else { n_open.to_string() };
    let status = if n_open == 0 { "All answered".to_owned() } else { format!("{open} still to answer") };

    let tools = html! { <><span>{ hand_in }</span><span>{ flag }</span></> };
    Footer { tools, status: dynamic_text(status), buttons: main_button }
}

/// Renders the current question, with `note` above its controls.
fn question(sitting: &Sitting, handle: &AttemptHandle, name: String, footer: Footer, note: Html) -> Html {
    let at = sitting.at();
    let item = &sitting.items()[at];
    let response = sitting.answers[at].response.as_ref();
    let on_change = on_change(handle, item);
    let reading = item.reading(response);

    match &item.task {
        ExamTask::Card(question) => html! {
            <CardFrame key={item.id()} card={question.card} numeric={question.numeric().cloned()}
                phase={CardPhase::Exam} {name} {footer}>
                { note }
                { card_controls(question, response, reading, on_change) }
            </CardFrame>
        },
        ExamTask::Part(part) => html! {
            <PartFrame key={item.id()} part={part.clone()} response={response.cloned()}
                on_change={Some(on_change.clone())} {name} {footer}>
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

fn number_state(sitting: &Sitting, position: usize) -> NumberState {
    let is_answered = is_answered(sitting, position);
    let is_flagged = sitting.answers.get(position).is_some_and(|answer| answer.is_flagged);

    let answered = if is_answered { "answered" } else { "not answered" };
    let flagged = if is_flagged { ", flagged" } else { "" };
    let class = classes!(is_answered.then_some("filled"), is_flagged.then_some("flagged"));
    NumberState { label: sitting.label(position), class, sign: "", words: format!("{answered}{flagged}") }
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
    let list = |label, is_listed: fn(&Item, &ShownAnswer) -> bool| {
        let is_listed = |at: usize| sitting.items().get(at).is_some_and(|item| is_listed(item, &sitting.answers[at]));
        question_list(sitting, label, is_listed)
    };
    let unanswered = question_list(sitting, "You have not answered", |at| !is_answered(sitting, at));
    let unreadable =
        list("Check the number or its unit in", |item, answer| item.reading(answer.response.as_ref()).is_err());
    let reworded = list("You answered an earlier wording of", |_, answer| answer.change == Some(Change::Reworded));
    let flagged = list("You flagged", |_, answer| answer.is_flagged);

    let unanswered = if unanswered.is_empty() { "You have answered every question. " } else { &unanswered };
    format!("{unanswered}{unreadable}{reworded}{flagged}")
}

/// Returns a sentence that starts with `label` and names the listed questions, or nothing if there are none.
fn question_list(sitting: &Sitting, label: &str, is_listed: impl Fn(usize) -> bool) -> String {
    let numbers: Vec<String> =
        (0..sitting.n_positions()).filter(|at| is_listed(*at)).map(|at| sitting.label(at)).collect();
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
