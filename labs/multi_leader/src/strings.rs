//! The words that several files of the multi-leader lab share, and its text report.

use faultline_lab_kit::cluster::tabs::client_stats::{ClientStats, Latencies};
use faultline_lab_kit::cluster::tabs::conflicts::Conflict;
use faultline_lab_kit::cluster::tabs::strings::{self, duration};
use faultline_model::protocols::multi_leader::{Conflicts, Topology};
use faultline_model::protocols::version::VersionVector;
use faultline_model::sim::history::{Operation, Value};
use faultline_model::units::ids::{Endpoint, OpId, ShortStr};
use faultline_model::units::tick::Tick;
use faultline_viz::names::Names;

use super::run::{AcceptedWrite, LostWrite, MultiLeaderRun, PropagationStats, single_leader_stats, write_latencies};
use super::settings::MultiConfig;

pub const WAN_LATENCY: &str = "One-way delay between data centres, in ms";
pub const NETWORK: &str = "Network";
pub const CONFLICTS_PANEL: &str = "Conflicts";
pub const LOST: &str = "Writes lost to a later timestamp";
pub const REMOTE_LEADER: &str = "Write latency: a local or a remote leader";
pub const NO_ANSWER: &str = "Requests without an answer";
pub const TOPOLOGIES: &str = "Replication topologies";
pub const OUT_OF_ORDER: &str = "Updates that overtook";
pub const MORE: &str = "Requests and leaders";
pub const COMPARING: &str = "Comparing version vectors";

/// Returns the label of a conflict-resolution strategy.
pub fn conflicts(conflicts: Conflicts) -> &'static str {
    match conflicts {
        Conflicts::LastWriteWins => "last write wins",
        Conflicts::Siblings => "keep both, as siblings",
        Conflicts::Merge => "merge (carts and counters)",
    }
}

/// Returns the label of a replication topology.
pub fn topology(topology: Topology) -> &'static str {
    match topology {
        Topology::AllToAll => "all to all",
        Topology::Ring => "ring",
        Topology::Star => "star",
    }
}

/// Names the city of a data centre.
pub fn city(site: u8) -> &'static str {
    ["Oslo", "Rome", "Lima"][usize::from(site)]
}

/// The replicas' names in sentences, by the number of followers in each data centre.
pub const REPLICA_NAMES: [&[&str]; 3] = [
    &["Oslo", "Rome", "Lima"],
    &["Oslo", "follower B", "Rome", "follower D", "Lima", "follower F"],
    &["Oslo", "follower B", "follower C", "Rome", "follower E", "follower F", "Lima", "follower H", "follower I"],
];

/// Names a client.
pub fn person(client: u8) -> String {
    Names::LETTERS.name(Endpoint::Client(client))
}

/// Formats a value without braces: `7`, `sea`, `bread, milk`.
pub fn value(value: &Value) -> String {
    match value {
        Value::Set(items) if items.is_empty() => "no items".to_owned(),
        Value::Set(items) => items.iter().map(ShortStr::as_str).collect::<Vec<_>>().join(", "),
        other => other.to_string(),
    }
}

/// Names a data centre in reports, numbering from 1.
pub fn site(site: u8) -> String {
    format!("Data centre {}", site + 1)
}

/// Formats the median latency, and the maximum if it differs.
pub fn latencies(latencies: Option<Latencies>) -> String {
    match latencies {
        None => "none".to_owned(),
        Some(Latencies { median, slowest }) if median == slowest => duration(median),
        Some(Latencies { median, slowest }) => format!("{}, slowest {}", duration(median), duration(slowest)),
    }
}

/// Formats the version vectors of two conflicting writes and their order.
pub fn vectors(conflict: &Conflict, run: &MultiLeaderRun) -> Option<String> {
    let vector = |op: OpId| run.accepted_write(op).map(|write| write.version.vector());
    Some(comparison(&vector(conflict.first)?, &vector(conflict.second)?))
}

fn comparison(a: &VersionVector, b: &VersionVector) -> String {
    format!("{a} and {b}: {}", a.compare(b))
}

/// Explains why an acknowledged write was lost. `request` names a write.
pub fn lost(lost: &LostWrite, operations: &[Operation], request: fn(&Operation) -> String) -> String {
    let name = |write: &AcceptedWrite| {
        let operation = operations.get(write.version.op.0 as usize);
        operation.map(|it| format!("{}, stamped {}", request(it), write.version.stamp)).unwrap_or_default()
    };
    let LostWrite { loser, winner } = lost;
    let mut sentence = format!("{}, gave way to {}.", name(loser), name(winner));
    if loser.version.stamp.clock == winner.version.stamp.clock {
        sentence += " The timestamps tie, so the higher server ID wins.";
    } else if loser.at > winner.at {
        sentence += " That one was written earlier:";
        sentence += &clock_skews(&[loser, winner]);
    }
    sentence
}

/// Describes the clock skew of the leaders that accepted the writes.
fn clock_skews(write: &[&AcceptedWrite]) -> String {
    let mut sentence = String::new();
    for write in write.iter().filter(|write| write.skew_us() != 0) {
        let skew = write.skew_us();
        let leader = write.version.dot.replica;
        let direction = if skew < 0 { "behind" } else { "ahead" };
        let comma = if sentence.is_empty() { "" } else { "," };
        sentence += &format!("{comma} the clock of r{leader} is {} {direction}", duration(Tick(skew.unsigned_abs())));
    }
    sentence + "."
}

/// Formats the outcome as plain text. Evidence in the content files is checked against this report.
pub fn report(config: &MultiConfig, run: &MultiLeaderRun) -> String {
    let stats = &run.stats;
    let mut lines = vec![
        format!("Data centres: {}, followers in each: {}", config.sites, config.followers),
        format!("Topology: {}", topology(config.topology)),
        format!("Conflicting writes: {}", conflicts(config.conflicts)),
        format!("Between data centres: {}", duration(config.wan_latency)),
    ];
    lines.extend(strings::outcome(&stats.experiment));
    lines.push(format!("{NO_ANSWER}: {}", stats.n_refused()));
    lines.extend(conflict_lines(run));
    lines.extend(single_leader_lines(config, stats));

    let PropagationStats { n_sent, n_forwarded, n_out_of_order, .. } = run.propagation;
    lines.push(format!("Updates between leaders: {n_sent}, passed on: {n_forwarded}"));
    lines.push(format!("{OUT_OF_ORDER}: {n_out_of_order}"));

    let [a, b] = config.compared_vectors();
    lines.push(format!("A and B: {}", comparison(&a, &b)));
    lines.extend(strings::log(&stats.experiment));
    lines.join("\n")
}

/// Lists the conflicts, and the writes that they lost.
fn conflict_lines(run: &MultiLeaderRun) -> Vec<String> {
    let stats = &run.stats;
    let mut lines = vec![format!("Conflicts: {}", stats.conflicts.len())];
    for conflict in stats.conflicts.iter() {
        lines.push(strings::conflict(conflict, stats.operations()));
        lines.extend(vectors(conflict, run).map(|vectors| format!("Versions: {vectors}")));
    }

    lines.push(format!("{LOST}: {}", run.losses.len()));
    lines.extend(run.lost_writes().iter().map(|it| lost(it, stats.operations(), Operation::to_string)));
    lines
}

/// Compares a run with that of the same requests under a single leader.
fn single_leader_lines(config: &MultiConfig, multi: &ClientStats) -> Vec<String> {
    let single = &single_leader_stats(config);
    let mut lines = Vec::new();
    for index in 0..config.sites {
        let latency = |stats: &ClientStats| latencies(write_latencies(stats, config, index));
        lines.push(format!("{}, write: {}; with one leader: {}", site(index), latency(multi), latency(single)));
    }
    lines.push(format!("With one leader, {NO_ANSWER}: {}", single.n_refused()));
    lines
}

#[cfg(test)]
mod tests {
    use expect_test::{Expect, expect};
    use faultline_lab_kit::settings::setting::Config;

    use super::*;

    fn run(query: &str) -> (MultiConfig, MultiLeaderRun) {
        let config = MultiConfig::from_query(&faultline_platform::query::encode_query(query)).0;
        let run = MultiLeaderRun::compute(&config);
        (config, run)
    }

    #[test]
    fn lost_write_text_names_timestamps_and_clock_skew() {
        let check = |query: &str, expect: Expect| {
            let (_, run) = run(query);
            let sentences: Vec<String> =
                run.lost_writes().iter().map(|it| lost(it, run.stats.operations(), Operation::to_string)).collect();
            expect.assert_eq(&sentences.join("\n").replace(". ", ".\n"));
        };
        check("", expect!["c0 write x=2, stamped 201@r0, gave way to c1 write x=3, stamped 202@r2."]);
        check(
            "do=0 skew r0 5;0 skew r2 -5;10 write c0 x=1;15 write c1 x=2",
            expect![[r#"
            c1 write x=2, stamped 11@r2, gave way to c0 write x=1, stamped 16@r0.
            That one was written earlier: the clock of r2 is 5 ms behind, the clock of r0 is 5 ms ahead."#]],
        );
        check(
            "do=10 write c0 x=1;10 write c1 x=2",
            expect![[r#"
            c0 write x=1, stamped 11@r0, gave way to c1 write x=2, stamped 11@r2.
            The timestamps tie, so the higher server ID wins."#]],
        );
        check("conflicts=siblings", expect![[""]]);
    }

    #[test]
    fn conflict_text_shows_both_vectors_and_their_order() {
        let check = |query: &str, expect: Expect| {
            let (_, run) = run(query);
            let sentences = run.stats.conflicts.iter().filter_map(|conflict| vectors(conflict, &run));
            expect.assert_eq(&sentences.collect::<Vec<_>>().join("\n"));
        };
        check("", expect!["[r0:2] and [r0:1 r2:1]: concurrent"]);
        check(
            "sites=3&do=0 write c0 x=1;1 write c1 x=2;2 write c2 x=3",
            expect![[r#"
            [r0:1] and [r2:1]: concurrent
            [r0:1] and [r4:1]: concurrent
            [r2:1] and [r4:1]: concurrent"#]],
        );
        check("do=0 write c0 x=1;100 write c1 x=2", expect![[""]]);
    }

    #[test]
    fn latency_text_shows_the_maximum_only_if_it_differs() {
        let text = |median, slowest| latencies(Some(Latencies { median: Tick(median), slowest: Tick(slowest) }));
        assert_eq!(
            [text(2_000, 2_000), text(2_000, 102_500), latencies(None)],
            ["2 ms", "2 ms, slowest 102.5 ms", "none"]
        );
    }
}
