//! The history of a run up to the playhead: when requests failed, and what the recovery was waiting for.

use faultline_model::topics::kubernetes::{PodPhase, Version};

use super::control_loop::Remedy;
use super::{ClusterMoment, Run};

/// An outage with more failure rates than this is shown as one span.
const RATES_MAX: usize = 2;

/// What the recovery is waiting for.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Activity {
    /// A node has failed, but this is not yet detected, so it still receives requests.
    Detecting,
    /// A failed node receives no requests, but its pods are not evicted until their toleration expires.
    Tolerating,
    /// So many nodes are not ready that Kubernetes has stopped evicting pods.
    EvictionsStopped,
    /// No node is ready, so pods are neither evicted nor created.
    WaitingForNode,
    /// New pods are starting.
    Starting,
    /// The new pods of an update never become ready.
    Stalled,
    Restarting,
    /// Containers are waiting this many seconds for their restart (`CrashLoopBackOff`).
    BackingOff(u16),
}

/// The share of the requests that fail, in thousandths.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Failures {
    Steady(u32),
    UpTo(u32),
}

/// The seconds `from..to`, in which `value` held.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct Span<T> {
    pub from: usize,
    pub to: usize,
    pub value: T,
}

impl Activity {
    pub fn at(run: &Run, moment: ClusterMoment) -> Option<Activity> {
        if !moment.has_ready_node() {
            return Some(Activity::WaitingForNode);
        }
        if let Some(activity) = Activity::for_failed_nodes(moment) {
            return Some(activity);
        }

        let is_starting = moment.n_in_phase(PodPhase::Starting) > 0 || !moment.details.created_on.is_empty();
        let is_stalled =
            moment.details.is_updating && run.settings.version == Version::Broken && run.settings.has_readiness;
        match Remedy::at(run, moment) {
            Some(Remedy::Restarting { .. }) => Some(Activity::Restarting),
            Some(Remedy::BackingOff { for_s, .. }) => Some(Activity::BackingOff(for_s)),
            _ if is_stalled => Some(Activity::Stalled),
            _ => is_starting.then_some(Activity::Starting),
        }
    }

    /// Returns what the pods on failed nodes are waiting for, if there are any.
    fn for_failed_nodes(moment: ClusterMoment) -> Option<Activity> {
        let unreachable = moment.snapshot.pods.iter().filter(|pod| pod.phase == PodPhase::Unreachable);
        let nodes: Vec<_> = unreachable.map(|pod| moment.details.nodes[usize::from(pod.node)]).collect();
        if nodes.is_empty() {
            None
        } else if nodes.iter().any(|node| node.is_ready) {
            Some(Activity::Detecting)
        } else if nodes.iter().any(|node| node.eviction_in_s.is_some()) {
            Some(Activity::Tolerating)
        } else {
            Some(Activity::EvictionsStopped)
        }
    }
}

/// The spans of a whole run.
pub struct History {
    failed_permille: Vec<Span<u32>>,
    activities: Vec<Span<Option<Activity>>>,
    /// The first second in which one wait hides another.
    overlap_from: Option<usize>,
}

/// Returns whether several recoveries are under way, of which [`Activity::at`] names only one.
fn has_overlap(moment: ClusterMoment) -> bool {
    let mut nodes = moment.snapshot.pods.iter().filter(|pod| pod.phase == PodPhase::Unreachable).map(|pod| pod.node);
    let Some(first) = nodes.next() else { return false };
    nodes.any(|node| node != first) || moment.n_in_phase(PodPhase::Starting) > 0
}

impl History {
    pub fn new(run: &Run) -> History {
        History {
            failed_permille: spans(run.moments().map(ClusterMoment::failed_permille)),
            activities: spans(run.moments().map(|moment| Activity::at(run, moment))),
            overlap_from: run.moments().position(has_overlap),
        }
    }

    /// Returns whether each wait before the second `now` is as long as its span.
    pub fn are_waits_whole(&self, now: usize) -> bool {
        self.overlap_from.is_none_or(|from| now <= from)
    }

    /// Returns the failure rates before the second `now`.
    pub fn failures(&self, now: usize) -> Vec<Span<Failures>> {
        let past: Vec<Span<u32>> = before(&self.failed_permille, now).collect();
        let mut merged = Vec::new();
        for group in past.chunk_by(|one, next| one.value > 0 && next.value > 0) {
            if group.len() > RATES_MAX {
                let worst = group.iter().map(|span| span.value).max().unwrap_or_default();
                merged.push(Span { from: group[0].from, to: group[group.len() - 1].to, value: Failures::UpTo(worst) });
            } else {
                merged.extend(group.iter().map(|span| span.with(Failures::Steady(span.value))));
            }
        }
        merged
    }

    /// Returns the waits before the second `now`.
    pub fn activities(&self, now: usize) -> Vec<Span<Activity>> {
        before(&self.activities, now).filter_map(|span| Some(span.with(span.value?))).collect()
    }
}

impl<T> Span<T> {
    pub fn length_s(&self) -> usize {
        self.to - self.from
    }

    fn with<U>(&self, value: U) -> Span<U> {
        Span { from: self.from, to: self.to, value }
    }
}

/// Groups a value for each second into spans.
fn spans<T: PartialEq>(values: impl Iterator<Item = T>) -> Vec<Span<T>> {
    let mut spans: Vec<Span<T>> = Vec::new();
    for (second, value) in values.enumerate() {
        match spans.last_mut() {
            Some(last) if last.value == value => last.to = second + 1,
            _ => spans.push(Span { from: second, to: second + 1, value }),
        }
    }
    spans
}

fn before<T: Copy>(spans: &[Span<T>], now: usize) -> impl Iterator<Item = Span<T>> {
    spans.iter().take_while(move |span| span.from < now).map(move |span| Span { to: span.to.min(now), ..*span })
}

#[cfg(test)]
mod tests {
    use super::*;

    fn lengths<T: Copy>(spans: Vec<Span<T>>) -> Vec<(T, usize)> {
        spans.iter().map(|span| (span.value, span.length_s())).collect()
    }

    #[test]
    fn the_waits_of_a_node_failure_are_those_of_the_settings_and_end_at_the_playhead() {
        let history = History::new(&Run::of("pods=9&run=8"));
        let waits = [(Activity::Detecting, 55), (Activity::Tolerating, 300), (Activity::Starting, 30)];
        assert_eq!(lengths(history.activities(480)), waits);
        assert_eq!(lengths(history.activities(70)), [(Activity::Detecting, 10)]);
    }

    #[test]
    fn a_wait_that_a_second_failure_hides_has_no_length() {
        let history = History::new(&Run::of("pods=6&tolerate=60&trouble=none&run=4&do=20s off C;109s off B"));
        assert_eq!([100, 200].map(|now| history.are_waits_whole(now)), [true, false]);
        assert!(History::new(&Run::of("pods=9&run=8")).are_waits_whole(480));
    }

    #[test]
    fn only_an_outage_with_many_rates_is_merged() {
        let outage = |query| lengths(History::new(&Run::of(query)).failures(480))[1];
        assert_eq!(outage("pods=9&busy=80&run=8"), (Failures::Steady(333), 55));
        assert_eq!(outage("trouble=load&pods=3&busy=67&scale=80&run=8"), (Failures::UpTo(850), 345));
    }
}
