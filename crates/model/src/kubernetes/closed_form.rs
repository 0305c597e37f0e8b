//! What can be said without running anything.

use super::{LEASE_S, LOOK_S, PODS_MAX, PROCESSOR, SCALE_S, Settings, TROUBLE_S};

/// How long a silent node goes unnoticed, in seconds: at least and at most.
pub fn unnoticed_s(settings: &Settings) -> [u32; 2] {
    let grace_s = u32::from(settings.grace_s);
    [grace_s.saturating_sub(LEASE_S), grace_s + LOOK_S]
}

/// How long its pods are missing, in seconds: at least and at most.
pub fn replaced_s(settings: &Settings) -> [u32; 2] {
    unnoticed_s(settings).map(|unnoticed| unnoticed + u32::from(settings.toleration_s) + u32::from(settings.start_s))
}

/// When the autoscaler has made enough pods, in seconds after the load has grown; nothing if it never does.
///
/// Each round multiplies the pods by (limit / request) / target, but at most doubles them or adds four. It takes as
/// long as a pod's start, up to the next look, and one look more. Where pods may use more than twice their target, the
/// autoscaler may be quicker, since it also looks within a round.
pub fn enough_s(settings: &Settings) -> Option<u32> {
    let target = u32::from(settings.target_percent?);
    let (limit, start_s) = (u32::from(settings.limit), u32::from(settings.start_s));
    let round_s = start_s.next_multiple_of(SCALE_S) + SCALE_S;
    let asked = settings.asked(TROUBLE_S);
    let (mut n, mut at_s) = (u32::from(settings.n_pods), 0);
    while n * limit * PROCESSOR < asked {
        if n >= PODS_MAX {
            return None;
        }
        n = (n * limit * 100).div_ceil(target).min((2 * n).max(n + 4)).min(PODS_MAX);
        at_s += round_s;
    }
    Some((at_s + start_s).saturating_sub(round_s))
}

/// How many pods an update may make in excess, and how many may be missing meanwhile.
pub fn update_room(settings: &Settings, n_wanted: u32) -> [u32; 2] {
    let surge = (n_wanted * u32::from(settings.surge_percent)).div_ceil(100);
    let unavailable = n_wanted * u32::from(settings.unavailable_percent) / 100;
    // Without any room no update could begin.
    [surge, if surge == 0 { unavailable.max(1) } else { unavailable }]
}

/// When every request is answered after a node fell silent, in seconds: at least and at most. The other nodes may be
/// able to do its work, once it gets no more requests.
pub fn answered_s(settings: &Settings) -> [u32; 2] {
    let (n, n_nodes) = (u32::from(settings.n_pods), u32::from(settings.n_nodes));
    // The last node has the fewest pods.
    let n_silent = n / n_nodes;
    let can_do = (n - n_silent) * u32::from(settings.limit) * PROCESSOR;
    // A pod that starts within a second gets no request before it can answer, even if nothing asks whether it is ready.
    let is_never_early = settings.has_readiness || settings.start_s <= 1;
    match () {
        () if n_silent == 0 => [0, 0],
        () if can_do >= settings.asked(TROUBLE_S) && is_never_early => unnoticed_s(settings),
        () => replaced_s(settings),
    }
}
