//! Detects write conflicts by tracking causality through a trace.
//!
//! Two writes conflict if both took effect and neither happened before the other. A write took effect if it was
//! acknowledged, or if replicas serve it although its client got no response.
//!
//! Causality is Lamport's *happened before* (1978), tracked per key: a message that carries a value carries everything
//! its sender knows about that key. A write depends on what its coordinator knows at request time (leaderless) or at
//! response time (other protocols), and on what its client has seen of the key at any replica. Two leaderless
//! read-modify-writes of one version are concurrent even at one coordinator, because neither builds on the other.
//!
//! If a majority agrees on each write, any two acknowledged writes are ordered, because two majorities share a replica.
//! So no conflicts are found there, without any protocol-specific rule.
//!
//! Writes after the first [`WRITES_MAX`] of a run are ignored.

use faultline_model::protocols::{caspaxos, leaderless, multi_leader, single_leader};
use faultline_model::sim::history::{Command, Operation, Value};
use faultline_model::sim::protocol::{Protocol, StoredValue};
use faultline_model::sim::trace::{EventKind, Payload, Trace};
use faultline_model::units::ids::{Endpoint, OpId, ShortStr};
use faultline_viz::narration::NarratedProtocol;

/// The number of writes tracked per run.
pub const WRITES_MAX: usize = 64;

/// Two concurrent writes to a key that both took effect.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Conflict {
    pub first: OpId,
    pub second: OpId,
    pub resolution: Resolution,
}

/// The state of a conflict at the end of the run.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Resolution {
    /// The replicas still differ.
    Diverged,
    /// This write is lost, although neither write preceded the other.
    Lost(OpId),
    /// This write completed before the other began, and was overwritten by it. The other's coordinator did not know of
    /// it, but a replica that acknowledged both did, so nothing is lost.
    Overwritten(OpId),
    /// Both are kept as siblings.
    Siblings,
    /// Both were merged into one value.
    Merged,
    /// A later write that depends on both replaced them.
    Replaced,
}

/// A protocol whose messages can be traced for causality.
pub trait CausalProtocol: NarratedProtocol {
    /// Whether a write's causal past is fixed when its coordinator receives the request, rather than when it responds.
    const IS_ORDERED_ON_REQUEST: bool = false;

    /// Calls `visit` for each key whose value, or a request to change it, the message carries.
    fn carried_keys(message: &Self::Message, visit: &mut dyn FnMut(ShortStr));
}

impl CausalProtocol for caspaxos::CasPaxos {
    fn carried_keys(message: &caspaxos::Message, visit: &mut dyn FnMut(ShortStr)) {
        use caspaxos::Message::{Accept, Promise};
        if let Promise { key, .. } | Accept { key, .. } = message {
            visit(*key);
        }
    }
}

impl CausalProtocol for leaderless::Leaderless {
    const IS_ORDERED_ON_REQUEST: bool = true;

    fn carried_keys(message: &leaderless::Message, visit: &mut dyn FnMut(ShortStr)) {
        use leaderless::Message::{Fetched, HandOff, Repair, Store, Sync};
        if let Store { key, .. } | Fetched { key, .. } | HandOff { key, .. } | Repair { key, .. } | Sync { key, .. } =
            message
        {
            visit(*key);
        }
    }
}

impl CausalProtocol for single_leader::SingleLeader {
    fn carried_keys(message: &single_leader::Message, visit: &mut dyn FnMut(ShortStr)) {
        match message {
            single_leader::Message::Append { entries, .. } => entries.iter().for_each(|entry| visit(entry.key)),
            single_leader::Message::Forward { request, .. } => visit(request.key),
            _ => {}
        }
    }
}

impl CausalProtocol for multi_leader::MultiLeader {
    fn carried_keys(message: &multi_leader::Message, visit: &mut dyn FnMut(ShortStr)) {
        match message {
            multi_leader::Message::Update { entry, .. } => visit(entry.key),
            multi_leader::Message::Forward(request) => visit(request.key),
            _ => {}
        }
    }
}

/// A bit set of a run's writes.
type WriteSet = u64;

/// The happened-before relation between the writes of a run.
#[derive(Debug)]
pub struct Causality {
    writes: Vec<OpId>,
    /// The causal past of each write.
    pasts: Vec<WriteSet>,
}

impl Causality {
    /// Computes the relation from the trace's messages.
    pub fn from_trace<P: CausalProtocol>(trace: &Trace<P>) -> Causality {
        let is_write = |operation: &&Operation| operation.command.is_write();
        let writes: Vec<&Operation> = trace.operations.iter().filter(is_write).take(WRITES_MAX).collect();
        Causality { writes: writes.iter().map(|write| write.id).collect(), pasts: causal_pasts(trace, &writes) }
    }

    /// Returns whether `other` is in the causal past of `write`.
    fn depends_on(&self, write: OpId, other: OpId) -> bool {
        let index_of = |op: OpId| self.writes.iter().position(|write| *write == op);
        match (index_of(write), index_of(other)) {
            (Some(write), Some(other)) => self.pasts[write] >> other & 1 == 1,
            _ => false,
        }
    }

    /// Returns the conflicting pairs, ordered by their first write. A causal chain of writes on one side is represented
    /// by its last write.
    pub fn conflicts(&self, operations: &[Operation], took_effect: &dyn Fn(&Operation) -> bool) -> Vec<(OpId, OpId)> {
        let done = self.writes.iter().filter_map(|write| operations.get(write.0 as usize));
        let done: Vec<&Operation> = done.filter(|write| took_effect(write)).collect();
        let are_concurrent = |first: &Operation, second: &Operation| {
            first.key == second.key && !self.depends_on(first.id, second.id) && !self.depends_on(second.id, first.id)
        };
        let is_superseded = |write: &Operation, other: &Operation| {
            let successors = done.iter().filter(|later| later.id != write.id && self.depends_on(later.id, write.id));
            successors.into_iter().any(|later| are_concurrent(later, other))
        };
        let mut pairs = Vec::new();
        for (at, first) in done.iter().enumerate() {
            for second in &done[at + 1..] {
                if are_concurrent(first, second) && !is_superseded(first, second) && !is_superseded(second, first) {
                    pairs.push((first.id, second.id));
                }
            }
        }
        pairs
    }

    /// Determines how a conflict was resolved.
    ///
    /// `replicas` holds each replica's final values and whether it is up, `lost` the lost acknowledged writes, and
    /// `merges` whether reads merge siblings where possible.
    pub fn resolution(
        &self,
        (first, second): (OpId, OpId),
        key: ShortStr,
        replicas: &[(Vec<StoredValue>, bool)],
        lost: &[OpId],
        merges: bool,
    ) -> Resolution {
        let mut served_by_replica = replicas.iter().filter(|(_, is_up)| *is_up).map(|(stored, _)| served(stored, key));
        let values = served_by_replica.next().unwrap_or_default();
        let agree_on_a_value = !values.is_empty() && served_by_replica.all(|other| other == values);
        if !agree_on_a_value {
            return Resolution::Diverged;
        }
        if let Some(lost_write) = [first, second].into_iter().find(|write| lost.contains(write)) {
            return Resolution::Lost(lost_write);
        }

        let is_set = values.iter().all(|(_, value)| matches!(value, Value::Set(_)));
        if values.len() > 1 {
            let (_, first_value) = &values[0];
            let all_equal = values.iter().all(|(_, value)| value == first_value);
            return if merges && (is_set || all_equal) { Resolution::Merged } else { Resolution::Siblings };
        }
        if is_set {
            return Resolution::Merged;
        }

        let survives =
            |write: OpId| values.iter().any(|(stored, _)| *stored == write || self.depends_on(*stored, write));
        if survives(first) && survives(second) {
            Resolution::Replaced
        } else {
            // Neither is among the lost writes, so the one that is gone was overwritten in good order.
            let gone = if survives(second) { first } else { second };
            Resolution::Overwritten(gone)
        }
    }
}

/// Returns the values served for a key, with the writes that produced them.
fn served(stored: &[StoredValue], key: ShortStr) -> Vec<(OpId, &Value)> {
    let served = stored.iter().filter(|entry| entry.key == key && !entry.is_hint);
    served.map(|entry| (entry.write, &entry.value)).collect()
}

/// Computes the causal past of each write.
///
/// It replays the trace, and tracks the writes that each replica knows of and that each message carries. A write's past
/// is what its coordinator knows when it receives the request or when it responds, depending on the protocol.
fn causal_pasts<P: CausalProtocol>(trace: &Trace<P>, writes: &[&Operation]) -> Vec<WriteSet> {
    let index_of = |op: OpId| writes.iter().position(|write| write.id == op);
    let mut replica_pasts: Vec<WriteSet> = vec![0; trace.n_replicas.into()];
    let mut message_pasts: Vec<WriteSet> = vec![0; trace.messages.len()];
    let mut pasts: Vec<WriteSet> = vec![0; writes.len()];

    for event in &trace.events {
        let (EventKind::Sent(message) | EventKind::Delivered(message)) = event.kind else { continue };
        let is_sent = matches!(event.kind, EventKind::Sent(_));
        let message_index = message.0 as usize;
        let record = &trace.messages[message_index];
        let Endpoint::Replica(replica) = (if is_sent { record.from } else { record.to }) else { continue };
        let replica_past = &mut replica_pasts[usize::from(replica)];

        let original = original(trace, message_index);
        let is_duplicate = message_index != original;
        match &trace.payloads[original] {
            Payload::Request(request) if !is_sent => {
                let Some(index) = index_of(request.op) else { continue };
                *replica_past |= 1 << index | client_past(index, writes, &pasts);
                let rivals = if P::IS_ORDERED_ON_REQUEST { rivals(writes[index], writes) } else { 0 };
                pasts[index] = *replica_past & !rivals;
            }
            Payload::Answer(answer) if is_sent && !P::IS_ORDERED_ON_REQUEST => {
                let Some(index) = index_of(answer.op) else { continue };
                pasts[index] = *replica_past;
            }
            Payload::Peer(content) if is_sent && !is_duplicate => {
                let carried = &mut message_pasts[message_index];
                P::carried_keys(content, &mut |key| *carried |= *replica_past & writes_to(key, writes));
            }
            Payload::Peer(_) if !is_sent => *replica_past |= message_pasts[original],
            _ => {}
        }
    }
    pasts
}

fn writes_to(key: ShortStr, writes: &[&Operation]) -> WriteSet {
    let of_key = writes.iter().enumerate().filter(|(_, write)| write.key == key);
    of_key.fold(0, |bits, (at, _)| bits | 1 << at)
}

/// Returns the other read-modify-writes that changed the same version as `write`. None of them builds on another,
/// even if they share a coordinator.
fn rivals(write: &Operation, writes: &[&Operation]) -> WriteSet {
    let modifies = |it: &Operation| it.outcome.is_done() && !matches!(it.command, Command::Write(_));
    let is_rival = |other: &Operation| {
        other.id != write.id && other.key == write.key && modifies(other) && other.outcome == write.outcome
    };
    let rivals = writes.iter().enumerate().filter(|(_, other)| modifies(write) && is_rival(other));
    rivals.fold(0, |bits, (at, _)| bits | 1 << at)
}

/// Returns the writes that a write's client had already seen, together with their causal pasts.
fn client_past(write: usize, writes: &[&Operation], pasts: &[WriteSet]) -> WriteSet {
    let after = &writes[write].after;
    let is_overwrite = matches!(writes[write].command, Command::Write(_));
    let is_seen = |(_, other): &(usize, &&Operation)| is_overwrite && after.contains(&other.id);
    let seen = writes.iter().enumerate().filter(is_seen);
    seen.fold(0, |bits, (at, _)| bits | 1 << at | pasts[at])
}

/// Returns the index of the original message, following duplicates.
fn original<P: Protocol>(trace: &Trace<P>, mut at: usize) -> usize {
    while let Payload::Copy(source) = &trace.payloads[at] {
        at = source.0 as usize;
    }
    at
}
