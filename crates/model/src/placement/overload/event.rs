//! Event log of an overload run, with the sentences shown to the user.

use std::fmt;

use super::{Decider, Incident, OperatorAction};
use crate::placement::ring::node_label;

/// A timestamped event.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Event {
    pub at_s: u32,
    #[doc(alias = "kind")]
    pub what: EventKind,
}

/// The kind of an event, with the node that it concerns.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum EventKind {
    #[doc(alias = "incident")]
    Trouble(Incident),
    /// The extra load has ended.
    #[doc(alias = "incident_over")]
    TroubleOver,
    /// The failure detector suspects a node.
    Suspected { node: u8, is_down: bool, decider: Decider },
    /// A suspected node responds in time again.
    Trusted { node: u8 },
    /// Failover: `n_shards` moved to their copies, and `n_stranded` had no copy.
    #[doc(alias = "failover")]
    TookOver { node: u8, n_shards: u8, n_stranded: u8 },
    /// All copies are restored and shard counts are balanced.
    Settled,
    /// The operator responds to the alert.
    #[doc(alias = "operator_responds")]
    Looks,
    /// The operator finds that a node is slow, and takes an action.
    Orders { node: u8, order: OperatorAction },
    /// The operator finds that a node is down.
    FindsDown { node: u8 },
    /// The operator finds that all nodes respond in time.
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
            EventKind::Trouble(Incident::Hot) => write!(f, "the keys of server A become popular"),
            EventKind::Trouble(Incident::Surge) => write!(f, "all keys become popular"),
            EventKind::Trouble(Incident::Crash) => write!(f, "server A crashes"),
            EventKind::TroubleOver => write!(f, "the extra requests end"),
            EventKind::Suspected { node, is_down, decider } => {
                let truth = if is_down { "dead" } else { "slow, not dead" };
                let effect = match decider {
                    Decider::Cluster => "the cluster declares it dead",
                    Decider::Human => "an alarm is raised",
                };
                write!(f, "server {} does not answer in time (it is {truth}): {effect}", node_label(node.into()))
            }
            EventKind::Trusted { node } => write!(f, "server {} answers in time again", node_label(node.into())),
            EventKind::TookOver { node, n_shards, n_stranded } => {
                let s = if n_shards == 1 { "" } else { "s" };
                write!(f, "other servers take over {n_shards} shard{s} of server {}", node_label(node.into()))?;
                match n_stranded {
                    0 => Ok(()),
                    n => write!(f, "; without a copy elsewhere: {n}"),
                }
            }
            EventKind::Settled => write!(f, "every shard has its copy again, and the shards are spread evenly"),
            EventKind::Looks => write!(f, "the human looks"),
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
