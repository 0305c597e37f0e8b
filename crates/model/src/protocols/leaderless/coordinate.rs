//! The coordinator: sends an operation to all replicas and responds on reaching a quorum.
//!
//! A read fetches and a write stores. An add or withdrawal fetches, applies itself and stores the result. That
//! read-modify-write is not atomic: two concurrent ones may start from the same value. A read with write-back stores
//! its result on the replicas that lack it, and responds once `W` replicas have it.
//!
//! After responding, the coordinator keeps collecting replies for read repair until its timeout.

use super::{Conflicts, Leaderless, Message, Note, Repair, Replica, Timer, read_values};
use crate::protocols::quorum_system::members;
use crate::protocols::version::{Dot, Stamp, VersionVector};
use crate::protocols::versions::{self, Version, Versions};
use crate::sim::history::{Command, Outcome, ReadValue, Value};
use crate::sim::protocol::{Answer, Origin, Outbox, Request};
use crate::units::ids::OpId;

/// The coordinator's state for one operation.
#[derive(Clone, Debug)]
pub(crate) struct PendingOp {
    request: Request,
    phase: Phase,
    is_answered: bool,
    /// The merged versions from all replies.
    fetched: Versions,
    /// Each replica that replied to the fetch, with the versions it returned.
    replies: Vec<(u8, Versions)>,
    /// Bitmask of the preference-list replicas that have acknowledged the store, directly or through a fallback.
    acks: u32,
    /// Bitmask of the replicas that actually store it, including fallbacks.
    holders: u32,
    /// The versions being stored.
    stored: Versions,
    outcome: Outcome,
    context: VersionVector,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Phase {
    Fetching,
    Storing,
    Done,
}

impl Leaderless {
    pub(super) fn coordinate(&self, replica: &mut Replica, request: &Request, out: &mut Outbox<Leaderless>) {
        let op = request.op;
        let empty = versions::no_versions();
        replica.tasks.push(PendingOp {
            request: request.clone(),
            phase: Phase::Fetching,
            is_answered: false,
            fetched: empty.clone(),
            replies: Vec::new(),
            acks: 0,
            holders: 0,
            stored: empty,
            outcome: Outcome::Pending,
            context: request.context,
        });
        out.background(self.timeout, Timer::GiveUp(op));
        if self.has_hints {
            out.background(self.hint_after, Timer::SloppyQuorum(op));
        }
        match &request.action {
            Command::Write(value) => self.store_value(replica, op, value.clone(), None, out),
            _ => self.fetch(replica, op, out),
        }
    }

    fn fetch(&self, replica: &mut Replica, op: OpId, out: &mut Outbox<Leaderless>) {
        let Some(key) = replica.task(op).map(|task| task.request.key) else { return };
        for peer in out.peers().filter(|peer| self.is_preferred(*peer)) {
            out.send(peer, Message::Fetch { task: op, key });
        }
        if self.is_preferred(replica.id) {
            let local = replica.versions(key);
            self.on_fetched(replica, op, replica.id, &local, out);
        }
    }

    pub(super) fn on_fetched(
        &self,
        replica: &mut Replica,
        op: OpId,
        from: u8,
        versions: &Versions,
        out: &mut Outbox<Leaderless>,
    ) {
        let Some(task) = replica.task(op) else { return };
        let key = task.request.key;
        if task.replies.iter().any(|(known, _)| *known == from) {
            return;
        }
        task.replies.push((from, versions.clone()));
        self.merge(&mut task.fetched, versions, &mut |_, _| {});
        if task.phase == Phase::Fetching && self.can_read(task.repliers()) {
            self.note_size(out, Note::ReadReached { key, values: task.fetched.clone(), r: self.r });
            self.on_read_quorum(replica, op, out);
        } else if task.phase != Phase::Fetching && task.request.action == Command::Read {
            self.read_repair(replica, op, out);
        }
    }

    fn on_read_quorum(&self, replica: &mut Replica, op: OpId, out: &mut Outbox<Leaderless>) {
        let Some(task) = replica.task(op) else { return };
        task.context.join(&versions::context(&task.fetched));
        let seen = read_values(&task.fetched, self.conflicts);

        if task.request.action == Command::Read {
            task.outcome = Outcome::Done(seen);
            return match self.repair {
                Repair::WriteBack => self.write_back(replica, op, out),
                Repair::Off | Repair::Async => {
                    task.phase = Phase::Done;
                    respond(task, out);
                    self.read_repair(replica, op, out);
                }
            };
        }

        // Siblings that cannot be merged leave the choice to the application. This one takes the first.
        let Some(value) = task.request.action.apply(seen.first().map(|seen| &seen.value)) else {
            task.outcome = Outcome::Declined(seen);
            task.phase = Phase::Done;
            return respond(task, out);
        };
        let built_on = self.writes_behind_first(&seen);
        task.outcome = Outcome::Done(seen);
        self.store_value(replica, op, value, Some(built_on), out);
    }

    /// Returns the write of the first value seen, and those that were merged into that value.
    fn writes_behind_first(&self, seen: &[ReadValue]) -> Vec<OpId> {
        let is_merged = |other: &&ReadValue| other.value == seen[0].value && self.conflicts == Conflicts::Merge;
        let others = seen.iter().skip(1).filter(is_merged);
        seen.iter().take(1).chain(others).map(|seen| seen.write).collect()
    }

    /// Writes the read's result back to the replicas that lack it.
    fn write_back(&self, replica: &mut Replica, op: OpId, out: &mut Outbox<Leaderless>) {
        let Some(task) = replica.task(op) else { return };
        let key = task.request.key;
        task.phase = Phase::Storing;
        task.stored = task.fetched.clone();
        let holders = task.replies.iter().filter(|(_, versions)| is_same(versions, &task.fetched));
        let acks = holders.fold(0, |acks, (holder, _)| acks | 1 << holder);
        task.acks = acks;
        if task.stored.is_empty() || self.can_write(acks) {
            return self.finish_if_stored(replica, op, out);
        }
        out.note(Note::WritesBack { key, values: task.stored.clone() });
        let versions = task.stored.clone();
        for peer in out.peers().filter(|peer| self.is_preferred(*peer) && acks >> peer & 1 == 0) {
            out.send(peer, Message::Store { task: op, key, versions: versions.clone() });
        }
        if self.is_preferred(replica.id) && acks >> replica.id & 1 == 0 {
            replica.absorb(key, &versions, self, out);
            self.on_ack(replica, op, replica.id, replica.id, out);
        }
    }

    /// Creates a version and sends it to all replicas. For a read-modify-write, `built_on` lists the writes that the
    /// value derives from.
    fn store_value(
        &self,
        replica: &mut Replica,
        op: OpId,
        value: Value,
        built_on: Option<Vec<OpId>>,
        out: &mut Outbox<Leaderless>,
    ) {
        replica.n_writes += 1;
        let me = replica.id;
        let counter = replica.n_writes;
        let Some(task) = replica.task(op) else { return };
        let key = task.request.key;

        let dot = Dot { replica: self.vector_entry(me), counter };
        let stamp = Stamp { clock: out.clock, replica: me };
        let version = Version { value, op, dot, past: task.context, stamp, counter: None };
        task.context.insert(dot);
        task.phase = Phase::Storing;

        let previous = replica.versions(key);
        replica.absorb(key, &[version], self, out);
        let versions = replica.versions(key);
        // A plain write builds on the versions that it has replaced.
        let replaced = || previous.iter().filter(|old| !versions.contains(old)).map(|old| old.op).collect();
        replica.origins.push(Origin::new(op, built_on.unwrap_or_else(replaced)));
        if versions.len() > 1 {
            out.note(Note::KeepsSiblings { key, values: versions.clone() });
        }

        // Replicate the whole set, including siblings.
        if let Some(task) = replica.task(op) {
            task.stored = versions.clone();
        }
        for peer in out.peers().filter(|peer| self.is_preferred(*peer)) {
            out.send(peer, Message::Store { task: op, key, versions: versions.clone() });
        }
        if self.is_preferred(me) {
            self.on_ack(replica, op, me, me, out);
        }
    }

    /// Records an acknowledgement for `owner`, sent by `holder`: the owner itself or its fallback.
    pub(super) fn on_ack(&self, replica: &mut Replica, op: OpId, owner: u8, holder: u8, out: &mut Outbox<Leaderless>) {
        let Some(task) = replica.task(op) else { return };
        task.acks |= 1 << owner;
        task.holders |= 1 << holder;
        self.finish_if_stored(replica, op, out);
    }

    fn finish_if_stored(&self, replica: &mut Replica, op: OpId, out: &mut Outbox<Leaderless>) {
        let Some(task) = replica.task(op) else { return };
        let is_enough = task.stored.is_empty() || self.can_write(task.acks);
        if task.phase != Phase::Storing || !is_enough {
            return;
        }
        task.phase = Phase::Done;
        let holders = task.holders;
        if let Some(value) = task.written() {
            task.outcome = match std::mem::replace(&mut task.outcome, Outcome::Pending) {
                Outcome::Pending => Outcome::Done(Vec::new()),
                outcome => outcome,
            };
            self.note_size(out, Note::WriteReached { key: task.request.key, value, w: self.w });
        } else if !task.stored.is_empty() {
            self.note_size(out, Note::IsHeld { key: task.request.key, values: task.stored.clone(), w: self.w });
        }
        respond(task, out);
        if let Some(origin) = replica.origins.iter_mut().find(|origin| origin.write == op) {
            origin.confirmed_by = holders;
        }
    }

    /// Sends the newest versions to the replicas that returned stale ones.
    fn read_repair(&self, replica: &mut Replica, op: OpId, out: &mut Outbox<Leaderless>) {
        // A write-back has already updated them.
        if self.repair != Repair::Async {
            return;
        }
        let Some(task) = replica.task(op) else { return };
        let key = task.request.key;
        let newest = task.fetched.clone();
        let mut stale = Vec::new();
        for (peer, versions) in &mut task.replies {
            if self.is_preferred(*peer) && !is_same(versions, &newest) {
                *versions = newest.clone();
                stale.push(*peer);
            }
        }
        for peer in stale {
            out.note(Note::Repairs { key, replica: peer });
            if peer == replica.id {
                replica.absorb(key, &newest, self, out);
            } else {
                out.send(peer, Message::Repair { key, versions: newest.clone() });
            }
        }
    }

    /// Handles the quorum timeout: fails the operation unless it has already been answered.
    pub(super) fn give_up(&self, replica: &mut Replica, op: OpId, out: &mut Outbox<Leaderless>) {
        let Some(at) = replica.tasks.iter().position(|task| task.request.op == op) else { return };
        let mut task = replica.tasks.remove(at);
        if task.is_answered {
            return;
        }
        let key = task.request.key;
        task.outcome = match task.written() {
            Some(value) => {
                let (n_answers, n_needed) = self.write_shortfall(task.acks);
                self.note_size(out, Note::WriteFails { key, value, n_answers, w: n_needed });
                Outcome::Failed { n_answers, n_needed }
            }
            None => {
                let (n_answers, n_needed) = match task.phase {
                    Phase::Storing => self.write_shortfall(task.acks),
                    _ => self.read_shortfall(task.repliers()),
                };
                self.note_size(out, Note::ReadFails { key, n_answers, r: n_needed });
                Outcome::Refused { n_answers, n_needed }
            }
        };
        respond(&mut task, out);
    }

    /// Contacts fallback replicas for those that have not replied in time (sloppy quorum).
    pub(super) fn use_fallbacks(&self, replica: &mut Replica, op: OpId, out: &mut Outbox<Leaderless>) {
        let Some(task) = replica.task(op) else { return };
        if task.phase == Phase::Fetching {
            self.fetch_from_fallbacks(replica, op, out);
        } else if !task.stored.is_empty() {
            self.store_at_fallbacks(replica, op, out);
        }
    }

    fn fetch_from_fallbacks(&self, replica: &mut Replica, op: OpId, out: &mut Outbox<Leaderless>) {
        let me = replica.id;
        let Some(task) = replica.task(op) else { return };
        let key = task.request.key;
        for spare in (self.n..self.n + self.n_fallbacks()).filter(|spare| *spare != me) {
            out.send(spare, Message::Fetch { task: op, key });
        }

        // A reply counts once, so the coordinator answers only for the replicas that have been silent.
        let local = if self.is_client(me) {
            let Some((_, first_reply)) = task.replies.first() else { return };
            first_reply.clone()
        } else {
            self.served(replica, key)
        };
        if self.counts_own_hints {
            (0..self.n).for_each(|owner| self.on_fetched(replica, op, owner, &local, out));
        } else if self.is_spare(me) && self.n_fallbacks() > 0 {
            self.on_fetched(replica, op, me, &local, out);
        }
    }

    fn store_at_fallbacks(&self, replica: &mut Replica, op: OpId, out: &mut Outbox<Leaderless>) {
        let me = replica.id;
        let Some(task) = replica.task(op) else { return };
        let key = task.request.key;
        let acks = task.acks;
        let versions = task.stored.clone();
        // A write that has its quorum needs no replica to stand in.
        let candidates = if task.phase == Phase::Storing { acks } else { 0 };

        let missing = (0..self.n).filter(|owner| acks >> owner & 1 == 0);
        for (i, owner) in (0..).zip(missing) {
            match self.fallback(me, i, candidates) {
                Some(by) if by != me => {
                    out.note(Note::UsesFallback { owner, by, key });
                    out.send(by, Message::StoreHint { task: op, owner, key, versions: versions.clone() });
                }
                by => {
                    out.note(Note::StoresHint { owner, key });
                    replica.store_hint(owner, key, versions.clone());
                    if by == Some(me) {
                        self.on_ack(replica, op, owner, me, out);
                    }
                }
            }
        }
    }

    /// Returns the fallback for the `i`-th missing replica: the spares in turn, starting with the coordinator if it is
    /// one. Without spares, returns `None`; the coordinator then stores the hint, which does not count towards the
    /// quorum. If its own hints count, the coordinator is the fallback for all, or for a client the first replica in
    /// the set `confirmed`.
    pub(super) fn fallback(&self, me: u8, i: u8, confirmed: u32) -> Option<u8> {
        let own = if self.is_client(me) { members(confirmed).next() } else { Some(me) };
        if self.counts_own_hints && own.is_some() {
            return own;
        }
        let first = if self.is_spare(me) { me - self.n } else { 0 };
        (self.n_fallbacks() > 0).then(|| self.n + (first + i) % self.spares)
    }
}

impl PendingOp {
    /// Returns a bitmask of the replicas that have replied to the fetch.
    fn repliers(&self) -> u32 {
        self.replies.iter().fold(0, |all, (replica, _)| all | 1 << replica)
    }

    /// Returns the value that this operation writes, if it is a write and has reached the store phase.
    fn written(&self) -> Option<Value> {
        let stored = self.stored.iter().find(|version| version.op == self.request.op);
        let superseded = || match &self.request.action {
            // The coordinator already stored a version with a later timestamp.
            Command::Write(value) if self.phase != Phase::Fetching => Some(value.clone()),
            _ => None,
        };
        stored.map(|version| version.value.clone()).or_else(superseded)
    }
}

impl Replica {
    fn task(&mut self, op: OpId) -> Option<&mut PendingOp> {
        self.tasks.iter_mut().find(|task| task.request.op == op)
    }
}

/// Responds to the client, at most once.
fn respond(task: &mut PendingOp, out: &mut Outbox<Leaderless>) {
    if !task.is_answered {
        task.is_answered = true;
        let answer = Answer { op: task.request.op, outcome: task.outcome.clone(), context: task.context };
        out.answer(task.request.client, answer);
    }
}

/// Returns whether two version sets contain the same writes.
fn is_same(left: &[Version], right: &[Version]) -> bool {
    left.len() == right.len() && left.iter().zip(right).all(|(left, right)| left.dot == right.dot)
}
