//! UI strings and text report of the multi-leader lab.

use faultline_lab_kit::sim::client_stats::{ClientStats, Latencies};
use faultline_lab_kit::sim::conflicts::Conflict;
use faultline_lab_kit::sim::strings::{self, duration};
use faultline_model::protocols::multi_leader::{Conflicts, Topology};
use faultline_model::protocols::version::VersionVector;
use faultline_model::sim::history::{Operation, Value};
use faultline_model::sim::scenario::ms;
use faultline_model::sim::world::Routing;
use faultline_model::units::ids::{Endpoint, OpId, ShortStr};
use faultline_model::units::tick::Tick;
use faultline_viz::names::Names;

use super::run::{AcceptedWrite, LostWrite, MultiLeaderRun, PropagationStats, single_leader_stats, write_latencies};
use super::settings::{MultiConfig, Workload};

pub const GAP: &str = "Time between writes";

pub const MAIN_CONTROLS: &str = "Data centres and leaders";
pub const SITES: &str = "Data centres";
pub const FOLLOWERS: &str = "Followers in each data centre";
pub const WAN_LATENCY: &str = "One-way delay between data centres, in ms";
pub const WORKLOAD: &str = "Example";
pub const CONFLICTS: &str = "Conflict resolution";
pub const TOPOLOGY: &str = "Topology";
pub const ROUTING: &str = "Clients send requests to";

pub const WRITE: &str = "Write x";
pub const ADD_BREAD: &str = "Add bread";
pub const ADD_MILK: &str = "Add milk";
pub const ADD_EGGS: &str = "Add eggs";
pub const LIKE: &str = "Like";
pub const CALL_NOON: &str = "Call it “noon”";
pub const CALL_NIGHT: &str = "Call it “night”";

pub const NETWORK: &str = "Network";
pub const LATENCY: &str = "Latency inside a data centre";
pub const LATENCY_HINT: &str =
    "1ms, 2ms..8ms, exp 5ms. A message to another data centre also takes the delay set above.";
pub const LOSS: &str = "Lost messages, in percent";
pub const DUPLICATION: &str = "Duplicated messages, in percent";

pub const CONFLICTS_PANEL: &str = "Conflicts";
pub const CONFLICTS_HINT: &str = "A version vector counts, for each leader, the writes that a value builds on. Two versions are concurrent if each has a write that the other lacks.";
pub const LOST: &str = "Writes lost to a later timestamp";
pub const NOTHING_LOST: &str = "None.";

pub const REMOTE_LEADER: &str = "Write latency: a local or a remote leader";
pub const REMOTE_LEADER_HINT: &str = "The same requests run twice: with a leader in each data centre, and with one leader in the first. With one leader, the other data centres forward their writes to it. The formula holds if nothing fails.";
pub const REMOTE_LEADER_COLUMNS: [&str; 3] = ["Write from", "Multi-leader", "Single-leader"];
pub const NO_ANSWER: &str = "Requests without an answer";
pub const LOST_WRITES: &str = "Acknowledged writes lost";
pub const N_CONFLICTS: &str = "Conflicts";

pub const TOPOLOGIES: &str = "Replication topologies";
pub const TOPOLOGIES_HINT: &str = "The same requests run with each topology. An update overtakes if it builds on a write of another leader and arrives before it.";
pub const TOPOLOGY_COLUMNS: [&str; 5] = ["Topology", "Updates", "Forwarded", "Overtook", "Converged"];
pub const TWO_LEADERS_NOTE: &str = "With two leaders there is only one link, so all three topologies are the same.";
pub const OUT_OF_ORDER: &str = "Updates that overtook";

pub const MORE: &str = "Requests and leaders";
pub const FINITE_ONLY: &str = "The live run always has two leaders and one number. A scenario can have carts, counters, followers and more data centres.";
pub const AS_SCENARIO: &str = "Open the shopping cart";
pub const COMPARING: &str = "Comparing version vectors";
pub const COMPARING_RULE: &str = "Compare two vectors entry by entry. If only one is ahead anywhere, it replaces the other. If each is ahead somewhere, they are concurrent: a conflict.";
pub const VERSION_A: &str = "Version A to compare";
pub const VERSION_B: &str = "Version B to compare";

pub const GOAL_CONVERGED: &str = "The replicas have converged at the end";
pub const GOAL_ANY_CONFLICT: &str = "Two writes conflict";
pub const GOAL_ANY_LOST: &str = "Last write wins discards a write";
pub const GOAL_ANY_NEWER_LOST: &str = "An older write wins against a newer one";
pub const GOAL_NONE_LOST: &str = "No write is discarded";
pub const GOAL_ONE_VALUE: &str = "One value remains, with no siblings";
pub const GOAL_CONFLICTS: &str = "Conflicts";
pub const GOAL_NEWER_LOST: &str = "Writes lost to an older write";
pub const GOAL_REFUSED: &str = "Failed requests";
pub const GOAL_STEPS: &str = "Steps";
pub const GOAL_VALUES: &str = "Values that a key ends up with";
pub const GOAL_WRITE_MS: &str = "Slowest write, in milliseconds";
pub const GOAL_WRITES: &str = "Writes";
pub const GOAL_WRITERS: &str = "Data centres whose clients write the same key";

/// Returns the label of a workload.
pub fn workload(workload: Workload) -> &'static str {
    match workload {
        Workload::Register => "a value",
        Workload::Cart => "a shopping cart",
        Workload::Likes => "likes",
        Workload::Text => "a title",
    }
}

/// Returns the label of a workload's read button, and the key that it reads.
pub fn read(kind: Workload) -> (&'static str, &'static str) {
    match kind {
        Workload::Register => ("Read x", "x"),
        Workload::Cart => ("Read the cart", "cart"),
        Workload::Likes => ("Read the likes", "likes"),
        Workload::Text => ("Read the title", "title"),
    }
}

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

/// Returns the label of a request-routing policy.
pub fn routing(routing: Routing) -> &'static str {
    match routing {
        Routing::Rotate => "each leader in turn",
        _ => "the local leader, if it is up",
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

/// Formats propagation statistics as table cells.
pub fn propagation_cells(stats: &PropagationStats) -> Vec<String> {
    let PropagationStats { n_sent, n_forwarded, n_out_of_order, is_converged } = stats;
    let converged = if *is_converged { "yes" } else { "no" };
    vec![n_sent.to_string(), n_forwarded.to_string(), n_out_of_order.to_string(), converged.to_owned()]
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

/// Formats a closed-form latency.
pub fn closed_form(time: Tick) -> String {
    format!("formula: {} ms", ms(time))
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
