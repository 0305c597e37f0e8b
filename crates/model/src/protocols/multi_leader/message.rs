//! Messages and log notes of multi-leader replication.

use std::fmt;
use std::rc::Rc;

use super::{Conflicts, Entry, Version};
use crate::protocols::versions::{Values, Versions};
use crate::sim::history::Value;
use crate::sim::protocol::Request;
use crate::units::ids::ShortStr;

/// A message between replicas.
#[derive(Clone, Debug)]
pub enum Message {
    /// A client's write, forwarded from a follower to its leader.
    Forward(Rc<Request>),
    /// The update with this sequence number on the channel.
    Update { number: u32, way: HopKind, entry: Rc<Entry> },
    /// Cumulative acknowledgement of the channel's updates up to `upto`.
    Updated { upto: u32, way: HopKind },
}

/// The kind of hop that an update is making.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum HopKind {
    /// From a leader to its follower.
    Follower,
    /// From the leader that accepted the write to another leader.
    Leader,
    /// Forwarded by an intermediate leader.
    Forwarded,
}

/// A replica's decision, for the event log.
#[derive(Clone, Debug)]
pub enum Note {
    /// The leader accepted a local write, with this version metadata.
    Accepts {
        key: ShortStr,
        version: Version,
        conflicts: Conflicts,
    },
    /// An out-of-order update was buffered.
    Waits {
        key: ShortStr,
        value: Value,
        from: u8,
    },
    /// An incoming version was compared with a stored one.
    Compares {
        key: ShortStr,
        new: Version,
        held: Version,
    },
    /// Last-write-wins dropped a write in favour of a concurrent one with a later timestamp.
    Drops {
        key: ShortStr,
        kept: Version,
        dropped: Version,
    },
    Merges {
        key: ShortStr,
        value: Value,
    },
    KeepsSiblings {
        key: ShortStr,
        values: Versions,
    },
}

impl fmt::Display for Message {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Message::Forward(request) => write!(f, "Forward {}", request.action.describe(request.key)),
            Message::Update { way, entry, .. } => {
                let Entry { key, version: Version { value, dot, .. } } = &**entry;
                match way {
                    HopKind::Follower => write!(f, "Append {key}={value}"),
                    HopKind::Leader => write!(f, "Update {key}={value}"),
                    HopKind::Forwarded => write!(f, "Update {key}={value} of r{}", dot.replica),
                }
            }
            Message::Updated { upto, way: HopKind::Follower } => write!(f, "Appended {upto}"),
            Message::Updated { upto, .. } => write!(f, "Updated {upto}"),
        }
    }
}

impl fmt::Display for Note {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Note::Accepts { key, version, conflicts } => {
                let verb = if *conflicts == Conflicts::LastWriteWins { "stamped" } else { "as" };
                write!(f, "takes {key}={} {verb} {}", version.value, version.metadata(*conflicts))
            }
            Note::Waits { key, value, from } => {
                write!(f, "keeps {key}={value} until it has what r{from} sent before")
            }
            Note::Compares { key, new, held } => {
                let mine = held.vector();
                let theirs = new.vector();
                let order = theirs.compare(&mine);
                write!(f, "compares {key}={} {theirs} with {key}={} {mine}: {order}", new.value, held.value)
            }
            Note::Drops { key, kept, dropped } => {
                write!(f, "drops {key}={}: {key}={} is stamped later", dropped.value, kept.value)
            }
            Note::Merges { key, value } => write!(f, "merges {key} to {value}"),
            Note::KeepsSiblings { key, values } => write!(f, "holds siblings of {key}: {}", Values(values)),
        }
    }
}
