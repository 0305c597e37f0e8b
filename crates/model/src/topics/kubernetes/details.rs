//! The timers and decisions behind each snapshot of a run.

use super::{Action, KubernetesOutcome, Snapshot};

/// Result of [`run_script`](super::run_script).
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct DetailedOutcome {
    pub outcome: KubernetesOutcome,
    /// One entry for each snapshot of the outcome.
    pub details: Vec<Details>,
    /// The script's actions that were due within the run, in order.
    pub actions: Vec<ActionRecord>,
    /// Time of the incident or of the first action with an effect, whichever is earlier; `None` if there is neither.
    pub disturbed_s: Option<u32>,
}

impl DetailedOutcome {
    /// Like [`KubernetesOutcome::errors_end_after_s`], but counts from `disturbed_s`.
    pub fn errors_end_after_s(&self) -> Option<u32> {
        self.outcome.stable_after_s(self.disturbed_s.unwrap_or_default(), |snapshot| snapshot.failed == 0)
    }

    /// Like [`KubernetesOutcome::converged_after_s`], but counts from `disturbed_s`.
    pub fn converged_after_s(&self) -> Option<u32> {
        self.outcome.stable_after_s(self.disturbed_s.unwrap_or_default(), Snapshot::is_converged)
    }
}

/// An action of the script, as it turned out.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct ActionRecord {
    pub at_s: u32,
    pub action: Action,
    /// False if its pod or node does not exist, or if there was nothing to change.
    pub has_effect: bool,
}

/// What a [`Snapshot`] leaves out. A snapshot is taken before the controllers act, and this records what they then do.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct Details {
    pub nodes: Vec<NodeStatus>,
    /// One entry for each pod of the snapshot.
    pub pods: Vec<PodStatus>,
    /// Mean CPU use of the working pods, in percent of their request.
    pub cpu_percent: u16,
    /// Whether a rolling update is under way.
    pub is_updating: bool,
    pub is_database_slow: bool,
    /// The node of each pod that the Deployment controller creates in this second.
    pub created_on: Vec<u8>,
    /// The ids of the pods that it deletes in this second.
    pub deleted: Vec<u16>,
}

/// State of a node in one second. All times are in seconds.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct NodeStatus {
    /// Time since it failed; `None` while it runs.
    pub silent_s: Option<u32>,
    /// Whether Kubernetes considers it ready.
    pub is_ready: bool,
    /// Time until a failed node is marked not ready.
    pub detection_in_s: Option<u32>,
    /// Time until a not-ready node's pods are evicted; `None` afterwards, and while too many nodes are not ready for
    /// the toleration to begin.
    pub eviction_in_s: Option<u32>,
}

/// Timers and counters of a pod in one second.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct PodStatus {
    /// Seconds until it has started; `None` if it is not starting, or will never finish.
    pub started_in_s: Option<u16>,
    /// Full length of the backoff that it is in, in seconds.
    pub backoff_s: Option<u16>,
    /// Restarts after a crash or a failed liveness probe, since its node was switched on.
    pub n_restarts: u16,
    /// Consecutive liveness probe failures.
    pub n_failed_probes: u8,
}
