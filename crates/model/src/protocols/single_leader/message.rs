//! Messages and log notes of single-leader replication.

use std::fmt;
use std::rc::Rc;

use super::log::TermEnds;
use super::{Entry, Term};
use crate::sim::history::{Command, Value};
use crate::sim::protocol::Request;
use crate::sim::scenario::ms;
use crate::units::ids::ShortStr;
use crate::units::tick::Tick;

/// A message between replicas.
#[derive(Clone, Debug)]
pub enum Message {
    /// A client request, forwarded to the leader.
    Forward {
        request: Rc<Request>,
        /// Number of times it has been forwarded.
        n_hops: u8,
    },
    /// Log entries starting at index `first`.
    Append {
        term: Term,
        first: u32,
        entries: Rc<[Entry]>,
    },
    /// Cumulative acknowledgement up to index `upto`, for the leader of `term`.
    Appended {
        term: Term,
        upto: u32,
    },
    /// A health check from a follower in `term`.
    Ping {
        term: Term,
        number: u32,
    },
    Pong {
        number: u32,
    },
    /// Election request: asks for the receiver's log position, for the term with this number.
    RequestPosition {
        number: u16,
    },
    /// The reply to `RequestPosition`: the log's last term and length.
    Position {
        number: u16,
        last: Option<Term>,
        len: u32,
    },
    /// Promotes the receiver to leader of the term with this number.
    Promote {
        number: u16,
    },
    /// Announces a leader. `shape` is the last index of each term in its log.
    NewLeader {
        term: Term,
        shape: Rc<TermEnds>,
        /// Whether it was just elected, rather than restarted.
        is_new: bool,
    },
    /// Fencing: rejects a message whose term is older than `term`.
    Stale {
        term: Term,
    },
}

/// A replica's decision, for the event log.
#[derive(Clone, Debug)]
pub enum Note {
    Writes {
        entry: Entry,
        index: u32,
    },
    /// Enough followers have acknowledged a write.
    IsHeld {
        key: ShortStr,
        value: Option<Value>,
        n_followers: u8,
    },
    Applies {
        entry: Entry,
        index: u32,
        /// Whether an earlier entry is still unapplied.
        is_early: bool,
    },
    CatchesUp {
        n_entries: u32,
    },
    /// A read is waiting for the entry that its client has already seen.
    Waits {
        key: ShortStr,
        index: u32,
    },
    KnowsNoLeader {
        key: ShortStr,
        action: Command,
    },
    /// An entry was ignored because its index already holds a different one.
    Keeps {
        index: u32,
        held: Entry,
        refused: Entry,
        from: u8,
    },
    Suspects {
        leader: u8,
    },
    /// The replica started an election by asking all others for their log positions.
    AsksAll,
    NoMajority {
        n_answers: u8,
        n_needed: u8,
    },
    /// The replica ignored an election because it still hears from the leader.
    HearsLeader {
        /// `None` if this replica is the leader.
        leader: Option<u8>,
        from: u8,
    },
    IsChosen {
        n_entries: u32,
    },
    StartsUp {
        startup: Tick,
    },
    StepsDown {
        number: u16,
        /// The leader of that term, if known.
        leader: Option<u8>,
    },
    Follows {
        term: Term,
    },
    /// Split brain: the replica stays leader although it has heard from another leader.
    GoesOn {
        leader: u8,
    },
    Discards {
        entry: Entry,
        index: u32,
        leader: u8,
    },
}

/// Displays `x=1`, or `x unchanged` for a declined withdrawal.
struct KeyValue<'a>(ShortStr, Option<&'a Value>);

impl fmt::Display for KeyValue<'_> {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self.1 {
            Some(value) => write!(f, "{}={value}", self.0),
            None => write!(f, "{} unchanged", self.0),
        }
    }
}

/// Displays a command in the scenario notation: `write x=1`.
struct KeyCommand<'a>(ShortStr, &'a Command);

impl fmt::Display for KeyCommand<'_> {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let key = self.0;
        match self.1 {
            Command::Read => write!(f, "read {key}"),
            Command::Write(value) => write!(f, "write {key}={value}"),
            Command::Add(word) => write!(f, "add {key}={word}"),
            Command::Withdraw(amount) => write!(f, "withdraw {key}={amount}"),
            Command::Increment(amount) => write!(f, "increment {key}={amount}"),
        }
    }
}

/// Displays `1 entry` or `2 entries`.
struct EntryCount(u32);

impl fmt::Display for EntryCount {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{} {}", self.0, if self.0 == 1 { "entry" } else { "entries" })
    }
}

impl fmt::Display for Entry {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        KeyValue(self.key, self.value.as_ref()).fmt(f)
    }
}

impl fmt::Display for Message {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Message::Forward { request, .. } => write!(f, "Forward {}", KeyCommand(request.key, &request.action)),
            Message::Append { first, entries, .. } => match &entries[..] {
                [entry] => write!(f, "Append {entry}"),
                entries => write!(f, "Append {first} to {}", first + entries.len() as u32 - 1),
            },
            Message::Appended { upto, .. } => write!(f, "Appended {upto}"),
            Message::Ping { .. } => f.write_str("Ping"),
            Message::Pong { .. } => f.write_str("Pong"),
            Message::RequestPosition { .. } => f.write_str("Canvass"),
            Message::Position { len, .. } => write!(f, "Position {len}"),
            Message::Promote { .. } => f.write_str("Promote"),
            Message::NewLeader { is_new: true, .. } => f.write_str("NewLeader"),
            Message::NewLeader { is_new: false, .. } => f.write_str("StillLeader"),
            Message::Stale { .. } => f.write_str("Stale"),
        }
    }
}

impl fmt::Display for Note {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Note::Writes { entry: Entry { key, value: None, .. }, index } => {
                write!(f, "declines to take so much from {key}, and keeps that as entry {index}")
            }
            Note::Writes { entry, index } => write!(f, "writes {entry} as entry {index}"),
            Note::IsHeld { key, value, n_followers } => {
                let write = KeyValue(*key, value.as_ref());
                match n_followers {
                    1 => write!(f, "hears that 1 follower holds {write}"),
                    n => write!(f, "hears that {n} followers hold {write}"),
                }
            }
            Note::Applies { entry, is_early: false, .. } => write!(f, "applies {entry}"),
            Note::Applies { entry, index, .. } => write!(f, "applies {entry}, entry {index}, before an earlier one"),
            Note::CatchesUp { n_entries } => write!(f, "applies what waits: {}", EntryCount(*n_entries)),
            Note::Waits { key, index } => write!(f, "waits for entry {index} before it answers read {key}"),
            Note::KnowsNoLeader { key, action } => write!(f, "knows no leader for {}", KeyCommand(*key, action)),
            Note::Keeps { index, held, refused, from } => {
                write!(f, "keeps {held} as entry {index}, where r{from} has {refused}")
            }
            Note::Suspects { leader } => write!(f, "suspects r{leader}"),
            Note::AsksAll => f.write_str("asks who is furthest"),
            Note::NoMajority { n_answers, n_needed } => write!(f, "finds no majority: {n_answers} of {n_needed}"),
            Note::HearsLeader { leader: Some(leader), from } => {
                write!(f, "hears r{leader}, and has no answer for r{from}")
            }
            Note::HearsLeader { leader: None, from } => write!(f, "leads, and has no answer for r{from}"),
            Note::IsChosen { n_entries } => write!(f, "is chosen: it holds {}", EntryCount(*n_entries)),
            Note::StartsUp { startup } => write!(f, "starts up for {} ms", ms(*startup)),
            Note::StepsDown { number, leader: None } => write!(f, "steps down: term {number} is newer"),
            Note::StepsDown { number, leader: Some(leader) } => {
                write!(f, "steps down: r{leader} leads in term {number}")
            }
            Note::Follows { term } => write!(f, "follows r{}, term {}", term.leader, term.number),
            Note::GoesOn { leader } => write!(f, "goes on leading, though r{leader} leads too"),
            Note::Discards { entry, leader, .. } => write!(f, "discards {entry}, which r{leader} does not have"),
        }
    }
}
