//! The words that several files of the self-healing lab share.

use faultline_lab_kit::settings::service_inputs::from_ms;
use faultline_model::topics::kubernetes::closed_form::{recovery_s, replaced_s, rollout_limits, scale_up_s};
use faultline_model::topics::kubernetes::{EventKind, INCIDENT_S, Incident, Settings, Version};
use faultline_platform::format::{duration_against, pluralise, seconds_rounded_down, with_percent_sign};
use faultline_viz::verdicts::{VerdictLine, VerdictStatus};

use super::run::{ClusterMoment, Run};
use super::settings::seconds;

pub const CLUSTER: &str = "Nodes and pods";
pub const NODE_FAILURE: &str = "Node failure";
pub const PROBES: &str = "Probes";
pub const CHANGES: &str = "Updates and autoscaling";
pub const INCIDENT_PANEL: &str = "Incident";

/// Explains a run in which the only node fails.
pub const ONLY_NODE_DOWN: &str = "The only node is down, so every request fails. Kubernetes evicts no pods while \
    every node is down.";

pub fn incident(incident: Option<Incident>) -> &'static str {
    let Some(incident) = incident else { return "None" };
    match incident {
        Incident::NodeFailure => "A node fails",
        Incident::Load => "The load spikes",
        Incident::Update => "A rolling update starts",
        Incident::Database => "The database slows down",
        Incident::Bug => "A bug crashes every pod",
    }
}

/// Formats a share of the requests, given in thousandths. Only none or all of them round to 0 % or 100 %.
pub fn failed_share(permille: u32) -> String {
    match permille {
        1..=4 => "<1\u{a0}%".to_owned(),
        995..=999 => ">99\u{a0}%".to_owned(),
        _ => format!("{}\u{a0}%", (permille + 5) / 10),
    }
}

// --- Verdicts and results

/// Formats a downtime that a verdict compares with a limit.
pub fn downtime_against(ms: u32, limit_s: u32) -> String {
    duration_against(from_ms(ms), seconds(limit_s), |time| seconds_rounded_down(time, 1))
}

pub fn after(after_s: Option<u32>) -> String {
    match after_s {
        Some(0) => "always".to_owned(),
        Some(after_s) => format!("after {after_s}\u{a0}s"),
        None => "not within the run".to_owned(),
    }
}

/// Names the component that resolved the incident.
fn recovered_by(run: &Run) -> &'static str {
    const DEPLOYMENT: &str = "the Deployment, which made new pods";
    let settings = &run.settings;
    let outcome = run.outcome();
    if run.result.errors_end_after_s().is_none() || run.result.converged_after_s().is_none() {
        return "nobody: not within the run";
    }
    let Some(incident) = run.sole_incident() else {
        let has_created = outcome.events.iter().any(|event| matches!(event.kind, EventKind::Created { .. }));
        return if has_created { DEPLOYMENT } else { "nobody had to: no pod was replaced" };
    };
    match incident {
        Incident::NodeFailure if run.fails_empty_node() => "nobody had to: no pod was lost",
        Incident::NodeFailure => DEPLOYMENT,
        Incident::Load if outcome.equivalent_downtime_ms() == 0 => "nobody had to",
        Incident::Load => "the autoscaler",
        Incident::Update => "the rolling update, which waits for its new pods",
        Incident::Database if is_still_slow(settings) => "nobody had to so far: the database is still slow",
        Incident::Database => "nobody had to: the database became quick again",
        Incident::Bug => "the kubelet",
    }
}

/// Returns whether the run ends before a slow database has recovered.
fn is_still_slow(settings: &Settings) -> bool {
    settings.incident == Incident::Database && INCIDENT_S + u32::from(settings.slow_s) >= settings.end_s.into()
}

/// Explains why the cluster has not recovered by the end of the run.
pub fn no_recovery_reason(run: &Run) -> &'static str {
    const UNFINISHED: &str = "The run ends while requests are still failing or pods are missing.";
    let settings = &run.settings;
    let Some(incident) = run.sole_incident() else { return UNFINISHED };

    // The slow version doubles the work per request, which can exceed a pod's CPU limit.
    let is_too_slow = || 2 * settings.busy_permille > 1_000 * u16::from(settings.limit);
    match (incident, settings.version) {
        (Incident::NodeFailure, _) if settings.n_nodes == 1 => ONLY_NODE_DOWN,
        (Incident::NodeFailure, _) => {
            "The run ends before the lost pods are replaced. You can lengthen it under Settings, Advanced."
        }
        (Incident::Database, _) => {
            "The run ends before the pods have recovered. You can lengthen it under Settings, Advanced."
        }
        (Incident::Load, _) if settings.target_percent.is_none() => {
            "The load has risen beyond what the pods can carry, and no autoscaler adds more. You can choose one beside the picture."
        }
        (Incident::Update, Version::Broken) if !settings.has_readiness => {
            "The new pods never work, but without a readiness probe they replace the old ones anyway."
        }
        (Incident::Update, Version::Broken) => {
            "The new pods never become ready, so the update stalls. Kubernetes does not roll back by itself."
        }
        (Incident::Update, Version::Slow) if is_too_slow() => {
            "The new pods are too slow, but they pass their probes, so Kubernetes keeps them."
        }
        (Incident::Update, _) => {
            "The run ends before the update has settled. You can lengthen it under Settings, Advanced."
        }
        (Incident::Bug, _) => {
            "Every restart hits the same bug, so the pods stay in a crash loop (CrashLoopBackOff). The wait between restarts doubles, up to a limit."
        }
        _ => UNFINISHED,
    }
}

/// Returns a verdict for each guarantee, violations first.
pub fn verdicts(run: &Run) -> Vec<VerdictLine> {
    let mut lines = vec![downtime_verdict(run), recovery_verdict(run)];
    lines.sort_by_key(|line| line.status != VerdictStatus::Violated);
    lines
}

/// Builds a verdict. A violation is shown just after the cluster is first disturbed.
fn verdict(run: &Run, name: &str, holds: bool, sentence: String) -> VerdictLine {
    VerdictLine {
        name: name.to_owned(),
        status: if holds { VerdictStatus::Holds } else { VerdictStatus::Violated },
        sentence,
        show_at: if holds { None } else { run.result.disturbed_s.map(|at_s| seconds(at_s + 1)) },
    }
}

fn downtime_verdict(run: &Run) -> VerdictLine {
    let downtime_ms = run.outcome().equivalent_downtime_ms();
    let sentence = match downtime_ms {
        0 => "No request failed.".to_owned(),
        _ => format!("The failed requests are equivalent to {} of full downtime.", downtime_against(downtime_ms, 0)),
    };
    verdict(run, "No request fails", downtime_ms == 0, sentence)
}

fn recovery_verdict(run: &Run) -> VerdictLine {
    let recovery = run.result.converged_after_s().zip(run.result.errors_end_after_s());
    let sentence = match recovery {
        Some((0, _)) => "The desired number of pods was working throughout.".to_owned(),
        Some((after_s, _)) => format!("The desired number of pods was working after {after_s}\u{a0}s."),
        None => no_recovery_reason(run).to_owned(),
    };

    let is_healed = recovery.is_some();
    let mut line = verdict(run, "The cluster recovers by itself", is_healed, sentence);
    let is_untested =
        if is_healed { run.result.disturbed_s.is_none() || run.fails_empty_node() } else { may_heal_later(run) };
    if is_untested {
        line.status = VerdictStatus::NotTested;
    }
    line
}

/// Returns whether a cluster that has not recovered might do so in a longer run.
fn may_heal_later(run: &Run) -> bool {
    match run.sole_incident() {
        Some(Incident::Database) => true,
        Some(Incident::NodeFailure) => run.settings.n_nodes > 1,
        Some(_) => false,
        None => {
            let last = run.moment(run.settings.end_s.into());
            !run.script.has_incident && run.result.converged_after_s().is_none() && last.has_ready_node()
        }
    }
}

/// Returns the rows of the results table: name, simulated value and closed form (empty if there is none).
pub fn results(run: &Run) -> Vec<[String; 3]> {
    let outcome = run.outcome();
    let downtime = seconds_rounded_down(from_ms(outcome.equivalent_downtime_ms()), 1);
    let peak_load = run.moments().filter_map(ClusterMoment::load_percent).max().unwrap_or_default();
    let n_pods_at_end = outcome.snapshots.last().map_or(0, |snapshot| snapshot.pods.len());
    let formulas = Formulas::of(run);

    let all = [
        ("Equivalent full downtime", downtime, String::new()),
        ("Every request succeeds (from the incident on)", after(run.result.errors_end_after_s()), formulas.errors_end),
        ("The desired number of pods is running", after(run.result.converged_after_s()), formulas.pods_restored),
        ("Recovered by", recovered_by(run).to_owned(), String::new()),
        ("Fewest working pods", outcome.n_working_min().to_string(), formulas.fewest_pods),
        ("Peak load on a pod, as a share of its limit", with_percent_sign(peak_load), formulas.peak_load),
        ("Pods at the end, working or not", n_pods_at_end.to_string(), String::new()),
    ];
    all.map(|(name, result, closed_form)| [name.to_owned(), result, closed_form]).into()
}

/// The closed forms in the results table. Each is empty if it does not apply to the run.
#[derive(Default)]
struct Formulas {
    errors_end: String,
    pods_restored: String,
    fewest_pods: String,
    peak_load: String,
}

impl Formulas {
    fn of(run: &Run) -> Formulas {
        let settings = &run.settings;
        if run.fails_empty_node() {
            return Formulas::default();
        }

        let has_autoscaler = settings.target_percent.is_some();
        match run.sole_incident() {
            Some(Incident::NodeFailure) if !has_autoscaler && settings.n_nodes > 1 => Formulas::of_node_failure(run),
            // The formula leaves out the requests that are sent to pods which are still starting.
            Some(Incident::Load) if !settings.has_readiness && has_autoscaler => Formulas::default(),
            Some(Incident::Load) => Formulas::of_spike(settings),
            Some(Incident::Update) if settings.has_readiness => Formulas::of_update(settings),
            _ => Formulas::default(),
        }
    }

    fn of_node_failure(run: &Run) -> Formulas {
        let settings = &run.settings;
        // A missing readiness probe matters only once there are replacements.
        let is_replaced = run.outcome().events.iter().any(|event| matches!(event.kind, EventKind::Evicted { .. }));
        let within_run = Settings { has_readiness: settings.has_readiness || !is_replaced, ..*settings };
        Formulas {
            errors_end: seconds_range(recovery_s(&within_run)),
            pods_restored: seconds_range(replaced_s(settings)),
            ..Formulas::default()
        }
    }

    fn of_spike(settings: &Settings) -> Formulas {
        let errors_end = match scale_up_s(settings) {
            None => "never".to_owned(),
            Some(0) => after(Some(0)),
            Some(max) => format!("at most {max}\u{a0}s"),
        };
        Formulas { errors_end, ..Formulas::default() }
    }

    fn of_update(settings: &Settings) -> Formulas {
        let n_pods = u32::from(settings.n_pods);
        let [_, n_unavailable] = rollout_limits(settings, n_pods);
        let n_left = n_pods - n_unavailable;

        let peak_load = if settings.version == Version::Slow {
            String::new()
        } else {
            let busy_permille = n_pods * u32::from(settings.busy_permille) / n_left.max(1);
            with_percent_sign(busy_permille / u32::from(settings.limit) / 10)
        };
        Formulas { fewest_pods: n_left.to_string(), peak_load, ..Formulas::default() }
    }
}

/// Formats the shortest and the longest time in seconds, or one time if they are equal.
pub fn seconds_range([min, max]: [u32; 2]) -> String {
    if min == max { format!("{max}\u{a0}s") } else { format!("{min} to {max}\u{a0}s") }
}

/// Formats a number of pods: `1 pod`, `3 pods`.
pub fn pods(n: usize) -> String {
    pluralise(n, "pod")
}
