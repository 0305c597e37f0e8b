//! Raft leader election: the election timer, RequestVote and PreVote.
//!
//! There is at most one leader per term, because each server votes once per term and a majority is required (§5.2). The
//! winner has every committed entry, because a majority stores each one and a server rejects a candidate whose log is
//! less up to date than its own (§5.4.1).
//!
//! With PreVote, a server first asks whether it could win, and others refuse while they still hear from a leader
//! (Ongaro's thesis, §9.6). A server that rejoins after a partition then cannot disrupt the leader.

use super::{Message, Note, Progress, Raft, Replica, Role, Rule, Spot, Timer, Why};
use crate::protocol::Outbox;
use crate::tick::Tick;

impl Raft {
    /// Restarts the election timer with a random timeout. The previous timer still fires, but is ignored.
    pub(super) fn wait_for_leader(&self, replica: &mut Replica, out: &mut Outbox<Self>) {
        let (min, max) = self.timeout;
        // One draw provides both the id and the timeout. The model checker's RNG is constant, so there only one timer
        // is pending at a time.
        let alarm = out.draw(u64::MAX) + 1;
        if replica.alarm != alarm {
            replica.alarm = alarm;
            out.background(Tick(min.0 + alarm % ((max - min).0 + 1)), Timer::Stand(alarm));
        }
    }

    pub(super) fn on_silence(&self, replica: &mut Replica, out: &mut Outbox<Self>) {
        replica.alarm = 0;
        if self.bystander == Some(replica.id) {
            return self.wait_for_leader(replica, out);
        }
        self.run_for_leader(replica, out);
    }

    /// Starts an election, preceded by a PreVote round if that is enabled.
    pub(super) fn run_for_leader(&self, replica: &mut Replica, out: &mut Outbox<Self>) {
        if !self.has_pre_vote {
            return self.stand(replica, out);
        }
        let term = replica.term.saturating_add(1);
        replica.role = Role::Wondering { sure: 1 << replica.id };
        self.wait_for_leader(replica, out);
        out.note(Note::Wonders { term });
        let last = replica.log.last();
        out.peers().for_each(|peer| out.send(peer, Message::Would { term, last }));
        self.count(replica, out);
    }

    fn stand(&self, replica: &mut Replica, out: &mut Outbox<Self>) {
        let Some(term) = replica.term.checked_add(1) else { return };
        (replica.term, replica.vote) = (term, Some(replica.id));
        replica.role = Role::Candidate { votes: 1 << replica.id };
        self.wait_for_leader(replica, out);
        out.note(Note::Stands { term });
        let last = replica.log.last();
        out.peers().for_each(|peer| out.send(peer, Message::Ask { term, last }));
        self.count(replica, out);
    }

    /// Advances a pre-candidate or candidate once it has a quorum of votes.
    fn count(&self, replica: &mut Replica, out: &mut Outbox<Self>) {
        match replica.role {
            Role::Wondering { sure } if sure.count_ones() >= self.n_needed() => self.stand(replica, out),
            Role::Candidate { votes } if votes.count_ones() >= self.n_needed() => self.lead(replica, out),
            _ => {}
        }
    }

    pub(super) fn lead(&self, replica: &mut Replica, out: &mut Outbox<Self>) {
        let progress = Progress { held: 0, next: replica.log.len() + 1, sent: 0 };
        replica.role = Role::Leader { followers: vec![progress; usize::from(self.n)] };
        replica.alarm = 0;
        out.lead(replica.term);
        self.beat(replica, out);
        for request in std::mem::take(&mut replica.waiting) {
            self.take(replica, &request, out);
        }
    }

    /// Steps down to follower and clears the vote if `term` is newer.
    pub(super) fn meet(&self, replica: &mut Replica, term: u16, out: &mut Outbox<Self>) {
        if term <= replica.term {
            return;
        }
        (replica.term, replica.vote) = (term, None);
        let was_leader = replica.leads();
        replica.role = Role::Follower { leader: None };
        if was_leader {
            out.follow();
            self.wait_for_leader(replica, out);
        }
    }

    pub(super) fn on_request_vote(
        &self,
        replica: &mut Replica,
        from: u8,
        term: u16,
        last: Spot,
        out: &mut Outbox<Self>,
    ) {
        self.meet(replica, term, out);
        let why = self.why_not(replica, from, term, last);
        match why {
            Some(why) => out.note(Note::Refuses { candidate: from, why }),
            None => {
                replica.vote = Some(from);
                self.wait_for_leader(replica, out);
                out.note(Note::Votes { candidate: from, term });
            }
        }
        out.send(from, Message::Vote { term: replica.term, is_yes: why.is_none() });
    }

    /// Returns the reason to reject a candidate, or `None` to grant the vote.
    fn why_not(&self, replica: &Replica, candidate: u8, term: u16, theirs: Spot) -> Option<Why> {
        let own = replica.log.last();
        if term < replica.term {
            return Some(Why::OldTerm { term: replica.term });
        }
        if let Some(candidate) = replica.vote.filter(|vote| *vote != candidate && term == replica.term) {
            return Some(Why::HasVoted { candidate });
        }
        (self.rules.has(Rule::NewestLog) && theirs < own).then_some(Why::NewerLog { own, theirs })
    }

    pub(super) fn on_request_vote_reply(
        &self,
        replica: &mut Replica,
        from: u8,
        term: u16,
        is_yes: bool,
        out: &mut Outbox<Self>,
    ) {
        self.meet(replica, term, out);
        if let Role::Candidate { votes } = &mut replica.role
            && term == replica.term
            && is_yes
        {
            *votes |= 1 << from;
            self.count(replica, out);
        }
    }

    /// Handles PreVote, which changes neither the term nor the vote.
    pub(super) fn on_pre_vote(&self, replica: &mut Replica, from: u8, term: u16, last: Spot, out: &mut Outbox<Self>) {
        let is_recent = |heard: Tick| out.clock.0.saturating_sub(heard.0) < self.timeout.0.0;
        let why = match replica.leads() || replica.heard_at.is_some_and(is_recent) {
            true => Some(Why::HearsLeader),
            false => self.why_not(replica, from, term, last),
        };
        if let Some(why) = why {
            out.note(Note::Refuses { candidate: from, why });
        }
        out.send(from, Message::Sure { term: replica.term, is_yes: why.is_none() });
    }

    pub(super) fn on_pre_vote_reply(
        &self,
        replica: &mut Replica,
        from: u8,
        term: u16,
        is_yes: bool,
        out: &mut Outbox<Self>,
    ) {
        self.meet(replica, term, out);
        if let Role::Wondering { sure } = &mut replica.role
            && is_yes
        {
            *sure |= 1 << from;
            self.count(replica, out);
        }
    }
}
