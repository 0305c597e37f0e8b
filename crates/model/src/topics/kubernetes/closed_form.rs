//! Closed-form detection, recovery and scale-up times for the Kubernetes model.

use super::{INCIDENT_S, LEASE_S, NODE_MONITOR_S, PODS_MAX, PROCESSOR, SCALE_S, Settings};

/// Returns the minimum and maximum time to detect a failed node, in seconds.
pub fn detection_s(settings: &Settings) -> [u32; 2] {
    let grace_s = u32::from(settings.grace_s);
    [grace_s.saturating_sub(LEASE_S), grace_s + NODE_MONITOR_S]
}

/// Returns the minimum and maximum time until a failed node's pods are replaced, in seconds.
pub fn replaced_s(settings: &Settings) -> [u32; 2] {
    detection_s(settings).map(|detection| detection + u32::from(settings.toleration_s) + u32::from(settings.start_s))
}

/// Returns the seconds from the load increase until there are enough pods, or `None` if there never are.
///
/// Each round multiplies the pods by (limit / request) / target, but at most doubles them or adds four. A round lasts a
/// pod's start-up time, rounded up to the sync period, plus one more period. If the CPU limit is more than twice the
/// target, the autoscaler may be faster, since it also syncs within a round.
pub fn scale_up_s(settings: &Settings) -> Option<u32> {
    let limit = u32::from(settings.limit);
    let start_s = u32::from(settings.start_s);
    let round_s = start_s.next_multiple_of(SCALE_S) + SCALE_S;
    let load = settings.offered_load(INCIDENT_S);
    let mut n = u32::from(settings.n_pods);
    let mut at_s = 0;
    while n * limit * PROCESSOR < load {
        if n >= PODS_MAX {
            return None;
        }
        let target = u32::from(settings.target_percent?);
        n = (n * limit * 100).div_ceil(target).min((2 * n).max(n + 4)).min(PODS_MAX);
        at_s += round_s;
    }
    Some((at_s + start_s).saturating_sub(round_s))
}

/// Returns a rolling update's `maxSurge` and `maxUnavailable`, in pods.
pub fn rollout_limits(settings: &Settings, n_wanted: u32) -> [u32; 2] {
    let surge = (n_wanted * u32::from(settings.surge_percent)).div_ceil(100);
    let unavailable = n_wanted * u32::from(settings.unavailable_percent) / 100;
    // If both were zero, the update could not start.
    [surge, if surge == 0 { unavailable.max(1) } else { unavailable }]
}

/// Returns the minimum and maximum time from a node failure until no request fails, in seconds. If the other nodes can
/// absorb the load, this is just the detection time.
pub fn recovery_s(settings: &Settings) -> [u32; 2] {
    let n = u32::from(settings.n_pods);
    let n_nodes = u32::from(settings.n_nodes);
    // The last node has the fewest pods.
    let n_silent = n / n_nodes;
    let capacity = (n - n_silent) * u32::from(settings.limit) * PROCESSOR;
    // A pod that starts within a second gets no request too early, even without a readiness probe.
    let is_never_early = settings.has_readiness || settings.start_s <= 1;
    match () {
        () if n_silent == 0 => [0, 0],
        () if capacity >= settings.offered_load(INCIDENT_S) && is_never_early => detection_s(settings),
        () => replaced_s(settings),
    }
}
