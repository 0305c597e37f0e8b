//! UI strings of the Raft lab.

use faultline_lab_kit::sim::{Experiment, strings};
use faultline_model::protocols::raft::election::{kth_answer, uncontested_probability};
use faultline_model::sim::latency::{Latency, Leg};
use faultline_model::statistics::confidence::Proportion;
use faultline_model::units::tick::Tick;
use faultline_platform::format::{fixed, percent_number};
use faultline_platform::jobs::ProgressStrings;

use super::run::ElectionStats;
use super::settings::RaftConfig;

pub const RULES: &str = "Raft’s rules";
pub const RULE_MAJORITY: &str = "Votes and commits need a majority";
pub const RULE_NEWEST_LOG: &str = "Vote only for an up-to-date log";
pub const RULE_OWN_TERM: &str = "Commit only via current-term entries";
pub const RULE_COMMIT_FIRST: &str = "Acknowledge only committed writes";
pub const RULE_MATCHING: &str = "Check that the previous entry matches";
pub const RULE_KEEP_LOG: &str = "The log survives a crash";
pub const RULE_KEEP_VOTE: &str = "The term and vote survive a crash";
pub const SET_UP: &str = "Set up the logs";
pub const INITIAL_LOGS: &str = "Initial logs";

pub const ELECTIONS: &str = "Elections";
pub const PRE_VOTE: &str = "Pre-vote: ask before starting an election";
pub const STICKY_LEADER: &str = "Leader stickiness: ignore candidates while a leader is heard";
pub const BYSTANDER: &str = "Server that never becomes a candidate";
pub const HEARTBEAT: &str = "Heartbeat interval";
pub const ELECTION_TIMEOUT: &str = "Minimum election timeout";
pub const ELECTION_JITTER: &str = "Random extra timeout, at most";

pub const NETWORK: &str = "Servers and network";
pub const SERVERS: &str = "Servers";
pub const LATENCY: &str = "Message latency";
pub const LATENCY_HINT: &str = "10ms, 5ms..40ms (uniform), exp 10ms (exponential)";
pub const LOSS: &str = "Message loss, in per cent";

pub const WRITE: &str = "Write x";
pub const READ: &str = "Read x";
pub const START_ELECTION: &str = "Time out now";

pub const TRIALS: &str = "A thousand runs";
pub const TRIALS_RUNNING: &str = "Testing these rules in 1,000 runs …";
pub const TRIALS_HINT: &str = "Each dot is a run in which every server keeps failing: it works for about 0.3 s, then it is down or partitioned for about 0.6 s. With fewer faults, fewer runs lose a write.";
pub const OPEN_LOST: &str = "Watch a run that lost a write";
pub const PROGRESS: ProgressStrings = ProgressStrings {
    running: "Running …",
    stopped: "Stopped before all runs were done.",
    stop: "Stop",
    resume: "Resume",
};

pub fn bystander(server: Option<u8>) -> &'static str {
    match server {
        None => "none",
        Some(0) => "server A",
        Some(1) => "server B",
        Some(_) => "server C",
    }
}

/// Summarises the trials: the percentage of runs that lost an acknowledged write, with its 95% confidence interval.
pub fn lost_runs(share: Proportion) -> String {
    if share.hits == 0 {
        return "No acknowledged write was lost in 1,000 runs".to_owned();
    }
    let (low, high) = share.interval95();
    // Whole numbers would hide the distance from 0 % and from 100 %.
    let decimals = |share: f64| u32::from(!(0.1..0.99).contains(&share));
    let [value, low, high] = [share.value(), low, high].map(|it| percent_number(it.up, decimals(it.up)));
    format!("Acknowledged writes were lost in {value} % of 1,000 runs ({low} to {high} %)")
}

/// Describes the expected commit latency from the closed form, assuming exponential round-trip times.
pub fn commit_latency_hint(config: &RaftConfig) -> String {
    let n = config.servers;
    let is_remote = false;
    let round_trip_ms = 2.0 * config.latency.mean_ms(Leg::Write, is_remote);
    let [majority, all] = [n / 2, n - 1].map(|k| fixed(kth_answer(round_trip_ms, k, n - 1), 1));
    format!(
        "A majority needs the {} fastest of {} followers. If round trips took exponential times with the same mean, \
         that would be {majority} ms, and {all} ms for all of them.",
        n / 2,
        n - 1
    )
}

/// Describes the probability that the first election has a single candidate.
pub fn split_vote_hint(config: &RaftConfig) -> String {
    let one_way = match config.latency {
        Latency::Constant(latency) => latency,
        Latency::Uniform { min, max } => Tick((min.0 + max.0) / 2),
        _ => return String::new(),
    };
    // A is the leader that crashes, so it is no candidate in any case.
    let n_candidates = config.servers - 1 - u8::from(config.bystander.is_some_and(|server| server != 0));
    if n_candidates < 2 {
        return String::new();
    }
    let probability = uncontested_probability(one_way.0 as f64, config.election_jitter.0 as f64, n_candidates);
    format!(
        "If the leader crashes, the first candidate has no rival in about {} % of cases. Otherwise there may be a split vote.",
        percent_number(probability, 0)
    )
}

/// Returns the run's plain-text report, against which cited evidence is checked.
pub fn report(config: &RaftConfig, experiment: &Experiment) -> String {
    let ElectionStats { n_won, without_leader, .. } = ElectionStats::new(config, experiment);
    let mut lines = vec![format!("Servers: {}", config.servers)];
    lines.extend(strings::outcome(experiment));
    lines.push(format!("Elections won: {n_won}"));
    lines.push(format!("Without a working leader: {}", strings::duration(without_leader)));
    lines.extend(strings::log(experiment));
    lines.join("\n")
}

// Labels of challenge conditions.

pub const GOAL_LOST: &str = "Acknowledged writes lost";
pub const GOAL_ELECTIONS: &str = "Elections won";
pub const GOAL_LEADERLESS: &str = "Time without a leader that reaches a majority, in ms";
pub const GOAL_WRITES: &str = "Writes acknowledged";
/// Labels the condition that only this safety rule is disabled.
pub fn goal_missing(label: &str) -> String {
    format!("Only this rule is switched off: {label}")
}

#[cfg(test)]
mod tests {
    use faultline_lab_kit::settings::setting::Config;

    use super::*;

    #[test]
    fn a_bystander_is_no_rival() {
        let hint = |query: &str| split_vote_hint(&RaftConfig::from_query(query).0);
        assert_eq!(hint("never=r1"), "");
        assert_eq!(hint("servers=5&never=r1"), hint("servers=4"));
    }
}
