//! The anomalies of a run, as the checks find them.

use super::RunFacts;
use crate::analysis::checks::{Violation, WriteOrder, monotonic_reads, stale_read};
use crate::sim::history::{Command, Operation};
use crate::units::ids::OpId;
use crate::units::tick::Tick;

/// What went wrong, with the gravest first.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
#[non_exhaustive]
pub enum AnomalyKind {
    LostWrite,
    /// Split brain: two servers acknowledged writes as leader.
    TwoLeaders,
    StaleRead,
    /// A read that is not stale, but older than an earlier read: its own client's, or another's (a new-old inversion).
    NonMonotonicRead,
    /// A read that returned siblings.
    Conflict,
    FailedWrite,
    FailedRead,
}

impl AnomalyKind {
    pub const ALL: [AnomalyKind; 7] = [
        AnomalyKind::LostWrite,
        AnomalyKind::TwoLeaders,
        AnomalyKind::StaleRead,
        AnomalyKind::NonMonotonicRead,
        AnomalyKind::Conflict,
        AnomalyKind::FailedWrite,
        AnomalyKind::FailedRead,
    ];

    /// Returns the kind's name in reports.
    pub fn name(self) -> &'static str {
        match self {
            AnomalyKind::LostWrite => "lost_write",
            AnomalyKind::TwoLeaders => "two_leaders",
            AnomalyKind::StaleRead => "stale_read",
            AnomalyKind::NonMonotonicRead => "non_monotonic_read",
            AnomalyKind::Conflict => "conflict",
            AnomalyKind::FailedWrite => "failed_write",
            AnomalyKind::FailedRead => "failed_read",
        }
    }

    /// Returns whether the request timed out or was refused.
    pub fn is_failure(self) -> bool {
        matches!(self, AnomalyKind::FailedWrite | AnomalyKind::FailedRead)
    }

    /// Returns whether this is too high a price for preventing `other`.
    ///
    /// Any graver kind is, with one exception: an old value instead of no answer is the usual price of availability.
    pub fn is_worse_than(self, other: AnomalyKind) -> bool {
        self < if other.is_failure() { AnomalyKind::StaleRead } else { other }
    }
}

/// Something that went wrong for a client.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct Anomaly {
    pub kind: AnomalyKind,
    /// When it became observable.
    pub at: Tick,
    pub op: OpId,
    /// The write that a stale read missed, the earlier read that saw more, or the other leader's write.
    pub witness: Option<OpId>,
    /// Whether the read returned an older value than had already been read.
    pub goes_back: bool,
    /// Whether the failed request was refused: no replica was asked to carry it out.
    pub is_refused: bool,
}

impl Anomaly {
    fn new(kind: AnomalyKind, at: Tick, op: OpId) -> Anomaly {
        Anomaly { kind, at, op, witness: None, goes_back: false, is_refused: false }
    }

    /// Returns whether this is an occurrence of `kind`. A stale read may go back too.
    pub fn counts_as(&self, kind: AnomalyKind) -> bool {
        self.kind == kind || kind == AnomalyKind::NonMonotonicRead && self.goes_back
    }
}

/// Returns the anomalies in the order of [`RunFacts::anomalies`].
pub(super) fn find(facts: &RunFacts) -> Vec<Anomaly> {
    let write_order = WriteOrder::new(facts.operations());
    let missed = missed_writes(&write_order);
    let earlier = newer_earlier_reads(&write_order);

    let mut all = Vec::new();
    for ((operation, missed), earlier) in facts.operations().iter().zip(missed).zip(earlier) {
        if let Some(anomaly) = of_result(facts, operation, missed, earlier) {
            insert_in_order(&mut all, anomaly);
        }
    }
    for loss in &facts.losses {
        insert_in_order(&mut all, Anomaly::new(AnomalyKind::LostWrite, loss.at, loss.write));
    }
    for violation in facts.source.split_brains() {
        insert_in_order(&mut all, of_split_brain(facts, &violation));
    }
    all
}

fn insert_in_order(anomalies: &mut Vec<Anomaly>, new: Anomaly) {
    let order = |anomaly: &Anomaly| (anomaly.at, std::cmp::Reverse(anomaly.op));
    anomalies.insert(anomalies.partition_point(|other| order(other) <= order(&new)), new);
}

/// Returns the write that each operation missed, if it is a stale read.
fn missed_writes(write_order: &WriteOrder<'_>) -> Vec<Option<OpId>> {
    let mut missed = vec![None; write_order.operations.len()];
    for violation in stale_read::check(write_order).violations {
        missed[violation.operations[0].0 as usize] = Some(violation.operations[1]);
    }
    missed
}

/// Returns for each operation an earlier read that saw something newer, preferably one by the same client.
fn newer_earlier_reads(write_order: &WriteOrder<'_>) -> Vec<Option<OpId>> {
    let mut earlier = vec![None; write_order.operations.len()];
    for [read, other] in monotonic_reads::inversions(write_order) {
        earlier[read.0 as usize] = Some(other);
    }
    for violation in monotonic_reads::check(write_order).violations {
        earlier[violation.operations[0].0 as usize] = Some(violation.operations[1]);
    }
    earlier
}

/// Returns the anomaly of whichever write was acknowledged later. The other is its witness.
fn of_split_brain(facts: &RunFacts, violation: &Violation) -> Anomaly {
    let mut writes = [violation.operations[0], violation.operations[1]];
    if facts.operation(writes[0]).returned > facts.operation(writes[1]).returned {
        writes.reverse();
    }
    let [earlier, later] = writes;
    Anomaly { witness: Some(earlier), ..Anomaly::new(AnomalyKind::TwoLeaders, violation.at, later) }
}

/// Returns the anomaly in a response, given the write that it `missed` and an `earlier` read that saw more.
fn of_result(facts: &RunFacts, operation: &Operation, missed: Option<OpId>, earlier: Option<OpId>) -> Option<Anomaly> {
    let at = operation.returned?;
    let new = |kind| Anomaly::new(kind, at, operation.id);
    if !operation.outcome.is_answer() {
        let kind = if operation.command.is_write() { AnomalyKind::FailedWrite } else { AnomalyKind::FailedRead };
        return Some(Anomaly { is_refused: facts.is_refused(operation), ..new(kind) });
    }
    // A client that adds is not shown the value that it added to. The harm appears as a lost write.
    if !matches!(operation.command, Command::Read | Command::Withdraw(_)) {
        return None;
    }
    let goes_back = earlier.is_some();
    let seen = operation.outcome.seen();
    let has_siblings = operation.command == Command::Read && seen.iter().any(|other| other.value != seen[0].value);
    match (missed, earlier) {
        (Some(_), _) => Some(Anomaly { witness: missed, goes_back, ..new(AnomalyKind::StaleRead) }),
        (None, Some(_)) => Some(Anomaly { witness: earlier, goes_back, ..new(AnomalyKind::NonMonotonicRead) }),
        (None, None) => has_siblings.then(|| new(AnomalyKind::Conflict)),
    }
}
