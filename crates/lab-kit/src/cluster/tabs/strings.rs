//! UI strings shared by the simulator labs, and the text report of a run.

use faultline_model::analysis::checks::availability::{RequestCounts, request_counts};
use faultline_model::analysis::checks::{Finding, Property, Verdict};
use faultline_model::sim::history::{Command, Operation, Outcome, ReadValue, Value};
use faultline_model::sim::protocol::StoredValue;
use faultline_model::sim::scenario::ms;
use faultline_model::sim::trace::Recording;
use faultline_model::units::ids::{Endpoint, OpId};
use faultline_model::units::tick::Tick;
use faultline_viz::captions::request_name;
use faultline_viz::names::Names;

use super::client_stats::ClientStats;
use super::conflicts::{Conflict, Resolution};
use crate::cluster::finite::experiment::Experiment;
use crate::goals::{Condition, ConditionText};

pub const ACTIONS: &str = "Add a fault or request";
pub const SPACE_TIME: &str = "Timeline diagram";
pub const SHOW_PINGS: &str = "Show pings";
pub const LOG: &str = "What happened";
pub const STORED: &str = "What the servers store";
pub const STEPS: &str = "Steps";

pub const VERDICTS: &str = "Guarantees";
pub const RESULTS: &str = "What each client saw";
pub const REQUEST: &str = "Request";
pub const RESULTS_HINT: &str =
    "Press a request to see it in the picture. A read is stale if a newer write had completed before the read began.";
pub const CONFLICTS: &str = "Conflicting writes";
pub const CONFLICTS_HINT: &str = "Two writes conflict if they are concurrent: neither had seen the other. A write that failed or timed out is counted only if replicas still hold it at the end.";
pub const NO_CONFLICT: &str = "No acknowledged writes conflict.";

/// Maximum number of violations per property that a report describes.
const VIOLATIONS_MAX: usize = 5;

/// Formats a verdict as one line of a report.
pub fn finding(verdict: &Verdict, recording: &dyn Recording) -> String {
    if !verdict.is_tested(recording.operations()) {
        return untested_finding(verdict.property);
    }

    let n = verdict.violations.len();
    match verdict.property {
        Property::NoAckedWriteLost => format!("Acknowledged writes lost: {n}"),
        Property::NoStaleRead => format!("Stale reads: {n}"),
        Property::ReadYourWrites => format!("Read your writes: {}", held_or_violated(verdict)),
        Property::MonotonicReads => format!("Monotonic reads: {}", held_or_violated(verdict)),
        Property::Linearizable => match verdict.finding {
            Finding::Holds => "Linearizable: yes".to_owned(),
            Finding::Violated => "Linearizable: no".to_owned(),
            Finding::Undecided => "Linearizable: not decided".to_owned(),
        },
        Property::Converged => format!("Converged: {}", yes_or_no(!verdict.is_violated())),
        Property::Available => {
            let RequestCounts { n_asked, n_answered, .. } = request_counts(recording);
            format!("Requests answered: {n_answered} of {n_asked}")
        }
        Property::ConsistentPrefix => format!("Consistent prefix: {}", held_or_violated(verdict)),
        Property::OneLeader => format!("Split brain: {}", yes_or_no(verdict.is_violated())),
    }
}

fn untested_finding(property: Property) -> String {
    let name = match property {
        Property::NoAckedWriteLost => "Acknowledged writes lost",
        Property::NoStaleRead => "Stale reads",
        Property::OneLeader => "Split brain",
        property => self::property(property),
    };
    format!("{name}: not tested")
}

fn yes_or_no(is_true: bool) -> &'static str {
    if is_true { "yes" } else { "no" }
}

fn held_or_violated(verdict: &Verdict) -> &'static str {
    if verdict.is_violated() { "broken" } else { "kept" }
}

/// Formats a run's outcome: the operation count, each verdict and the violations.
pub fn outcome(experiment: &Experiment) -> Vec<String> {
    let operations = experiment.recording.operations();
    let n_done = operations.iter().filter(|operation| operation.outcome.is_answer()).count();
    let mut lines = vec![format!("Operations: {}, done {n_done}", operations.len())];
    lines.extend(crate::scenario::missing_replica_warnings(
        experiment.recording.steps(),
        experiment.recording.n_replicas(),
    ));
    lines.extend(experiment.verdicts().iter().map(|verdict| finding(verdict, &*experiment.recording)));
    lines.extend(caveats(experiment, Operation::to_string).into_iter().map(|(_, caveat)| caveat));
    for verdict in experiment.verdicts().iter() {
        let spelled_out = verdict.violations.iter().take(VIOLATIONS_MAX);
        lines.extend(spelled_out.map(|violation| violation.sentence(operations)));
    }
    lines
}

/// Returns caveats that prevent a verdict from being read as more than it says. `name` names a request.
pub fn caveats(experiment: &Experiment, name: fn(&Operation) -> String) -> Vec<(Property, String)> {
    let operations = experiment.recording.operations();
    let mut caveats = Vec::new();

    let unreachable = experiment.unreachable_writes();
    if !unreachable.is_empty() {
        let named: Vec<String> =
            unreachable.iter().filter_map(|write| operations.get(write.0 as usize)).map(name).collect();
        let caveat = format!("Out of reach, and not lost: {}. {UNREACHABLE_NOTE}", named.join(", "));
        caveats.push((Property::NoAckedWriteLost, caveat));
    }

    let lost: Vec<OpId> = experiment.verdict(Property::NoAckedWriteLost).map(witnesses).unwrap_or_default();
    match lost.iter().filter(|write| is_replaced(**write, &lost, operations)).count() {
        0 => {}
        1 => caveats.push((Property::NoAckedWriteLost, REPLACED_ONE.to_owned())),
        n => caveats.push((Property::NoAckedWriteLost, format!("{n} of them {REPLACED}"))),
    }

    if may_undo_removals(experiment) {
        caveats.push((Property::NoAckedWriteLost, UNDONE_REMOVAL.to_owned()));
    }

    let linearizable = experiment.verdict(Property::Linearizable);
    if !lost.is_empty() && linearizable.is_some_and(|verdict| verdict.holds() && verdict.is_tested(operations)) {
        caveats.push((Property::Linearizable, UNSEEN_LOSS.to_owned()));
    }
    caveats
}

/// Returns whether a merge can bring back an item that a write has left out of a set.
pub fn may_undo_removals(experiment: &Experiment) -> bool {
    experiment.merges
        && experiment.recording.operations().iter().any(|it| matches!(it.command, Command::Write(Value::Set(_))))
}

/// Returns whether one of `others` has overwritten `write`, knowing of it.
fn is_replaced(write: OpId, others: &[OpId], operations: &[Operation]) -> bool {
    let mut others = others.iter().filter_map(|other| operations.get(other.0 as usize));
    others.any(|other| matches!(other.command, Command::Write(_)) && other.after.contains(&write))
}

const UNREACHABLE_NOTE: &str = "Only servers that are down have it, and the others can’t take over.";
const REPLACED_ONE: &str = "One of them had already been replaced by another lost write.";
const REPLACED: &str = "had already been replaced by other lost writes.";
const UNDONE_REMOVAL: &str = "A merge can bring back an item that a write has removed. This check does not count that.";
pub const BUT_REMOVALS: &str = " (not counting removals)";
const UNSEEN_LOSS: &str = "Linearizability judges only the answers, and no answer shows that a write is lost.";

/// Returns the offending operation of each violation.
fn witnesses(verdict: &Verdict) -> Vec<OpId> {
    verdict.violations.iter().filter_map(|violation| violation.operations.first().copied()).collect()
}

/// Formats the event log and the replicas' final state.
pub fn log(experiment: &Experiment) -> Vec<String> {
    let mut lines = vec!["Log:".to_owned()];
    lines.extend(experiment.recording.story().lines().map(str::to_owned));
    lines.push("Holds at the end:".to_owned());
    for (replica, (stored, is_up)) in experiment.replicas.iter().enumerate() {
        lines.push(format!(
            "r{replica} ({}): {}",
            if *is_up { "up" } else { "down" },
            stored_values(stored, experiment.merges)
        ));
    }
    if experiment.recording.is_cut_short() {
        lines.push(TRUNCATED.to_owned());
    }
    lines
}

pub const TRUNCATED: &str = "The run was stopped early, because too much happens in it.";

/// Formats a replica's stored values on one line.
pub fn stored_values(stored: &[StoredValue], merges: bool) -> String {
    match stored {
        [] => "nothing".to_owned(),
        stored => {
            let mut lines: Vec<String> = stored.iter().map(stored_value).collect();
            if merges {
                lines.dedup();
            }
            lines.join(", ")
        }
    }
}

/// Formats one stored value, with its intended replica if it is a hint.
pub fn stored_value(stored_value: &StoredValue) -> String {
    let hint = if stored_value.is_hint { format!(" ({})", stored_value.about) } else { String::new() };
    format!("{}={}{hint}", stored_value.key, stored_value.value)
}

/// Returns a property's display name.
pub fn property(property: Property) -> &'static str {
    match property {
        Property::NoAckedWriteLost => "No acknowledged write is lost",
        Property::NoStaleRead => "No stale read",
        Property::ReadYourWrites => "Read your writes",
        Property::MonotonicReads => "Monotonic reads",
        Property::Linearizable => "Linearizable",
        Property::Converged => "Converged",
        Property::Available => "Available",
        Property::ConsistentPrefix => "Consistent prefix",
        Property::OneLeader => "One leader",
    }
}

/// Appended to "Available" if the property holds although a request to a crashed server got no response.
pub const BUT_CRASHED: &str = " (a crashed server need not answer)";

/// Describes what a property guarantees.
pub fn guarantee(property: Property) -> &'static str {
    match property {
        Property::NoAckedWriteLost => {
            "Every acknowledged write survives, unless a later write that had seen it replaces it (durability)."
        }
        Property::NoStaleRead => {
            "Each read returned the latest completed write, or one that overlapped that write or the read."
        }
        Property::ReadYourWrites => "Each client saw its own writes, or newer ones.",
        Property::MonotonicReads => "No client read an older value after a newer one.",
        Property::Linearizable => "All operations fit into one order, as if there were only one copy.",
        Property::Converged => "At the end, all running servers have the same data.",
        Property::Available => "Every request that reached a running server got a response.",
        Property::ConsistentPrefix => "A client that saw a write also saw the earlier writes that it depends on.",
        Property::OneLeader => "There was no split brain: two leaders never acknowledged writes at the same time.",
    }
}

/// Explains why a run did not exercise a property.
pub fn untested(property: Property) -> &'static str {
    match property {
        Property::NoAckedWriteLost => "No write was acknowledged.",
        Property::NoStaleRead | Property::Linearizable => "No read was answered.",
        Property::ReadYourWrites => "No client read what it had written.",
        Property::MonotonicReads => "No client read the same key twice.",
        Property::Converged => "It takes two running servers and some data to compare.",
        Property::Available => "No request reached a server that stayed up.",
        Property::ConsistentPrefix => "No client read two keys where one write depends on the other.",
        Property::OneLeader => "No leader acknowledged a write.",
    }
}

/// Formats the number of further violations.
pub fn and_others(n: usize) -> String {
    match n {
        0 => String::new(),
        1 => ", and there is 1 more violation".to_owned(),
        n => format!(", and there are {n} more violations"),
    }
}

/// Formats how many requests were answered, from the clients' point of view.
pub fn answered(stats: &ClientStats) -> String {
    format!("{} of {}", stats.counts.n_answered, stats.counts.n_asked)
}

/// Formats a duration in milliseconds.
pub fn duration(duration: Tick) -> String {
    format!("{} ms", ms(duration))
}

/// Formats the median latency.
pub fn median(stats: &ClientStats) -> String {
    stats.latency.map_or(NONE.to_owned(), |latency| duration(latency.median))
}

/// Formats the maximum latency.
pub fn slowest(stats: &ClientStats) -> String {
    stats.latency.map_or(NONE.to_owned(), |latency| duration(latency.slowest))
}

const NONE: &str = "none";

/// Says whether the replicas converged.
pub fn converged(stats: &ClientStats) -> &'static str {
    match stats.experiment.verdict(Property::Converged) {
        Some(verdict) if verdict.is_violated() => "no",
        Some(verdict) if verdict.is_tested(stats.operations()) => "yes",
        _ => "not tested",
    }
}

/// The results of [`converged`], which a goal can ask for.
pub const CONVERGENCE: &[(&str, &str)] = &[("yes", "yes"), ("no", "no"), ("not tested", "not tested")];

/// Evaluates the condition that [`converged`] is `wanted`. `statement` says that the replicas converge.
pub fn goal_converged(statement: &str, wanted: &str, stats: &ClientStats) -> Condition {
    let actual = converged(stats);
    let text = if wanted == "yes" { statement.into() } else { ConditionText::equal(statement, wanted, actual) };
    Condition::new(text, actual == wanted)
}

/// Names a request within a sentence on the page: `Ana’s “write x=2”`. Reports use ids instead.
pub fn named_request(operation: &Operation) -> String {
    let client = Names::LETTERS.name(Endpoint::Client(operation.client));
    format!("{client}’s “{}”", operation.command.describe(operation.key))
}

/// Describes a conflict and its resolution, for a report.
pub fn conflict(conflict: &Conflict, operations: &[Operation]) -> String {
    conflict_with(conflict, operations, Operation::to_string)
}

/// Like [`conflict`], with the given names for the writes.
pub fn conflict_with(conflict: &Conflict, operations: &[Operation], name: fn(&Operation) -> String) -> String {
    let name = |id: OpId| operations.get(id.0 as usize).map(name).unwrap_or_default();
    let resolution = match conflict.resolution {
        Resolution::Diverged => "the replicas still differ".to_owned(),
        Resolution::Lost(lost_write) => format!("{} was acknowledged and is lost", name(lost_write)),
        Resolution::Overwritten(lost_write) => {
            format!(
                "{} was done before the other began, and a replica that confirmed both replaced it",
                name(lost_write)
            )
        }
        Resolution::Siblings => siblings(&[conflict.first, conflict.second], operations),
        Resolution::Merged => "both are in the merged value".to_owned(),
        Resolution::Replaced => "a later write replaced both".to_owned(),
    };
    format!("{} and {} did not know of each other: {resolution}", name(conflict.first), name(conflict.second))
}

/// Describes two writes kept as siblings. If both update a counter, each lacks the other's update.
fn siblings(both: &[OpId; 2], operations: &[Operation]) -> String {
    let is_count = |it: &Operation| matches!(it.command, Command::Increment(_) | Command::Withdraw(_));
    if both.iter().all(|id| operations.get(id.0 as usize).is_some_and(is_count)) {
        "both are kept as siblings, and each lacks what the other counted".to_owned()
    } else {
        "both are kept as siblings".to_owned()
    }
}

/// Returns the CSS class and text for the result that a client saw.
pub fn client_result(stats: &ClientStats, operation: &Operation) -> (&'static str, String) {
    let is_stale = stats.is_violating(operation, Property::NoStaleRead);
    let is_lost = stats.is_violating(operation, Property::NoAckedWriteLost);
    let after = match operation.returned {
        Some(end) => format!(" · {}", duration(end - operation.invoked)),
        None => String::new(),
    };
    let answer = match &operation.outcome {
        Outcome::Done(seen) if operation.command == Command::Read => values(seen, stats.experiment.merges),
        Outcome::Done(_) => "done".to_owned(),
        Outcome::Declined(seen) => format!("declined: there is {}", values(seen, stats.experiment.merges)),
        Outcome::Refused { .. } => return ("refused", format!("✗ refused{after}")),
        Outcome::Failed { .. } => return ("refused", format!("✗ failed, and may still happen{after}")),
        Outcome::TimedOut => return ("refused", format!("✗ no answer{after}")),
        Outcome::Pending => return ("refused", "no answer yet".to_owned()),
    };
    match (is_lost, is_stale) {
        (true, _) => ("wrong", format!("{answer}, and lost{after}")),
        (_, true) => ("wrong", format!("{answer}, stale{after}")),
        _ => ("", format!("{answer}{after}")),
    }
}

/// Formats the values read. With `merges`, equal values are listed once.
fn values(seen: &[ReadValue], merges: bool) -> String {
    let mut texts: Vec<String> = Vec::new();
    for seen in seen {
        let text = seen.value.to_string();
        if !merges || !texts.contains(&text) {
            texts.push(text);
        }
    }
    if texts.is_empty() { "nothing".to_owned() } else { texts.join(" and ") }
}

/// Formats a request with its invocation time.
pub fn request(operation: &Operation) -> String {
    format!("{}: {}", duration(operation.invoked), request_name(operation))
}

/// What follows the name of the server whose reply alone decided a read.
pub const REPLIED_FIRST: &str = "replied first";
