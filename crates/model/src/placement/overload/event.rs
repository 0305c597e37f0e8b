//! What happened in a run, as sentences.

use std::fmt;

use super::{Decider, Order, Trouble};
use crate::placement::ring::letters;

/// Something that happened.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Event {
    pub at_s: u32,
    pub what: EventKind,
}

/// What kind of event it is, and which node it concerns.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum EventKind {
    Trouble(Trouble),
    /// More requests came for a while; that is over.
    TroubleOver,
    /// A node did not answer in time.
    Suspected {
        node: u8,
        is_down: bool,
        decider: Decider,
    },
    /// It answers in time again.
    Trusted {
        node: u8,
    },
    /// Copies of a node's shards answer in its place; for some there was none.
    TookOver {
        node: u8,
        n_shards: u8,
        n_stranded: u8,
    },
    /// No copy is missing any more, and the owners are even.
    Settled,
    /// The human looks.
    Looks,
    /// The human finds a node to be slow.
    Orders {
        node: u8,
        order: Order,
    },
    /// The human finds a node to be down.
    FindsDown {
        node: u8,
    },
    /// The human finds that all nodes answer in time.
    FindsNothing,
}

impl fmt::Display for Event {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{}:{:02} {}", self.at_s / 60, self.at_s % 60, self.what)
    }
}

impl fmt::Display for EventKind {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match *self {
            EventKind::Trouble(Trouble::Hot) => write!(f, "the keys of server A become popular"),
            EventKind::Trouble(Trouble::Surge) => write!(f, "all keys become popular"),
            EventKind::Trouble(Trouble::Crash) => write!(f, "server A crashes"),
            EventKind::TroubleOver => write!(f, "the extra requests end"),
            EventKind::Suspected { node, is_down, decider } => {
                let truth = if is_down { "dead" } else { "slow, not dead" };
                let effect = match decider {
                    Decider::Cluster => "the cluster declares it dead",
                    Decider::Human => "an alarm is raised",
                };
                write!(f, "server {} does not answer in time (it is {truth}): {effect}", letters(node.into()))
            }
            EventKind::Trusted { node } => write!(f, "server {} answers in time again", letters(node.into())),
            EventKind::TookOver { node, n_shards, n_stranded } => {
                let s = if n_shards == 1 { "" } else { "s" };
                write!(f, "other servers take over {n_shards} shard{s} of server {}", letters(node.into()))?;
                match n_stranded {
                    0 => Ok(()),
                    n => write!(f, "; without a copy elsewhere: {n}"),
                }
            }
            EventKind::Settled => write!(f, "every shard has its copy again, and the shards are spread evenly"),
            EventKind::Looks => write!(f, "the human looks"),
            EventKind::Orders { node, order } => {
                let action = match order {
                    Order::Wait => "leaves it alone",
                    Order::Shed => "makes it refuse extra requests",
                    Order::AddNode => "adds a server",
                };
                write!(f, "server {} is only slow: the human {action}", letters(node.into()))
            }
            EventKind::FindsDown { node } => {
                write!(f, "server {} is dead: the human gives its shards to the others", letters(node.into()))
            }
            EventKind::FindsNothing => write!(f, "all servers answer in time: there is nothing to do"),
        }
    }
}
