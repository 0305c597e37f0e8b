//! How Kubernetes repairs a service, second by second, and what users feel meanwhile.
//!
//! Nothing here is left to chance, and all numbers are whole. Every pod asks for one processor, which does
//! [`PROCESSOR`] units of work a second. The rules are those of Kubernetes 1.32 with its defaults:
//!
//! 1. The requests are shared out evenly to all pods that are *ready*, as far as Kubernetes knows. What a pod cannot do
//!    fails, and so does what is sent to a pod that is gone or has not started yet.
//! 2. A node renews its lease every [`LEASE_S`] seconds, and a controller looks every [`LOOK_S`] seconds. A node that
//!    was silent for longer than `grace_s` is *not ready*: its pods get no more requests. They are deleted
//!    `toleration_s` later, and only then does their Deployment make new ones on other nodes.
//! 3. A rolling update keeps within `surge_percent` more and `unavailable_percent` fewer pods than wanted. It waits
//!    until new pods are ready, and never goes back.
//! 4. A container that ended starts again at once, then after pauses of 10, 20, 40 … 300 s. The pauses begin anew after
//!    ten minutes without an end.
//! 5. Every [`SCALE_S`] seconds the autoscaler compares how busy the pods are with its target. A pod counts once it has
//!    been ready for as long, and as idle until then. It adds at most as many pods as there are, or four.
//!
//! Sources: the defaults in `nodelifecycle/config/v1alpha1`, `defaulttolerationseconds/admission.go`, `apps/v1`,
//! `core/v1`, `podautoscaler/config` and `autoscaling/v2`, and the pauses in `kubelet.go`.
//!
//! Left out: nodes without room for another pod, the scheduler's taste, fewer pods after the load has fallen, pods that
//! take time to end, and clients that try again (see [`crate::requests`]).

pub mod closed_form;
mod event;
mod run;

pub use event::{Event, EventKind};
pub use run::run;

pub use crate::deprecated::in_kubernetes::*;
use crate::prng::{Fnv1a, short_name};

/// What a processor does in a second.
pub const PROCESSOR: u32 = 1_000;
/// When the trouble begins, in seconds.
pub const TROUBLE_S: u32 = 60;
/// How often a node says that it is there, and how often that is looked at.
pub const LEASE_S: u32 = 10;
pub const LOOK_S: u32 = 5;
/// How often the autoscaler looks, and how long a pod has to be ready before it counts.
pub const SCALE_S: u32 = 15;
/// The most pods that the autoscaler asks for.
pub const PODS_MAX: u32 = 100;
/// After so long without progress a rolling update is reported as stuck, in seconds.
pub const DEADLINE_S: u32 = 600;

/// What goes wrong, or changes, a minute after the start.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Trouble {
    /// The last node falls silent, and stays so.
    Silent,
    /// `load_times` as many requests come.
    Load,
    /// A new version is rolled out.
    Update,
    /// The database is slow for `slow_s`: users wait for their answers, and a probe that asks it fails.
    Database,
    /// Every pod crashes, and again at the end of each start.
    Bug,
}

/// What a new version is like.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Version {
    Good,
    /// Each request takes it twice as much work.
    Slow,
    /// It never becomes ready.
    Broken,
}

/// All that a run depends on.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Settings {
    /// 1 to 10.
    pub n_nodes: u8,
    /// How many pods are wanted; 1 to 50.
    pub n_pods: u8,
    /// How busy each pod is before the trouble, in thousandths of the processor that it asked for; up to 1,000.
    pub busy_permille: u16,
    /// How many processors a pod may use; 1 to 10. Each asked for one.
    pub limit: u8,
    /// How long a container takes until it can answer, in seconds; 1 to 300.
    pub start_s: u16,
    pub trouble: Trouble,
    /// 2 to 10.
    pub load_times: u8,
    pub version: Version,
    /// In seconds.
    pub slow_s: u16,
    /// How long a node may be silent, in seconds; at least 20.
    pub grace_s: u16,
    /// How long the pods of a node that is not ready are left alone, in seconds.
    pub toleration_s: u16,
    /// How much earlier than at worst the silence is noticed, in seconds. It depends on when the node spoke last and on
    /// when the controller looks; up to [`LEASE_S`] and [`LOOK_S`] together.
    pub luck_s: u8,
    /// Whether a pod gets requests only once it can answer.
    pub has_readiness: bool,
    /// Whether the liveness probe asks the database.
    pub asks_database: bool,
    /// How often the liveness probe asks, in seconds, and after how many failures in a row the container is restarted.
    pub probe_s: u8,
    pub n_failures: u8,
    /// How many more and how many fewer pods than wanted there may be during an update, in per cent of them.
    pub surge_percent: u8,
    pub unavailable_percent: u8,
    /// How busy pods should be, in per cent of the processor that each asked for; none without an autoscaler.
    pub target_percent: Option<u8>,
    /// How long the run is, in seconds; up to an hour.
    pub end_s: u16,
}

impl Settings {
    /// Ten pods on three nodes, of which one falls silent.
    pub const DEFAULT: Settings = Settings {
        n_nodes: 3,
        n_pods: 10,
        busy_permille: 600,
        limit: 1,
        start_s: 30,
        trouble: Trouble::Silent,
        load_times: 10,
        version: Version::Good,
        slow_s: 300,
        grace_s: 50,
        toleration_s: 300,
        luck_s: 0,
        has_readiness: true,
        asks_database: false,
        probe_s: 10,
        n_failures: 3,
        surge_percent: 25,
        unavailable_percent: 25,
        target_percent: None,
        end_s: 900,
    };

    /// The work of all requests in a second.
    pub fn asked(&self, second: u32) -> u32 {
        let is_more = self.trouble == Trouble::Load && second >= TROUBLE_S;
        let times = if is_more { self.load_times.into() } else { 1 };
        u32::from(self.n_pods) * u32::from(self.busy_permille) * times
    }
}

/// What a pod does.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Stage {
    /// Its container runs, and cannot answer yet.
    Starting,
    Working,
    /// Its container crashed or was ended, and is not started again yet.
    Paused,
    /// It is on a node that is silent.
    Unreachable,
}

/// A pod in a second.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct PodMoment {
    /// No two pods of a run have the same.
    pub id: u16,
    pub node: u8,
    pub stage: Stage,
    /// Whether it gets requests.
    pub is_asked: bool,
    /// Whether it has the new version.
    pub is_new: bool,
    /// How much work it gets, in per cent of what it can do.
    pub load_percent: u16,
}

/// A second of the run.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Moment {
    /// The work of all requests, and of those that fail.
    pub asked: u32,
    pub failed: u32,
    pub n_wanted: u8,
    /// By the order in which they were made.
    pub pods: Vec<PodMoment>,
}

impl Moment {
    /// How many pods can answer.
    pub fn n_working(&self) -> usize {
        self.pods.iter().filter(|pod| pod.stage == Stage::Working).count()
    }

    /// Failed requests of a thousand.
    pub fn failed_permille(&self) -> u32 {
        self.failed * 1_000 / self.asked.max(1)
    }
}

/// How it went.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct PlatformOutcome {
    /// By second.
    pub moments: Vec<Moment>,
    pub events: Vec<Event>,
}

impl PlatformOutcome {
    /// For how long all requests would have had to fail to do as much harm, in milliseconds.
    pub fn felt_ms(&self) -> u32 {
        let us = |moment: &Moment| u64::from(moment.failed) * 1_000_000 / u64::from(moment.asked.max(1));
        (self.moments.iter().map(us).sum::<u64>() / 1_000) as u32
    }

    /// How long after the trouble the last request failed, in seconds: 0 if none did, and nothing if they still fail.
    pub fn answered_after_s(&self) -> Option<u32> {
        self.good_after_s(|moment| moment.failed == 0)
    }

    /// How long after the trouble as many pods as wanted work, and no others are left; nothing if that never is so.
    pub fn whole_after_s(&self) -> Option<u32> {
        self.good_after_s(|moment| {
            let n_new = moment.pods.iter().filter(|pod| pod.is_new).count();
            let is_one_version = n_new == 0 || n_new == moment.pods.len();
            is_one_version && moment.n_working() == moment.pods.len() && moment.pods.len() == moment.n_wanted.into()
        })
    }

    /// How long after the trouble something holds, from then on until the end.
    fn good_after_s(&self, is_good: impl Fn(&Moment) -> bool) -> Option<u32> {
        let n_good = self.moments.iter().rev().take_while(|moment| is_good(moment)).count();
        let from_s = (self.moments.len() - n_good) as u32;
        (n_good > 0).then(|| from_s.saturating_sub(TROUBLE_S))
    }

    /// The fewest pods that could answer in any second.
    pub fn n_working_min(&self) -> usize {
        self.moments.iter().map(Moment::n_working).min().unwrap_or_default()
    }

    /// A fingerprint of all that happened.
    pub fn fingerprint(&self) -> String {
        let mut hash = Fnv1a::default();
        for moment in &self.moments {
            hash.word(u64::from(moment.asked) << 32 | u64::from(moment.failed));
            for pod in &moment.pods {
                let flags = (pod.stage as u64) << 2 | u64::from(pod.is_asked) << 1 | u64::from(pod.is_new);
                hash.word(
                    u64::from(pod.id) << 32 | u64::from(pod.load_percent) << 16 | u64::from(pod.node) << 8 | flags,
                );
            }
        }
        short_name(hash.mixed())
    }
}

/// The earlier name of [`PlatformOutcome`].
#[deprecated(note = "now `PlatformOutcome`")]
pub type Outcome = PlatformOutcome;

#[cfg(test)]
mod tests;
