//! Raft leader election: the election timer, RequestVote and PreVote.
//!
//! There is at most one leader per term, because each server votes once per term and a majority is required (§5.2). The
//! winner has every committed entry, because a majority stores each one and a server rejects a candidate whose log is
//! less up to date than its own (§5.4.1).
//!
//! With PreVote, a server first asks whether it could win, and others refuse while they still hear from a leader
//! (Ongaro's thesis, §9.6). A server that rejoins after a partition then cannot disrupt the leader.

use super::{LogPosition, Message, Note, Progress, Raft, Replica, Role, SafetyRule, Timer, VoteRejection};
use crate::sim::protocol::Outbox;
use crate::units::tick::Tick;

impl Raft {
    /// Returns the id and the full length of a server's running election timer. Each reset changes the id.
    pub fn election_timer(&self, replica: &Replica) -> Option<(u64, Tick)> {
        let id = replica.election_timer;
        (id != 0).then(|| (id, self.timeout_of(id)))
    }

    fn timeout_of(&self, timer_id: u64) -> Tick {
        let (min, max) = self.election_timeout;
        Tick(min.0 + timer_id % ((max - min).0 + 1))
    }

    /// Restarts the election timer with a random timeout. The previous timer still fires, but is ignored.
    pub(super) fn reset_election_timer(&self, replica: &mut Replica, out: &mut Outbox<Self>) {
        // One draw provides both the id and the timeout. The model checker's RNG is constant, so there only one timer
        // is pending at a time.
        let timer_id = out.draw(u64::MAX) + 1;
        if replica.election_timer != timer_id {
            replica.election_timer = timer_id;
            out.background(self.timeout_of(timer_id), Timer::ElectionTimeout(timer_id));
        }
    }

    pub(super) fn on_election_timeout(&self, replica: &mut Replica, out: &mut Outbox<Self>) {
        replica.election_timer = 0;
        if self.bystander == Some(replica.id) {
            return self.reset_election_timer(replica, out);
        }
        self.campaign(replica, out);
    }

    /// Starts an election, preceded by a PreVote round if that is enabled.
    pub(super) fn campaign(&self, replica: &mut Replica, out: &mut Outbox<Self>) {
        if !self.has_pre_vote {
            return self.become_candidate(replica, out);
        }
        let term = replica.term.saturating_add(1);
        replica.role = Role::PreCandidate { pre_votes: 1 << replica.id };
        self.reset_election_timer(replica, out);
        out.note(Note::PreVote { term });
        let last = replica.log.last();
        out.peers().for_each(|peer| out.send(peer, Message::PreVote { term, last }));
        self.tally_votes(replica, out);
    }

    fn become_candidate(&self, replica: &mut Replica, out: &mut Outbox<Self>) {
        let Some(term) = replica.term.checked_add(1) else { return };
        replica.term = term;
        replica.voted_for = Some(replica.id);
        replica.role = Role::Candidate { votes: 1 << replica.id };
        self.reset_election_timer(replica, out);
        out.note(Note::BecomesCandidate { term });
        let last = replica.log.last();
        out.peers().for_each(|peer| out.send(peer, Message::RequestVote { term, last }));
        self.tally_votes(replica, out);
    }

    /// Advances a pre-candidate or candidate once it has a quorum of votes.
    fn tally_votes(&self, replica: &mut Replica, out: &mut Outbox<Self>) {
        match replica.role {
            Role::PreCandidate { pre_votes } if pre_votes.count_ones() >= self.quorum_size() => {
                self.become_candidate(replica, out)
            }
            Role::Candidate { votes } if votes.count_ones() >= self.quorum_size() => self.become_leader(replica, out),
            _ => {}
        }
    }

    pub(super) fn become_leader(&self, replica: &mut Replica, out: &mut Outbox<Self>) {
        let progress = Progress { match_index: 0, next_index: replica.log.len() + 1, sent: 0 };
        replica.role = Role::Leader { followers: vec![progress; usize::from(self.n)] };
        replica.election_timer = 0;
        out.lead(replica.term);
        self.send_heartbeats(replica, out);
        for request in std::mem::take(&mut replica.queued) {
            self.append_request(replica, &request, out);
        }
    }

    /// Steps down to follower and clears the vote if `term` is newer.
    pub(super) fn observe_term(&self, replica: &mut Replica, term: u16, out: &mut Outbox<Self>) {
        if term <= replica.term {
            return;
        }
        replica.term = term;
        replica.voted_for = None;
        let was_leader = replica.is_leader();
        replica.role = Role::Follower { leader: None };
        if was_leader {
            out.follow();
            self.reset_election_timer(replica, out);
        }
    }

    pub(super) fn on_request_vote(
        &self,
        replica: &mut Replica,
        from: u8,
        term: u16,
        last: LogPosition,
        out: &mut Outbox<Self>,
    ) {
        if self.has_sticky_leader && term > replica.term && self.hears_leader(replica, out.clock) {
            // It neither adopts the term nor replies.
            return out.note(Note::Refuses { candidate: from, why: VoteRejection::HearsLeader });
        }
        self.observe_term(replica, term, out);
        let rejection = self.vote_rejection(replica, from, term, last);
        match rejection {
            Some(rejection) => out.note(Note::Refuses { candidate: from, why: rejection }),
            None => {
                replica.voted_for = Some(from);
                self.reset_election_timer(replica, out);
                out.note(Note::Votes { candidate: from, term });
            }
        }
        out.send(from, Message::RequestVoteReply { term: replica.term, is_yes: rejection.is_none() });
    }

    /// Returns whether the server is the leader, or has heard from one within the minimum election timeout.
    fn hears_leader(&self, replica: &Replica, now: Tick) -> bool {
        let is_recent = |heard: Tick| now.0.saturating_sub(heard.0) < self.election_timeout.0.0;
        replica.is_leader() || replica.last_leader_contact.is_some_and(is_recent)
    }

    /// Returns the reason to reject a candidate, or `None` to grant the vote.
    fn vote_rejection(
        &self,
        replica: &Replica,
        candidate: u8,
        term: u16,
        candidate_last: LogPosition,
    ) -> Option<VoteRejection> {
        let own = replica.log.last();
        if term < replica.term {
            return Some(VoteRejection::OldTerm { term: replica.term });
        }
        if let Some(candidate) = replica.voted_for.filter(|vote| *vote != candidate && term == replica.term) {
            return Some(VoteRejection::HasVoted { candidate });
        }
        (self.rules.has(SafetyRule::ElectionRestriction) && candidate_last < own)
            .then_some(VoteRejection::NewerLog { own, theirs: candidate_last })
    }

    pub(super) fn on_request_vote_reply(
        &self,
        replica: &mut Replica,
        from: u8,
        term: u16,
        is_yes: bool,
        out: &mut Outbox<Self>,
    ) {
        self.observe_term(replica, term, out);
        if let Role::Candidate { votes } = &mut replica.role
            && term == replica.term
            && is_yes
        {
            *votes |= 1 << from;
            self.tally_votes(replica, out);
        }
    }

    /// Handles PreVote, which changes neither the term nor the vote.
    pub(super) fn on_pre_vote(
        &self,
        replica: &mut Replica,
        from: u8,
        term: u16,
        last: LogPosition,
        out: &mut Outbox<Self>,
    ) {
        let rejection = if self.hears_leader(replica, out.clock) {
            Some(VoteRejection::HearsLeader)
        } else {
            self.vote_rejection(replica, from, term, last)
        };
        if let Some(rejection) = rejection {
            out.note(Note::Refuses { candidate: from, why: rejection });
        }
        out.send(from, Message::PreVoteReply { term: replica.term, is_yes: rejection.is_none() });
    }

    pub(super) fn on_pre_vote_reply(
        &self,
        replica: &mut Replica,
        from: u8,
        term: u16,
        is_yes: bool,
        out: &mut Outbox<Self>,
    ) {
        self.observe_term(replica, term, out);
        if let Role::PreCandidate { pre_votes } = &mut replica.role
            && is_yes
        {
            *pre_votes |= 1 << from;
            self.tally_votes(replica, out);
        }
    }
}
