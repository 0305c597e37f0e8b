//! UI strings and the text report of the CAP lab.

use faultline_lab_kit::sim::strings::{self, answered, duration, median, slowest};
use faultline_model::analysis::checks::{Finding, Property};
use faultline_model::protocols::leaderless::Conflicts;
use faultline_platform::format::pluralise;

use super::run::{AllRuns, CapRun, SideRun};
use super::settings::{CapConfig, Show, Side, Story, Workload};

pub const EACH: &str = "Ana and Ben each withdraw";

pub const FORK_HINT: &str =
    "Your action applies to every system at the current time. Later faults are removed, and later requests still run.";
pub const SHOW: &str = "Systems";
pub const STORY: &str = "Example";
pub const WORKLOAD: &str = "Workload of a live run";
pub const AS_SCENARIO: &str = "Open as a scenario with editable steps";
pub const NODES: &str = "Servers";
pub const LIVE_NODES_HINT: &str =
    "A live run has three servers. Any other number opens a scenario with editable steps.";

pub const WRITE: &str = "Write x";
pub const READ: &str = "Read x";
pub const WITHDRAW: &str = "Withdraw 80";
pub const READ_BALANCE: &str = "Read the balance";
pub const ADD_TEA: &str = "Add tea";
pub const ADD_JAM: &str = "Add jam";
pub const READ_CART: &str = "Read the cart";

pub const DETAILS: &str = "Detailed tables: “CA”, timeouts, latency, consistency models and real systems";
pub const QUOTES_EXAMPLE: &str = "These tables quote a fixed example, not the picture above: clients send requests before, during and after one partition.";
pub const QUOTES_PICTURE: &str = "These tables run the requests and faults of the picture above under each system.";
pub const SHOW_EXAMPLE: &str = "Show the example in the picture";

pub const CA: &str = "Why not “CA”?";
pub const CA_HINT: &str = "Every write waits for all servers, so any server can answer reads.";
pub const ASK_FOR_CA: &str = "1. Try a “CA” system";
pub const PARTITION_CA: &str = "2. Partition its network";

pub const DELAY: &str = "A delay that looks like a partition";
pub const DELAY_HINT: &str = "Here there is no partition, and no message is lost. But a waiting server cannot tell a late message from a lost one. The timeout decides.";
pub const TIMEOUT_SLIDER: &str = "Timeout";
pub const SLOW_DOWN: &str = "Try slow messages without a partition";

pub const PACELC: &str = "Without a partition: PACELC";
pub const PACELC_HINT: &str = "PACELC (Abadi, 2012): if there is a partition, choose availability or consistency; else, choose latency or consistency. The formula holds if requests for the same key do not overlap.";
pub const MEDIAN: &str = "Median latency";
pub const SLOWEST: &str = "Maximum latency";
pub const EXACT: &str = "By formula";

pub const LEVELS: &str = "Weak, eventual and strong consistency";
pub const LEVELS_HINT: &str = "The same requests run under three consistency models. Weak: servers that missed a write never catch up. Eventual: they catch up later. Strong: a majority agrees first.";
pub const RUN_LEVELS: &str = "Compare all three";
pub const TIMES: &str = "Time";
pub const LEVEL_COLUMNS: [&str; 6] = ["Model", "Stale reads", "Answered", "Conflicts", "Median latency", "Converged"];

pub const DEFINITIONS: &str = "C, A and P, precisely";
pub const DEFINITIONS_HINT: &str = "In the theorem: Gilbert and Lynch, 2002.";
pub const DEFINITION_COLUMNS: [&str; 5] =
    ["Property", "In plain words", "In the theorem", "CP, in the example", "AP, in the example"];
pub const DEFINED: [[&str; 3]; 3] = [
    ["Consistency", "every read gets the latest write", "linearizability: the system behaves like a single copy"],
    [
        "Availability",
        "every request gets a response",
        "every request received by a replica that does not fail is answered",
    ],
    ["Partition tolerance", "the system copes when the network splits", "the network may lose any number of messages"],
];

pub const SYSTEMS: &str = "CP or AP: what real systems do";
pub const SYSTEMS_HINT: &str = "The letters belong to a request and its settings, not to a product.";
pub const SYSTEM_COLUMNS: [&str; 4] = ["System", "During a partition, by default", "What changes that", "Source"];
pub const KNOWN_SYSTEMS: [[&str; 4]; 7] = [
    [
        "ZooKeeper",
        "C: writes need a majority; any server answers reads, which may be stale",
        "sync before a read",
        "Programmer’s Guide",
    ],
    [
        "etcd",
        "C: writes and reads need a majority, and otherwise time out",
        "serializable reads (--consistency=s): any member answers",
        "API guarantees",
    ],
    [
        "HBase",
        "C: one server per region; without it the region waits",
        "Consistency.TIMELINE: read-only copies answer",
        "Reference Guide",
    ],
    ["MongoDB, majority", "C: a primary without a majority steps down", "w: 1, or reading from secondaries", "Manual"],
    [
        "Cassandra",
        "A at ONE: both sides carry on, and the last write wins",
        "QUORUM; SERIAL for one order",
        "Documentation",
    ],
    [
        "DynamoDB",
        "default reads may be stale",
        "ConsistentRead; global tables accept writes everywhere",
        "Developer Guide",
    ],
    [
        "Riak",
        "A: sloppy quorums let both sides carry on",
        "pr and pw count primary replicas only; allow_mult keeps siblings",
        "Riak KV documentation",
    ],
];

pub const SETTINGS: &str = "Example and network";
pub const LATENCY: &str = "Latency between servers";
pub const LATENCY_HINT: &str = "5ms, 2ms..8ms, exp 5ms, lnkd-ssd, wan";
pub const MERGE: &str = "AP: conflicting writes";
pub const TIMEOUT: &str = "Timeout";
pub const TIMEOUT_HINT: &str = "After this time, CP gives up, and AP treats a silent server as cut off.";
pub const SYNC: &str = "AP: anti-entropy interval";
pub const SYNC_HINT: &str = "A time such as 50ms, or off. Hints are delivered in any case.";

pub const GOAL_OPERATIONS: &str = "Requests";
pub const GOAL_PARTITION: &str = "Milliseconds of partition";
pub const GOAL_IN_PARTITION: &str = "Requests during the partition";
pub const GOAL_CP_REFUSED: &str = "Requests that fail in CP";
pub const GOAL_AP_REFUSED: &str = "Requests that fail in AP";
pub const GOAL_CP_ANSWERED: &str = "Percentage of received requests that CP answers";
pub const GOAL_CONFLICTS: &str = "Write conflicts in AP";
pub const GOAL_LOST: &str = "Acknowledged writes that AP loses";
pub const GOAL_STALE: &str = "Stale reads in AP";
pub const GOAL_CONVERGED: &str = "AP’s replicas converge";
pub const GOAL_PAID_OUT: &str = "Money that AP pays out";
pub const GOAL_CP_PAID_OUT: &str = "Money that CP pays out";
pub const GOAL_SLOWEST: &str = "CP’s slowest request, in ms";

/// Returns a system's name.
pub fn side(side: Side) -> &'static str {
    match side {
        Side::Cp => "CP",
        Side::Ap => "AP",
        Side::Ca => "CA",
        Side::Weak => "Weak",
        Side::Eventual => "Eventual",
        Side::Strong => "Strong",
    }
}

/// Returns the heading above a live system, which says in plain words what it does during a partition.
pub fn heading(side: Side) -> &'static str {
    if side == Side::Cp { "CP system: refuses if unsure" } else { "AP system: always answers" }
}

/// Returns the heading above a live bank.
pub fn bank_heading(side: Side) -> &'static str {
    if side == Side::Cp { "CP bank: refuses if unsure" } else { "AP bank: always answers" }
}

/// Returns the drop-down label for a choice of systems.
pub fn show(show: Show) -> &'static str {
    match show {
        Show::Both => "CP and AP together",
        Show::Only(Side::Cp) => "CP: refuses if unsure",
        Show::Only(Side::Ca) => "“CA”: writes wait for every server",
        Show::Only(_) => "AP: always answers",
        Show::Levels => "weak, eventual and strong consistency",
    }
}

/// Returns the drop-down label for a live workload.
pub fn workload(workload: Workload) -> &'static str {
    story(if workload == Workload::Bank { Story::Bank } else { Story::Register })
}

/// Returns the drop-down label for a story.
pub fn story(story: Story) -> &'static str {
    match story {
        Story::Register => "a single value",
        Story::Bank => "a bank account (CP bank and AP bank)",
        Story::Cart => "a shopping cart",
    }
}

/// Returns the drop-down label for a conflict resolution strategy.
pub fn merge(merge: Conflicts) -> &'static str {
    match merge {
        Conflicts::LastWriteWins => "last write wins",
        Conflicts::Siblings => "keep both, as siblings",
        Conflicts::Merge => "merge them, if they are sets",
    }
}

/// Describes how a system serves requests.
pub fn protocol(config: &CapConfig, side: Side) -> String {
    let n = config.nodes;
    match side {
        Side::Cp | Side::Strong => format!("{} of {n} servers must agree on each write and each read", n / 2 + 1),
        Side::Ap | Side::Eventual => "any server answers alone, and later sends the others what they missed".to_owned(),
        Side::Ca => format!("all {n} servers must take each write, and any server answers reads"),
        Side::Weak => "any server answers alone, and the others never get what they missed".to_owned(),
    }
}

/// Formats the result as plain text. The tests also check cards' evidence against it.
pub fn report(config: &CapConfig, run: &CapRun) -> String {
    let mut report = String::new();
    for side_run in &run.sides {
        let prefix = side(side_run.side);
        for line in lines(config, side_run) {
            report += prefix;
            report += ": ";
            report += &line;
            report.push('\n');
        }
    }
    report.pop();
    report
}

fn lines(config: &CapConfig, run: &SideRun) -> Vec<String> {
    let mut lines = vec![format!("Replicas: {}", config.nodes), format!("Protocol: {}", protocol(config, run.side))];
    lines.extend(strings::outcome(&run.stats.experiment));
    lines.push(format!("Clients were answered: {}", answered(&run.stats)));
    lines.push(format!("Requests without an answer: {}", run.stats.n_refused()));
    lines.push(format!("Conflicts: {}", run.stats.conflicts.len()));
    lines.extend(run.stats.conflicts.iter().map(|conflict| strings::conflict(conflict, run.stats.operations())));
    lines.push(format!("Median answer: {}", median(&run.stats)));
    lines.push(format!("Slowest answer: {}", slowest(&run.stats)));
    if config.story == Story::Bank {
        lines.push(format!("Paid out: {}", run.paid_out()));
    }
    lines.push(format!("CAP: {}", cap_summary(run)));
    lines.extend(strings::log(&run.stats.experiment));
    lines
}

/// Summarises a run in one line.
pub fn score(config: &CapConfig, run: &SideRun) -> String {
    let mut score = format!(
        "{}: {} answered · {} stale · {} {}",
        side(run.side),
        answered(&run.stats),
        run.stats.n_violations(Property::NoStaleRead),
        run.stats.conflicts.len(),
        if run.stats.conflicts.len() == 1 { "conflict" } else { "conflicts" }
    );
    if config.story == Story::Bank {
        score += &format!(" · {} paid out", run.paid_out());
    }
    score
}

/// Says which of C, A and P a run exhibited.
pub fn cap_summary(run: &SideRun) -> String {
    let properties = run.properties();
    let consistent = match properties.is_consistent {
        Finding::Holds => "consistent",
        Finding::Violated => "not consistent",
        Finding::Undecided => "consistency not decided",
    };
    let available = if properties.is_available { "available" } else { "not available" };
    let network = if properties.was_cut { "while the network was cut" } else { "and the network was never cut" };
    format!("{consistent}, {available}, {network}")
}

fn requests(n: usize) -> String {
    if n == 1 { "1 request".to_owned() } else { format!("{n} requests") }
}

/// Describes the outcome of the "CA" system.
pub fn ca(run: &SideRun) -> String {
    let properties = run.properties();
    let is_consistent = properties.is_consistent == Finding::Holds;
    if properties.was_partitioned {
        return ca_in_partition(run, is_consistent, properties.is_available);
    }
    if is_consistent && properties.is_available {
        let answered = answered(&run.stats);
        return format!(
            "There is no partition, so you get both. {answered} requests are answered, and no answer is wrong."
        );
    }
    format!("The system is {}.", cap_summary(run))
}

fn ca_in_partition(run: &SideRun, is_consistent: bool, is_available: bool) -> String {
    let unanswered = requests(run.stats.n_refused());
    let differ = if run.stats.experiment.violates(Property::Converged) {
        " The servers differ, because some writes reached only one side."
    } else {
        ""
    };

    match (is_consistent, is_available) {
        (true, true) => "The network is partitioned, but no request needed the other side.".to_owned(),
        (true, false) => format!(
            "The network is partitioned, and {unanswered} got no answer. So the system is not available, although \
             nobody chose that.{differ}"
        ),
        (false, true) => format!(
            "The network is partitioned, and the answers do not match a single copy. So the system is not \
             consistent.{differ}"
        ),
        (false, false) => format!(
            "The network is partitioned, and the system loses both. {unanswered} got no answer, and the other answers \
             do not match a single copy.{differ}"
        ),
    }
}

/// Describes the timeout's effect on a network without partitions.
pub fn delay(config: &CapConfig, all: &AllRuns) -> String {
    let cp = &all.fault_free.0;
    let timeout = duration(config.timeout);
    match cp.stats.n_refused() {
        0 => format!(
            "CP answers {}. The slowest answer took {}, and the timeout is {timeout}.",
            answered(&cp.stats),
            slowest(&cp.stats)
        ),
        n => format!(
            "CP does not answer {n} of {}. Its servers waited {timeout} for a majority, as they do in a partition. AP answers {}.",
            requests(cp.stats.counts.n_asked),
            answered(&all.fault_free.1.stats)
        ),
    }
}

/// Returns the run's evidence on C, A and P, for the definitions table.
pub fn cap_evidence(run: &SideRun) -> [String; 3] {
    let properties = run.properties();
    let cause = if properties.was_cut && !properties.was_partitioned { "a cut link" } else { "the partition" };
    let consistent = match properties.is_consistent {
        Finding::Holds => "linearizable",
        Finding::Violated => "not linearizable",
        Finding::Undecided => "not decided",
    };
    let counts = run.stats.counts;
    [
        consistent.to_owned(),
        format!(
            "{} of {} received requests answered; clients count {}",
            counts.n_received_answered,
            counts.n_received,
            answered(&run.stats)
        ),
        format!("{} lost to {cause}", pluralise(run.n_dropped(), "message")),
    ]
}

#[cfg(test)]
mod tests {
    use expect_test::{Expect, expect};
    use faultline_lab_kit::settings::setting::Config;
    use faultline_lab_kit::sim::strings::{client_result, request};
    use faultline_model::sim::history::Operation;

    use super::*;

    fn all(query: &str) -> (CapConfig, AllRuns) {
        let config = CapConfig::from_query(&faultline_platform::query::encode_query(query)).0;
        let all = AllRuns::new(&config);
        (config, all)
    }

    /// Breaks text into one clause per line.
    fn lines(text: &str) -> String {
        text.replace(". ", ".\n").replace(": ", ":\n")
    }

    #[test]
    fn describes_each_clients_result() {
        let (_, all) = all("");
        let answers = |run: &SideRun| -> Vec<String> {
            let describe =
                |operation: &Operation| format!("{} → {}", request(operation), client_result(&run.stats, operation).1);
            run.stats.operations().iter().map(describe).collect()
        };
        let check = |run: &SideRun, expect: Expect| expect.assert_eq(&answers(run).join("\n"));
        check(
            &all.cp,
            expect![[r#"
                0 ms: Ana’s write of x=1 → done · 22 ms
                50 ms: Ana’s write of x=2 → done · 22 ms
                60 ms: Cleo’s read of x → ✗ refused · 52 ms
                120 ms: Ana’s write of x=3 → done · 22 ms
                120 ms: Cleo’s write of x=4 → ✗ refused · 52 ms
                330 ms: Ana’s read of x → 3 · 22 ms
                380 ms: Cleo’s read of x → 3 · 22 ms"#]],
        );
        check(
            &all.ap,
            expect![[r#"
                0 ms: Ana’s write of x=1 → done · 2 ms
                50 ms: Ana’s write of x=2 → done, and lost · 2 ms
                60 ms: Cleo’s read of x → 1, stale · 2 ms
                120 ms: Ana’s write of x=3 → done, and lost · 2 ms
                120 ms: Cleo’s write of x=4 → done · 2 ms
                330 ms: Ana’s read of x → 4 · 2 ms
                380 ms: Cleo’s read of x → 4 · 2 ms"#]],
        );
    }

    #[test]
    fn ca_fails_at_the_first_partition() {
        let check = |query: &str, expect: Expect| expect.assert_eq(&lines(&ca(&all(query).1.ca)));
        check(
            "do=0 write c0 x=1;20 read c1 x",
            expect![[r#"
                There is no partition, so you get both.
                2 of 2 requests are answered, and no answer is wrong."#]],
        );
        check(
            "",
            expect![[r#"
                The network is partitioned, and 3 requests got no answer.
                So the system is not available, although nobody chose that.
                The servers differ, because some writes reached only one side."#]],
        );
        check(
            "do=0 write c0 x=1;30 partition r0 c0 | r1 r2 c1;40 write c0 x=2;100 read c0 x;110 read c1 x;120 read c0 x",
            expect![[r#"
                The network is partitioned, and the system loses both.
                1 request got no answer, and the other answers do not match a single copy.
                The servers differ, because some writes reached only one side."#]],
        );
    }

    #[test]
    fn a_cut_link_with_a_way_round_is_not_called_a_partition() {
        let (_, all) = all("do=0 partition r0 | r2;5 write c0 r0 x=1");
        assert!(!ca(&all.ca).contains("is partitioned"));
        assert!(cap_evidence(&all.ca)[2].ends_with("lost to a cut link"));
    }

    #[test]
    fn a_delay_beyond_the_timeout_acts_like_a_partition() {
        let check = |query: &str, expect: Expect| {
            let (config, all) = all(query);
            expect.assert_eq(&lines(&delay(&config, &all)));
        };
        check(
            "do=0 write c0 x=1",
            expect![[r#"
                CP answers 1 of 1.
                The slowest answer took 22 ms, and the timeout is 50 ms."#]],
        );
        check(
            "do=0 write c0 x=1&lat=20ms",
            expect![[r#"
                CP does not answer 1 of 1 request.
                Its servers waited 50 ms for a majority, as they do in a partition.
                AP answers 1 of 1."#]],
        );
        check(
            "do=0 write c0 x=1&lat=20ms&timeout=100ms",
            expect![[r#"
                CP answers 1 of 1.
                The slowest answer took 82 ms, and the timeout is 100 ms."#]],
        );
    }
}
