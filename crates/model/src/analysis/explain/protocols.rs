//! What the messages of each replication protocol do for a request.

use super::{Discard, Explainable, Needs, Role, Rules, Term};
use crate::protocols::caspaxos::{self, Ballot, CasPaxos};
use crate::protocols::leaderless::{self, Leaderless};
use crate::protocols::multi_leader::{self, MultiLeader, Topology};
use crate::protocols::quorum_system::Quorum;
use crate::protocols::raft::{self, AppendResult, Raft, SafetyRule};
use crate::protocols::single_leader::{self, ProducerAcks, SingleLeader};
use crate::sim::history::{Command, Operation};
use crate::sim::trace::Trace;
use crate::units::ids::{OpId, REPLICAS_MAX};

impl Explainable for Leaderless {
    fn rules(&self, operation: &Operation) -> Rules {
        let is_write = operation.command.is_write();
        let size = if is_write { self.w } else { self.r };
        let mut rules = Rules::new(Needs::Replicas(size), self.n);
        rules.servers = (1 << self.n_replicas()) - 1;
        rules.quorum = Some(Quorum::from_count(size.into(), rules.servers));

        if let Some(quorums) = &self.quorums {
            let quorum = if is_write { &quorums.write } else { &quorums.read };
            rules.needs = if quorum.votes_of(0).is_some() { Needs::Votes(size) } else { Needs::Sets };
            rules.quorum = Some(quorum.clone());
        }
        rules
    }

    fn role(message: &leaderless::Message, operation: &Operation) -> Option<Role> {
        use leaderless::Message;
        let (task, role) = match *message {
            Message::Fetch { task, .. } => (task, Role::Request { position: 0 }),
            Message::Fetched { task, .. } => (task, Role::Reply { position: 0, owner: None }),
            // A read's write-back does not decide its value.
            _ if operation.command == Command::Read => return None,
            Message::Store { task, .. } | Message::StoreHint { task, .. } => (task, Role::Request { position: 1 }),
            Message::Stored { task, .. } => (task, Role::Reply { position: 1, owner: None }),
            Message::Kept { task, owner, .. } => (task, Role::Reply { position: 1, owner: Some(owner) }),
            _ => return None,
        };
        (task == operation.id).then_some(role)
    }

    fn carries(message: &leaderless::Message, write: OpId) -> bool {
        use leaderless::Message;
        match message {
            Message::Store { versions, .. }
            | Message::Repair { versions, .. }
            | Message::HandOff { versions, .. }
            | Message::Sync { versions, .. } => versions.iter().any(|version| version.op == write),
            _ => false,
        }
    }

    fn discards(replica: &leaderless::Replica) -> &[Discard] {
        replica.discards.as_slice()
    }

    fn server(&self, replica: u8) -> Option<u8> {
        self.first_client.is_none_or(|first| replica < first).then_some(replica)
    }
}

impl Explainable for CasPaxos {
    fn rules(&self, _: &Operation) -> Rules {
        // The protocol uses however many replicas the run has.
        Rules::new(Needs::Majority, REPLICAS_MAX)
    }

    fn role(message: &caspaxos::Message, operation: &Operation) -> Option<Role> {
        use caspaxos::Message;
        let position = |ballot: Ballot, phase: u32| 2 * ballot.round + phase;
        let (key, role) = match *message {
            Message::Prepare { key, ballot } => (key, Role::Prepare { position: position(ballot, 0) }),
            Message::Promise { key, ballot, .. } => (key, Role::Reply { position: position(ballot, 0), owner: None }),
            Message::Accept { key, ballot, .. } => (key, Role::Request { position: position(ballot, 1) }),
            Message::Accepted { key, ballot } => (key, Role::Reply { position: position(ballot, 1), owner: None }),
            Message::Nack { key, .. } => (key, Role::Reject),
        };
        (key == operation.key).then_some(role)
    }

    fn carries(message: &caspaxos::Message, write: OpId) -> bool {
        let caspaxos::Message::Accept { register, .. } = message else { return false };
        register.seen.as_ref().is_some_and(|seen| seen.write == write)
    }
}

impl Explainable for SingleLeader {
    const ELECTS: bool = true;

    fn rules(&self, operation: &Operation) -> Rules {
        let needs = match self.in_sync {
            _ if !operation.command.is_write() => Needs::OwnCopy,
            Some(rules) if rules.acks == ProducerAcks::All => Needs::InSync(rules.min_replicas),
            None if self.acks > 0 => Needs::Followers(self.acks),
            _ => Needs::OwnCopy,
        };
        let mut rules = Rules::new(needs, self.n);
        rules.has_fencing = self.failover.is_none_or(|failover| failover.fencing);
        rules
    }

    fn role(message: &single_leader::Message, operation: &Operation) -> Option<Role> {
        use single_leader::Message;
        match message {
            Message::Forward { request, .. } => (request.op == operation.id).then_some(Role::Forward),
            Message::Append { first, entries, .. } => {
                let nth = entries.iter().position(|entry| entry.op == operation.id)?;
                Some(Role::Request { position: first + nth as u32 })
            }
            Message::Appended { upto, .. } => Some(Role::Reply { position: *upto, owner: None }),
            _ => None,
        }
    }

    fn carries(message: &single_leader::Message, write: OpId) -> bool {
        matches!(message, single_leader::Message::Append { entries, .. } if entries.iter().any(|entry| entry.op == write))
    }

    fn leadership(replica: &single_leader::Replica) -> Option<u32> {
        // Of two leaders with the same term number, the one with the higher id prevails.
        replica.leads().map(|term| u32::from(term.number) << 8 | u32::from(term.leader))
    }

    fn logged(replica: &single_leader::Replica) -> Vec<OpId> {
        replica.entries().map(|(entry, _)| entry.op).collect()
    }
}

impl Explainable for MultiLeader {
    fn rules(&self, operation: &Operation) -> Rules {
        let origin = self.leader_of(operation.replica);
        let relayed = (0..self.n_replicas()).filter_map(|replica| Some((replica, relay(self, origin, replica)?)));
        Rules { relays: relayed.collect(), ..Rules::new(Needs::OwnCopy, self.n_replicas()) }
    }

    fn role(message: &multi_leader::Message, operation: &Operation) -> Option<Role> {
        matches!(message, multi_leader::Message::Forward(request) if request.op == operation.id)
            .then_some(Role::Forward)
    }

    fn carries(message: &multi_leader::Message, write: OpId) -> bool {
        matches!(message, multi_leader::Message::Update { entry, .. } if entry.version.op == write)
    }

    fn overwritten(trace: &Trace<Self>) -> Vec<multi_leader::Loss> {
        multi_leader::losses(trace)
    }

    fn discards(replica: &multi_leader::Replica) -> &[Discard] {
        replica.discards.as_slice()
    }
}

/// Returns the leader that passes the writes of the leader `origin` on to a replica, unless it gets them directly.
fn relay(protocol: &MultiLeader, origin: u8, replica: u8) -> Option<u8> {
    let site_size = 1 + protocol.followers;
    let sender = match protocol.topology {
        _ if !protocol.is_leader(replica) => protocol.leader_of(replica),
        Topology::Ring => (replica + protocol.n_replicas() - site_size) % protocol.n_replicas(),
        Topology::Star if replica != 0 => 0,
        _ => origin,
    };
    (sender != origin && replica != origin).then_some(sender)
}

impl Explainable for Raft {
    const ELECTS: bool = true;

    fn rules(&self, operation: &Operation) -> Rules {
        let has_rule = |rule| self.rules.has(rule);
        let is_early = operation.command.is_write() && !has_rule(SafetyRule::CommitFirst);
        let is_alone = is_early || self.quorum_size() == 1;
        let mut rules = Rules::new(if is_alone { Needs::OwnCopy } else { Needs::Majority }, self.n);
        rules.erases_logs = !has_rule(SafetyRule::PersistLog);
        rules
    }

    fn role(message: &raft::Message, operation: &Operation) -> Option<Role> {
        use raft::Message;
        match message {
            Message::Forward(request) => (request.op == operation.id).then_some(Role::Forward),
            Message::AppendEntries { before, entries, .. } => {
                let nth = entries.iter().position(|entry| entry.op == operation.id)?;
                Some(Role::Request { position: before.index + 1 + nth as u32 })
            }
            Message::AppendEntriesReply { reply: AppendResult::Refused, .. } => None,
            Message::AppendEntriesReply { upto, .. } => Some(Role::Reply { position: *upto, owner: None }),
            _ => None,
        }
    }

    fn carries(message: &raft::Message, write: OpId) -> bool {
        matches!(message, raft::Message::AppendEntries { entries, .. } if entries.iter().any(|entry| entry.op == write))
    }

    fn term(message: &raft::Message) -> Option<Term> {
        use raft::Message;
        match *message {
            Message::RequestVote { term, .. } => Some(Term { number: term, is_candidacy: true }),
            Message::PreVoteReply { term, .. }
            | Message::RequestVoteReply { term, .. }
            | Message::AppendEntries { term, .. }
            | Message::AppendEntriesReply { term, .. } => Some(Term { number: term, is_candidacy: false }),
            Message::Forward(_) | Message::PreVote { .. } => None,
        }
    }

    fn leadership(replica: &raft::Replica) -> Option<u32> {
        matches!(replica.role(), raft::Role::Leader { .. }).then(|| replica.term().into())
    }

    fn logged(replica: &raft::Replica) -> Vec<OpId> {
        replica.entries().iter().map(|entry| entry.op).collect()
    }
}
