//! Raft log replication: AppendEntries, commitment and client responses (§5.3, §5.4.2).
//!
//! A follower appends entries only after an entry that it shares with the leader. Two logs with the same term at an
//! index are therefore identical up to that index (Log Matching). A leader commits by counting replicas only for
//! entries of its own term; earlier entries are committed along with them.

use super::{Entry, Message, Note, Progress, Raft, Replica, Reply, Role, Rule, Spot, Timer};
use crate::protocol::{Answer, Outbox, Request};
use crate::tick::Tick;
use crate::version::VersionVector;

impl Raft {
    /// Appends a request to the leader's log and sends it to the followers that are up to date.
    pub(super) fn take(&self, replica: &mut Replica, request: &Request, out: &mut Outbox<Self>) {
        let Request { op, client, key, ref action, .. } = *request;
        if replica.log.is_beyond(client, op) {
            return;
        }
        let found = replica.log.read(key, replica.log.len());
        let value = action.apply(found.as_ref().map(|found| &found.value));
        let (term, taken_by, is_read) = (replica.term, replica.id, !action.is_write());
        let entry = Entry { term, op, client, taken_by, key, is_read, value };
        replica.log.push(&entry);
        let index = replica.log.len();
        out.note(Note::Takes { entry, index });
        if !self.rules.has(Rule::CommitFirst) {
            self.tell_client(replica, index, out);
        }
        for peer in out.peers() {
            let Role::Leader { followers } = &replica.role else { return };
            if followers[usize::from(peer)].next == index {
                self.send(replica, peer, out);
            }
        }
        self.commit(replica, out);
    }

    /// Sends AppendEntries to every follower, with any entries that it lacks, and schedules the next heartbeat.
    pub(super) fn beat(&self, replica: &mut Replica, out: &mut Outbox<Self>) {
        out.peers().for_each(|peer| self.send(replica, peer, out));
        if self.heartbeat > Tick::ZERO {
            out.background(self.heartbeat, Timer::Beat(replica.term));
        }
    }

    fn send(&self, replica: &mut Replica, peer: u8, out: &mut Outbox<Self>) {
        let Role::Leader { followers } = &mut replica.role else { return };
        let Progress { next, sent, .. } = &mut followers[usize::from(peer)];
        let next = *next;
        *sent = replica.log.len();
        let before = replica.log.spot(next - 1).unwrap_or_else(|| replica.log.last());
        let entries = replica.log.share_from(next);
        out.send(peer, Message::Append { term: replica.term, before, entries, committed: replica.committed });
    }

    pub(super) fn on_append_entries(
        &self,
        replica: &mut Replica,
        from: u8,
        (term, before): (u16, Spot),
        entries: &[Entry],
        committed: u32,
        out: &mut Outbox<Self>,
    ) {
        self.meet(replica, term, out);
        if term < replica.term {
            let refused = Message::Appended { term: replica.term, upto: 0, reply: Reply::Refused };
            return out.send(from, refused);
        }
        self.follow(replica, from, out);
        let is_fitting = replica.log.spot(before.index) == Some(before) || !self.rules.has(Rule::Matching);
        let upto = before.index + entries.len() as u32;
        let (upto, reply) = match is_fitting {
            false => (replica.log.len().min(before.index - 1), Reply::Refused),
            true => (upto, if entries.is_empty() { Reply::Heard } else { Reply::Stored }),
        };
        if is_fitting {
            store(replica, from, before.index, entries, out);
            replica.committed = replica.committed.max(committed.min(upto)).min(replica.log.len());
        }
        out.send(from, Message::Appended { term, upto, reply });
    }

    /// Accepts the leader of the current term and forwards any queued requests to it.
    fn follow(&self, replica: &mut Replica, leader: u8, out: &mut Outbox<Self>) {
        if replica.leads() {
            // Two leaders in one term are only possible with a safety rule disabled.
            out.follow();
        }
        replica.role = Role::Follower { leader: Some(leader) };
        replica.heard_at = self.has_pre_vote.then_some(out.clock);
        self.wait_for_leader(replica, out);
        if !replica.waiting.is_empty() {
            replica.waiting.drain(..).for_each(|request| out.send(leader, Message::Forward(request.into())));
        }
    }

    pub(super) fn on_append_entries_reply(
        &self,
        replica: &mut Replica,
        from: u8,
        term: u16,
        (upto, reply): (u32, Reply),
        out: &mut Outbox<Self>,
    ) {
        self.meet(replica, term, out);
        let len = replica.log.len();
        let Role::Leader { followers } = &mut replica.role else { return };
        if term < replica.term {
            return;
        }
        let progress = &mut followers[usize::from(from)];
        if reply == Reply::Refused {
            // Decrement nextIndex by at least one, so that the logs eventually match.
            progress.next = (upto + 1).min(progress.next - 1).max(1);
            return self.send(replica, from, out);
        }
        progress.held = progress.held.max(upto);
        progress.next = progress.held.min(len) + 1;
        // Entries in flight are not resent before the next heartbeat.
        if progress.next <= len && progress.sent < len {
            self.send(replica, from, out);
        }
        self.commit(replica, out);
    }

    /// Advances the commit index to the highest entry stored by a quorum, and responds to the clients.
    fn commit(&self, replica: &mut Replica, out: &mut Outbox<Self>) {
        let Role::Leader { followers } = &replica.role else { return };
        let (entries, was_committed) = (replica.log.entries(), replica.committed);
        // The leader stores every entry, but its own `Progress` is never updated.
        let n_holders = |index: u32| 1 + followers.iter().filter(|follower| follower.held >= index).count() as u32;
        let mut held = was_committed;
        while held < replica.log.len() && n_holders(held + 1) >= self.n_needed() {
            held += 1;
        }
        let counts = |entry: &Entry| entry.term == replica.term || !self.rules.has(Rule::OwnTerm);
        let news = was_committed + 1..=held;
        let Some(index) = news.rev().find(|index| counts(&entries[*index as usize - 1])) else { return };
        let (entry, n_holders) = (entries[index as usize - 1].clone(), n_holders(index));
        out.note(Note::Commits { entry, index, n_holders });
        replica.committed = index;
        if self.rules.has(Rule::CommitFirst) {
            (was_committed + 1..=index).for_each(|index| self.tell_client(replica, index, out));
        }
    }

    /// Responds to the client of an entry, if this server accepted the request.
    fn tell_client(&self, replica: &Replica, index: u32, out: &mut Outbox<Self>) {
        let entry = &replica.log.entries()[index as usize - 1];
        if entry.taken_by == replica.id {
            let answer =
                Answer { op: entry.op, outcome: replica.log.outcome(index), context: VersionVector::default() };
            out.answer(entry.client, answer);
        }
    }
}

/// Appends the leader's entries after the first `len`, removing any entries that conflict with them.
fn store(replica: &mut Replica, leader: u8, len: u32, entries: &[Entry], out: &mut Outbox<Raft>) {
    for (entry, index) in entries.iter().zip(len + 1..) {
        match replica.log.spot(index) {
            Some(spot) if spot.term == entry.term => continue,
            Some(_) => {
                for (entry, index) in replica.log.cut(index - 1).into_iter().zip(index..) {
                    out.note(Note::Discards { entry, index, leader });
                }
            }
            None => {}
        }
        replica.log.push(entry);
    }
}
