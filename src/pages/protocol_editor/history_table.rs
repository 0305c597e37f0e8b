//! The operation history as a table: one row per client in time order, and a last row for injected faults. Clicking a
//! cell moves the playhead there.
//!
//! This is the replay-mode counterpart of `lab_kit/live/history_chart.rs`. These runs have only a few operations within
//! milliseconds, so each gets its own column regardless of the time between them.

use faultline_model::history::{Command, Operation, Outcome};
use faultline_model::scenario::Action;
use faultline_model::tick::Tick;
use faultline_model::trace::Recording;
use faultline_script::challenges::N_PEOPLE;
use faultline_script::transcript::Transcript;
use yew::prelude::*;

use super::strings;
use crate::ui::widgets::changing;
use crate::viz::playback::Playhead;

/// Maximum number of columns. Only the latest are shown.
const COLUMNS_MAX: usize = 60;
const PEOPLE: [&str; 3] = ["Ana", "Ben", "Cleo"];

/// The result of an operation as its client saw it.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
enum Feeling {
    Fine,
    /// The client got no response.
    Empty,
    Wronged,
}

/// One column of the table: an operation or a fault.
#[derive(Debug, Clone, PartialEq)]
struct Mark {
    at: Tick,
    /// The client's index, or the row after the last client for a fault.
    row: u8,
    feeling: Feeling,
    /// The value read or written, or empty.
    value: String,
    /// The outcome in a word or two.
    word: String,
    /// The outcome as a sentence, for the accessible name.
    sentence: String,
}

pub fn felt(transcript: &Transcript, playhead: &Playhead) -> Html {
    let marks = marks(transcript, playhead.at);
    let marks = &marks[marks.len().saturating_sub(COLUMNS_MAX)..];
    let row = |row: u8| {
        let name = PEOPLE.get(usize::from(row)).copied().unwrap_or(strings::BROKE);
        let cell = |(column, mark): (usize, &Mark)| {
            let button = (mark.row == row).then(|| button(mark, playhead));
            let class = (mark.at > playhead.at).then_some("later");
            html! { <td key={column} {class}>{ for button }</td> }
        };
        html! {
            <tr key={row}>
                <th scope="row">{ name }</th>
                { for marks.iter().enumerate().map(cell) }
                <td key="rest" class="rest"></td>
            </tr>
        }
    };
    html! {
        <div class="felt" role="group" aria-label={strings::FELT}>
            <table><tbody>{ for (0..=N_PEOPLE).map(row) }</tbody></table>
        </div>
    }
}

fn button(mark: &Mark, playhead: &Playhead) -> Html {
    let Mark { at, feeling, value, word, sentence, .. } = mark;
    let class = match feeling {
        Feeling::Fine => "fine",
        Feeling::Empty => "none",
        Feeling::Wronged => "wrong",
    };
    let is_here = (playhead.at == *at).then_some("true");
    let onclick = {
        let (playhead, at) = (playhead.clone(), *at);
        Callback::from(move |_: MouseEvent| playhead.go(at))
    };
    // Start with the visible text, because voice control users say what they see.
    let seen = [value.as_str(), word].join(" ");
    let label = format!("{}: {sentence} {}", seen.trim(), strings::THAT_MOMENT);
    html! {
        <button type="button" {class} aria-label={label} aria-current={is_here} {onclick}>
            <b>{ changing(value.clone()) }</b>{ " " }<small>{ changing(word.clone()) }</small>
        </button>
    }
}

/// Builds all cells in time order, as known at `now`: a write shows as saved until it turns out to be lost.
fn marks(transcript: &Transcript, now: Tick) -> Vec<Mark> {
    let end = transcript.end();
    // An anomalous read is labelled "wrong" for a counter and "old" otherwise.
    let is_count = transcript.operations().iter().any(|operation| matches!(operation.action, Command::Increment(_)));
    let answers = transcript.operations().iter().map(|operation| {
        let wronged = transcript.wronged.iter().find(|(op, _)| *op == operation.id);
        answer(operation, wronged.is_some_and(|(_, at)| (*at).min(end) <= now), is_count, end)
    });
    let deeds = transcript.steps().iter().filter_map(|step| {
        let (word, sentence) = deed(&step.deed)?;
        let at = step.at.min(end);
        Some(Mark { at, row: N_PEOPLE, feeling: Feeling::Fine, value: String::new(), word, sentence })
    });
    let mut marks: Vec<Mark> = answers.chain(deeds).collect();
    marks.sort_by_key(|mark| mark.at);
    marks
}

fn answer(operation: &Operation, is_wronged: bool, is_count: bool, end: Tick) -> Mark {
    let Operation { client, action, returned, outcome, .. } = operation;
    let who = PEOPLE[usize::from(*client) % PEOPLE.len()];
    let seen = || {
        let values: Vec<String> = outcome.seen().iter().map(|seen| seen.value.to_string()).collect();
        if values.is_empty() { "–".to_owned() } else { values.join(" ") }
    };
    let value = match action {
        Command::Write(value) => value.to_string(),
        Command::Increment(by) => format!("+{by}"),
        _ => seen(),
    };
    let is_done = matches!(outcome, Outcome::Done(_));
    let (feeling, word, sentence) = match (action.is_write(), is_done) {
        (true, true) if is_wronged => (Feeling::Wronged, "gone", format!("{who}’s {value} was saved, and is gone.")),
        (true, true) => (Feeling::Fine, "saved", format!("{who}’s {value} is saved.")),
        (true, false) => (Feeling::Empty, "no answer", format!("{who} does not hear whether {value} is saved.")),
        (false, true) => {
            let got = if value == "–" { "nothing" } else { &value };
            match (is_wronged, is_count) {
                (true, true) => (Feeling::Wronged, "wrong", format!("{who} gets {got}, which is wrong.")),
                (true, false) => {
                    (Feeling::Wronged, "old", format!("{who} gets {got}, although there is a newer value."))
                }
                (false, _) => (Feeling::Fine, "read", format!("{who} gets {got}.")),
            }
        }
        (false, false) => (Feeling::Empty, "no answer", format!("{who} gets no answer.")),
    };
    let value = if !is_done && !action.is_write() { "✕".to_owned() } else { value };
    Mark { at: returned.unwrap_or(end).min(end), row: *client, feeling, value, word: word.to_owned(), sentence }
}

/// Describes a fault as a label and a sentence. Returns `None` for client requests.
fn deed(action: &Action) -> Option<(String, String)> {
    let server = |server: &u8| char::from(b'A' + server);
    Some(match action {
        Action::Crash(crashed) => (format!("{} crash", server(crashed)), format!("{} crashes.", server(crashed))),
        Action::Restart(up) => (format!("{} starts", server(up)), format!("{} starts again.", server(up))),
        Action::Stand(up) => (format!("{} stands", server(up)), format!("{} stands for election.", server(up))),
        Action::Slow(slow, by) if *by > Tick::ZERO => {
            (format!("{} slow", server(slow)), format!("{} is slow.", server(slow)))
        }
        Action::Partition(_) => ("cut".to_owned(), "The network is cut.".to_owned()),
        Action::Heal(_) => ("repair".to_owned(), "The network works again.".to_owned()),
        Action::Hold(_) => ("late".to_owned(), "A message is late.".to_owned()),
        Action::Drop(_) => ("lost".to_owned(), "A message is lost.".to_owned()),
        Action::Duplicate(_) => ("twice".to_owned(), "A message arrives twice.".to_owned()),
        _ => return None,
    })
}

#[cfg(test)]
mod tests {
    use faultline_model::scenario::parse_steps;
    use faultline_script::challenges::{Scenario, named};

    use super::*;

    /// Asserts that the table has the `expected` cells at time `at`, when a challenge's starter program runs its known
    /// counterexample.
    fn check(challenge: &str, at: Tick, marks_of: &[(Feeling, &str)]) {
        let challenge = named(challenge).expect("a challenge");
        let scenario = Scenario { steps: parse_steps(challenge.breaks()).0, seed: 0 };
        let servers = challenge.servers(challenge.starter).expect("a program");
        let marks = marks(&Transcript::of(challenge, &servers, &scenario), at);
        for (feeling, sentence) in marks_of {
            let is_there = marks.iter().any(|mark| mark.feeling == *feeling && mark.sentence == *sentence);
            assert!(is_there, "{}: {sentence} in {marks:#?}", challenge.name);
        }
    }

    #[test]
    fn a_write_is_saved_until_it_is_gone() {
        check("wait-for-two", Tick(4_500), &[(Feeling::Fine, "Ana’s 1 is saved.")]);
        let end = Tick(900_000);
        check(
            "wait-for-two",
            end,
            &[(Feeling::Wronged, "Ana’s 1 was saved, and is gone."), (Feeling::Fine, "A crashes.")],
        );
    }

    #[test]
    fn a_reader_who_is_led_back_in_time_is_wronged() {
        let old = "Cleo gets nothing, although there is a newer value.";
        check("back-in-time", Tick(900_000), &[(Feeling::Fine, "Ben gets 1."), (Feeling::Wronged, old)]);
    }
}
