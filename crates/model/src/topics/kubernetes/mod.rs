//! Simulation of Kubernetes self-healing, second by second, and of the failed requests that users see meanwhile.
//!
//! There is no randomness, and all numbers are integers. Nearly all of an outage is spent waiting for a controller, so
//! a run's events show what is waiting for what; [`closed_form`] gives the same times without a run. Where the phase of
//! two timers matters, as with lease renewals and the node monitor, it is a setting whose default is the worst case.
//!
//! Every pod requests one CPU, which does [`PROCESSOR`] units of work a second. The rules are those of Kubernetes 1.32
//! with its defaults, except where stated:
//!
//! 1. Requests are spread evenly over the pods that Kubernetes considers *ready*. Requests beyond a pod's capacity
//!    fail, as do those sent to a pod that is unreachable or still starting.
//! 2. A node renews its lease every [`LEASE_S`] seconds, and the node controller checks every [`NODE_MONITOR_S`]
//!    seconds. A node that has been silent for longer than `grace_s` is *not ready*, and its pods get no more requests.
//!    They are evicted `toleration_s` later, and only then does their Deployment create replacements on other nodes.
//!    While at least three nodes and 55 % of all are not ready, no further toleration begins, as in any cluster of up to
//!    50 nodes. While no node is ready, the running tolerations are cancelled too, and later begin afresh.
//! 3. A rolling update stays within `surge_percent` above and `unavailable_percent` below the desired replica count. It
//!    waits for new pods to become ready, and never rolls back.
//! 4. A container that exits is restarted at once, then with a backoff of 10, 20, 40 … 300 s (CrashLoopBackOff). The
//!    backoff resets after ten minutes without an exit.
//! 5. Every [`SCALE_S`] seconds the horizontal pod autoscaler compares CPU utilisation with its target. A pod counts as
//!    idle until it has been ready for that long. One step at most doubles the pods or adds four, whichever is more.
//!    That is the default policy of an autoscaler with a `behavior` field. Without the field, a step may double the
//!    pods or reach four in total, which is slower from three pods or fewer.
//! 6. The liveness probe's `initialDelaySeconds` covers the start-up, so it never kills a starting container. The
//!    default is no delay.
//! 7. A [`Script`] may delete pods, switch nodes off and on, and change the replica count. A node that returns is ready
//!    at once, and running pods never move to it. A surplus is deleted from the pods that are not ready, then from the
//!    fullest nodes, then from the newest.
//!
//! Sources: the defaults in `nodelifecycle/config/v1alpha1`, `defaulttolerationseconds/admission.go`, `apps/v1`,
//! `core/v1`, `podautoscaler/config` and `autoscaling/v2`, the backoff in `kubelet.go`, the zone states in
//! `node_lifecycle_controller.go`, and the order of deletion in `controller_utils.go`.
//!
//! Not modelled: full nodes, scheduler preferences, autoscaling down, graceful termination, startup probes, the
//! eviction rate of one node in 10 s, and client retries (see [`crate::topics::retry_storm`]).

pub mod closed_form;
mod details;
mod event;
mod run;
mod script;

pub use details::{ActionRecord, DetailedOutcome, Details, NodeStatus, PodStatus};
pub use event::{Event, EventKind};
pub use run::{run, run_script};
pub use script::{Action, Script, TimedAction};

use crate::units::prng::{Fnv1a, base32_id};

/// Units of work that one CPU does per second (millicores).
pub const PROCESSOR: u32 = 1_000;
/// Start of the incident, in seconds.
pub const INCIDENT_S: u32 = 60;
/// Interval between a node's lease renewals, in seconds.
pub const LEASE_S: u32 = 10;
/// Interval between the node controller's checks, in seconds.
pub const NODE_MONITOR_S: u32 = 5;
/// The autoscaler's sync period in seconds, which is also how long a pod must be ready before it counts.
pub const SCALE_S: u32 = 15;
/// The autoscaler's maximum replica count.
pub const PODS_MAX: u32 = 100;
/// Progress deadline: seconds without progress after which a rolling update is reported as stuck.
pub(crate) const DEADLINE_S: u32 = 600;

/// The fault or change that occurs a minute into the run.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Incident {
    /// The last node becomes permanently unreachable.
    NodeFailure,
    /// The request rate grows by a factor of `load_times`.
    Load,
    /// A new version is rolled out.
    Update,
    /// The database is slow for `slow_s`: responses are delayed, and a probe that queries it fails.
    Database,
    /// Every pod crashes, and crashes again whenever it finishes starting.
    Bug,
}

/// Behaviour of the version that is rolled out.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Version {
    Good,
    /// Each request needs twice as much work.
    Slow,
    /// It never becomes ready.
    Broken,
}

/// All inputs of a run.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Settings {
    /// 1 to 10.
    pub n_nodes: u8,
    /// Desired replica count; 1 to 50.
    pub n_pods: u8,
    /// CPU utilisation of each pod before the incident, in thousandths of its request; up to 1,000.
    pub busy_permille: u16,
    /// CPU limit of a pod, as a multiple of its request of one CPU; 1 to 10.
    pub limit: u8,
    /// Container start-up time, in seconds; 1 to 300.
    pub start_s: u16,
    /// The incident to simulate.
    pub incident: Incident,
    /// Load factor of [`Incident::Load`]; 2 to 10.
    pub load_times: u8,
    pub version: Version,
    /// Duration of [`Incident::Database`], in seconds.
    pub slow_s: u16,
    /// Node monitor grace period, in seconds; at least 20.
    pub grace_s: u16,
    /// Time for which pods tolerate a not-ready node before they are evicted, in seconds.
    pub toleration_s: u16,
    /// Timer phase: how many seconds earlier than the worst case the node failure is detected. It depends on the node's
    /// last lease renewal and the controller's next check; at most [`LEASE_S`] + [`NODE_MONITOR_S`].
    pub phase_s: u8,
    /// Whether a readiness probe keeps requests away from a pod until it has started.
    pub has_readiness: bool,
    /// Whether the liveness probe queries the database.
    pub asks_database: bool,
    /// Period of the liveness probe, in seconds.
    pub probe_s: u8,
    /// Failure threshold: consecutive liveness failures after which the container is restarted.
    pub n_failures: u8,
    /// `maxSurge` of a rolling update, in percent of the desired replica count.
    pub surge_percent: u8,
    /// `maxUnavailable` of a rolling update, in percent of the desired replica count.
    pub unavailable_percent: u8,
    /// The autoscaler's target CPU utilisation, in percent of the request; `None` disables autoscaling.
    pub target_percent: Option<u8>,
    /// Length of the run, in seconds; up to an hour.
    pub end_s: u16,
}

impl Settings {
    /// Ten pods on three nodes, one of which becomes unreachable.
    pub const DEFAULT: Settings = Settings {
        n_nodes: 3,
        n_pods: 10,
        busy_permille: 600,
        limit: 1,
        start_s: 30,
        incident: Incident::NodeFailure,
        load_times: 10,
        version: Version::Good,
        slow_s: 300,
        grace_s: 50,
        toleration_s: 300,
        phase_s: 0,
        has_readiness: true,
        asks_database: false,
        probe_s: 10,
        n_failures: 3,
        surge_percent: 25,
        unavailable_percent: 25,
        target_percent: None,
        end_s: 900,
    };

    /// Returns the offered load in the given second, in units of work.
    pub fn offered_load(&self, second: u32) -> u32 {
        let is_more = self.incident == Incident::Load && second >= INCIDENT_S;
        let times = if is_more { self.load_times.into() } else { 1 };
        u32::from(self.n_pods) * u32::from(self.busy_permille) * times
    }
}

/// State of a pod.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum PodPhase {
    /// The container is running but cannot serve yet.
    Starting,
    Working,
    /// The container crashed or was killed, and is waiting to be restarted.
    CrashLoopBackOff,
    /// The pod's node is unreachable.
    Unreachable,
}

/// State of a pod in one second.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct PodSnapshot {
    /// Unique within a run.
    pub id: u16,
    pub node: u8,
    pub phase: PodPhase,
    /// Whether the pod is ready, and so receives requests.
    pub is_ready: bool,
    /// Whether the pod runs the new version.
    pub is_new: bool,
    /// Offered load, in percent of the pod's capacity.
    pub load_percent: u16,
}

/// State of the cluster in one second.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Snapshot {
    /// Offered load, in units of work.
    pub offered_load: u32,
    /// Work of the requests that failed.
    pub failed: u32,
    /// Desired replica count.
    pub n_wanted: u8,
    /// Pods in order of creation.
    pub pods: Vec<PodSnapshot>,
}

impl Snapshot {
    /// Returns the number of pods that can serve requests.
    pub fn n_working(&self) -> usize {
        self.pods.iter().filter(|pod| pod.phase == PodPhase::Working).count()
    }

    /// Returns the error rate in thousandths.
    pub fn failed_permille(&self) -> u32 {
        self.failed * 1_000 / self.offered_load.max(1)
    }

    /// Returns whether exactly the desired pods are working, all on one version.
    fn is_converged(&self) -> bool {
        let n_new = self.pods.iter().filter(|pod| pod.is_new).count();
        let is_one_version = n_new == 0 || n_new == self.pods.len();
        is_one_version && self.n_working() == self.pods.len() && self.pods.len() == self.n_wanted.into()
    }
}

/// Result of a run.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct KubernetesOutcome {
    /// One snapshot per second.
    pub snapshots: Vec<Snapshot>,
    pub events: Vec<Event>,
}

impl KubernetesOutcome {
    /// Returns the length of a total outage that would fail the same share of requests, in milliseconds.
    pub fn equivalent_downtime_ms(&self) -> u32 {
        let us = |snapshot: &Snapshot| u64::from(snapshot.failed) * 1_000_000 / u64::from(snapshot.offered_load.max(1));
        (self.snapshots.iter().map(us).sum::<u64>() / 1_000) as u32
    }

    /// Returns the seconds from the incident to the last failed request: 0 if none failed, `None` if they still fail at
    /// the end.
    pub fn errors_end_after_s(&self) -> Option<u32> {
        self.stable_after_s(INCIDENT_S, |snapshot| snapshot.failed == 0)
    }

    /// Returns the seconds from the incident until exactly the desired pods are working, all on one version; `None` if
    /// that never happens.
    pub fn converged_after_s(&self) -> Option<u32> {
        self.stable_after_s(INCIDENT_S, Snapshot::is_converged)
    }

    /// Returns the seconds from `origin_s` until a condition holds for the rest of the run.
    fn stable_after_s(&self, origin_s: u32, is_good: impl Fn(&Snapshot) -> bool) -> Option<u32> {
        let n_good = self.snapshots.iter().rev().take_while(|snapshot| is_good(snapshot)).count();
        let from_s = (self.snapshots.len() - n_good) as u32;
        (n_good > 0).then(|| from_s.saturating_sub(origin_s))
    }

    /// Returns the lowest number of working pods in any second.
    pub fn n_working_min(&self) -> usize {
        self.snapshots.iter().map(Snapshot::n_working).min().unwrap_or_default()
    }

    /// Returns a short hash of all snapshots.
    pub fn fingerprint(&self) -> String {
        let mut hash = Fnv1a::default();
        for snapshot in &self.snapshots {
            hash.word(u64::from(snapshot.offered_load) << 32 | u64::from(snapshot.failed));
            for pod in &snapshot.pods {
                let flags = (pod.phase as u64) << 2 | u64::from(pod.is_ready) << 1 | u64::from(pod.is_new);
                hash.word(
                    u64::from(pod.id) << 32 | u64::from(pod.load_percent) << 16 | u64::from(pod.node) << 8 | flags,
                );
            }
        }
        base32_id(hash.finalize())
    }
}

#[cfg(test)]
mod script_tests;
#[cfg(test)]
mod tests;
