//! UI strings and text report of the replication strategies lab.

use faultline_lab_kit::goals::ConditionText;
use faultline_lab_kit::sim::client_stats::ClientStats;
use faultline_lab_kit::sim::strings::{self, converged, duration, median, slowest};
use faultline_model::analysis::leadership::{leadership_intervals, without_able_leader};
use faultline_model::protocols::versions::Conflicts;
use faultline_model::sim::trace::Recording;
use faultline_model::topics::throughput::{speedup, speedup_limit};
use faultline_model::units::tick::Tick;
use faultline_platform::format::{fixed, pluralise};

use super::picture::view_model::{Client, Status, written};
use super::picture::words::{client_name, read_value, wait};
use super::run::lane::Request;
use super::run::{FAMILIES, FamiliesRun, Family, MEASURES, Measure, count};
use super::settings::{Clients, FamiliesConfig, SITES};

pub const VISUALISATION: &str = "The three designs";
pub const CONTROLS: &str = "Guide and controls";
pub const KEYBOARD_HELP: &str = "The run. Space plays and pauses, and the arrow keys step forwards and backwards.";
pub const MORE_FAULTS: &str = "More faults";
pub const CUT_OFF: &str = "Cut A off";
pub const HEAL: &str = "Heal the partition";

pub const FORK_HINT: &str = "Each of the three data centres has one server and one client. What you do happens at the time shown, in all three systems. Later faults are removed. Later requests still run.";
pub const WRITE_X: &str = "Write x";
pub const READ_X: &str = "Read x";
pub const ADD_TEA: &str = "Add tea to the cart";
pub const READ_CART: &str = "Read the cart";

pub const COMPARED: &str = "Results";
pub const COMPARED_HINT: &str = "Counted over the whole run, in each design. The median is the upper one if there are two. A failed write that is later discarded does not count as a conflict. Adding to a cart reads it first, so an addition can count as a stale read. A write is lost if the client was told that it was saved, but the surviving replicas have neither it nor a newer write based on it.";
pub const MEASURE: &str = "Measure";

pub const SETTINGS: &str = "Settings";
pub const WAN_LATENCY: &str = "One-way delay between data centres";
pub const LATENCY: &str = "Latency inside a data centre";
pub const LATENCY_HINT: &str = "1ms, 1ms..4ms, exp 2ms, lnkd-ssd";
pub const ACKS: &str = "Single-leader: synchronous followers";
pub const FAILOVER: &str = "Single-leader: failover";
pub const READ_QUORUM: &str = "Leaderless: read quorum (R)";
pub const WRITE_QUORUM: &str = "Leaderless: write quorum (W)";
pub const CONFLICTS: &str = "Conflict resolution";
pub const CLIENTS: &str = "Clients of the live run";

pub const THROUGHPUT: &str = "More replicas, more reads";
pub const WRITES: &str = "Writes among all operations, in percent";
pub const LAB_LINKS: &str = "A closer look";
pub const LAB_LINKS_HINT: &str =
    "Each replication model has its own lab, with more settings and a timeline of every message:";
pub const REPLICAS: &str = "Replicas";
pub const THROUGHPUT_TABLE: &str = "Operations, compared with one replica";
pub const REPLICATED: &str = "Replicated: each has all data";
pub const SHARDED: &str = "Sharded: each has a part";
pub const THROUGHPUT_HINT: &str = "Each replica must do every write, but only its share of the reads. If a read costs as much as a write, n replicas do 1 ÷ (w + (1 − w)/n) times the work of one. This is Amdahl’s law, and the writes are the part that cannot be divided. It holds for all three replication models. Only sharding divides the writes.";

pub const PEERS: &str = "A primary with replicas, or peers?";
pub const PEER_COLUMNS: [&str; 4] =
    ["Aspect", "Single-leader (primary and replicas)", "Multi-leader", "Leaderless (peers)"];
pub const PEER_ROWS: [[&str; 4]; 6] = [
    ["Who takes writes", "the leader", "one leader per data centre", "any replica, with a quorum"],
    ["Order of writes", "one order, from the leader’s log", "one per leader, none overall", "none"],
    [
        "If a server crashes",
        "follower: no effect; leader: failover",
        "its clients go to another leader",
        "no effect while a quorum is up",
    ],
    [
        "Conflicting writes",
        "only if two servers lead at once",
        "when a key is written concurrently",
        "when a key is written concurrently",
    ],
    [
        "A write waits for",
        "the leader, and any synchronous followers",
        "the client’s data centre",
        "the W-th fastest replica",
    ],
    ["Known examples", "PostgreSQL, MySQL, MongoDB", "CouchDB, PostgreSQL with BDR", "Cassandra, Riak"],
];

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

/// Like [`measure`], whose labels are fixed because reports use them, but in the standard terms.
pub fn table_heading(of: Measure) -> &'static str {
    match of {
        Measure::Refused => "Requests that did not succeed",
        Measure::Downtime => "Write downtime: no leader could confirm",
        Measure::Median => "Median response time, without failed requests",
        Measure::Slowest => "Longest response time",
        _ => measure(of),
    }
}

/// Like [`value`], with rounded times.
pub fn table_cell(config: &FamiliesConfig, strategy: Family, stats: &ClientStats, measure: Measure) -> String {
    match (measure, stats.latency) {
        (Measure::Median, Some(latency)) => wait(latency.median),
        (Measure::Slowest, Some(latency)) => match stats.n_refused() {
            0 => wait(latency.slowest),
            n => format!("{}, and {n} failed", wait(latency.slowest)),
        },
        (Measure::Downtime, _) => downtime(config, strategy, &*stats.experiment.recording, wait),
        _ => value(config, strategy, stats, measure),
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
fn downtime(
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

/// Returns the label of a conflict-resolution strategy.
pub fn conflicts(conflicts: Conflicts) -> &'static str {
    match conflicts {
        Conflicts::LastWriteWins => "last write wins",
        Conflicts::Siblings => "keep both, as siblings",
        Conflicts::Merge => "merge the carts",
    }
}

/// Returns the label of a live workload.
pub fn clients(clients: Clients) -> &'static str {
    match clients {
        Clients::Fixed => "only Ana writes, always to A",
        Clients::InTurn => "Ana and Ben write in turn",
        Clients::Together => "Ana and Ben write at once",
    }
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
    let is_asking = false;
    let client = Client::at(request, at, is_asking);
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

/// Describes a setting change in a live run.
pub fn describe_change(key: &str, value: &str) -> String {
    match key {
        "acks" => format!("The single leader now waits for {value} of its followers."),
        "w" => format!("The leaderless write quorum is now {value}."),
        "r" => format!("The leaderless read quorum is now {value}."),
        _ => format!("The setting {key} is now {value}."),
    }
}

pub fn counted_until(until: Tick) -> String {
    format!("This covers the live run up to {}. Pause the run to bring it up to date.", duration(until))
}

/// Returns the label of an on/off setting.
pub fn switch(is_on: bool) -> &'static str {
    if is_on { "on" } else { "off" }
}

/// Formats the throughput of `n` replicas as a multiple of one replica's.
pub fn format_speedup(config: &FamiliesConfig, n: u32) -> String {
    fixed(speedup(n, config.writes), 2)
}

/// Formats the speed-up limit given by Amdahl's law.
pub fn format_speedup_limit(config: &FamiliesConfig) -> String {
    speedup_limit(config.writes).map_or_else(|| "no limit".to_owned(), |limit| fixed(limit, 2))
}

/// Summarises in one sentence how throughput scales.
pub fn throughput(config: &FamiliesConfig) -> String {
    let bound = match speedup_limit(config.writes) {
        Some(limit) => format!("and no number of replicas does more than {} times", fixed(limit, 2)),
        None => "and each further replica adds as much".to_owned(),
    };
    format!(
        "With {} % writes, 3 replicas do {} times the work of one, 10 do {} times, {bound}.",
        config.writes,
        format_speedup(config, 3),
        format_speedup(config, 10)
    )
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

// --- Challenge conditions

/// `Single-leader loses at least 1 acknowledged write (this run: 0)`.
pub fn goal(strategy: Family, metric: Measure, is_max: bool, limit: usize, actual: usize) -> ConditionText {
    let (verb, noun) = match metric {
        Measure::Lost => ("loses", "acknowledged write"),
        Measure::StaleReads => ("serves", "stale read"),
        Measure::Conflicts => ("has", "write conflict"),
        _ => ("fails", "request"),
    };
    let wanted = format!("{} {verb} {}", family(strategy), bound(is_max, limit, noun));
    ConditionText::this_run(wanted, actual)
}

fn bound(is_max: bool, limit: usize, noun: &str) -> String {
    match (is_max, limit) {
        (true, 0) => format!("no {noun}"),
        (true, _) => format!("at most {}", pluralise(limit, noun)),
        (false, _) => format!("at least {}", pluralise(limit, noun)),
    }
}

pub fn goal_wan_latency(min: &str) -> String {
    format!("The data centres are at least {min} apart, one way")
}

pub fn goal_case(name: &str) -> String {
    format!("The case is “{}”", name.replace('\n', " "))
}

pub fn goal_requests(noun: &str, min: usize, actual: usize) -> ConditionText {
    ConditionText::this_run(format!("The clients send {}", bound(false, min, noun)), actual)
}
