//! The operation history as a table: one row per client in time order, and a last row for injected faults. Clicking a
//! cell moves the playhead there.
//!
//! This is the replay-mode counterpart of `lab_kit/live/history_chart.rs`. These runs have only a few operations within
//! milliseconds, so each gets its own column regardless of the time between them.

use faultline_model::history::{Command, Operation, Outcome};
use faultline_model::scenario::Action;
use faultline_model::tick::Tick;
use faultline_model::trace::Recording;
use faultline_script::challenges::N_CLIENTS;
use faultline_script::transcript::Transcript;
use yew::prelude::*;

use super::strings;
use crate::platform::markup::html;
use crate::ui::widgets::dynamic_text;
use crate::viz::playback::Playhead;

/// Maximum number of columns. Only the latest are shown.
const COLUMNS_MAX: usize = 60;
const CLIENT_NAMES: [&str; 3] = ["Ana", "Ben", "Cleo"];

/// The result of an operation as its client saw it.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
enum OpStatus {
    Ok,
    /// The client got no response.
    Failed,
    Anomaly,
}

/// One column of the table: an operation or a fault.
#[derive(Debug, Clone, PartialEq)]
struct HistoryCell {
    at: Tick,
    /// The client's index, or the row after the last client for a fault.
    row: u8,
    status: OpStatus,
    /// The value read or written, or empty.
    value: String,
    /// The outcome in a word or two.
    label: String,
    /// The outcome as a sentence, for the accessible name.
    sentence: String,
}

pub fn history_table(transcript: &Transcript, playhead: &Playhead) -> Html {
    let cells = history_cells(transcript, playhead.at);
    let cells = &cells[cells.len().saturating_sub(COLUMNS_MAX)..];
    let row = |row: u8| {
        let name = CLIENT_NAMES.get(usize::from(row)).copied().unwrap_or(strings::FAULTS);
        let cell = |(column, entry): (usize, &HistoryCell)| {
            let button = (entry.row == row).then(|| button(entry, playhead));
            let class = (entry.at > playhead.at).then_some("later");
            html! { <td key={column} {class}>{ for button }</td> }
        };
        html! {
            <tr key={row}>
                <th scope="row">{ name }</th>
                { for cells.iter().enumerate().map(cell) }
                <td key="rest" class="rest"></td>
            </tr>
        }
    };
    html! {
        <div class="felt" role="group" aria-label={strings::HISTORY}>
            <table><tbody>{ for (0..=N_CLIENTS).map(row) }</tbody></table>
        </div>
    }
}

fn button(cell: &HistoryCell, playhead: &Playhead) -> Html {
    let HistoryCell { at, status, value, label: status_label, sentence, .. } = cell;
    let class = match status {
        OpStatus::Ok => "fine",
        OpStatus::Failed => "none",
        OpStatus::Anomaly => "wrong",
    };
    let is_current = (playhead.at == *at).then_some("true");
    let onclick = {
        let (playhead, at) = (playhead.clone(), *at);
        Callback::from(move |_: MouseEvent| playhead.seek(at))
    };
    // Start with the visible text, because voice control users say what they see.
    let visible_text = [value.as_str(), status_label].join(" ");
    let label = format!("{}: {sentence} {}", visible_text.trim(), strings::SHOW_MOMENT);
    html! {
        <button type="button" {class} aria-label={label} aria-current={is_current} {onclick}>
            <b>{ dynamic_text(value.clone()) }</b>{ " " }<small>{ dynamic_text(status_label.clone()) }</small>
        </button>
    }
}

/// Builds all cells in time order, as known at `now`: a write shows as saved until it turns out to be lost.
fn history_cells(transcript: &Transcript, now: Tick) -> Vec<HistoryCell> {
    let end = transcript.end();
    // An anomalous read is labelled "wrong" for a counter and "old" otherwise.
    let is_counter = transcript.operations().iter().any(|operation| matches!(operation.action, Command::Increment(_)));
    let operations = transcript.operations().iter().map(|operation| {
        let anomaly = transcript.anomalies.iter().find(|(op, _)| *op == operation.id);
        operation_cell(operation, anomaly.is_some_and(|(_, at)| (*at).min(end) <= now), is_counter, end)
    });
    let faults = transcript.steps().iter().filter_map(|step| {
        let (label, sentence) = describe_fault(&step.deed)?;
        let at = step.at.min(end);
        Some(HistoryCell { at, row: N_CLIENTS, status: OpStatus::Ok, value: String::new(), label, sentence })
    });
    let mut cells: Vec<HistoryCell> = operations.chain(faults).collect();
    cells.sort_by_key(|cell| cell.at);
    cells
}

fn operation_cell(operation: &Operation, is_anomaly: bool, is_counter: bool, end: Tick) -> HistoryCell {
    let Operation { client, action, returned, outcome, .. } = operation;
    let client_name = CLIENT_NAMES[usize::from(*client) % CLIENT_NAMES.len()];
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
    let (status, label, sentence) = match (action.is_write(), is_done) {
        (true, true) if is_anomaly => {
            (OpStatus::Anomaly, "gone", format!("{client_name}’s {value} was saved, and is gone."))
        }
        (true, true) => (OpStatus::Ok, "saved", format!("{client_name}’s {value} is saved.")),
        (true, false) => {
            (OpStatus::Failed, "no answer", format!("{client_name} does not hear whether {value} is saved."))
        }
        (false, true) => {
            let got = if value == "–" { "nothing" } else { &value };
            match (is_anomaly, is_counter) {
                (true, true) => (OpStatus::Anomaly, "wrong", format!("{client_name} gets {got}, which is wrong.")),
                (true, false) => {
                    (OpStatus::Anomaly, "old", format!("{client_name} gets {got}, although there is a newer value."))
                }
                (false, _) => (OpStatus::Ok, "read", format!("{client_name} gets {got}.")),
            }
        }
        (false, false) => (OpStatus::Failed, "no answer", format!("{client_name} gets no answer.")),
    };
    let value = if !is_done && !action.is_write() { "✕".to_owned() } else { value };
    HistoryCell { at: returned.unwrap_or(end).min(end), row: *client, status, value, label: label.to_owned(), sentence }
}

/// Describes a fault as a label and a sentence. Returns `None` for client requests.
fn describe_fault(action: &Action) -> Option<(String, String)> {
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
    use faultline_script::challenges::{Scenario, by_name};

    use super::*;

    /// Asserts that the table has the `expected` cells at time `at`, when a challenge's starter program runs its known
    /// counterexample.
    fn check(challenge: &str, at: Tick, expected: &[(OpStatus, &str)]) {
        let challenge = by_name(challenge).expect("the challenge exists");
        let scenario = Scenario { steps: parse_steps(challenge.breaking_steps()).0, seed: 0 };
        let cluster = challenge.servers(challenge.starter).expect("the starter program parses");
        let cells = history_cells(&Transcript::record(challenge, &cluster, &scenario), at);
        for (status, sentence) in expected {
            let is_present = cells.iter().any(|cell| cell.status == *status && cell.sentence == *sentence);
            assert!(is_present, "{}: {sentence} in {cells:#?}", challenge.name);
        }
    }

    #[test]
    fn a_write_shows_as_saved_until_it_is_lost() {
        check("wait-for-two", Tick(4_500), &[(OpStatus::Ok, "Ana’s 1 is saved.")]);
        let end = Tick(900_000);
        check(
            "wait-for-two",
            end,
            &[(OpStatus::Anomaly, "Ana’s 1 was saved, and is gone."), (OpStatus::Ok, "A crashes.")],
        );
    }

    #[test]
    fn a_non_monotonic_read_is_an_anomaly() {
        let old = "Cleo gets nothing, although there is a newer value.";
        check("back-in-time", Tick(900_000), &[(OpStatus::Ok, "Ben gets 1."), (OpStatus::Anomaly, old)]);
    }
}
