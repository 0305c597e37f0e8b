//! Event log of a Kubernetes run, with the sentences shown to the user.

use std::fmt;

use super::{DEADLINE_S, Incident, Version};
use crate::partitioning::placement::ring::node_label;

/// A timestamped event.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Event {
    pub at_s: u32,
    pub kind: EventKind,
}

/// The kind of an event; `n` is the number of pods affected.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum EventKind {
    Incident {
        incident: Incident,
        version: Version,
        node: u8,
        times: u8,
    },
    /// The database has recovered.
    DatabaseRecovered,
    /// A node is marked not ready.
    NotReady {
        node: u8,
    },
    /// The pods of a not-ready node are evicted.
    Evicted {
        node: u8,
        n: u8,
    },
    /// The autoscaler scales up. `utilisation_percent` is the CPU utilisation, in percent of the request.
    Scaled {
        from: u8,
        to: u8,
        utilisation_percent: u16,
    },
    /// Pods are created.
    Created {
        n: u8,
    },
    /// Pods have finished starting.
    Started {
        n: u8,
    },
    /// The rolling update deletes pods with the old version.
    Replaced {
        n: u8,
    },
    /// The rolling update is complete.
    Updated,
    /// The rolling update has exceeded its progress deadline.
    Stuck {
        n: u8,
    },
    /// Containers are killed because their liveness probes failed.
    Killed {
        n: u8,
    },
    /// Containers crash.
    Crashed {
        n: u8,
    },
    /// Containers will be restarted after a backoff of `pause_s` seconds, which may be 0.
    Backoff {
        n: u8,
        pause_s: u16,
    },
}

/// Formats a pod count, such as "3 new pods".
fn pods(n: u8, kind: &str) -> String {
    let s = if n == 1 { "" } else { "s" };
    format!("{n} {kind}pod{s}")
}

impl fmt::Display for EventKind {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match *self {
            EventKind::Incident { incident, version, node, times } => match (incident, version) {
                (Incident::NodeFailure, _) => write!(f, "node {} falls silent", node_label(node.into())),
                (Incident::Load, _) => write!(f, "{times} times as many requests come"),
                (Incident::Update, Version::Good) => write!(f, "a new version is rolled out"),
                (Incident::Update, Version::Slow) => {
                    write!(f, "a new version is rolled out, which needs twice the work")
                }
                (Incident::Update, Version::Broken) => write!(f, "a new version is rolled out, which never gets ready"),
                (Incident::Database, _) => write!(f, "the database is slow"),
                (Incident::Bug, _) => write!(f, "a bug crashes every pod"),
            },
            EventKind::DatabaseRecovered => write!(f, "the database is quick again"),
            EventKind::NotReady { node } => {
                write!(f, "node {} is “not ready”, and gets no more requests", node_label(node.into()))
            }
            EventKind::Evicted { node, n } => {
                write!(f, "{} on node {} can be replaced now", pods(n, ""), node_label(node.into()))
            }
            EventKind::Scaled { from, to, utilisation_percent } => {
                write!(
                    f,
                    "the autoscaler wants {to} pods instead of {from}, because they are {utilisation_percent} % busy"
                )
            }
            EventKind::Created { n } => write!(f, "Kubernetes makes {}", pods(n, "new ")),
            EventKind::Started { n } => write!(f, "{} can answer", pods(n, "more ")),
            EventKind::Replaced { n } => write!(f, "Kubernetes deletes {}", pods(n, "old ")),
            EventKind::Updated => write!(f, "every pod has the new version"),
            EventKind::Stuck { n } => {
                let minutes = DEADLINE_S / 60;
                write!(
                    f,
                    "the update has waited {minutes} minutes for {}: Kubernetes reports it, and goes on waiting",
                    pods(n, "new ")
                )
            }
            EventKind::Killed { n } => write!(f, "the liveness probe of {} has failed too often", pods(n, "")),
            EventKind::Crashed { n } => write!(f, "{} crashed", pods(n, "")),
            EventKind::Backoff { n, pause_s: 0 } => write!(f, "Kubernetes restarts {} at once", pods(n, "")),
            EventKind::Backoff { n, pause_s } => {
                write!(f, "Kubernetes waits {pause_s} s before it restarts {}", pods(n, ""))
            }
        }
    }
}

impl fmt::Display for Event {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{} s: {}", self.at_s, self.kind)
    }
}
