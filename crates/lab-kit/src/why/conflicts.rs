//! The rules, remedies and theorems about conflicting writes, for the labs in which several servers accept them.

use faultline_model::analysis::explain::{AnomalyKind, Replacement};
use faultline_model::protocols::versions::Conflicts;
use faultline_model::sim::history::{Command, Value};

use super::lab::{Case, Remedy};

const CONCURRENT: &str = "Last write wins keeps one of two concurrent writes and discards the other.";
const WRONG_ORDER: &str = "Last write wins trusts the clocks, so a write can lose to one that it had already seen.";
const ONE_SIBLING: &str = "Siblings preserve both writes only if the next writer merges them.";
const UNREAD: &str = "An update reads and then writes. It is not atomic, so it can replace what it has not read.";

const SIBLINGS: &str = "With [siblings](term:sibling), a write replaces only the values that its writer had seen.";
const MERGE: &str = "A [merge](term:merge) combines concurrent versions instead of choosing one.";
const ONE_VALUE: &str = "Under last write wins, a server keeps only the write with the later timestamp.";

/// Returns the rule by which one write replaced another, if the explanation gives one.
pub fn rule(case: &Case) -> Option<&'static str> {
    match case.replacement()? {
        Replacement::Timestamp { discard, .. } if discard.is_concurrent => Some(CONCURRENT),
        Replacement::Timestamp { .. } => Some(WRONG_ORDER),
        Replacement::OneSibling => Some(ONE_SIBLING),
        Replacement::Unread => Some(UNREAD),
        _ => None,
    }
}

/// Returns whether a write lost by its timestamp to one that it had seen.
pub fn has_wrong_order(case: &Case) -> bool {
    matches!(case.replacement(), Some(Replacement::Timestamp { discard, .. }) if !discard.is_concurrent)
}

/// Returns the ways to keep both writes. `key` is the lab's setting for conflicts.
pub fn remedies(case: &Case, key: &'static str, can_merge: bool) -> Vec<Remedy> {
    let is_by_timestamp = matches!(case.replacement(), Some(Replacement::Timestamp { .. }));
    // Siblings of a sum can be equal, and then hide that both have counted.
    let is_sum = |action: &Command| matches!(action, Command::Increment(_) | Command::Withdraw(_));
    let has_sums = case.moments.iter().any(|moment| is_sum(&case.facts.operation(moment.op).command));

    let siblings = Remedy::new(key, "siblings", "Keep siblings", SIBLINGS)
        .meaning("A read returns every conflicting value")
        .costing("clients must resolve conflicts");
    let merge = Remedy::new(key, "merge", "Merge", MERGE)
        .meaning("Conflicting values are combined")
        .costing("only some types can merge, and a removed item can come back");

    let mut remedies = Vec::new();
    remedies.extend((is_by_timestamp && !has_sums).then_some(siblings));
    remedies.extend((can_merge && case.has_conflict()).then_some(merge));
    remedies
}

/// Returns the remedy for siblings.
pub fn last_write_wins(key: &'static str) -> Remedy {
    Remedy::new(key, "lww", "Last write wins", ONE_VALUE)
        .meaning("The later timestamp decides")
        .costing("one of two concurrent writes is discarded")
}

/// Returns the theorem by which a way to resolve conflicts rules a case out. None of them covers a crash.
pub fn theorem(case: &Case, conflicts: Conflicts) -> Option<String> {
    let is_lost_in_conflict = case.anomaly.kind == AnomalyKind::LostWrite && case.has_conflict();
    let mut writes = case.facts.operations().iter().map(|it| &it.command).filter(|action| action.is_write());
    let is_of_set = |action: &Command| matches!(action, Command::Add(_) | Command::Write(Value::Set(_)));

    let theorem = match conflicts {
        Conflicts::LastWriteWins if case.anomaly.kind == AnomalyKind::Conflict => ONE_VALUE.to_owned(),
        // An update builds on only one sibling.
        Conflicts::Siblings if is_lost_in_conflict && writes.all(|action| matches!(action, Command::Write(_))) => {
            format!("{SIBLINGS} No conflict loses a write, although a crash still can.")
        }
        Conflicts::Merge if is_lost_in_conflict && writes.all(is_of_set) => {
            format!("{MERGE} No conflict loses an item, although a crash still can.")
        }
        _ => return None,
    };
    Some(theorem)
}
