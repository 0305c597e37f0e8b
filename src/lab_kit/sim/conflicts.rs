//! Detects write conflicts by tracking causality through a trace.
//!
//! Two writes conflict if both took effect and neither happened before the other. A write took effect if it was
//! acknowledged, or if replicas serve it although its client got no response.
//!
//! Causality is Lamport's *happened before* (1978), tracked per key: a message that carries a value carries everything
//! its sender knows about that key. A write depends on what its coordinator knows at request time (leaderless) or at
//! response time (other protocols), and on what its client has seen of the key at any replica.
//!
//! If a majority agrees on each write, any two acknowledged writes are ordered, because two majorities share a replica.
//! So no conflicts are found there, without any protocol-specific rule.
//!
//! Writes after the first [`WRITES_MAX`] of a run are ignored.

use faultline_model::history::{Command, Operation, Value};
use faultline_model::ids::{Endpoint, OpId, Word};
use faultline_model::protocol::{Holding, Protocol};
use faultline_model::protocols::{caspaxos, leaderless, multi_leader, single_leader};
use faultline_model::trace::{EventKind, Payload, Trace};

/// The number of writes tracked per run.
pub const WRITES_MAX: usize = 64;

/// Two concurrent writes to a key that both took effect.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Conflict {
    pub first: OpId,
    pub second: OpId,
    pub ending: Ending,
}

/// The state of a conflict at the end of the run.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Ending {
    /// The replicas still differ.
    Apart,
    /// This write is lost, although neither write preceded the other.
    Lost(OpId),
    /// This write completed before the other began, and was overwritten by it. The other's coordinator did not know of
    /// it, but a replica that acknowledged both did, so nothing is lost.
    Overwritten(OpId),
    /// Both are kept as siblings.
    Siblings,
    /// Both were merged into one value.
    United,
    /// A later write that depends on both replaced them.
    Replaced,
}

/// A protocol whose messages can be traced for causality.
pub trait Carries: Protocol {
    /// Whether a write's causal past is fixed when its coordinator receives the request, rather than when it responds.
    const IS_MADE_WHEN_ASKED: bool = false;

    /// Calls `visit` for each key whose value, or a request to change it, the message carries.
    fn carries(message: &Self::Message, tells: &mut dyn FnMut(Word));
}

impl Carries for caspaxos::Consensus {
    fn carries(message: &caspaxos::Message, tells: &mut dyn FnMut(Word)) {
        use caspaxos::Message::{Accept, Promise};
        if let Promise { key, .. } | Accept { key, .. } = message {
            tells(*key);
        }
    }
}

impl Carries for leaderless::Leaderless {
    const IS_MADE_WHEN_ASKED: bool = true;

    fn carries(message: &leaderless::Message, tells: &mut dyn FnMut(Word)) {
        use leaderless::Message::{Fetched, HandOff, Repair, Store, Sync};
        if let Store { key, .. } | Fetched { key, .. } | HandOff { key, .. } | Repair { key, .. } | Sync { key, .. } =
            message
        {
            tells(*key);
        }
    }
}

impl Carries for single_leader::SingleLeader {
    fn carries(message: &single_leader::Message, tells: &mut dyn FnMut(Word)) {
        match message {
            single_leader::Message::Append { entries, .. } => entries.iter().for_each(|entry| tells(entry.key)),
            single_leader::Message::Forward { request, .. } => tells(request.key),
            _ => {}
        }
    }
}

impl Carries for multi_leader::MultiLeader {
    fn carries(message: &multi_leader::Message, tells: &mut dyn FnMut(Word)) {
        match message {
            multi_leader::Message::Update { entry, .. } => tells(entry.key),
            multi_leader::Message::Forward(request) => tells(request.key),
            _ => {}
        }
    }
}

/// A bit set of a run's writes.
type Writes = u64;

/// The happened-before relation between the writes of a run.
#[derive(Debug)]
pub struct Knowledge {
    writes: Vec<OpId>,
    /// The causal past of each write.
    known: Vec<Writes>,
}

impl Knowledge {
    /// Computes the relation from the trace's messages.
    pub fn of<P: Carries>(trace: &Trace<P>) -> Knowledge {
        let is_write = |operation: &&Operation| operation.action.is_write();
        let writes: Vec<&Operation> = trace.operations.iter().filter(is_write).take(WRITES_MAX).collect();
        Knowledge { writes: writes.iter().map(|write| write.id).collect(), known: known(trace, &writes) }
    }

    /// Returns whether `other` is in the causal past of `write`.
    fn knows(&self, write: OpId, other: OpId) -> bool {
        let place = |op: OpId| self.writes.iter().position(|write| *write == op);
        match (place(write), place(other)) {
            (Some(write), Some(other)) => self.known[write] >> other & 1 == 1,
            _ => false,
        }
    }

    /// Returns the conflicting pairs, ordered by their first write. A causal chain of writes on one side is represented
    /// by its last write.
    pub fn conflicts(&self, operations: &[Operation], took_effect: &dyn Fn(&Operation) -> bool) -> Vec<(OpId, OpId)> {
        let done = self.writes.iter().filter_map(|write| operations.get(write.0 as usize));
        let done: Vec<&Operation> = done.filter(|write| took_effect(write)).collect();
        let is_pair = |first: &Operation, second: &Operation| {
            first.key == second.key && !self.knows(first.id, second.id) && !self.knows(second.id, first.id)
        };
        let is_followed = |write: &Operation, other: &Operation| {
            let followers = done.iter().filter(|later| later.id != write.id && self.knows(later.id, write.id));
            followers.into_iter().any(|later| is_pair(later, other))
        };
        let mut pairs = Vec::new();
        for (at, first) in done.iter().enumerate() {
            for second in &done[at + 1..] {
                if is_pair(first, second) && !is_followed(first, second) && !is_followed(second, first) {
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
    pub fn ending(
        &self,
        (first, second): (OpId, OpId),
        key: Word,
        replicas: &[(Vec<Holding>, bool)],
        lost: &[OpId],
        is_united: bool,
    ) -> Ending {
        let mut up = replicas.iter().filter(|(_, is_up)| *is_up).map(|(holdings, _)| served(holdings, key));
        let all = up.next().unwrap_or_default();
        if all.is_empty() || up.any(|other| other != all) {
            return Ending::Apart;
        }
        if let Some(gone) = [first, second].into_iter().find(|write| lost.contains(write)) {
            return Ending::Lost(gone);
        }
        let is_set = all.iter().all(|(_, value)| matches!(value, Value::Set(_)));
        let is_one = all.iter().all(|(_, value)| *value == all[0].1);
        let has = |write: OpId| all.iter().any(|(held, _)| *held == write || self.knows(*held, write));
        match (all.len() > 1, is_set) {
            (true, _) if is_united && (is_set || is_one) => Ending::United,
            (true, _) => Ending::Siblings,
            (false, true) => Ending::United,
            (false, false) if has(first) && has(second) => Ending::Replaced,
            (false, false) => Ending::Overwritten(if has(second) { first } else { second }),
        }
    }
}

/// Returns the values served for a key, with the writes that produced them.
fn served(holdings: &[Holding], key: Word) -> Vec<(OpId, &Value)> {
    let served = holdings.iter().filter(|holding| holding.key == key && !holding.is_hint);
    served.map(|holding| (holding.write, &holding.value)).collect()
}

/// Computes the causal past of each write.
fn known<P: Carries>(trace: &Trace<P>, writes: &[&Operation]) -> Vec<Writes> {
    let place = |op: OpId| writes.iter().position(|write| write.id == op);
    let of_key = |key: Word| {
        let of_key = writes.iter().enumerate().filter(|(_, write)| write.key == key);
        of_key.fold(0, |bits: Writes, (at, _)| bits | 1 << at)
    };
    let mut at_replica: Vec<Writes> = vec![0; trace.n_replicas.into()];
    let mut in_message: Vec<Writes> = vec![0; trace.journeys.len()];
    let mut when_made: Vec<Writes> = vec![0; writes.len()];
    for event in &trace.events {
        let (EventKind::Sent(message) | EventKind::Delivered(message)) = event.what else { continue };
        let is_sent = matches!(event.what, EventKind::Sent(_));
        let (at, journey) = (message.0 as usize, &trace.journeys[message.0 as usize]);
        let Endpoint::Replica(replica) = (if is_sent { journey.from } else { journey.to }) else { continue };
        let mine = &mut at_replica[usize::from(replica)];
        let original = original(trace, at);
        match (&trace.parcels[original], is_sent) {
            (Payload::Request(request), false) => {
                if let Some(place) = place(request.op) {
                    *mine |= 1 << place | brought(place, writes, &when_made);
                    when_made[place] = *mine;
                }
            }
            (Payload::Answer(answer), true) if !P::IS_MADE_WHEN_ASKED => {
                if let Some(place) = place(answer.op) {
                    when_made[place] = *mine;
                }
            }
            (Payload::Peer(content), true) if at == original => {
                let carried = &mut in_message[at];
                P::carries(content, &mut |key| *carried |= *mine & of_key(key));
            }
            (Payload::Peer(_), false) => *mine |= in_message[original],
            _ => {}
        }
    }
    when_made
}

/// Returns the writes that a write's client had already seen, together with their causal pasts.
fn brought(write: usize, writes: &[&Operation], when_made: &[Writes]) -> Writes {
    let (after, is_whole) = (&writes[write].after, matches!(writes[write].action, Command::Write(_)));
    let is_seen = |(_, other): &(usize, &&Operation)| is_whole && after.contains(&other.id);
    let seen = writes.iter().enumerate().filter(is_seen);
    seen.fold(0, |bits, (at, _)| bits | 1 << at | when_made[at])
}

/// Returns the index of the original message, following duplicates.
fn original<P: Protocol>(trace: &Trace<P>, mut at: usize) -> usize {
    while let Payload::Copy(of) = &trace.parcels[at] {
        at = of.0 as usize;
    }
    at
}
