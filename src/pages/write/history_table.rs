//! The operation history as a table: one row per client in time order, and a last row for injected faults. Clicking a
//! cell moves the playhead there.
//!
//! This is the replay-mode counterpart of `viz/cluster/history_chart.rs`. These runs have only a few operations within
//! milliseconds, so each gets its own column regardless of the time between them.

use faultline_model::sim::history::{Command, Operation, Outcome};
use faultline_model::sim::scenario::{Action, ms};
use faultline_model::sim::trace::Recording;
use faultline_model::units::tick::Tick;
use faultline_script::challenges::N_CLIENTS;
use faultline_script::transcript::Transcript;
use faultline_ui::widgets::dynamic_text;
use faultline_viz::captions::action_caption;
use faultline_viz::names::Names;
use faultline_viz::playback::Playhead;
use yew::prelude::*;

/// Maximum number of columns. Only the latest are shown.
const COLUMNS_MAX: usize = 60;
const CLIENT_NAMES: [&str; 3] = ["Ana", "Ben", "Cleo"];

/// Shown for a read that finds no value.
const NO_VALUE: &str = "–";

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
    let latest = &cells[cells.len().saturating_sub(COLUMNS_MAX)..];
    html! {
        <div class="felt" role="group" aria-label="History of requests and faults">
            <table><tbody>{ for (0..=N_CLIENTS).map(|row| table_row(row, latest, playhead)) }</tbody></table>
        </div>
    }
}

fn table_row(row: u8, cells: &[HistoryCell], playhead: &Playhead) -> Html {
    let name = CLIENT_NAMES.get(usize::from(row)).copied().unwrap_or("Faults");
    let columns = cells.iter().enumerate().map(|(column, cell)| {
        let button = (cell.row == row).then(|| button(cell, playhead));
        let class = (cell.at > playhead.at).then_some("later");
        html! { <td key={column} {class}>{ for button }</td> }
    });

    html! {
        <tr key={row}>
            <th scope="row">{ name }</th>
            { for columns }
            <td key="rest" class="rest"></td>
        </tr>
    }
}

/// Describes the whole run, with one sentence for each operation and fault.
pub fn history_sentences(transcript: &Transcript) -> impl Iterator<Item = String> {
    let cells = history_cells(transcript, transcript.end()).into_iter().take(COLUMNS_MAX);
    cells.map(|cell| format!("{} ({} ms)", cell.sentence, ms(cell.at)))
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
        let playhead = playhead.clone();
        let at = *at;
        Callback::from(move |_: MouseEvent| playhead.seek(at))
    };
    // Start with the visible text, because voice control users say what they see.
    let visible_text = [value.as_str(), status_label].join(" ");
    let label = format!("{}: {sentence} Show this moment.", visible_text.trim());
    html! {
        <button type="button" {class} aria-label={label} aria-current={is_current} {onclick}>
            <b>{ dynamic_text(value.clone()) }</b>{ " " }<small>{ dynamic_text(status_label.clone()) }</small>
        </button>
    }
}

/// Builds all cells in time order, as known at `now`: a write shows as acknowledged until it turns out to be lost.
fn history_cells(transcript: &Transcript, now: Tick) -> Vec<HistoryCell> {
    let end = transcript.end();
    let operations = transcript.operations().iter().map(|operation| {
        let anomaly = transcript.anomalies.iter().find(|(op, _)| *op == operation.id);
        operation_cell(operation, anomaly.is_some_and(|(_, at)| (*at).min(end) <= now), end)
    });
    let faults = transcript.steps().iter().filter_map(|step| {
        let label = fault_label(&step.action)?;
        let sentence = action_caption(&step.action, Names::LETTERS) + ".";
        let at = step.at.min(end);
        Some(HistoryCell { at, row: N_CLIENTS, status: OpStatus::Ok, value: String::new(), label, sentence })
    });
    let mut cells: Vec<HistoryCell> = operations.chain(faults).collect();
    cells.sort_by_key(|cell| cell.at);
    cells
}

fn operation_cell(operation: &Operation, is_anomaly: bool, end: Tick) -> HistoryCell {
    let is_done = matches!(operation.outcome, Outcome::Done(_));
    let is_write = operation.command.is_write();
    let value = operation_value(operation);
    let request = request_phrase(operation, &value);
    let result = if value == NO_VALUE { "nothing" } else { &value };

    let (status, label, ending) = match (is_done, is_write, is_anomaly) {
        (false, ..) => (OpStatus::Failed, "timeout", "times out".to_owned()),
        (true, true, false) => (OpStatus::Ok, "write", "is acknowledged".to_owned()),
        (true, true, true) => (OpStatus::Anomaly, "lost", "is acknowledged, but later lost".to_owned()),
        (true, false, false) => (OpStatus::Ok, "read", format!("returns {result}")),
        (true, false, true) => (OpStatus::Anomaly, "wrong", format!("returns {result}, which is wrong")),
    };

    HistoryCell {
        at: operation.returned.unwrap_or(end).min(end),
        row: operation.client,
        status,
        value: if is_done || is_write { value } else { "✕".to_owned() },
        label: label.to_owned(),
        sentence: format!("{request} {ending}."),
    }
}

/// Formats what an operation wrote or read.
fn operation_value(operation: &Operation) -> String {
    match &operation.command {
        Command::Write(value) => value.to_string(),
        Command::Increment(by) => format!("+{by}"),
        _ => {
            let values: Vec<String> = operation.outcome.seen().iter().map(|seen| seen.value.to_string()).collect();
            if values.is_empty() { NO_VALUE.to_owned() } else { values.join(" ") }
        }
    }
}

/// Names an operation, as in “Ana’s write of 1 at A”.
fn request_phrase(operation: &Operation, value: &str) -> String {
    let client = CLIENT_NAMES[usize::from(operation.client) % CLIENT_NAMES.len()];
    let server = char::from(b'A' + operation.replica);
    match &operation.command {
        Command::Read => format!("{client}’s read at {server}"),
        Command::Increment(by) => format!("{client}’s increment by {by} at {server}"),
        _ => format!("{client}’s write of {value} at {server}"),
    }
}

/// Returns a fault's label, or `None` for a client request.
fn fault_label(action: &Action) -> Option<String> {
    let of_server = |server: &u8, event: &str| format!("{} {event}", char::from(b'A' + server));
    Some(match action {
        Action::Crash(server) => of_server(server, "crash"),
        Action::Restart(server) => of_server(server, "restart"),
        Action::ElectionTimeout(server) => of_server(server, "stands"),
        Action::Slow(server, by) => of_server(server, if *by > Tick::ZERO { "slow" } else { "normal" }),
        Action::Skew(server, _) => of_server(server, "skew"),
        Action::Partition(_) => "partition".to_owned(),
        Action::Heal(_) => "heal".to_owned(),
        Action::Hold(_) => "delay".to_owned(),
        Action::Release(_) => "deliver".to_owned(),
        Action::Drop(_) => "drop".to_owned(),
        Action::Duplicate(_) => "duplicate".to_owned(),
        Action::Request(_) => return None,
    })
}

#[cfg(test)]
mod tests {
    use faultline_model::sim::scenario::parse_steps;
    use faultline_script::challenges::{Scenario, by_name};

    use super::super::run::record_natively;
    use super::*;

    /// Asserts that the table has the `expected` cells at time `at`, when a challenge's starter program runs its known
    /// counterexample.
    fn check(challenge: &str, at: Tick, expected: &[(OpStatus, &str)]) {
        let challenge = by_name(challenge).expect("the challenge exists");
        let scenario = Scenario { steps: parse_steps(challenge.breaking_steps()).0, seed: 0 };
        let transcript = record_natively(challenge, challenge.starter, &scenario).expect("the starter compiles");
        let cells = history_cells(&transcript, at);
        for (status, sentence) in expected {
            let is_present = cells.iter().any(|cell| cell.status == *status && cell.sentence == *sentence);
            assert!(is_present, "{}: {sentence} in {cells:#?}", challenge.name);
        }
    }

    #[test]
    fn a_write_shows_as_saved_until_it_is_lost() {
        check("wait-for-two", Tick(4_500), &[(OpStatus::Ok, "Ana’s write of 1 at A is acknowledged.")]);
        let end = Tick(900_000);
        check(
            "wait-for-two",
            end,
            &[
                (OpStatus::Anomaly, "Ana’s write of 1 at A is acknowledged, but later lost."),
                (OpStatus::Ok, "A crashes."),
            ],
        );
    }

    #[test]
    fn every_final_read_that_misses_the_write_is_wrong() {
        let challenge = &faultline_script::challenges::CHALLENGES[0];
        let scenario = Scenario { steps: parse_steps("1 partition r0 | r1 r2;2 write c0 r0 x=1;5 heal").0, seed: 0 };
        let transcript = record_natively(challenge, challenge.starter, &scenario).expect("the starter compiles");

        let cells = history_cells(&transcript, transcript.end());
        let wrong = cells.iter().filter(|cell| cell.status == OpStatus::Anomaly);
        assert_eq!(wrong.map(|cell| cell.row).collect::<Vec<_>>(), [1, 2]);
    }

    #[test]
    fn a_non_monotonic_read_is_an_anomaly() {
        let old = "Cleo’s read at C returns nothing, which is wrong.";
        check("back-in-time", Tick(900_000), &[(OpStatus::Ok, "Ben’s read at B returns 1."), (OpStatus::Anomaly, old)]);
    }
}
