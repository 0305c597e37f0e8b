//! The words that several files of the replication strategies lab share, and its text report.

use faultline_lab_kit::cluster::tabs::client_stats::ClientStats;
use faultline_lab_kit::cluster::tabs::strings::{self, converged, duration, median, slowest};
use faultline_lab_kit::layout::Outcomes;
use faultline_model::analysis::leadership::{leadership_intervals, without_able_leader};
use faultline_model::sim::trace::Recording;
use faultline_model::topics::throughput::{speedup, speedup_limit};
use faultline_model::units::tick::Tick;
use faultline_platform::format::fixed;

use super::picture::view_model::{Client, Status, written};
use super::picture::words::{client_name, read_value, wait};
use super::run::lane::Request;
use super::run::{FAMILIES, FamiliesRun, Family, MEASURES, Measure, count};
use super::settings::{FamiliesConfig, SITES};

pub const COMPARED: &str = "Results";
pub const SETTINGS: &str = "Settings";
pub const THROUGHPUT: &str = "More replicas, more reads";
pub const LAB_LINKS: &str = "A closer look";
pub const PEERS: &str = "A primary with replicas, or peers?";

/// Returns the name of a replication strategy.
pub fn family(family: Family) -> &'static str {
    match family {
        Family::SingleLeader => "Single-leader",
        Family::MultiLeader => "Multi-leader",
        Family::Leaderless => "Leaderless",
    }
}

/// Describes how a strategy serves requests.
pub fn protocol(config: &FamiliesConfig, family: Family) -> String {
    let FamiliesConfig { acks, r, w, .. } = config;
    match family {
        Family::SingleLeader => {
            let waits_for = match acks {
                0 => String::new(),
                1 => ", and waits for one copy".to_owned(),
                n => format!(", and waits for {n} copies"),
            };
            format!("A takes all writes{waits_for}")
        }
        Family::MultiLeader => "each server leads in its data centre and updates the others later".to_owned(),
        Family::Leaderless if r == w => format!("any server takes requests, and waits for {r} of three"),
        Family::Leaderless => format!("any server takes requests: a read waits for {r} of three, a write for {w}"),
    }
}

/// Returns the label of a measure.
pub fn measure(measure: Measure) -> &'static str {
    match measure {
        Measure::Refused => "Requests without an answer",
        Measure::Downtime => "Time without a working leader",
        Measure::Lost => "Acknowledged writes lost",
        Measure::StaleReads => "Stale reads",
        Measure::Conflicts => "Conflicting writes",
        Measure::Median => "Median answer",
        Measure::Slowest => "Slowest answer",
        Measure::Converged => "Converged in the end",
    }
}

/// Formats the value of a measure for one strategy.
pub fn value(config: &FamiliesConfig, strategy: Family, stats: &ClientStats, measure: Measure) -> String {
    match (measure, count(stats, measure)) {
        (_, Some(count)) => count.to_string(),
        (Measure::Median, _) => median(stats),
        (Measure::Slowest, _) => slowest(stats),
        (Measure::Downtime, _) => downtime(config, strategy, &*stats.experiment.recording, duration),
        _ => converged(stats).to_owned(),
    }
}

/// Formats the time during which no leader could reach enough followers to acknowledge a write. It does not apply to
/// leaderless replication.
pub fn downtime(
    config: &FamiliesConfig,
    strategy: Family,
    recording: &dyn Recording,
    format: fn(Tick) -> String,
) -> String {
    if leadership_intervals(recording).is_empty() {
        return "needs no leader".to_owned();
    }

    let n_needed = if strategy == Family::SingleLeader { config.acks + 1 } else { 1 };
    let in_run = without_able_leader(recording, n_needed, recording.end());
    let a_second_later = without_able_leader(recording, n_needed, recording.end() + Tick::SECOND);
    if a_second_later > in_run { "ongoing at the end".to_owned() } else { format(in_run) }
}

/// Says where each design reads, and what follows from the quorum sizes. It links glossary terms.
pub fn reads(config: &FamiliesConfig) -> String {
    let sum = config.w + config.r;
    let (sign, verdict) = if sum > SITES { ('>', "overlap") } else { ('≤', "may miss each other") };
    let adding =
        if config.r > config.w { " Adding to a cart reads it first, so that needs R replies too." } else { "" };
    format!(
        "With leaders, clients read their nearest server. Leaderless: W + R = {sum} {sign} N = {SITES}, so the \
         [quorums {verdict}](term:quorum-overlap).{adding}"
    )
}

/// Describes how a request ended, as far as is known at `at`.
pub fn result_sentence(request: &Request, at: Tick) -> String {
    let client = Client::at(request, at, Outcomes::Shown);
    let operation = &request.operation;
    let who = client_name(operation.client);
    let what = written(operation);
    let wait = wait(client.waited);
    let noun = if operation.command.is_write() { "write" } else { "read" };
    match client.status {
        Status::Lost(_) => format!("{who}’s write of {what} was acknowledged after {wait}, and is lost."),
        Status::StaleRead => {
            format!("{who}’s read of {what} got {} after {wait}: a stale read.", read_value(operation))
        }
        Status::Refused | Status::Failed => format!("{who}’s {noun} of {what} did not reach a quorum."),
        Status::TimedOut => format!("{who}’s {noun} of {what} timed out."),
        _ if operation.command.is_write() => format!("{who}’s write of {what} took {wait}."),
        _ => format!("{who}’s read of {what} got {} after {wait}.", read_value(operation)),
    }
}

/// Formats the throughput of `n` replicas as a multiple of one replica's.
pub fn format_speedup(config: &FamiliesConfig, n: u32) -> String {
    fixed(speedup(n, config.writes), 2)
}

/// Formats the speed-up limit given by Amdahl's law.
pub fn format_speedup_limit(config: &FamiliesConfig) -> String {
    speedup_limit(config.writes).map_or_else(|| "no limit".to_owned(), |limit| fixed(limit, 2))
}

/// Formats the outcome as plain text, prefixing each strategy's lines with its name. Evidence in the content files is
/// checked against this report.
pub fn report(config: &FamiliesConfig, run: &FamiliesRun) -> String {
    let mut lines = vec![
        format!("Between data centres: {}", duration(config.wan_latency)),
        format!("Throughput of 3 replicas: {}", format_speedup(config, 3)),
        format!("Throughput of 10 replicas: {}", format_speedup(config, 10)),
        format!("Throughput at most: {}", format_speedup_limit(config)),
    ];
    for (strategy, stats) in FAMILIES.into_iter().zip(&run.sides) {
        let mut family_lines = vec![protocol(config, strategy)];
        family_lines
            .extend(MEASURES.map(|metric| format!("{}: {}", measure(metric), value(config, strategy, stats, metric))));
        family_lines.extend(stats.conflicts.iter().map(|conflict| strings::conflict(conflict, stats.operations())));
        family_lines.extend(strings::outcome(&stats.experiment));
        family_lines.extend(strings::log(&stats.experiment));
        lines.extend(family_lines.into_iter().map(|line| format!("{}: {line}", family(strategy))));
    }
    // Content files use ordinary spaces.
    lines.join("\n").replace('\u{a0}', " ")
}
