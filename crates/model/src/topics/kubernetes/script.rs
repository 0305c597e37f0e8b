//! What an operator does to the cluster during a run, and its notation: `20s delete 5`.

use std::fmt;

use super::PODS_MAX;
use crate::partitioning::placement::ring::node_label;

/// The timed inputs of a run. The default is the incident of the [`Settings`](super::Settings) and nothing else.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct Script {
    /// Whether the incident of the settings occurs.
    pub has_incident: bool,
    /// Actions of the same second are applied in this order.
    pub actions: Vec<TimedAction>,
}

impl Default for Script {
    fn default() -> Script {
        Script { has_incident: true, actions: Vec::new() }
    }
}

/// A change to the cluster from outside. Its `Display` text is a sentence for the log.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub enum Action {
    /// Deletes the pod with this id. Texts number the pods from 1.
    DeletePod(u16),
    /// Cuts a node's power.
    PowerOff(u8),
    /// Restores a node's power. The node is ready at once, and restarts the pods that have not been evicted.
    PowerOn(u8),
    /// Sets the desired replica count, from 1 to [`PODS_MAX`]. The load stays the same.
    SetReplicas(u8),
}

/// An action and its time. Its `Display` text is the notation that [`TimedAction::parse`] reads.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct TimedAction {
    pub at_s: u32,
    pub action: Action,
}

impl TimedAction {
    pub fn new(at_s: u32, action: Action) -> TimedAction {
        TimedAction { at_s, action }
    }

    /// Parses `20s delete 5`, `20s off C`, `20s on C` or `20s replicas 4`. Returns `None` for any other text.
    pub fn parse(text: &str) -> Option<TimedAction> {
        let words: Vec<&str> = text.split_whitespace().collect();
        let [time, verb, object] = words[..] else { return None };
        let at_s = time.strip_suffix('s')?.parse().ok()?;
        let action = match verb {
            "delete" => Action::DeletePod(object.parse::<u16>().ok()?.checked_sub(1)?),
            "off" => Action::PowerOff(parse_node(object)?),
            "on" => Action::PowerOn(parse_node(object)?),
            "replicas" => Action::SetReplicas(object.parse().ok().filter(|n| is_replica_count(*n))?),
            _ => return None,
        };
        Some(TimedAction { at_s, action })
    }
}

pub(super) fn is_replica_count(n: u8) -> bool {
    (1..=PODS_MAX).contains(&n.into())
}

fn parse_node(name: &str) -> Option<u8> {
    match name.as_bytes() {
        [letter @ b'A'..=b'Z'] => Some(letter - b'A'),
        _ => None,
    }
}

impl fmt::Display for TimedAction {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{}s ", self.at_s)?;
        match self.action {
            Action::DeletePod(id) => write!(f, "delete {}", u32::from(id) + 1),
            Action::PowerOff(node) => write!(f, "off {}", node_label(node.into())),
            Action::PowerOn(node) => write!(f, "on {}", node_label(node.into())),
            Action::SetReplicas(n) => write!(f, "replicas {n}"),
        }
    }
}

impl fmt::Display for Action {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match *self {
            Action::DeletePod(id) => write!(f, "you delete pod {}", u32::from(id) + 1),
            Action::PowerOff(node) => write!(f, "you switch node {} off", node_label(node.into())),
            Action::PowerOn(node) => write!(f, "you switch node {} on", node_label(node.into())),
            Action::SetReplicas(n) => write!(f, "you set the desired number of pods to {n}"),
        }
    }
}
