//! UI strings of the Raft lab.

use faultline_model::ids::Endpoint;
use faultline_model::maths::confidence::Share;
use faultline_model::maths::election::{kth_answer, uncontested_probability};
use faultline_model::maths::latency::{Latency, Leg};
use faultline_model::tick::Tick;

use super::run::ElectionStats;
use super::settings::RaftConfig;
use super::snapshot::{ClientView, Server, Snapshot};
use crate::lab_kit::sim::{Experiment, strings};
use crate::platform::jobs::ProgressStrings;
use crate::ui::format::fixed;
use crate::viz::strings::display_name;

pub const VISUALISATION: &str = "The servers and their logs";
pub const RULES: &str = "The rules";
pub const RULE_NEWEST_LOG: &str = "Only the newest log may lead";
pub const RULE_COMMIT_FIRST: &str = "First copy, then say “saved”";
pub const RULE_KEEP_LOG: &str = "A crash doesn’t erase the log";
pub const RULE_KEEP_VOTE: &str = "A crash doesn’t erase the vote";
pub const RULE_MATCHING: &str = "Check the entry before";
pub const RULE_MAJORITY: &str = "It takes a majority";
pub const RULE_OWN_TERM: &str = "Count copies only of the leader’s own term";

pub const ELECTIONS: &str = "Elections";
pub const PRE_VOTE: &str = "First ask if you could win (pre-vote)";
pub const BYSTANDER: &str = "Never stands for election";
pub const HEARTBEAT: &str = "The leader sends a heartbeat every";
pub const ELECTION_TIMEOUT: &str = "A follower waits for a leader at least";
pub const ELECTION_JITTER: &str = "It waits longer by chance, at most";

pub const NETWORK: &str = "Servers and network";
pub const SERVERS: &str = "Servers";
pub const LATENCY: &str = "A message takes";
pub const LATENCY_HINT: &str = "10ms, 5ms..40ms (even), exp 10ms (exponential)";
pub const LOSS: &str = "Messages lost, in percent";

pub const WRITE: &str = "Write x";
pub const READ: &str = "Read x";
pub const START_ELECTION: &str = "Start an election here";

pub const TRIALS: &str = "A thousand runs";
pub const TRIALS_RUNNING: &str = "Trying it in 1,000 runs …";
pub const TRIALS_HINT: &str = "In each run, every server keeps failing: it works for about 0.3 s, then it is down or cut off for about 0.6 s. With fewer failures, fewer runs lose something.";
pub const OPEN_LOST: &str = "Watch one that lost";
pub const PROGRESS: ProgressStrings =
    ProgressStrings {
        running: "Running …", stopped: "Stopped: not all runs are done.", stop: "Stop", resume: "Go on"
    };

// Servers' speech bubbles.
pub const PRE_VOTE_REQUEST: &str = "Could I win?";
pub const VOTE_REQUEST: &str = "Vote for me?";
pub const OLD_TERM: &str = "No. Too late.";
pub const HAS_VOTED: &str = "No. I have voted.";
pub const HAS_NEWER_LOG: &str = "No. I have more.";
pub const HEARS_LEADER: &str = "No. We have a leader.";
pub const LEADS: &str = "leads";

// Clients' speech bubbles.
pub const WRITES: &str = "Write";
pub const SAVED: &str = "Saved";
pub const READS: &str = "Read";
pub const GOT: &str = "Got";
pub const NO_ANSWER: &str = "No answer:";
pub const IS_GONE: &str = "it is gone";

pub fn vote_granted(candidate: u8) -> String {
    format!("Yes, {}.", server_name(candidate))
}

pub fn server_name(server: u8) -> String {
    display_name(Endpoint::Replica(server))
}

pub fn client_name(client: u8) -> String {
    display_name(Endpoint::Client(client))
}

pub fn term(term: u16) -> String {
    format!("term {term}")
}

/// Returns a short label for the servers from which one is partitioned.
pub fn partition_label(others: &[u8], n_others: usize) -> String {
    match others {
        _ if others.len() == n_others => "cut off".to_owned(),
        [one] => format!("cut: {}", server_name(*one)),
        [one, other] => format!("cut: {}, {}", server_name(*one), server_name(*other)),
        several => format!("cut: {} of {n_others}", several.len()),
    }
}

pub fn bystander(server: Option<u8>) -> &'static str {
    match server {
        None => "nobody: all may stand",
        Some(0) => "server A",
        Some(1) => "server B",
        Some(_) => "server C",
    }
}

/// Describes a server: `A leads in term 1, holds 1, 2, 3`.
pub fn describe_server(at: usize, server: &Server) -> String {
    let name = server_name(at as u8);
    let status = match (server.is_up, server.leads) {
        (false, _) => "is down".to_owned(),
        (true, true) => format!("leads in term {}", server.term),
        (true, false) => format!("is in term {}", server.term),
    };
    let entries: Vec<&str> = server.log.iter().map(|entry| entry.text.as_str()).collect();
    let entries = if entries.is_empty() { "nothing".to_owned() } else { entries.join(", ") };
    let partitioned: Vec<String> = server.partitioned_from.iter().map(|other| server_name(*other)).collect();
    let partitioned =
        if partitioned.is_empty() { String::new() } else { format!(", is cut off from {}", partitioned.join(", ")) };
    let speech = server.speech.as_ref().map(|speech| format!(", and says “{speech}”")).unwrap_or_default();
    format!("{name} {status}{partitioned}, holds {entries}{speech}")
}

/// Describes a client: `Ana: Saved 3, it is gone`.
pub fn describe_client(client: &ClientView) -> String {
    let loss = if client.has_lost_write { format!(", {IS_GONE}") } else { String::new() };
    match &client.speech {
        Some((verb, value)) => format!("{}: {verb} {value}{loss}", client_name(client.client)),
        None => client_name(client.client),
    }
}

/// Returns the visualisation's text alternative for screen readers.
pub fn describe_snapshot(snapshot: &Snapshot) -> String {
    let servers = snapshot.servers.iter().enumerate().map(|(at, server)| describe_server(at, server));
    let clients = snapshot.clients.iter().filter(|client| client.speech.is_some()).map(describe_client);
    servers.chain(clients).collect::<Vec<_>>().join(". ") + "."
}

/// Summarises the trials: the percentage of runs that lost an acknowledged write, with its 95% confidence interval.
pub fn lost_runs(share: Share) -> String {
    if share.hits == 0 {
        return "Nothing confirmed was lost in 1,000 runs".to_owned();
    }
    let (low, high) = share.interval95();
    let [value, low, high] = [share.value(), low, high].map(|probability| percent(probability.up));
    format!("Confirmed writes were lost in {value} % of 1,000 runs ({low} to {high} %)")
}

/// Formats a fraction as a percentage, with one decimal below 10% and from 99%.
fn percent(share: f64) -> String {
    let needs_decimal = !(0.1..0.99).contains(&share);
    fixed(share * 100.0, needs_decimal.into())
}

/// Describes the expected commit latency from the closed form, assuming exponential round-trip times.
pub fn commit_latency_hint(config: &RaftConfig) -> String {
    let n = config.servers;
    let round = 2.0 * config.latency.mean_ms(Leg::Write, false);
    let [majority, all] = [n / 2, n - 1].map(|k| fixed(kth_answer(round, k, n - 1), 1));
    format!(
        "A write waits for the {} fastest of {} followers. If round trips took exponential times with the same mean, \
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
    let probability = uncontested_probability(one_way.0 as f64, config.election_jitter.0 as f64, config.servers - 1);
    format!(
        "If the leader crashes, the first follower to stand is alone in about {} % of cases.",
        fixed(probability * 100.0, 0)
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

pub const GOAL_LOST: &str = "Confirmed writes lost";
pub const GOAL_ELECTIONS: &str = "Elections won";
pub const GOAL_LEADERLESS: &str = "Without a leader that reaches a majority, in ms";
pub const GOAL_WRITES: &str = "Writes confirmed";
/// Labels the condition that only this safety rule is disabled.
pub fn goal_missing(label: &str) -> String {
    format!("Only this rule is taken away: {label}")
}
