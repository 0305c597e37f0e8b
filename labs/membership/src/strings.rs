//! UI strings and text report of the failure-detector lab.

use faultline_lab_kit::goals::Bound;
use faultline_lab_kit::sim::{scenario, strings as labels};
use faultline_model::protocols::membership::formulas::{
    Intervals, between_false_positives, false_positive_probability, rounds_until_probed,
};
use faultline_model::protocols::membership::{CrashDetection, MembershipViews, State};
use faultline_model::sim::scenario::ms;
use faultline_model::sim::trace::Recording;
use faultline_model::statistics::probability::Probability;
use faultline_model::units::ids::Endpoint;
use faultline_model::units::tick::Tick;
use faultline_platform::format::{self, fixed, format_thousands};
use faultline_platform::jobs::ProgressStrings;
use faultline_viz::strings::display_name;
use faultline_viz::verdicts::{VerdictLine, VerdictStatus};

use super::run::MembershipRun;
use super::run::challenge::Measure;
use super::settings::{DetectorKind, MembershipConfig, Watcher};
use super::tabs::large_cluster::{Means, sample_means};
use super::tabs::view_matrix::Snapshot;

pub const CONTROLS: &str = "Story and settings";
pub const STAGES: &str = "Detection time";
pub const LARGE_CLUSTER: &str = "Gossip in larger clusters";
pub const DETECTOR: &str = "Failure detector";
pub const NETWORK: &str = "Network";

pub const SERVERS: &str = "Servers";
pub const WATCHER: &str = "Who watches whom";
/// The choices of who watches whom: value and label.
pub const EXAMPLES: [(&str, &str); 3] = [
    ("monitor", "A monitor watches three servers"),
    ("all", "All send heartbeats to all"),
    ("gossip", "Gossip: each probes one other"),
];
pub const DETECTOR_KIND: &str = "Protocol";
pub const HELPERS: &str = "Indirect probes (helpers)";
pub const SUSPICION_MULTIPLIER: &str = "Suspicion timeout (× interval)";
pub const EVERY: &str = "Heartbeat or probe interval";
pub const ACK_TIMEOUT: &str = "Probe timeout, before the helpers try";
pub const FANOUT: &str = "Gossip fan-out: servers told in each round";
pub const GOSSIP_INTERVAL: &str = "Time between rounds of gossip";
pub const HEARTBEAT_TIMEOUT: &str = "Timeout";
pub const PHI: &str = "Threshold (φ)";
pub const INTERVALS: &str = "Times between heartbeats are assumed to be";
pub const LATENCY: &str = "Latency";
pub const LATENCY_HINT: &str = "10ms, 5ms..40ms (uniform), exp 10ms (exponential)";
pub const LOSS: &str = "Message loss (%)";
pub const LARGE_CLUSTER_SIZE: &str = "Servers in the larger cluster";

// Labels in the visualisation.
/// Title of the tab with the view matrix.
pub const VIEWS: &str = "Who believes what";
pub const EACH_ROW: &str = "Each row is what one server believes";
pub const ALIVE: &str = "alive";
pub const SUSPECTED: &str = "suspected";
pub const DEAD: &str = "dead";
pub const WRONG: &str = "false positive";
pub const STUCK: &str = "paused";
pub const SLOW: &str = "slow";

pub const FIRST_SUSPECTED: &str = "first suspected";
pub const FIRST_DECLARED: &str = "first declared dead";
pub const ALL_KNOW: &str = "known to all";
pub const NOT_YET: &str = "–";

pub const HOLD: &str = "Delay its messages";
pub const RELEASE: &str = "Deliver its messages";

pub const WHY_GOSSIP: &str = "If each of n servers watches all the others, they send n × (n − 1) heartbeats per interval. With a gossip protocol such as SWIM, each server probes only one other, and asks a few helpers to check before it suspects that server.";
pub const SIMULATING: &str = "Simulating crashes …";
pub const ONLY_SWIM: &str = "This estimate is for SWIM. Choose gossip beside the picture, in Play.";
pub const JOB_STRINGS: ProgressStrings = ProgressStrings {
    running: "Running …",
    stopped: "Stopped: not all runs are done.",
    stop: "Stop",
    resume: "Resume",
};

/// Words a goal's upper or lower limit.
pub fn goal(measure: Measure, bound: &Bound<u64>) -> String {
    let relation = bound.relation();
    let limit = bound.value;
    match (measure, bound.is_max, limit) {
        (Measure::FalsePositives, true, 0) => "No running server is declared dead".to_owned(),
        (Measure::FalsePositives, false, 1) => "A running server is declared dead".to_owned(),
        (Measure::FalsePositives, ..) => format!("Running servers declared dead: {relation} {limit}"),
        (Measure::Crashes, true, 0) => "No server crashes".to_owned(),
        (Measure::Crashes, false, 1) => "A server crashes".to_owned(),
        (Measure::Crashes, ..) => format!("Crashes: {relation} {limit}"),
        (Measure::DetectionMs, ..) => format!("All servers learn of each crash in {relation} {limit}\u{a0}ms"),
        (Measure::DelayMs, ..) => format!("Messages are delayed for {relation} {limit}\u{a0}ms"),
    }
}

pub fn detector(detector: DetectorKind) -> &'static str {
    match detector {
        DetectorKind::Swim => "SWIM: probes and gossip",
        DetectorKind::Timeout => "Heartbeats with a fixed timeout",
        DetectorKind::Accrual => "Heartbeats with φ accrual",
    }
}

pub fn intervals(intervals: Intervals) -> &'static str {
    match intervals {
        Intervals::Normal => "near their mean (normal)",
        Intervals::Exponential => "anything (exponential)",
    }
}

fn node_name(server: usize) -> String {
    display_name(Endpoint::Replica(server as u8))
}

pub fn watcher(watcher: Watcher) -> &'static str {
    EXAMPLES[usize::from(watcher == Watcher::All)].1
}

/// Names the crash from which the detection times are measured.
pub fn since(last: Option<&CrashDetection>) -> String {
    last.map_or_else(
        || "No server has crashed.".to_owned(),
        |crash| format!("After {} crashed:", node_name(crash.replica.into())),
    )
}

/// Describes a node and how the others see it: `D is down. Suspected by 3 of the others, declared dead by 2`.
pub fn describe_node(snapshot: &Snapshot, at: usize) -> String {
    let name = node_name(at);
    let state = match (snapshot.is_up(at), snapshot.fault_label(at)) {
        (false, _) => "is down".to_owned(),
        (true, "") => "is up".to_owned(),
        (true, fault) => format!("is {fault}"),
    };
    let count = |state| snapshot.views_of(at).filter(|view| *view == state).count();
    match (count(State::Suspected), count(State::Dead)) {
        (0, 0) => format!("{name} {state}. Nobody suspects it"),
        (suspects, 0) => format!("{name} {state}. Suspected by {suspects} of the others"),
        (0, dead) => format!("{name} {state}. Declared dead by {dead} of the others"),
        (suspects, dead) => format!("{name} {state}. Suspected by {suspects} of the others, declared dead by {dead}"),
    }
}

/// Describes the visualisation for screen readers.
pub fn describe(snapshot: &Snapshot) -> String {
    let is_healthy = |at: &usize| {
        snapshot.is_up(*at)
            && snapshot.fault_label(*at).is_empty()
            && snapshot.views_of(*at).all(|it| it == State::Alive)
    };
    let others: Vec<String> =
        (0..snapshot.n).filter(|at| !is_healthy(at)).map(|at| describe_node(snapshot, at)).collect();
    match others.len() {
        0 => format!("{} servers consider each other alive.", snapshot.n),
        n if n == snapshot.n => others.join(". ") + ".",
        _ => others.join(". ") + ". The rest are up, and nobody suspects them.",
    }
}

// --- Verdicts and the report

/// Returns verdicts on the two properties of a failure detector: completeness and accuracy.
pub fn verdicts(views: &MembershipViews) -> Vec<VerdictLine> {
    vec![completeness(views), accuracy(views)]
}

fn completeness(views: &MembershipViews) -> VerdictLine {
    let (status, sentence) = match views.is_complete() {
        None => (VerdictStatus::NotTested, "No server has crashed for good."),
        Some(true) => (VerdictStatus::Holds, "Every running server detected every crash."),
        Some(false) => (VerdictStatus::Violated, "Not all servers knew of each crash when the run ended."),
    };
    let name = "Completeness: every crash is detected".to_owned();
    VerdictLine { name, status, sentence: sentence.to_owned(), show_at: None }
}

fn accuracy(views: &MembershipViews) -> VerdictLine {
    let name = "Accuracy: no false positives".to_owned();
    let Some((first, others)) = views.false_positives.split_first() else {
        let sentence = "No running server was declared dead.".to_owned();
        return VerdictLine { name, status: VerdictStatus::Holds, sentence, show_at: None };
    };

    let by = node_name(first.by.into());
    let about = node_name(first.about.into());
    let mut sentence = format!("{about} was running when {by} declared it dead.");
    if !others.is_empty() {
        sentence += &format!(" False positives about other servers: {}.", others.len());
    }
    VerdictLine { name, status: VerdictStatus::Violated, sentence, show_at: Some(first.at) }
}

/// Formats the outcome as plain text. Evidence in the content files is checked against this report.
pub fn report(config: &MembershipConfig, run: &MembershipRun) -> String {
    let recording = &*run.experiment.recording;
    let mut lines = vec![format!("Servers: {}", config.servers)];
    lines.extend(scenario::missing_replica_warnings(recording.steps(), config.servers));
    lines.extend(detection_lines(&run.record.views));

    let probes = run.per_second(run.n_probes);
    let sent = run.per_second(run.n_sent);
    lines.push(format!("Questions and heartbeats: {probes} a second; messages in all: {sent} a second"));
    lines.extend(sample_means(config).map(|means| large_cluster(config.large_cluster_size, &means)));
    if config.detector == DetectorKind::Swim {
        lines.push(closed_forms(config));
    }

    lines.extend(log_lines(recording));
    lines.join("\n")
}

fn detection_lines(views: &MembershipViews) -> Vec<String> {
    let mut lines: Vec<String> = views.crashes.iter().map(describe_crash).collect();
    let complete = match views.is_complete() {
        None => "not tested",
        Some(true) => "yes",
        Some(false) => "no",
    };
    lines.push(format!("Every crash known to all: {complete}"));

    let wrong: Vec<String> =
        views.false_positives.iter().map(|false_positive| format!("r{}", false_positive.about)).collect();
    let names = if wrong.is_empty() { String::new() } else { format!(" ({})", wrong.join(", ")) };
    lines.push(format!("Living servers taken for dead: {}{names}", wrong.len()));

    let times = format::pluralise_large(views.n_false_suspicions as u64, "time");
    lines.push(format!("Living servers suspected: {times}"));
    lines
}

fn log_lines(recording: &dyn Recording) -> Vec<String> {
    let mut lines = vec!["Log:".to_owned()];
    for event in recording.events() {
        let is_routine = event.kind.message().is_some_and(|message| recording.is_routine(message));
        if recording.is_logged(event) && !is_routine {
            lines.push(format!("{:<7} {}", ms(event.at), recording.sentence(event)));
        }
    }
    if recording.is_cut_short() {
        lines.push(labels::TRUNCATED.to_owned());
    }
    lines
}

/// Formats the detection of a crash: `r3 crashed: suspected after 2.0 s, declared dead after 6.0 s, known to all after
/// 6.2 s`.
fn describe_crash(crash: &CrashDetection) -> String {
    let after = |stage: Option<Tick>, name: &str| match stage {
        Some(at) => format!("{name} after {}", format::seconds(Tick(at.0.saturating_sub(crash.at.0)), 1)),
        None => format!("not {name}"),
    };
    format!(
        "r{} crashed: {}, {}, {}",
        crash.replica,
        after(crash.suspected, "suspected"),
        after(crash.declared, "declared dead"),
        after(crash.known, "known to all")
    )
}

// --- Large clusters and closed forms

/// Describes the mean detection times in a cluster of `n` nodes, with their 95 % confidence intervals.
pub fn large_cluster(n: u32, means: &Means) -> String {
    let [suspected, declared, known, synchronous] = means.map(|mean| {
        if mean.half_width < 0.05 {
            format!("{} s", fixed(mean.value, 1))
        } else {
            format!("{} s (±{})", fixed(mean.value, 1), fixed(mean.half_width, 1))
        }
    });
    format!(
        "Among {} servers, a crash is suspected after {suspected}, declared after {declared}, and known to all after \
         {known}. The servers pass the news on at different moments. If all did so at the same moments, all would know \
         after {synchronous}.",
        format_thousands(n.into())
    )
}

/// Describes the closed forms for the time until a crashed node is first probed and the time between false accusations.
pub fn closed_forms(config: &MembershipConfig) -> String {
    let loss = Probability::from_up(config.loss_probability());
    let every = between_false_positives(
        false_positive_probability(loss, config.helpers),
        config.large_cluster_size,
        config.interval,
    );
    let healthy = if every.is_finite() {
        format!(
            "with {} % of messages lost, a healthy server is suspected every {}",
            config.loss,
            format::rough_duration(every)
        )
    } else {
        "no healthy server is suspected if replies arrive in time".to_owned()
    };
    format!(
        "By the formulas for {} servers: a crashed one is first probed after {} intervals on average, and {healthy}.",
        format_thousands(config.large_cluster_size.into()),
        fixed(rounds_until_probed(config.large_cluster_size), 2)
    )
}

/// Describes the message load per interval in the absence of faults.
pub fn messages(config: &MembershipConfig) -> String {
    let n = u64::from(config.servers);
    match config.detector {
        _ if config.has_monitor() => "Each server sends the monitor one heartbeat in each interval.".to_owned(),
        DetectorKind::Swim => format!("{n} servers send {n} probes in each interval: one each."),
        _ => format!("{n} servers send {} heartbeats in each interval: {} each.", n * (n - 1), n - 1),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_lossless_network_does_not_rule_out_false_suspicions() {
        let config: MembershipConfig = faultline_lab_kit::page_state::scene::parse("lat=2s");
        assert!(MembershipRun::compute(&config).record.views.n_false_suspicions > 0);
        assert!(closed_forms(&config).ends_with("if replies arrive in time."));
    }
}
