//! UI strings and text report of the self-healing lab.

use faultline_model::kubernetes::closed_form::{recovery_s, replaced_s, rollout_limits, scale_up_s};
use faultline_model::kubernetes::{INCIDENT_S, Incident, KubernetesOutcome, PodPhase, Settings, Snapshot, Version};
use faultline_model::tick::Tick;

use super::settings::seconds;
use super::view_model::Activity;
use crate::viz::verdicts::{VerdictLine, VerdictStatus};

pub const BUSY: &str = "How busy each pod is, in %";
pub const INCIDENT: &str = "What happens after a minute";
pub const LOAD_FACTOR: &str = "More requests: so many times as before";
pub const VERSION: &str = "The new version";
pub const SLOW: &str = "The database is slow for, in seconds";
pub const NODES: &str = "Nodes";
pub const PODS: &str = "Pods that are wanted";
pub const LIMIT: &str = "Processors that a pod may use; it asks for one";
pub const START: &str = "A pod needs to start, in seconds";
pub const GRACE: &str = "A node may be silent for, in seconds";
pub const EARLY_DETECTION: &str = "Noticed earlier by luck, in seconds";
pub const TOLERATION: &str = "Wait before its pods are replaced, in seconds";
pub const READINESS: &str = "Readiness probe";
pub const PROBE_DATABASE: &str = "Liveness probe asks the database";
pub const PROBE: &str = "Seconds between two liveness probes";
pub const FAILURES: &str = "Failed probes until a restart";
pub const SURGE: &str = "During an update: more pods, in %";
pub const UNAVAILABLE: &str = "During an update: fewer pods, in %";
pub const TARGET: &str = "Autoscaler: how busy pods should be";
pub const RUN: &str = "Length of the run, in minutes";

pub const CLUSTER: &str = "Nodes and pods";
pub const NODE_FAILURE: &str = "When a node is silent";
pub const PROBES: &str = "Probes";
pub const CHANGES: &str = "Updates and autoscaler";
pub const INCIDENT_PANEL: &str = "What happens";

// Labels in the visualisation.
pub const KUBERNETES: &str = "Kubernetes";
pub const ANSWERED: &str = "answered";
pub const ALL: &str = "all";
pub const NONE: &str = "none";
pub const NEW_VERSION: &str = "new version";

pub const RESULTS_HEAD: [&str; 3] = ["Of this run", "Result", "Closed form"];

pub fn incident(incident: Incident) -> &'static str {
    match incident {
        Incident::Silent => "A node falls silent",
        Incident::Load => "More requests come",
        Incident::Update => "A new version is rolled out",
        Incident::Database => "The database is slow",
        Incident::Bug => "A bug crashes every pod",
    }
}

pub fn version(version: Version) -> &'static str {
    match version {
        Version::Good => "works",
        Version::Slow => "needs twice the work for each request",
        Version::Broken => "never gets ready",
    }
}

pub fn target(target: Option<u8>) -> &'static str {
    match target {
        None => "there is none",
        Some(50) => "50 %",
        Some(60) => "60 %",
        Some(70) => "70 %",
        Some(80) => "80 %",
        Some(_) => "90 %",
    }
}

/// Returns a node's label. Narrow nodes show only their letter.
pub fn node(letter: &str, is_silent: bool, is_narrow: bool) -> String {
    match (is_narrow, is_silent) {
        (true, _) => letter.to_owned(),
        (false, true) => format!("Node {letter} is silent"),
        (false, false) => format!("Node {letter}"),
    }
}

/// Describes a failure rate given in thousandths.
pub fn failure_rate(permille: u32) -> String {
    match permille {
        0 => "No request fails".to_owned(),
        1..=9 => "A few fail".to_owned(),
        1_000 => "All fail".to_owned(),
        _ => match [2, 3, 4, 5, 6].into_iter().find(|n| 1_000 / n == permille) {
            Some(n) => format!("1 in {n} fails"),
            None => format!("{}\u{a0}% fail", (permille + 5) / 10),
        },
    }
}

/// Returns the text of Ana's speech bubble.
pub fn speech(permille: u32, is_slow: bool) -> String {
    match permille {
        0 if is_slow => "It’s slow today".to_owned(),
        0 => "All is well".to_owned(),
        _ => failure_rate(permille),
    }
}

/// Returns three labels for an activity of Kubernetes that lasts `for_s` seconds, from longest to shortest.
pub fn activity_labels(activity: Activity, for_s: u32) -> [String; 3] {
    let short = format!("{for_s}\u{a0}s");
    let long = if for_s.is_multiple_of(60) && for_s > 60 { format!("{} minutes", for_s / 60) } else { short.clone() };
    match activity {
        Activity::Detecting => [format!("notices nothing for {long}"), short.clone(), short],
        Activity::Tolerating => [format!("waits {long} before it makes new pods"), format!("waits {long}"), short],
        Activity::Creating { n } => [format!("makes {n} pods"), format!("+{n}"), String::new()],
        Activity::Restarting => ["restarts pods".to_owned(), "restarts".to_owned(), String::new()],
        Activity::BackingOff => [format!("waits {long} before it restarts them"), format!("waits {long}"), short],
        Activity::WaitingForReady => {
            ["waits until the new pods are ready".to_owned(), "waits".to_owned(), String::new()]
        }
    }
}

/// Describes a snapshot for screen readers.
pub fn describe(settings: &Settings, snapshot: &Snapshot) -> String {
    let count = |phase: PodPhase| snapshot.pods.iter().filter(|pod| pod.stage == phase).count();
    let mut description = format!("{} pods on {} nodes.", snapshot.pods.len(), settings.n_nodes);
    let unreachable = snapshot.pods.iter().find(|pod| pod.stage == PodPhase::Unreachable);
    if let Some(pod) = unreachable {
        let requests = if pod.is_asked { "still get requests" } else { "get no more requests" };
        description += &format!(" One node is silent, and its {} pods {requests}.", count(PodPhase::Unreachable));
    }
    for (phase, activity) in [(PodPhase::Starting, "are starting"), (PodPhase::Paused, "wait for their next start")] {
        let n = count(phase);
        if n > 0 {
            description += &format!(" {n} {activity}.");
        }
    }
    let working = snapshot.pods.iter().filter(|pod| pod.stage == PodPhase::Working);
    match working.map(|pod| pod.load_percent).max() {
        Some(load) => description += &format!(" {} work, with {load} % of what they can do.", count(PodPhase::Working)),
        None => description += " None works.",
    }
    format!("{description} {}.", failure_rate(snapshot.failed_permille()))
}

// --- Verdicts and the report

/// Formats milliseconds as seconds with one decimal, rounded down.
fn format_seconds(ms: u32) -> String {
    format!("{}.{}\u{a0}s", ms / 1_000, ms / 100 % 10)
}

fn after(after_s: Option<u32>) -> String {
    match after_s {
        Some(0) => "always".to_owned(),
        Some(after_s) => format!("after {after_s}\u{a0}s"),
        None => "not within the run".to_owned(),
    }
}

/// Names the component that resolved the incident.
fn recovered_by(settings: &Settings, outcome: &KubernetesOutcome) -> &'static str {
    let is_healed = outcome.errors_end_after_s().is_some() && outcome.converged_after_s().is_some();
    match settings.trouble {
        _ if !is_healed => "nobody",
        Incident::Silent => "the Deployment, which made new pods",
        Incident::Load if outcome.equivalent_downtime_ms() == 0 => "nobody had to",
        Incident::Load => "the autoscaler",
        Incident::Update => "the rolling update, which waits for its new pods",
        Incident::Database => "nobody had to: the database became quick again",
        Incident::Bug => "the kubelet",
    }
}

/// Explains why the cluster has not recovered by the end of the run.
fn no_recovery_reason(settings: &Settings) -> &'static str {
    match (settings.trouble, settings.version) {
        (Incident::Load, _) if settings.target_percent.is_none() => {
            "There is no autoscaler. Choose one in the settings."
        }
        (Incident::Update, Version::Broken) => "Kubernetes waits for the new pods, and never goes back by itself.",
        (Incident::Update, Version::Slow) => "The new pods are ready, but too slow. Kubernetes does not look at that.",
        (Incident::Bug, _) => "A restart does not cure a bug.",
        _ => "At the end, requests still fail or pods are missing.",
    }
}

/// Returns a verdict for each guarantee, violations first.
pub fn verdicts(settings: &Settings, outcome: &KubernetesOutcome) -> Vec<VerdictLine> {
    let (downtime_ms, restored) = (outcome.equivalent_downtime_ms(), outcome.converged_after_s());
    let line = |name: &str, holds: bool, sentence: String| VerdictLine {
        name: name.to_owned(),
        status: if holds { VerdictStatus::Holds } else { VerdictStatus::Violated },
        sentence,
        show_at: (!holds).then(|| seconds(INCIDENT_S + 1)),
    };
    let downtime = match downtime_ms {
        0 => "No request failed.".to_owned(),
        _ => format!("It felt as if everything had been down for {}.", format_seconds(downtime_ms)),
    };
    let is_healed = restored.is_some() && outcome.errors_end_after_s().is_some();
    let healed = match restored.filter(|_| is_healed) {
        Some(after_s) => format!("As many pods as wanted work {}.", after(Some(after_s))),
        None => no_recovery_reason(settings).to_owned(),
    };
    let mut lines =
        vec![line("Users feel nothing", downtime_ms == 0, downtime), line("It heals by itself", is_healed, healed)];
    lines.sort_by_key(|line| line.status != VerdictStatus::Violated);
    lines
}

/// Returns the rows of the results table: name, simulated value and closed form (empty if there is none).
pub fn results(settings: &Settings, outcome: &KubernetesOutcome) -> Vec<[String; 3]> {
    let range = |[min, max]: [u32; 2]| {
        if min == max { format!("{max}\u{a0}s") } else { format!("{min} to {max}\u{a0}s") }
    };
    let n = u32::from(settings.n_pods);
    let left = n - rollout_limits(settings, n)[1];
    let is_update = settings.trouble == Incident::Update && settings.has_readiness;
    let (answered, restored) = match settings.trouble {
        Incident::Silent if settings.target_percent.is_none() => {
            (range(recovery_s(settings)), range(replaced_s(settings)))
        }
        Incident::Load => {
            (scale_up_s(settings).map_or("never".to_owned(), |max| format!("at most {max}\u{a0}s")), String::new())
        }
        _ => Default::default(),
    };
    let working =
        outcome.moments.iter().flat_map(|snapshot| &snapshot.pods).filter(|pod| pod.stage == PodPhase::Working);
    let load = working.map(|pod| pod.load_percent).max().unwrap_or_default();
    let all = [
        ("Felt as if all had been down for", format_seconds(outcome.equivalent_downtime_ms()), String::new()),
        ("Every request is answered", after(outcome.errors_end_after_s()), answered),
        ("As many pods as wanted", after(outcome.converged_after_s()), restored),
        ("Who did it", recovered_by(settings, outcome).to_owned(), String::new()),
        (
            "Fewest pods that could answer",
            outcome.n_working_min().to_string(),
            if is_update { left.to_string() } else { String::new() },
        ),
        (
            "Most work for a pod",
            format!("{load}\u{a0}%"),
            if is_update && settings.version != Version::Slow {
                format!(
                    "{}\u{a0}%",
                    n * u32::from(settings.busy_permille) / left.max(1) / u32::from(settings.limit) / 10
                )
            } else {
                String::new()
            },
        ),
        (
            "Pods at the end",
            outcome.moments.last().map_or(0, |snapshot| snapshot.pods.len()).to_string(),
            String::new(),
        ),
    ];
    all.map(|(name, result, closed_form)| [name.to_owned(), result, closed_form]).into()
}

/// Formats the outcome as plain text. Evidence in the content files is checked against this report.
pub fn report(settings: &Settings, outcome: &KubernetesOutcome) -> String {
    let results =
        results(settings, outcome).into_iter().map(|[name, result, closed_form]| match closed_form.as_str() {
            "" => format!("{name}: {result}"),
            closed_form => format!("{name}: {result} (closed form: {closed_form})"),
        });
    let events = outcome.events.iter().map(|event| event.to_string());
    // Content files use ordinary spaces.
    results.chain(events).collect::<Vec<_>>().join("\n").replace('\u{a0}', " ")
}

/// Formats an event's time for its button in the event log.
pub fn time(at: Tick) -> String {
    format!("{}\u{a0}s", at.0 / Tick::SECOND.0)
}

// --- Challenge conditions

pub fn goal_downtime(max: &str, now_ms: u32) -> String {
    format!("It feels like at most {max} s without any answer (now {})", format_seconds(now_ms))
}

pub fn goal_healed(max: &str, now: Option<u32>) -> String {
    format!("As many pods as wanted work after at most {max} s (now {})", after(now))
}

pub fn goal_answered(max: &str, now: Option<u32>) -> String {
    format!("Every request is answered after at most {max} s (now {})", after(now))
}

pub fn goal_incident(required: Incident) -> String {
    format!("What happens: {}", incident(required))
}

pub fn goal_busy(min: &str) -> String {
    format!("Before that, each pod is at least {min} % busy")
}

pub fn goal_load_factor(min: &str) -> String {
    format!("At least {min} times as many requests come")
}
