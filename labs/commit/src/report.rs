//! Plain-text report of the two-phase commit lab. Cards, lessons and stories cite its lines, so they must not change.

use faultline_model::topics::two_phase_commit::{DecisionStore, Execution, STEPS, Step, TxnState};

use super::settings::CommitConfig;
use super::strings::{event, guarantees, in_doubt_closed_forms, letter};

const GUARANTEES: [&str; 3] = ["Both banks change, or neither", "Nobody waits", "Both banks follow the log"];
const IN_DOUBT: &str = "Payments in doubt at a crash";
const ANY_IN_DOUBT: &str = "Crashes with at least one in doubt";

/// Formats the outcome as plain text for export. Evidence in the content files is checked against this report.
pub fn report(config: &CommitConfig, runs: &[Execution]) -> String {
    let mut lines: Vec<String> = runs.iter().map(line).collect();
    lines.extend(GUARANTEES.into_iter().zip(guarantees(runs)).map(|(name, (_, violation))| {
        let verdict = if violation.is_none() { "kept" } else { "broken" };
        format!("{name}: {verdict}")
    }));
    // With a replicated decision, another server announces it immediately, so nothing stays in doubt.
    if config.plan.decision_store == DecisionStore::Coordinator {
        let [mean, any] = in_doubt_closed_forms(config);
        lines.push(format!("{IN_DOUBT}: {mean}"));
        lines.push(format!("{ANY_IN_DOUBT}: {any}"));
    }
    let shown = config.execute(config.crash());
    lines.push(format!("{}, step by step:", crash_point(shown.crash())));
    lines.extend(shown.events().iter().map(|it| event(*it)));
    lines.join("\n")
}

/// Formats one run: `Crash before decide: both wait`.
fn line(run: &Execution) -> String {
    let has_waited = run.blocks() && !run.result().is_blocked();
    format!("{}: {}{}", crash_point(run.crash()), outcome(run), if has_waited { ", after waiting" } else { "" })
}

fn crash_point(crash: Option<usize>) -> String {
    crash.map_or_else(|| "No crash".to_owned(), |at| format!("Crash before {}", step(STEPS[at])))
}

/// Names a protocol step: `ask A`.
fn step(step: Step) -> String {
    match step {
        Step::Prepare(participant) => format!("ask {}", letter(participant)),
        Step::Decide => "decide".to_owned(),
        Step::Tell(participant) => format!("tell {}", letter(participant)),
    }
}

/// Summarises the outcome of a transaction in a word or two.
fn outcome(run: &Execution) -> &'static str {
    match run.result().states {
        [TxnState::Blocked, TxnState::Blocked] => "both wait",
        [TxnState::Blocked, _] => "A waits",
        [_, TxnState::Blocked] => "B waits",
        [TxnState::Committed, TxnState::Committed] => "both",
        [TxnState::Aborted, TxnState::Aborted] => "neither",
        _ => "only one",
    }
}
