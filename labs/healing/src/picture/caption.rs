//! Caption of the self-healing lab: what is happening at the playhead, or how the incident ended, and why.

use faultline_model::partitioning::placement::ring::node_label;
use faultline_model::topics::kubernetes::{EventKind, INCIDENT_S, Incident, Settings};
use faultline_model::units::tick::Tick;
use faultline_platform::format::capitalised;

use crate::run::control_loop::ControlLoop;
use crate::run::history::Activity;
use crate::run::{ClusterMoment, Run};
use crate::settings::whole_seconds;
use crate::strings::{ONLY_NODE_DOWN, failed_share, no_recovery_reason, pods};

const COPING: &str = "The working pods can carry the load, so no request is failing.";

/// Explains the run at time `at`. The text may link to the glossary.
pub fn caption(run: &Run, at: Tick) -> String {
    let second = whole_seconds(at);
    let moment = run.moment_at(at);
    let is_quiet = moment.snapshot.failed == 0 && !moment.is_acting() && Activity::at(run, moment).is_none();
    if run.sole_incident().is_none() {
        return if is_quiet { at_rest(run, moment) } else { ongoing(run, moment) };
    }

    if second < INCIDENT_S {
        return before_incident(moment);
    }
    if run.fails_empty_node() {
        return "There are more nodes than pods, and the node that failed held none.".to_owned();
    }

    let has_run_ended = second >= u32::from(run.settings.end_s);
    if has_run_ended || is_quiet && has_recovered(run, second) {
        summary(run)
    } else if is_quiet {
        COPING.to_owned()
    } else {
        ongoing(run, moment)
    }
}

fn at_rest(run: &Run, moment: ClusterMoment) -> String {
    match ControlLoop::at(run, moment) {
        ControlLoop::Replicas { .. } => "The actual state matches the desired state, and no request fails.".to_owned(),
        _ => COPING.to_owned(),
    }
}

fn before_incident(moment: ClusterMoment) -> String {
    // The autoscaler may add pods before the incident.
    if moment.snapshot.failed > 0 {
        return "Without a [readiness probe](term:readiness-probe), the autoscaler’s new pods fail requests."
            .to_owned();
    }
    let n_working = moment.snapshot.n_working().max(1);
    let pods = pods(n_working);
    let busy = moment.snapshot.offered_load as usize / n_working / 10;
    format!("The load is spread over {pods}, at {busy}\u{a0}% [utilisation](term:utilisation). No request fails.")
}

fn has_recovered(run: &Run, second: u32) -> bool {
    let recovery = run.result.converged_after_s().zip(run.result.errors_end_after_s());
    recovery.is_some_and(|(pods_s, errors_s)| second >= INCIDENT_S + pods_s.max(errors_s))
}

/// Says what the cluster is doing at this moment, and what share of the requests fails.
fn ongoing(run: &Run, moment: ClusterMoment) -> String {
    if let ControlLoop::Replicas { n_seen, n_wanted } = ControlLoop::at(run, moment)
        && moment.is_acting()
    {
        return format!("The controller sees {} and wants {n_wanted}, so it acts.", pods(n_seen));
    }

    let activity = Activity::at(run, moment);
    let cause = match activity {
        Some(Activity::WaitingForNode) if run.settings.n_nodes == 1 => return ONLY_NODE_DOWN.to_owned(),
        Some(Activity::WaitingForNode) => "No node is ready, so there is nowhere to start a pod.",
        Some(Activity::Detecting) => "Kubernetes has not detected the failure, so the dead node still gets requests.",
        Some(Activity::Tolerating) => "Kubernetes avoids the dead node, but has not evicted its pods yet.",
        Some(Activity::EvictionsStopped) => {
            "Most nodes are not ready, so Kubernetes suspects the network and stops evicting."
        }
        Some(Activity::Starting) => "New pods are starting and cannot serve requests yet.",
        Some(Activity::Stalled) => "The new pods never become ready, so the update has stalled.",
        Some(Activity::Restarting) => "Kubernetes is restarting pods, which cannot serve requests meanwhile.",
        Some(Activity::BackingOff(_)) => "Pods are in a [crash loop](term:crash-loop), waiting for their next restart.",
        None if moment.is_acting() => "The new pods are ready, so the update deletes old ones.",
        None => "The load exceeds the capacity of the pods.",
    };

    let failing = match moment.failed_permille() {
        0 => "no request fails".to_owned(),
        permille => format!("{} of requests fail", failed_share(permille)),
    };
    match (activity, moment.load_percent()) {
        (Some(Activity::Tolerating), Some(load)) => {
            format!("{cause} The load on the others is {load}\u{a0}%, so {failing}.")
        }
        _ => format!("{cause} {}.", capitalised(failing)),
    }
}

/// Explains how the incident ended, in a run without presses.
fn summary(run: &Run) -> String {
    let settings = &run.settings;
    let outcome = run.outcome();
    let Some((converged_s, errors_s)) = outcome.converged_after_s().zip(outcome.errors_end_after_s()) else {
        return no_recovery_reason(run).to_owned();
    };

    let failed = format!("Requests failed until {errors_s}\u{a0}s after the incident began");
    let without_readiness =
        format!("{failed}: without a [readiness probe](term:readiness-probe), pods get requests while they start.");
    let coped_at_first = outcome.snapshots.get(INCIDENT_S as usize).is_some_and(|it| it.failed == 0);
    match (settings.incident, errors_s) {
        (Incident::NodeFailure, _) => node_failure_summary(run, converged_s, errors_s),
        (Incident::Load, 0) => "No request failed, because the pods had enough headroom for the spike.".to_owned(),
        (Incident::Load, _) if coped_at_first => without_readiness,
        (Incident::Load, _) => format!("{failed}, when the [autoscaler](term:hpa) had added enough pods."),
        (Incident::Update, 0) => {
            "No request failed, because enough pods kept working throughout the update.".to_owned()
        }
        (Incident::Update, _) if settings.has_readiness => {
            format!("{failed}, because the update left too little capacity.")
        }
        (Incident::Update, _) => without_readiness,
        (Incident::Database, 0) if !settings.asks_database => {
            "No request has failed because of the slow database. See what goes wrong if the [liveness probe](term:liveness-probe) queries it."
                .to_owned()
        }
        (Incident::Database, 0) => {
            "Despite the slow database, enough pods have kept working, so no request has failed.".to_owned()
        }
        (Incident::Database, _) => {
            format!("{failed}, because the [liveness probe](term:liveness-probe) restarted healthy pods.")
        }
        (Incident::Bug, _) => format!("{failed}, because the pods kept crashing."),
    }
}

/// Explains a node failure after which the pods were back in `pods_s` seconds, and the errors ended in `errors_s`.
fn node_failure_summary(run: &Run, pods_s: u32, errors_s: u32) -> String {
    let outcome = run.outcome();
    let detection = outcome.events.iter().find(|event| matches!(event.kind, EventKind::NotReady { .. }));
    let Some(detection) = detection.filter(|detection| detection.at_s < INCIDENT_S + errors_s) else {
        return format!(
            "Requests failed for {errors_s}\u{a0}s, until Kubernetes detected the failure. All pods were back {pods_s}\u{a0}s after the crash."
        );
    };

    let is_overloaded = outcome.snapshots.get(detection.at_s as usize).is_some_and(|it| it.failed > 0);
    if !is_overloaded && !run.settings.has_readiness {
        return "Requests failed until Kubernetes detected the failure, and again later: without a \
                [readiness probe](term:readiness-probe), new pods get requests while they start."
            .to_owned();
    }
    format!(
        "Requests failed for {errors_s}\u{a0}s: the other nodes lacked the headroom to cope until new pods were ready."
    )
}

/// Works out the load on the pods that survive a node failure, or that meet a spike. For an update, it notes
/// impossible limits.
pub fn working(run: &Run) -> Option<String> {
    let settings = &run.settings;
    let incident = run.sole_incident()?;
    let n_left = run.outcome().snapshots.get(INCIDENT_S as usize + 1)?.n_working();
    let busy = usize::from(settings.busy_permille / 10);

    match incident {
        Incident::Update if settings.surge_percent == 0 && settings.unavailable_percent == 0 => {
            Some("Kubernetes rejects 0 for both limits. This run lets one pod be unavailable.".to_owned())
        }
        Incident::Load => {
            let times = usize::from(settings.load_times);
            Some(format!("Demand in the spike: {busy}\u{a0}% × {times} = {}\u{a0}%", busy * times))
        }
        Incident::NodeFailure => survivor_load(settings, busy, n_left),
        _ => None,
    }
}

/// Works out the load on the `n_left` pods that survive a node failure, if there are any.
fn survivor_load(settings: &Settings, busy: usize, n_left: usize) -> Option<String> {
    let n = usize::from(settings.n_pods);
    let load = (busy * n).checked_div(n_left)?;
    let spread = format!("{busy}\u{a0}% × {n} ÷ {}", pods(n_left));

    // Another node may hold more pods, so name the one that fails.
    let node = node_label(u16::from(settings.n_nodes) - 1);
    // Utilisation is a share of the CPU request, but a pod's load is a share of its limit.
    Some(match usize::from(settings.limit) {
        0 | 1 => format!("With node {node} down: {spread} = {load}\u{a0}%"),
        limit => format!("Node {node} down: {spread} ÷ limit {limit} = {}\u{a0}%", load / limit),
    })
}

#[cfg(test)]
mod tests {
    use faultline_lab_kit::page_state::scene::parse;

    use super::*;
    use crate::settings::HealingConfig;

    #[test]
    fn caption_names_the_cause() {
        for (query, expected) in [
            ("pods=9&at=50s", "9 pods, at 60"),
            ("pods=9&at=75s", "has not detected the failure"),
            ("pods=9&busy=80&at=5m", "load on the others is 120 %, so 17 % of requests fail"),
            ("pods=9", "failed for 55 s, until Kubernetes detected"),
            ("pods=9&busy=80", "failed for 385 s: the other nodes lacked the headroom"),
            ("pods=9&ready=off", "and again later"),
            ("trouble=update&ready=off", "readiness probe"),
            ("trouble=update&version=broken&ready=off", "replace the old ones anyway"),
            ("trouble=update&version=broken&ready=off&at=5m", "cannot serve requests"),
            ("trouble=update&version=slow&busy=30&start=300&run=3", "The run ends before the update"),
            ("trouble=load&times=2&busy=40&scale=50&ready=off", "readiness probe"),
            ("busy=80&scale=50&at=50s", "16 pods, at 50"),
            ("busy=80&scale=50&ready=off&at=30s", "new pods fail requests"),
            ("busy=80&scale=50&at=75s", "has not detected the failure"),
            ("trouble=bug", "crash loop"),
            ("pods=9&nodes=10", "the node that failed held none"),
            ("nodes=1&at=5m", "Kubernetes evicts no pods"),
            ("nodes=1", "The only node is down"),
            ("trouble=none", "matches the desired state"),
            ("pods=6&do=20s delete 5&at=20s", "sees 5 pods and wants 6"),
            ("nodes=2&do=5s off A&at=3m", "No node is ready"),
            ("trouble=none&nodes=5&do=20s off A;20s off B;20s off C&at=7m", "stops evicting"),
            ("trouble=none&do=5s replicas 3", "exceeds the capacity"),
        ] {
            let config: HealingConfig = parse(query);
            let caption = caption(&Run::cached(&config), config.initial_time()).replace('\u{a0}', " ");
            assert!(caption.contains(expected), "{query}: {caption}");
        }
    }

    #[test]
    fn the_working_and_the_caption_agree_under_a_higher_limit() {
        let run = Run::of("pods=9&busy=80&limit=2");
        assert!(caption(&run, Tick(300 * Tick::SECOND.0)).contains("others is 60\u{a0}%"));
        assert!(working(&run).is_some_and(|text| text.ends_with("÷ limit 2 = 60\u{a0}%")));
    }

    #[test]
    fn the_failure_of_an_empty_node_does_not_test_recovery() {
        use faultline_viz::verdicts::VerdictStatus;

        use crate::strings::{results, verdicts};
        let is_untested = ["pods=9&nodes=10", "pods=9"]
            .map(|query| verdicts(&Run::of(query)).iter().any(|line| line.status == VerdictStatus::NotTested));
        assert_eq!(is_untested, [true, false]);
        let rows = results(&Run::of("pods=9&nodes=10"));
        assert!(rows.iter().all(|[.., formula]| formula.is_empty()), "{rows:?}");
        assert!(rows.iter().any(|[_, result, _]| result == "nobody had to: no pod was lost"), "{rows:?}");
    }

    #[test]
    fn the_working_names_the_node_that_fails() {
        assert!(working(&Run::of("pods=7&nodes=4&busy=80")).is_some_and(|text| text.starts_with("With node D down")));
    }
}
