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
mod sentence;
pub mod stale_read;
#[cfg(test)]
mod test_history;
pub mod write_order;

use std::fmt;

pub use causal_past::CausalPast;
pub use sentence::{ViolationWords, all_of};
pub use write_order::WriteOrder;

use crate::sim::history::{Operation, Value};
use crate::sim::protocol::{Origin, StoredValue};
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
