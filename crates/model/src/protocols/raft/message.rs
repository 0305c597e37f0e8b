//! What servers send each other and what they note: the words of the trace.

use std::fmt;
use std::rc::Rc;

use super::{Entry, Spot};
use crate::protocol::Request;

/// What servers send each other. Each says its name in the paper: programs match on these variants, and a variant
/// cannot have a second name.
#[derive(Clone, Debug)]
pub enum Message {
    /// What a client asked somebody who does not lead.
    Forward(Rc<Request>),
    /// PreVote: would you vote for me in that term? My log ends there.
    #[doc(alias = "PreVote")]
    Would { term: u16, last: Spot },
    /// The reply to PreVote, in that term.
    Sure { term: u16, is_yes: bool },
    /// RequestVote: vote for me in this term. My log ends there.
    #[doc(alias = "RequestVote")]
    Ask { term: u16, last: Spot },
    /// The reply to RequestVote, in that term.
    Vote { term: u16, is_yes: bool },
    /// AppendEntries: entries that come behind that spot of the leader's log, and how many are committed. Without
    /// entries it only says that the leader is there.
    #[doc(alias = "AppendEntries")]
    Append { term: u16, before: Spot, entries: Rc<[Entry]>, committed: u32 },
    /// The reply to AppendEntries: all up to this index is as the leader has it, or may be if it was refused.
    Appended { term: u16, upto: u32, reply: Reply },
}

/// What a follower says to the leader's entries.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Reply {
    Stored,
    /// There were none.
    Heard,
    /// They are of an old term, or do not fit behind its log.
    Refused,
}

/// What a server decided.
#[derive(Clone, Debug)]
pub enum Note {
    /// It asks if it could win.
    Wonders {
        term: u16,
    },
    Stands {
        term: u16,
    },
    Votes {
        candidate: u8,
        term: u16,
    },
    Refuses {
        candidate: u8,
        why: Why,
    },
    Takes {
        entry: Entry,
        index: u32,
    },
    /// So many servers hold the entry with that index and all before it.
    Commits {
        entry: Entry,
        index: u32,
        n_holders: u32,
    },
    /// The leader has another entry at that index.
    Discards {
        entry: Entry,
        index: u32,
        leader: u8,
    },
}

/// Why a server does not vote for another one.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Why {
    /// The candidate is in an older term.
    OldTerm {
        term: u16,
    },
    HasVoted {
        candidate: u8,
    },
    NewerLog {
        own: Spot,
        theirs: Spot,
    },
    /// Asked before the election (pre-vote): it still hears a leader.
    HearsLeader,
}

impl Entry {
    /// `x=3`, `read x`, or `x unchanged`.
    pub fn text(&self) -> String {
        match &self.value {
            Some(value) => format!("{}={value}", self.key),
            None if self.is_read => format!("read {}", self.key),
            None => format!("{} unchanged", self.key),
        }
    }
}

impl fmt::Display for Spot {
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
            Message::Forward(request) => write!(f, "Forward {}", request.action.about(request.key)),
            Message::Would { term, .. } => write!(f, "PreVote for term {term}"),
            Message::Sure { is_yes, .. } => write!(f, "PreVoted {}", answer(*is_yes)),
            Message::Ask { term, .. } => write!(f, "RequestVote for term {term}"),
            Message::Vote { is_yes, .. } => write!(f, "Vote {}", answer(*is_yes)),
            Message::Append { entries, .. } => match &**entries {
                [] => f.write_str("Heartbeat"),
                [entry] => write!(f, "AppendEntries {}", entry.text()),
                [entry, more @ ..] => write!(f, "AppendEntries {} and {} more", entry.text(), more.len()),
            },
            Message::Appended { upto, reply, .. } => match reply {
                Reply::Stored => write!(f, "Appended {upto}"),
                Reply::Heard => f.write_str("Heard"),
                Reply::Refused => f.write_str("Refused"),
            },
        }
    }
}

impl fmt::Display for Note {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Note::Wonders { term } => write!(f, "hears no leader, and asks who would vote for it in term {term}"),
            Note::Stands { term } => write!(f, "hears no leader, and stands for election in term {term}"),
            Note::Votes { candidate, term } => write!(f, "votes for r{candidate} in term {term}"),
            Note::Refuses { candidate, why } => write!(f, "does not vote for r{candidate}: {why}"),
            Note::Takes { entry, index } => write!(f, "writes {} as entry {index}, term {}", entry.text(), entry.term),
            Note::Commits { entry, index, n_holders } => {
                write!(f, "commits {}, entry {index}: held by {n_holders}", entry.text())
            }
            Note::Discards { entry, index, leader } => {
                write!(f, "discards {}, entry {index}: r{leader} has another one there", entry.text())
            }
        }
    }
}

impl fmt::Display for Why {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Why::OldTerm { term } => write!(f, "term {term} has begun"),
            Why::HasVoted { candidate } => write!(f, "it has voted for r{candidate}"),
            Why::NewerLog { own, theirs } => write!(f, "its own log ends with {own}, the other with {theirs}"),
            Why::HearsLeader => f.write_str("it still hears a leader"),
        }
    }
}
