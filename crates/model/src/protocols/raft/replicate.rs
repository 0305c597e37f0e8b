//! Raft log replication: AppendEntries, commitment and client responses (§5.3, §5.4.2).
//!
//! A follower appends entries only after an entry that it shares with the leader. Two logs with the same term at an
//! index are therefore identical up to that index (Log Matching). A leader commits by counting replicas only for
//! entries of its own term; earlier entries are committed along with them.

use super::{AppendResult, Entry, LogPosition, Message, Note, Progress, Raft, Replica, Role, SafetyRule, Timer};
use crate::protocols::version::VersionVector;
use crate::sim::protocol::{Answer, Outbox, Request};
use crate::units::tick::Tick;

impl Raft {
    /// Appends a request to the leader's log and sends it to the followers that are up to date.
    pub(super) fn append_request(&self, replica: &mut Replica, request: &Request, out: &mut Outbox<Self>) {
        let Request { op, client, key, ref action, .. } = *request;
        if replica.log.is_duplicate(client, op) {
            return;
        }
        let found = replica.log.read(key, replica.log.len());
        let value = action.apply(found.as_ref().map(|found| &found.value));
        let term = replica.term;
        let accepted_by = replica.id;
        let is_read = !action.is_write();
        let entry = Entry { term, op, client, accepted_by, key, is_read, value };
        replica.log.push(&entry);
        let index = replica.log.len();
        out.note(Note::Appends { entry, index });
        if !self.rules.has(SafetyRule::CommitFirst) {
            self.respond(replica, index, out);
        }
        for peer in out.peers() {
            let Role::Leader { followers } = &replica.role else { return };
            if followers[usize::from(peer)].next_index == index {
                self.send_append_entries(replica, peer, out);
            }
        }
        self.advance_commit_index(replica, out);
    }

    /// Sends AppendEntries to every follower, with any entries that it lacks, and schedules the next heartbeat.
    pub(super) fn send_heartbeats(&self, replica: &mut Replica, out: &mut Outbox<Self>) {
        out.peers().for_each(|peer| self.send_append_entries(replica, peer, out));
        if self.heartbeat > Tick::ZERO {
            out.background(self.heartbeat, Timer::Heartbeat(replica.term));
        }
    }

    fn send_append_entries(&self, replica: &mut Replica, peer: u8, out: &mut Outbox<Self>) {
        let Role::Leader { followers } = &mut replica.role else { return };
        let Progress { next_index, sent, .. } = &mut followers[usize::from(peer)];
        let next_index = *next_index;
        *sent = replica.log.len();
        let before = replica.log.position(next_index - 1).unwrap_or_else(|| replica.log.last());
        let entries = replica.log.share_from(next_index);
        out.send(peer, Message::AppendEntries { term: replica.term, before, entries, committed: replica.commit_index });
    }

    pub(super) fn on_append_entries(
        &self,
        replica: &mut Replica,
        from: u8,
        (term, before): (u16, LogPosition),
        entries: &[Entry],
        committed: u32,
        out: &mut Outbox<Self>,
    ) {
        self.observe_term(replica, term, out);
        if term < replica.term {
            let refused = Message::AppendEntriesReply { term: replica.term, upto: 0, reply: AppendResult::Refused };
            return out.send(from, refused);
        }
        self.become_follower(replica, from, out);

        let is_consistent =
            replica.log.position(before.index) == Some(before) || !self.rules.has(SafetyRule::LogMatching);
        if !is_consistent {
            let upto = replica.log.len().min(before.index - 1);
            return out.send(from, Message::AppendEntriesReply { term, upto, reply: AppendResult::Refused });
        }

        append_entries(replica, from, before.index, entries, out);
        let upto = before.index + entries.len() as u32;
        replica.commit_index = replica.commit_index.max(committed.min(upto)).min(replica.log.len());

        let reply = if entries.is_empty() { AppendResult::Heartbeat } else { AppendResult::Stored };
        out.send(from, Message::AppendEntriesReply { term, upto, reply });
    }

    /// Accepts the leader of the current term and forwards any queued requests to it.
    fn become_follower(&self, replica: &mut Replica, leader: u8, out: &mut Outbox<Self>) {
        if replica.is_leader() {
            // Two leaders in one term are only possible with a safety rule disabled.
            out.follow();
        }
        replica.role = Role::Follower { leader: Some(leader) };
        replica.last_leader_contact = (self.has_pre_vote || self.has_sticky_leader).then_some(out.clock);
        self.reset_election_timer(replica, out);
        if !replica.queued.is_empty() {
            replica.queued.drain(..).for_each(|request| out.send(leader, Message::Forward(request.into())));
        }
    }

    /// Updates a follower's progress, and sends it what it lacks. The logs match up to index `upto` or, if the follower
    /// has refused, at most up to there.
    pub(super) fn on_append_entries_reply(
        &self,
        replica: &mut Replica,
        from: u8,
        term: u16,
        (upto, reply): (u32, AppendResult),
        out: &mut Outbox<Self>,
    ) {
        self.observe_term(replica, term, out);
        let last_index = replica.log.len();
        let Role::Leader { followers } = &mut replica.role else { return };
        if term < replica.term {
            return;
        }

        let progress = &mut followers[usize::from(from)];
        if reply == AppendResult::Refused {
            // Decrement nextIndex by at least one, so that the logs eventually match.
            progress.next_index = (upto + 1).min(progress.next_index - 1).max(1);
            return self.send_append_entries(replica, from, out);
        }

        progress.match_index = progress.match_index.max(upto);
        progress.next_index = progress.match_index.min(last_index) + 1;
        // Entries in flight are not resent before the next heartbeat.
        if progress.next_index <= last_index && progress.sent < last_index {
            self.send_append_entries(replica, from, out);
        }
        self.advance_commit_index(replica, out);
    }

    /// Advances the commit index to the highest entry stored by a quorum, and responds to the clients.
    fn advance_commit_index(&self, replica: &mut Replica, out: &mut Outbox<Self>) {
        let Role::Leader { followers } = &replica.role else { return };
        let entries = replica.log.entries();
        let old_commit_index = replica.commit_index;
        // The leader stores every entry, but its own `Progress` is never updated.
        let n_holders =
            |index: u32| 1 + followers.iter().filter(|follower| follower.match_index >= index).count() as u32;
        let mut replicated = old_commit_index;
        while replicated < replica.log.len() && n_holders(replicated + 1) >= self.quorum_size() {
            replicated += 1;
        }
        let may_commit = |entry: &Entry| entry.term == replica.term || !self.rules.has(SafetyRule::OwnTerm);
        let uncommitted = old_commit_index + 1..=replicated;
        let Some(index) = uncommitted.rev().find(|index| may_commit(&entries[*index as usize - 1])) else { return };
        let entry = entries[index as usize - 1].clone();
        let n_holders = n_holders(index);
        out.note(Note::Commits { entry, index, n_holders });
        replica.commit_index = index;
        if self.rules.has(SafetyRule::CommitFirst) {
            (old_commit_index + 1..=index).for_each(|index| self.respond(replica, index, out));
        }
    }

    /// Responds to the client of an entry, if this server accepted the request.
    fn respond(&self, replica: &Replica, index: u32, out: &mut Outbox<Self>) {
        let entry = &replica.log.entries()[index as usize - 1];
        if entry.accepted_by == replica.id {
            let answer =
                Answer { op: entry.op, outcome: replica.log.outcome(index), context: VersionVector::default() };
            out.answer(entry.client, answer);
        }
    }
}

/// Appends the leader's entries after the first `len`, removing any entries that conflict with them.
fn append_entries(replica: &mut Replica, leader: u8, len: u32, entries: &[Entry], out: &mut Outbox<Raft>) {
    for (entry, index) in entries.iter().zip(len + 1..) {
        match replica.log.position(index) {
            Some(position) if position.term == entry.term => continue,
            Some(_) => {
                for (entry, index) in replica.log.truncate(index - 1).into_iter().zip(index..) {
                    out.note(Note::Discards { entry, index, leader });
                }
            }
            None => {}
        }
        replica.log.push(entry);
    }
}
