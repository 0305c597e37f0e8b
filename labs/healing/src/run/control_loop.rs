//! What the drawn control loop observes, compares and does in one second.
//!
//! One loop stands for several controllers of Kubernetes. It shows the one that has work to do.

use faultline_model::topics::kubernetes::{Incident, PodPhase};

use super::{ClusterMoment, Run};

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum ControlLoop {
    /// Keeps the number of pods at the desired count.
    Replicas { n_seen: usize, n_wanted: usize },
    /// Replaces old pods with new ones.
    Update { n_old: usize, n_new: usize, n_wanted: usize },
    /// Restarts containers that crash or fail their liveness probes.
    Kubelet { symptom: Symptom, n_pods: usize, remedy: Remedy },
    /// Raises the desired count while the pods use more CPU than its target.
    Autoscaler { cpu_percent: u16, target_percent: u8, n_pods: usize },
}

/// What the kubelet observes.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Symptom {
    Crashes,
    FailedProbes,
    /// The cause has gone, but only this many pods work again.
    Working(usize),
}

/// What the kubelet does about it.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Remedy {
    /// It has not reached the failure threshold.
    Counting { n_failures: u8, threshold: u8 },
    /// `n_pods` are starting again, for at most the `nth` time.
    Restarting { n_pods: usize, nth: u16 },
    /// It waits for this many seconds before restart number `nth`.
    BackingOff { for_s: u16, nth: u16 },
}

impl ControlLoop {
    pub fn at(run: &Run, moment: ClusterMoment) -> ControlLoop {
        let n_seen = moment.snapshot.pods.len();
        let n_wanted = usize::from(moment.snapshot.n_wanted);
        if moment.details.is_updating {
            let n_new = moment.snapshot.pods.iter().filter(|pod| pod.is_new).count();
            return ControlLoop::Update { n_old: n_seen - n_new, n_new, n_wanted };
        }

        let waits_for_node = moment.n_in_phase(PodPhase::Unreachable) > 0 && !moment.is_acting();
        if n_seen != n_wanted || waits_for_node {
            return ControlLoop::Replicas { n_seen, n_wanted };
        }
        if !moment.is_acting()
            && let Some(remedy) = Remedy::at(run, moment)
        {
            return ControlLoop::Kubelet { symptom: Symptom::at(run, moment), n_pods: n_seen, remedy };
        }

        match run.settings.target_percent {
            Some(target_percent) => {
                ControlLoop::Autoscaler { cpu_percent: moment.details.cpu_percent, target_percent, n_pods: n_seen }
            }
            None => ControlLoop::Replicas { n_seen, n_wanted },
        }
    }
}

impl Symptom {
    fn at(run: &Run, moment: ClusterMoment) -> Symptom {
        match run.incident() {
            Some(Incident::Bug) => Symptom::Crashes,
            _ if moment.details.is_database_slow => Symptom::FailedProbes,
            _ => Symptom::Working(moment.snapshot.n_working()),
        }
    }
}

impl Remedy {
    /// Returns what the kubelet is doing, if anything. A restart takes precedence over a wait.
    pub fn at(run: &Run, moment: ClusterMoment) -> Option<Remedy> {
        let statuses = || moment.details.pods.iter();
        let restarting = || statuses().filter(|pod| pod.started_in_s.is_some() && pod.n_restarts > 0);
        if let Some(nth) = restarting().map(|pod| pod.n_restarts).max() {
            return Some(Remedy::Restarting { n_pods: restarting().count(), nth });
        }
        if let Some((for_s, nth)) = statuses().filter_map(|pod| Some((pod.backoff_s?, pod.n_restarts + 1))).max() {
            return Some(Remedy::BackingOff { for_s, nth });
        }
        let n_failures = statuses().map(|pod| pod.n_failed_probes).max()?;
        let is_counting = n_failures > 0 && moment.details.is_database_slow;
        is_counting.then_some(Remedy::Counting { n_failures, threshold: run.settings.n_failures })
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_loop_shows_the_controller_that_has_work_to_do() {
        let at = |query, second| {
            let run = Run::of(query);
            ControlLoop::at(&run, run.moment(second))
        };
        assert_eq!(at("pods=9", 414), ControlLoop::Replicas { n_seen: 9, n_wanted: 9 });
        assert_eq!(at("pods=9", 415), ControlLoop::Replicas { n_seen: 6, n_wanted: 9 });
        assert_eq!(at("trouble=update&version=broken", 800), ControlLoop::Update { n_old: 8, n_new: 5, n_wanted: 10 });
        let remedy = Remedy::BackingOff { for_s: 20, nth: 3 };
        assert_eq!(at("trouble=bug", 135), ControlLoop::Kubelet { symptom: Symptom::Crashes, n_pods: 10, remedy });
        let autoscaler = ControlLoop::Autoscaler { cpu_percent: 200, target_percent: 80, n_pods: 3 };
        assert_eq!(at("trouble=load&pods=3&busy=67&scale=80&limit=2", 60), autoscaler);
    }
}
