//! UI strings and text report of the single-leader lab.

use faultline_lab_kit::goals::ConditionText;
use faultline_lab_kit::sim::client_stats::Latencies;
use faultline_lab_kit::sim::{Experiment, strings};
use faultline_model::protocols::single_leader::{Apply, ProducerAcks, Reads};
use faultline_model::sim::world::Routing;
use faultline_model::units::ids::Endpoint;
use faultline_model::units::tick::Tick;
use faultline_viz::strings::display_name;

use super::in_sync;
use super::logs::{EntryStatus, EntryView};
use super::run::{FailoverCost, Variant, closed_form_write_latency, compare_variants};
use super::settings::{LeaderConfig, Reader};

pub const WRITE: &str = "Write x";
pub const READ: &str = "Read x";

pub const MAIN_CONTROLS: &str = "Leader and followers";
pub const FOLLOWERS_LABEL: &str = "Followers";
pub const ACKS_LABEL: &str = "Synchronous followers";
pub const KAFKA_LABEL: &str = "Kafka’s acks";
pub const MIN_IN_SYNC_LABEL: &str = "Kafka’s minimum of in-sync replicas";
pub const MAX_LAG_LABEL: &str = "Kafka’s maximum lag of an in-sync replica";

pub const READING: &str = "Reading from followers";
pub const READS_LABEL: &str = "Reads are answered by";
pub const READER_LABEL: &str = "Ben reads from";
pub const VISIBILITY_LABEL: &str = "The leader shows a write to readers";
pub const ROUTING_LABEL: &str = "Clients send requests to";
pub const LAG_LABEL: &str = "Replication lag: delay before a follower applies an entry";
pub const LAG_HINT: &str = "10ms, 5ms..40ms (uniform), exp 10ms (exponential)";
pub const APPLY_LABEL: &str = "Followers apply entries";

pub const FAILOVER_PANEL: &str = "Failure detection and failover";
pub const FAILOVER_LABEL: &str = "Failover";
pub const PING_LABEL: &str = "Heartbeat interval";
pub const TIMEOUT_LABEL: &str = "Timeout before followers suspect the leader";
pub const MAJORITY_LABEL: &str = "An election needs";
pub const CLEAN_ELECTIONS: &str = "Kafka’s controller takes the place of the majority: it elects any in-sync replica that is up. In a network partition, only a side with at least half of the servers can reach the controller.";
pub const UNCLEAN_ELECTIONS: &str = "With these settings, a replica that is out of sync can become the leader, which can lose acknowledged writes. Kafka calls that an unclean election.";
pub const FENCING_LABEL: &str = "Fencing";
pub const RIVALS_LABEL: &str = "In a split brain, the two leaders";
pub const STANDBY_LABEL: &str = "New leader’s start-up time";
pub const STANDBY_HINT: &str = "hot for a hot standby, or a time such as 60ms for a cold one";
pub const SERVICE_LABEL: &str = "Leader’s service time per write";

pub const NETWORK: &str = "Network";
pub const LATENCY_LABEL: &str = "Message latency";
pub const LOSS_LABEL: &str = "Lost messages, in percent";
pub const DUPLICATION_LABEL: &str = "Duplicated messages, in percent";

pub const LOGS: &str = "Replication logs";
pub const INDEX: &str = "Entry";
pub const NO_ENTRY: &str = "The logs are still empty.";
pub const LOGS_HINT: &str = "The logs at the time shown. “Stored” means that the server has the entry but does not show it to readers yet. “Confirmed” means that the client was told that its write is saved.";

pub const LOG_FORMATS_HINT: &str = "An entry can hold a statement, rows or bytes. Compare them in the lab on ";
pub const REPLICATION_LOG: &str = "replication logs";

pub const COSTS: &str = "What a failover costs";
pub const COST_COLUMNS: [&str; 6] =
    ["Setting", "Without a working leader", "Failovers", "Lost writes", "Writes timed out", "Median write"];
/// The heading of the timeouts' column where a leader can also refuse.
pub const REFUSED_OR_TIMED_OUT: &str = "Writes refused or timed out";
pub const COSTS_HINT: &str = "The same steps run with each setting. A leader works while it reaches the followers that must confirm a write. A lost write was acknowledged, but the new leader does not have it. A write that times out after 100 ms may still take effect. All these settings are active-passive: one server takes the writes. An active-active system has a leader as long as one server is up, but conflicts may lose writes.";
pub const ACTIVE_ACTIVE: &str = "Run the same steps with multi-leader and leaderless replication";
pub const NONE: &str = "none";

pub fn reader(reader: Reader) -> &'static str {
    match reader {
        Reader::AfterAna => "the leader, after each write",
        Reader::Leader => "the leader",
        Reader::Follower => "the last server",
        Reader::InTurn => "each in turn",
    }
}

pub fn reads(reads: Reads) -> &'static str {
    match reads {
        Reads::Any => "any server",
        Reads::Leader => "the leader",
        Reads::OwnFromLeader => "the leader, if the client has written the key",
        Reads::WaitForVersion => "any server that has what the client saw",
    }
}

pub fn kafka(acks: Option<ProducerAcks>) -> &'static str {
    match acks {
        None => "off: a fixed number of followers",
        Some(ProducerAcks::Leader) => "acks=1: the leader alone",
        Some(_) => "acks=all: every in-sync replica",
    }
}

pub fn visibility(hides_unacknowledged: bool) -> &'static str {
    if hides_unacknowledged { "once it is acknowledged" } else { "at once" }
}

pub fn rivals(are_isolated: bool) -> &'static str {
    if are_isolated { "ignore each other" } else { "replicate to each other" }
}

pub fn routing(routing: Routing) -> &'static str {
    match routing {
        Routing::Own => "their own server",
        Routing::Sticky => "their own server, until it fails",
        Routing::Rotate => "each server in turn",
    }
}

pub fn apply(apply: Apply) -> &'static str {
    match apply {
        Apply::InOrder => "in the order of the log",
        Apply::PerKey => "in order for each key only",
    }
}

pub fn failover(is_on: bool) -> &'static str {
    if is_on { "the followers elect a new leader" } else { "off: A is always the leader" }
}

pub fn majority(is_on: bool) -> &'static str {
    if is_on { "a majority of all servers" } else { "only the servers that it can reach" }
}

pub fn fencing(is_on: bool) -> &'static str {
    if is_on { "on: an old leader is refused and steps down" } else { "off: an old leader continues to lead" }
}

/// Describes what an acknowledgement guarantees under the current settings.
pub fn ack_guarantee(config: &LeaderConfig) -> String {
    let acks = config.acks;
    let n = config.followers;
    let (name, guarantee) = match config.kafka {
        Some(ProducerAcks::All) => ("Kafka’s acks=all", "every in-sync replica has it".to_owned()),
        Some(_) => ("Kafka’s acks=1", "the leader has it".to_owned()),
        None if acks == 0 => ("Asynchronous", "the leader has it".to_owned()),
        None if acks == n => ("Synchronous to all", format!("the leader and {} have it", followers(n))),
        None => ("Semi-synchronous", format!("the leader and {acks} of {n} followers have it")),
    };

    let latency = closed_form_write_latency(config)
        .map(|span| format!(", after {} if nothing delays it", strings::duration(span)));
    format!("{name}: “done” means that {guarantee}{}.", latency.unwrap_or_default())
}

fn followers(n: u8) -> String {
    if n == 1 { "its follower".to_owned() } else { format!("all {n} followers") }
}

/// Describes the status of a log entry: `term 1, stored, ✓ confirmed`.
pub fn entry(cell: &EntryView) -> String {
    let status = match cell.status {
        EntryStatus::Applied => "applied",
        EntryStatus::Stored => "stored",
        EntryStatus::Discarded => "✗ discarded",
    };
    let confirmed = if cell.is_acked { ", ✓ confirmed" } else { "" };
    format!("term {}, {status}{confirmed}", cell.term)
}

pub fn variant(variant: Variant) -> &'static str {
    match variant {
        Variant::Current => "your settings",
        Variant::HotStandby => "hot standby",
        Variant::ColdStandby => "cold standby (60 ms)",
        Variant::Asynchronous => "asynchronous",
        Variant::SemiSynchronous => "one synchronous follower",
        Variant::NoFailover => "no failover",
    }
}

/// Formats the median latency.
pub fn median(latencies: Option<Latencies>) -> String {
    latencies.map_or(NONE.to_owned(), |latencies| strings::duration(latencies.median))
}

/// Formats the outcome as plain text. Evidence in the content files is checked against this report.
pub fn report(config: &LeaderConfig, experiment: &Experiment) -> String {
    let current = FailoverCost::measure(config, experiment, experiment.recording.end());
    let acknowledging = match config.kafka {
        Some(ProducerAcks::All) => "those in sync".to_owned(),
        _ => config.n_awaited().to_string(),
    };
    let mut lines =
        vec![format!("Followers: {}, acknowledging {acknowledging}", config.followers), ack_guarantee(config)];
    lines.extend(in_sync::report(config, experiment.recording.end()));
    lines.extend(strings::outcome(experiment));
    lines.push(format!("Failovers: {}", current.n_failovers));
    lines.push(format!("Without a working leader: {}", strings::duration(current.without_leader)));
    lines.push(format!("Writes without an answer: {}", current.n_writes_unanswered));
    lines.push(format!("Median write: {}", median(current.writes)));
    lines.push("The same steps:".to_owned());
    lines.extend(compare_variants(config, experiment).into_iter().map(|(kind, cost)| cost_line(kind, &cost)));
    lines.extend(strings::log(experiment));
    lines.join("\n")
}

fn cost_line(kind: Variant, cost: &FailoverCost) -> String {
    let FailoverCost { n_failovers, n_writes_lost, n_writes_unanswered, .. } = cost;
    format!(
        "  {}: without a working leader {}, failovers {n_failovers}, writes lost {n_writes_lost}, without an answer \
         {n_writes_unanswered}, median write {}",
        variant(kind),
        strings::duration(cost.without_leader),
        median(cost.writes)
    )
}

// --- Challenge conditions

/// Describes the condition that one more crash loses no write. `losing` is a counterexample: a replica and a crash
/// time.
pub fn goal_any_crash(losing: Option<(u8, Tick)>, is_lost_anyway: bool) -> ConditionText {
    let goal = "No write is lost if one more server crashes permanently, at any time".to_owned();
    match losing {
        Some(_) if is_lost_anyway => ConditionText::now(goal, "there is a loss even without that"),
        Some((replica, at)) => {
            let server = display_name(Endpoint::Replica(replica));
            let time = strings::duration(at - Tick::from_micros(1));
            ConditionText::now(goal, format!("there is a loss if {server} crashes just after {time}"))
        }
        None => goal.into(),
    }
}

pub const GOAL_NOT_LEADER: &str = "Not all reads go to the leader";
pub const GOAL_CRASHES: &str = "Crashes of a server that is still the leader";
pub const GOAL_WRITES: &str = "Writes acknowledged";
pub const GOAL_READS: &str = "Reads answered";
pub const GOAL_FAILOVERS: &str = "Failovers";
pub const GOAL_UNANSWERED: &str = "Writes timed out";
pub const GOAL_WITHOUT: &str = "Without a working leader, in ms";
pub const GOAL_WRITE_MS: &str = "Median write, in ms";
pub const GOAL_READ_MS: &str = "Slowest read, in ms";
