//! Event log of an overload run, with the sentences shown to the user.

use std::fmt;

use super::{Incident, OperatorAction, RebalancingMode};
use crate::partitioning::placement::ring::node_label;

/// A timestamped event.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Event {
    pub at_s: u32,
    pub kind: EventKind,
}

/// The kind of an event, with the node that it concerns.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum EventKind {
    Incident(Incident),
    /// The extra load has ended.
    IncidentOver,
    /// The failure detector suspects a node.
    Suspected {
        node: u8,
        is_down: bool,
        mode: RebalancingMode,
    },
    /// A suspected node responds in time again.
    Trusted {
        node: u8,
    },
    /// Failover: `n_shards` moved to their copies, and `n_stranded` had no copy.
    Failover {
        node: u8,
        n_shards: u8,
        n_stranded: u8,
    },
    /// All copies are restored and shard counts are balanced.
    Settled,
    /// The operator responds to the alert.
    OperatorResponds,
    /// The operator finds that a node is slow, and takes an action.
    Orders {
        node: u8,
        order: OperatorAction,
    },
    /// The operator finds that a node is down.
    FindsDown {
        node: u8,
    },
    /// The operator finds that all nodes respond in time.
    FindsNothing,
}

impl fmt::Display for Event {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{}:{:02} {}", self.at_s / 60, self.at_s % 60, self.kind)
    }
}

impl fmt::Display for EventKind {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match *self {
            EventKind::Incident(Incident::Hot) => write!(f, "the keys of server A become popular"),
            EventKind::Incident(Incident::Surge) => write!(f, "all keys become popular"),
            EventKind::Incident(Incident::Crash) => write!(f, "server A crashes"),
            EventKind::IncidentOver => write!(f, "the extra requests end"),
            EventKind::Suspected { node, is_down, mode } => {
                let truth = if is_down { "dead" } else { "slow, not dead" };
                let effect = match mode {
                    RebalancingMode::Cluster => "the cluster declares it dead",
                    RebalancingMode::Human => "an alarm is raised",
                };
                write!(f, "server {} does not answer in time (it is {truth}): {effect}", node_label(node.into()))
            }
            EventKind::Trusted { node } => write!(f, "server {} answers in time again", node_label(node.into())),
            EventKind::Failover { node, n_shards, n_stranded } => {
                let s = if n_shards == 1 { "" } else { "s" };
                write!(f, "other servers take over {n_shards} shard{s} of server {}", node_label(node.into()))?;
                match n_stranded {
                    0 => Ok(()),
                    n => write!(f, "; without a copy elsewhere: {n}"),
                }
            }
            EventKind::Settled => write!(f, "every shard has its copy again, and the shards are spread evenly"),
            EventKind::OperatorResponds => write!(f, "the human looks"),
            EventKind::Orders { node, order: operator_action } => {
                let action = match operator_action {
                    OperatorAction::Wait => "leaves it alone",
                    OperatorAction::Shed => "makes it refuse extra requests",
                    OperatorAction::AddNode => "adds a server",
                };
                write!(f, "server {} is only slow: the human {action}", node_label(node.into()))
            }
            EventKind::FindsDown { node } => {
                write!(f, "server {} is dead: the human gives its shards to the others", node_label(node.into()))
            }
            EventKind::FindsNothing => write!(f, "all servers answer in time: there is nothing to do"),
        }
    }
}
