//! The words that several files of the failure-detector lab share, and its text report.

use faultline_lab_kit::cluster::tabs::strings as labels;
use faultline_lab_kit::scenario;
use faultline_model::protocols::membership::formulas::{
    between_false_positives, false_positive_probability, rounds_until_probed,
};
use faultline_model::protocols::membership::{CrashDetection, MembershipViews};
use faultline_model::sim::scenario::ms;
use faultline_model::sim::trace::Recording;
use faultline_model::statistics::probability::Probability;
use faultline_model::units::ids::Endpoint;
use faultline_model::units::tick::Tick;
use faultline_platform::format::{self, fixed, format_thousands};
use faultline_viz::strings::display_name;

use super::run::MembershipRun;
use super::settings::{DetectorKind, MembershipConfig};
use super::tabs::large_cluster::{Means, sample_means};

pub const STAGES: &str = "Detection time";
pub const LARGE_CLUSTER: &str = "Gossip in larger clusters";
pub const DETECTOR: &str = "Failure detector";
pub const NETWORK: &str = "Network";
pub const WATCHER: &str = "Who watches whom";
/// The choices of who watches whom: value and label.
pub const EXAMPLES: [(&str, &str); 3] = [
    ("monitor", "A monitor watches three servers"),
    ("all", "All send heartbeats to all"),
    ("gossip", "Gossip: each probes one other"),
];
pub const HEARTBEAT_TIMEOUT: &str = "Timeout";
pub const NOT_YET: &str = "–";

pub fn node_name(server: usize) -> String {
    display_name(Endpoint::Replica(server as u8))
}

// --- Verdicts and the report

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
