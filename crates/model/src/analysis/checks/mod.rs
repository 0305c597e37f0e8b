//! Consistency, durability and availability checks. Each module defines one property, cites its source and reports the
//! operations that violate it.
//!
//! A check reads the client [history](crate::sim::history) and, for properties of the final state, the replicas' stored
//! values. It knows nothing about the protocol, so one check serves them all. A [`Violation`] names its witness
//! operations and the time at which it became observable.
//!
//! # Terminology
//!
//! An operation spans the time from its invocation to its response. One operation *precedes* another if it returned
//! before the other was invoked; two are *concurrent* if neither precedes the other. An indeterminate write (failed,
//! timed out or pending) may take effect at any time after its invocation, or never, so it precedes nothing.
//! [`WriteOrder`] determines which writes are newer than which.
//!
//! # Not checked
//!
//! Writes-follow-reads and monotonic writes, the other two session guarantees of Terry et al. 1994. When a write
//! replaces the whole value, clients cannot distinguish them from chance.

pub mod acked_write_lost;
pub mod availability;
pub mod causal_past;
pub mod consistent_prefix;
pub mod converged;
pub mod linearizable;
#[cfg(test)]
mod lost_write_oracle;
pub mod monotonic_reads;
pub mod one_leader;
pub mod read_your_writes;
pub mod stale_read;
#[cfg(test)]
mod test_history;
pub mod write_order;

use std::fmt;
use std::fmt::Write;

pub use causal_past::CausalPast;
pub use write_order::WriteOrder;

use crate::sim::history::{Operation, ReadValue, Value};
use crate::sim::protocol::{Origin, StoredValue};
use crate::sim::scenario::ms;
use crate::sim::trace::Recording;
use crate::units::ids::{OpId, ShortStr};
use crate::units::tick::Tick;

/// A guarantee that can be checked, in display order.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
#[cfg_attr(feature = "serde", derive(serde::Serialize, serde::Deserialize))]
pub enum Property {
    /// Durability: an acknowledged write survives until a write that has seen it replaces it.
    NoAckedWriteLost,
    /// Regular register: a read returns the last completed write or a concurrent one.
    NoStaleRead,
    /// A client sees its own writes.
    ReadYourWrites,
    /// A client's reads never go back in time.
    MonotonicReads,
    /// The system behaves like a single copy on which each operation takes effect atomically.
    Linearizable,
    /// Eventual consistency: all replicas end up serving the same values.
    Converged,
    /// Every request that reaches a non-failing replica gets a response.
    Available,
    /// A client that sees an effect also sees its causes.
    ConsistentPrefix,
    /// No split brain: two replicas never acknowledge writes as leaders at the same time.
    OneLeader,
}

/// Whether a property holds.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Finding {
    Holds,
    Violated,
    /// The check reached its search limit because too many operations were concurrent.
    Undecided,
}

/// The result of checking one property.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Verdict {
    pub property: Property,
    pub finding: Finding,
    /// Number of items checked (writes, reads, operations, keys or requests). If it is 0, the property holds vacuously.
    pub n_checked: usize,
    /// Violations, ordered by the time they became observable.
    pub violations: Vec<Violation>,
}

/// A violation of a property.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Violation {
    /// Time at which it became observable.
    pub at: Tick,
    /// The witnesses, in the order documented on [`ViolationKind`]. The offending operation comes first.
    pub operations: Vec<OpId>,
    pub kind: ViolationKind,
}

/// The kind of a violation. Each variant lists its witnesses in brackets.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum ViolationKind {
    /// `[write]` was acknowledged, but no live replica stores it or a write that had seen it. They store `held`
    /// instead.
    AckedWriteLost { held: Vec<Value> },
    /// `[read, write]`: the write completed before the read began, but the read returned an older value.
    StaleRead,
    /// `[read, write]`: a stale read that missed the same client's own write.
    ReadYourWrites,
    /// `[read, earlier read]` by one client: the later read returned an older value.
    MonotonicReads,
    /// The [`Reason`] documents the witnesses.
    NotLinearizable(Explanation),
    /// `[]`: these replicas serve different values.
    Diverged { key: ShortStr, left: Served, right: Served },
    /// `[request]` reached a replica that stayed up, but was not served.
    Unanswered,
    /// `[read, earlier read, write]`, with both reads by one client: the earlier read returned a value that causally
    /// depends on the write, but the later read missed the write.
    ConsistentPrefix,
    /// `[write, other write]` were acknowledged by these replicas while both were leader.
    TwoLeaders { left: u8, right: u8 },
}

/// An explanation of why a history is not linearizable.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Explanation {
    /// The longest prefix that can be linearized.
    pub order: Vec<OpId>,
    /// The operation that cannot be linearized after that prefix.
    pub stuck: OpId,
    /// The register's possible values at that point: its value, and the result of each indeterminate write.
    pub could_hold: Vec<Option<Value>>,
    pub reason: Reason,
}

/// The simplest evidence that a history is not linearizable.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Reason {
    /// `[read]` returned several values, which a single register cannot do.
    Siblings,
    /// `[read, write]`: the write completed before the read began, but the read returned an older value.
    OldAfterWrite,
    /// `[read, earlier read]`: new-old inversion; the earlier read returned the newer value.
    OldAfterNew,
    /// `[operation, other operation]`: lost update; both modified the value of the same write.
    LostUpdate,
    /// `[stuck]`: there is no simpler witness, but the register cannot have had the value that it saw.
    NoPlace,
}

/// The values that a replica serves for a key.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Served {
    pub replica: u8,
    pub values: Vec<Value>,
}

impl Verdict {
    /// Creates a verdict from violations in any order.
    pub(crate) fn new(property: Property, n_checked: usize, unsorted: Vec<Violation>) -> Verdict {
        let mut violations: Vec<Violation> = Vec::with_capacity(unsorted.len());
        for violation in unsorted {
            let at = violations.partition_point(|earlier| earlier.at <= violation.at);
            violations.insert(at, violation);
        }
        let finding = if violations.is_empty() { Finding::Holds } else { Finding::Violated };
        Verdict { property, finding, n_checked, violations }
    }

    /// Returns whether the property holds.
    pub fn holds(&self) -> bool {
        self.finding == Finding::Holds
    }

    /// Returns whether the property is violated.
    pub fn is_violated(&self) -> bool {
        self.finding == Finding::Violated
    }

    /// Returns whether the history could have violated the property at all. Writes alone are always linearizable, so
    /// that property needs a read. `operations` must be the history that was checked.
    pub fn is_tested(&self, operations: &[Operation]) -> bool {
        let needs_read = self.property == Property::Linearizable;
        self.n_checked > 0 && (!needs_read || operations.iter().any(write_order::has_read))
    }
}

impl Violation {
    /// Describes the violation, such as `c1 read x at 5 saw 1, though c0 write x=2 was done at 3`. `operations` must be
    /// the history that was checked.
    pub fn sentence(&self, operations: &[Operation]) -> String {
        let mut text = String::new();
        let mut witnesses = self.operations.iter().filter_map(|id| operations.get(id.0 as usize));
        let first = witnesses.next();
        let second = witnesses.next();
        let third = witnesses.next();
        if let Some(first) = first {
            let _ = write!(text, "{first} at {}", ms(first.invoked));
        }
        let _ = self.kind.write_predicate(&mut text, first, second, third);
        text
    }
}

impl ViolationKind {
    /// Writes the rest of the sentence whose subject is the first witness.
    fn write_predicate(
        &self,
        text: &mut String,
        first: Option<&Operation>,
        second: Option<&Operation>,
        third: Option<&Operation>,
    ) -> fmt::Result {
        let seen = first.map(|read| format_seen(read.outcome.seen())).unwrap_or_default();
        // The second witness. Each kind of violation documents what it is.
        let other = second.map(Operation::to_string).unwrap_or_default();
        let other_seen = second.map(|read| format_seen(read.outcome.seen())).unwrap_or_default();
        let other_end = second.map(return_time).unwrap_or_default();
        let timed_other = second.map(|other| format!("{other} at {}", ms(other.invoked))).unwrap_or_default();

        match self {
            ViolationKind::AckedWriteLost { held } => {
                write!(text, " was done, and is lost: the replicas that are up hold {}", join_and(held.iter()))
            }
            ViolationKind::StaleRead => write!(text, " saw {seen}, though {other} was done at {other_end}"),
            ViolationKind::ReadYourWrites => {
                write!(text, " saw {seen}, though its own {other} was done at {other_end}")
            }
            ViolationKind::MonotonicReads => {
                write!(text, " saw {seen}, though {timed_other} saw {other_seen}, which is newer")
            }
            ViolationKind::Diverged { key, left, right } => {
                let left_values = join_and(left.values.iter());
                let right_values = join_and(right.values.iter());
                write!(text, "{key} is {left_values} at r{}, and {right_values} at r{}", left.replica, right.replica)
            }
            ViolationKind::Unanswered => {
                let outcome = first.map(|first| first.outcome.to_string()).unwrap_or_default();
                write!(text, " reached a replica that stayed up, and was not answered: {outcome}")
            }
            ViolationKind::ConsistentPrefix => {
                let cause = third.map(Operation::to_string).unwrap_or_default();
                write!(text, " saw {seen}, though {timed_other} saw {other_seen}, which came after {cause}")
            }
            ViolationKind::TwoLeaders { left, right } => {
                write!(text, " was acknowledged by r{left}, and {timed_other} by r{right}, while both led")
            }
            ViolationKind::NotLinearizable(explanation) => match explanation.reason {
                Reason::Siblings if first.is_some_and(|first| is_merged(first.outcome.seen())) => {
                    write!(text, " saw {seen}, merged from several writes, where one copy has the last one")
                }
                Reason::Siblings => write!(text, " saw {seen}, and one copy has one value"),
                Reason::OldAfterWrite => write!(text, " saw {seen}, though {other} was done at {other_end}"),
                Reason::OldAfterNew => {
                    write!(text, " saw {seen}, though {timed_other} saw {other_seen} before, which is newer")
                }
                Reason::LostUpdate => write!(text, " saw {seen}, which {timed_other} saw too, and both changed it"),
                Reason::NoPlace => {
                    let holds = explanation.could_hold.iter().map(|value| value.as_ref());
                    write!(text, " saw {seen}, where one copy would hold {}", join_or(holds))
                }
            },
        }
    }
}

/// Checks a run for durability, staleness, session guarantees, linearizability, convergence and availability.
///
/// `origins` is the write provenance: the final [`Protocol::origins`](crate::sim::protocol::Protocol::origins) of every
/// replica, including those that are down. `replicas` holds each replica's final stored values and whether it is up.
/// The first `n_homes` replicas store every key; the others store only hints.
pub fn check_with_origins(
    recording: &dyn Recording,
    origins: &[Origin],
    replicas: &[(Vec<StoredValue>, bool)],
    n_homes: usize,
) -> Vec<Verdict> {
    check_with_awaited(recording, origins, replicas, &[], n_homes)
}

/// Like [`check_with_origins`], with the final [`Protocol::awaited`](crate::sim::protocol::Protocol::awaited) values.
/// Without them, writes that are merely unavailable are reported as lost.
pub fn check_with_awaited(
    recording: &dyn Recording,
    origins: &[Origin],
    replicas: &[(Vec<StoredValue>, bool)],
    awaited: &[StoredValue],
    n_homes: usize,
) -> Vec<Verdict> {
    let write_order = WriteOrder::new(recording.operations());
    vec![
        acked_write_lost::check_with_awaited(&write_order, origins, replicas, awaited, recording.end()),
        stale_read::check(&write_order),
        read_your_writes::check(&write_order),
        monotonic_reads::check(&write_order),
        linearizable::check(&write_order),
        converged::check(&replicas[..replicas.len().min(n_homes)], recording.end()),
        availability::check(recording),
    ]
}

/// Formats an operation's return time in milliseconds.
fn return_time(operation: &Operation) -> String {
    operation.returned.map(ms).unwrap_or_default()
}

fn format_seen(seen: &[ReadValue]) -> String {
    let is_new = |(at, new): &(usize, &ReadValue)| !seen[..*at].iter().any(|old| old.value == new.value);
    join_and(seen.iter().enumerate().filter(is_new).map(|(_, seen)| &seen.value))
}

/// Returns whether the values read are all equal, as when siblings were merged.
fn is_merged(seen: &[ReadValue]) -> bool {
    seen.windows(2).all(|pair| pair[0].value == pair[1].value)
}

/// Formats `1 and 2`, or `nothing`.
fn join_and<'a>(values: impl Iterator<Item = &'a Value>) -> String {
    join(values.map(|value| value.to_string()), " and ")
}

/// Formats `1 or nothing`.
fn join_or<'a>(values: impl Iterator<Item = Option<&'a Value>>) -> String {
    join(values.map(|value| join_and(value.into_iter())), " or ")
}

fn join(parts: impl Iterator<Item = String>, separator: &str) -> String {
    let mut text = String::new();
    for part in parts {
        if !text.is_empty() {
            text += separator;
        }
        text += &part;
    }
    if text.is_empty() { "nothing".into() } else { text }
}

impl fmt::Display for Property {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(match self {
            Property::NoAckedWriteLost => "no acknowledged write is lost",
            Property::NoStaleRead => "no stale read",
            Property::ReadYourWrites => "read your writes",
            Property::MonotonicReads => "monotonic reads",
            Property::Linearizable => "linearizable",
            Property::Converged => "converged",
            Property::Available => "available",
            Property::ConsistentPrefix => "consistent prefix",
            Property::OneLeader => "one leader",
        })
    }
}
