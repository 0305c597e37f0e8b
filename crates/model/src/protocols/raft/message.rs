//! Raft's RPC messages and log notes.

use std::fmt;
use std::rc::Rc;

use super::start::NOBODY;
use super::{Entry, LogPosition};
use crate::sim::protocol::Request;

/// A message between servers. The variants have the names that the paper gives them.
#[derive(Clone, Debug)]
pub enum Message {
    /// A client request, forwarded to the leader.
    Forward(Rc<Request>),
    /// Asks whether the receiver would vote for the sender in `term`, given its last log position.
    PreVote { term: u16, last: LogPosition },
    /// PreVote reply, with the responder's term.
    PreVoteReply { term: u16, is_yes: bool },
    /// Asks for a vote in `term`, given the candidate's last log position.
    RequestVote { term: u16, last: LogPosition },
    /// RequestVote reply, with the responder's term.
    RequestVoteReply { term: u16, is_yes: bool },
    /// AppendEntries. `before` is `prevLogTerm` and `prevLogIndex`, and `committed` is `leaderCommit`. Without entries
    /// it is a heartbeat.
    AppendEntries { term: u16, before: LogPosition, entries: Rc<[Entry]>, committed: u32 },
    /// AppendEntries reply. On success, the logs match up to `upto`. On rejection, `upto` is the highest index at which
    /// they might match.
    AppendEntriesReply { term: u16, upto: u32, reply: AppendResult },
}

/// A follower's result for AppendEntries.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum AppendResult {
    Stored,
    /// Heartbeat acknowledged: there were no entries.
    Heartbeat,
    /// Rejected: the term is stale, or the consistency check failed.
    Refused,
}

/// A server's decision, for the event log.
#[derive(Clone, Debug)]
pub enum Note {
    /// The server started a PreVote round.
    PreVote {
        term: u16,
    },
    /// The server became a candidate.
    BecomesCandidate {
        term: u16,
    },
    Votes {
        candidate: u8,
        term: u16,
    },
    Refuses {
        candidate: u8,
        why: VoteRejection,
    },
    /// The leader appended an entry.
    Appends {
        entry: Entry,
        index: u32,
    },
    /// The leader committed the log up to `index`, which `n_holders` servers store.
    Commits {
        entry: Entry,
        index: u32,
        n_holders: u32,
    },
    /// A follower removed an entry that conflicts with the leader's log.
    Discards {
        entry: Entry,
        index: u32,
        leader: u8,
    },
}

/// The reason for rejecting a RequestVote or PreVote.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum VoteRejection {
    /// The candidate's term is stale.
    OldTerm {
        term: u16,
    },
    HasVoted {
        candidate: u8,
    },
    NewerLog {
        own: LogPosition,
        theirs: LogPosition,
    },
    /// PreVote only: the server still hears from a leader.
    HearsLeader,
}

impl Entry {
    /// Formats the entry as `x=3`, `read x`, `x unchanged` or `a given entry of term 2`.
    pub fn text(&self) -> String {
        match &self.value {
            Some(value) => format!("{}={value}", self.key),
            None if self.client == NOBODY => format!("a given entry of term {}", self.term),
            None if self.is_read => format!("read {}", self.key),
            None => format!("{} unchanged", self.key),
        }
    }
}

impl fmt::Display for LogPosition {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self.index {
            0 => f.write_str("nothing"),
            index => write!(f, "entry {index} of term {}", self.term),
        }
    }
}

impl fmt::Display for Message {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let answer = |is_yes: bool| if is_yes { "yes" } else { "no" };
        match self {
            Message::Forward(request) => write!(f, "Forward {}", request.action.describe(request.key)),
            Message::PreVote { term, .. } => write!(f, "PreVote for term {term}"),
            Message::PreVoteReply { is_yes, .. } => write!(f, "PreVoted {}", answer(*is_yes)),
            Message::RequestVote { term, .. } => write!(f, "RequestVote for term {term}"),
            Message::RequestVoteReply { is_yes, .. } => write!(f, "Vote {}", answer(*is_yes)),
            Message::AppendEntries { entries, .. } => match &**entries {
                [] => f.write_str("Heartbeat"),
                [entry] => write!(f, "AppendEntries {}", entry.text()),
                [entry, more @ ..] => write!(f, "AppendEntries {} and {} more", entry.text(), more.len()),
            },
            Message::AppendEntriesReply { upto, reply, .. } => match reply {
                AppendResult::Stored => write!(f, "Appended {upto}"),
                AppendResult::Heartbeat => f.write_str("Heard"),
                AppendResult::Refused => f.write_str("Refused"),
            },
        }
    }
}

impl fmt::Display for Note {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Note::PreVote { term } => write!(f, "hears no leader, and asks who would vote for it in term {term}"),
            Note::BecomesCandidate { term } => write!(f, "hears no leader, and stands for election in term {term}"),
            Note::Votes { candidate, term } => write!(f, "votes for r{candidate} in term {term}"),
            Note::Refuses { candidate, why } => write!(f, "does not vote for r{candidate}: {why}"),
            Note::Appends { entry, index } => {
                write!(f, "writes {} as entry {index}, term {}", entry.text(), entry.term)
            }
            Note::Commits { entry, index, n_holders } => {
                write!(f, "commits {}, entry {index}: held by {n_holders}", entry.text())
            }
            Note::Discards { entry, index, leader } => {
                write!(f, "discards {}, entry {index}: r{leader} has another one there", entry.text())
            }
        }
    }
}

impl fmt::Display for VoteRejection {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            VoteRejection::OldTerm { term } => write!(f, "term {term} has begun"),
            VoteRejection::HasVoted { candidate } => write!(f, "it has voted for r{candidate}"),
            VoteRejection::NewerLog { own, theirs } => {
                write!(f, "its own log ends with {own}, the other with {theirs}")
            }
            VoteRejection::HearsLeader => f.write_str("it still hears a leader"),
        }
    }
}
