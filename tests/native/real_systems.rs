//! Compares the model with the recordings of etcd, PostgreSQL, Valkey and Riak in `validation/recordings/`.
//!
//! Each scenario is a lab's run with the same operations in the same order. Their results are compared, but not their
//! times. `cargo xtask record` makes the recordings.

use std::fs;

use faultline::labs;
use faultline_lab_kit::real_system::catalogue::{EXHIBITS, Scenario};
use faultline_lab_kit::real_system::named_configs::{
    BASIC_RAFT, ETCD, NamedConfig, POSTGRES, RIAK, RIAK_STRICT, TEXTBOOK_LEADERLESS, TEXTBOOK_SINGLE_LEADER, VALKEY,
};
use faultline_lab_kit::real_system::recording::{RealEvent, RealOperation, RealOutcome, RealRun};
use faultline_platform::query::encode_query;

use crate::project;

const RECORDINGS: &str = "validation/recordings";

/// A scenario in which the model is known to differ from the real system.
struct KnownDifference {
    scenario: &'static str,
    /// Exactly what differs.
    results: &'static [&'static str],
    reason: &'static str,
}

const CANCELLED_RESULTS: &[&str] =
    &["c0 write x=2 (asks r0): real done, model timed out", "c1 read x (asks r0): real 2, model 1"];
const CANCELLED_REASON: &str = "PostgreSQL reports a cancelled commit as successful. The model's clients cannot cancel";
const KNOWN_DIFFERENCES: [KnownDifference; 4] = [
    KnownDifference { scenario: "postgres-cancelled-commit", results: CANCELLED_RESULTS, reason: CANCELLED_REASON },
    KnownDifference {
        scenario: "postgres-cancelled-commit-remote-apply",
        results: CANCELLED_RESULTS,
        reason: CANCELLED_REASON,
    },
    KnownDifference {
        scenario: "valkey-min-replicas",
        results: &["c0 write x=4 (asks r0): real refused, model done", "c0 read x (asks r0): real 2, model 4"],
        reason: "With min-replicas-to-write, a primary refuses writes once its replicas have been silent for a while. \
                 The model has no such setting",
    },
    KnownDifference {
        scenario: "riak-reads-go-back",
        results: &["c2 read x (asks r2): real 1, model 2"],
        reason: "Riak's read repair waits for all N replies. The model's starts after R",
    },
];

/// The recordings that the model cannot express, because it has no deletion, no change of N and no disk loss.
const INEXPRESSIBLE: [&str; 3] = ["riak-deleted-value-returns", "riak-more-replicas", "riak-wiped-replica"];

/// Returns all scenarios: those that the labs show, and the rest.
fn scenarios() -> Vec<Scenario> {
    let shown = |name: &str| EXHIBITS.iter().find(|exhibit| exhibit.scenario.name == name).expect(name).scenario;
    let raft = |name, query| Scenario { name, lab: "raft", config: Some(ETCD), query };
    let postgres = |name, query| Scenario { name, lab: "single_leader", config: Some(POSTGRES), query };
    let valkey = |name, query| Scenario { name, lab: "single_leader", config: Some(VALKEY), query };
    macro_rules! with_etcd_timers {
        ($query:literal) => {
            concat!("beat=100ms&wait=1s&spread=1s&lat=1ms&", $query)
        };
    }
    let blocked = "followers=1&acks=1&failover=off&lag=0ms&do=0 write c0 r0 x=1;20 crash r1;21 write c0 r0 x=2;\
                   130 read c1 r0 x;140 restart r1;220 read c1 r0 x";
    let others = [
        raft(
            "etcd-majority-down",
            with_etcd_timers!(
                "prevote=off&do=0 write c0 r0 x=1;50 crash r1;50 crash r2;60 write c0 r0 x=2;600 read c1 r0 x;\
             3000 restart r1;6000 read c1 r0 x"
            ),
        ),
        raft(
            "etcd-newest-log-wins",
            with_etcd_timers!(
                "prevote=off&do=0 write c0 r0 x=1;45 partition r0 | r2;50 write c0 r0 x=3;70 crash r0;\
             80 write c1 r1 x=4;6000 read c2 r2 x"
            ),
        ),
        raft(
            "etcd-leader-paused",
            with_etcd_timers!(
                "prevote=off&do=0 write c0 r0 x=1;50 hold r0 | r1 r2;4000 write c1 r1 x=3;4100 read c0 r0 x;\
                 4150 release"
            ),
        ),
        raft(
            "etcd-partial-partition",
            with_etcd_timers!("prevote=off&do=0 partition r0 | r2;0..5750/250 write c1 r1 x;6000 heal"),
        ),
        raft(
            "etcd-partial-partition-pre-vote",
            with_etcd_timers!("do=0 partition r0 | r2;0..5750/250 write c1 r1 x;6000 heal"),
        ),
        postgres(
            "postgres-own-write-missing",
            "followers=1&failover=off&do=0 write c0 r0 x=1;30 partition r0 | r1;31 write c0 r0 x=2;40 read c0 r1 x;\
             50 heal;120 read c0 r1 x",
        ),
        postgres(
            "postgres-two-primaries",
            "followers=1&lag=0ms&do=0 write c0 r0 x=1;10 partition r0 | r1;11 write c0 r0 x=2;20 crash r0;25 heal;\
             90 read c1 r1 x;100 restart r0;180 read c0 r0 x;190 write c0 r0 x=3;200 write c1 r1 x=4;260 read c0 r0 x;\
             261 read c1 r1 x",
        ),
        postgres("postgres-blocked-commit", blocked),
        postgres("postgres-blocked-commit-remote-apply", blocked),
        Scenario { name: "postgres-cancelled-commit-remote-apply", ..shown("postgres-cancelled-commit") },
        postgres(
            "postgres-restart-during-commit",
            "followers=1&acks=1&failover=off&lag=0ms&do=0 write c0 r0 x=1;20 crash r1;21 write c0 r0 x=2;130 crash r0;\
             140 restart r0;150 read c1 r0 x",
        ),
        postgres(
            "postgres-apply-delay",
            "followers=1&acks=1&failover=off&do=0 write c0 r0 x=1;30 write c0 r0 x=2;37 read c1 r1 x",
        ),
        // The model has no remote_apply. Without lag, its followers also apply a write before they acknowledge it.
        postgres(
            "postgres-apply-delay-remote-apply",
            "followers=1&acks=1&failover=off&lag=0ms&do=0 write c0 r0 x=1;30 write c0 r0 x=2;37 read c1 r1 x",
        ),
        Scenario { name: "valkey-min-replicas", ..shown("valkey-split-brain") },
        valkey(
            "valkey-wait-times-out",
            "acks=1&lag=0ms&do=0 write c0 r0 x=1;10 partition r0 | r1 r2;11 write c0 r0 x=2;120 read c2 r0 x;\
             130 read c1 r1 x",
        ),
        valkey(
            "valkey-wait-loses-write",
            "acks=1&lag=0ms&do=0 write c0 r0 x=1;10 partition r0 r2 | r1;11 write c0 r0 x=2;120 heal;250 read c1 r1 x;\
             260 read c0 r0 x",
        ),
    ];
    EXHIBITS.iter().map(|exhibit| exhibit.scenario).chain(others).chain(riak_scenarios()).collect()
}

/// Returns the scenarios on Riak that no lab shows.
fn riak_scenarios() -> Vec<Scenario> {
    let sloppy = |name, query| Scenario { name, lab: "quorum", config: Some(RIAK), query };
    let strict = |name, query| Scenario { name, lab: "quorum", config: Some(RIAK_STRICT), query };
    vec![
        strict(
            "riak-quorum-read",
            "lat=2ms&do=0 write c0 r0 x=1;20 crash r1;21 write c0 r0 x=2;40 restart r1;41 hold r0 | r1;\
             42 read c1 r1 x",
        ),
        strict(
            "riak-all-with-replica-down",
            "lat=2ms&r=1&w=3&do=0 write c0 r0 x=1;20 crash r2;21 write c0 r0 x=2;80 read c1 r1 x",
        ),
        strict(
            "riak-both-sides",
            "lat=2ms&r=1&w=1&hints=on&do=0 write c0 r0 x=1;20 partition r0 | r1 r2;21 write c1 r1 x=3;\
             30 write c0 r0 x=2;40 read c1 r1 x;50 read c0 r0 x;60 heal;200 read c1 r1 x",
        ),
        strict(
            "riak-no-repair",
            "lat=2ms&r=1&do=0 write c0 r0 x=1;20 partition r0 r1 | r2;21 write c0 r0 x=2;50 heal;\
             400 hold r0 r1 | r2;401 read c2 r2 x",
        ),
        strict(
            "riak-read-repair",
            "lat=2ms&r=1&do=0 write c0 r0 x=1;20 partition r0 r1 | r2;21 write c0 r0 x=2;50 heal;51 hold r1 | r2;\
             52 read c1 r1 x;60 release;400 hold r0 r1 | r2;401 read c2 r2 x",
        ),
        strict(
            "riak-hinted-handoff",
            "lat=2ms&r=1&hints=on&do=0 write c0 r0 x=1;20 partition r0 r1 | r2;21 write c0 r0 x=2;50 heal;\
             400 hold r0 r1 | r2;401 read c2 r2 x",
        ),
        strict(
            "riak-anti-entropy",
            "lat=2ms&r=1&sync=50ms&do=0 write c0 r0 x=1;20 partition r0 r1 | r2;21 write c0 r0 x=2;50 heal;\
             400 hold r0 r1 | r2;401 read c2 r2 x",
        ),
        sloppy("riak-sloppy-all", "lat=2ms&w=3&do=0 write c0 r0 x=1;30 partition r0 | r1 r2;31 write c0 r0 x=2"),
        sloppy(
            "riak-sloppy-spare",
            "lat=2ms&spares=1&do=0 write c0 r0 x=1;30 partition r0 r3 | r1 r2;31 write c0 r0 x=2;\
             100 read c1 r1 x;160 heal;300 read c1 r1 x",
        ),
        sloppy(
            "riak-fallback-read",
            "lat=2ms&spares=1&do=0 write c0 r0 x=1;30 partition r0 r1 r2 | r3;31 read c1 r3 x",
        ),
        strict(
            "riak-last-write-wins",
            "lat=2ms&do=0 write c0 r0 x=3;20 write c1 r1 x=2;40 read c2 r2 x;60 write c2 r2 x=4;80 read c0 r1 x",
        ),
        strict(
            "riak-siblings-two-servers",
            "lat=2ms&conflicts=siblings&do=0 write c0 r0 x=3;20 write c1 r1 x=2;40 read c2 r2 x;\
             60 write c2 r2 x=4;80 read c0 r1 x",
        ),
        strict(
            "riak-siblings-one-server",
            "lat=2ms&conflicts=siblings&do=0 write c0 r0 x=3;20 write c1 r0 x=2;40 read c2 r2 x;\
             60 write c2 r2 x=4;80 read c0 r1 x",
        ),
        strict(
            "riak-skew-other-client",
            "lat=2ms&do=0 skew r0 50;1 write c0 r0 x=1;20 write c1 r1 x=2;40 read c0 r2 x",
        ),
        strict("riak-skew-same-client", "lat=2ms&do=0 skew r0 50;1 write c0 r0 x=1;20 write c0 r1 x=2;40 read c0 r2 x"),
    ]
}

/// Returns the lines of a run's event log, without their times.
fn event_log(lab: &str, query: &str) -> Vec<String> {
    let report = (labs::descriptor(lab).expect(lab).report)(&encode_query(query));
    assert!(report.warnings.is_empty(), "{query}: {:?}", report.warnings);
    let events = report.text.lines().filter(|line| line.starts_with(|c: char| c.is_ascii_digit()));
    events.filter_map(|line| Some(line.split_once(' ')?.1.trim().to_owned())).collect()
}

/// Returns each operation and its result, in the order of invocation: `c1 read x (asks r0)` and `2`.
fn model_results(log: &[String]) -> Vec<(String, String)> {
    let with_result = |(index, line): (usize, &String)| {
        let (request, _) = line.split_once(" (asks ")?;
        let result = log[index..].iter().find_map(|line| line.strip_prefix(request)?.strip_prefix(": "));
        Some((line.clone(), in_recorded_terms(result.unwrap_or("no response"))))
    };
    log.iter().enumerate().filter_map(with_result).collect()
}

/// Words a result as a recording does: without the counts of replies, and with siblings in ascending order.
fn in_recorded_terms(result: &str) -> String {
    let mut siblings: Vec<&str> = result.split(" and ").collect();
    siblings.sort_unstable();
    match result.split_once(": ") {
        Some(("refused", _)) => "refused".to_owned(),
        Some(("failed", _)) => "timed out".to_owned(),
        _ => siblings.join(" and "),
    }
}

/// Describes a recorded operation as [`model_results`] would.
fn real_result(operation: &RealOperation) -> (String, String) {
    let value = operation.value.map_or("nothing".to_owned(), |value| value.to_string());
    let command = if operation.is_write { format!("write x={value}") } else { "read x".to_owned() };
    let result = match operation.outcome {
        RealOutcome::Succeeded if operation.is_write => "done",
        RealOutcome::Succeeded => operation.message.and_then(|it| it.strip_prefix("siblings: ")).unwrap_or(&value),
        RealOutcome::Refused => "refused",
        RealOutcome::Unknown => "timed out",
    };
    (format!("c{} {command} (asks r{})", operation.client, operation.server), result.to_owned())
}

/// Returns whether one of the recordings' statements is true of the model's run.
fn holds_in_model(statement: &str, log: &[String]) -> bool {
    let is_deposal = |line: &String| line.starts_with("r0 leads no more");
    let results = model_results(log);
    let mut reads = results.iter().filter(|(request, _)| request.contains(" read ")).map(|(_, result)| result);
    match statement {
        "the first read returns both values" => reads.next().is_some_and(|result| result.contains(" and ")),
        "the last read returns one value" => reads.next_back().is_some_and(|result| result.parse::<i64>().is_ok()),
        "r1 is elected" => log.iter().any(|line| line.starts_with("r1 leads, term")),
        "the last read is stale" => results.last().is_some_and(|(_, result)| result == "1"),
        "every write is acknowledged" => results.iter().all(|(_, result)| result == "done"),
        "r0 is deposed during the partition" => log.iter().take_while(|line| *line != "heal").any(is_deposal),
        "r0 is deposed by the end" => log.iter().any(is_deposal),
        other => panic!("add the statement `{other}` to `holds_in_model`"),
    }
}

/// Lists the differences between a scenario's recording and the model's run of `query`.
fn differences(scenario: &Scenario, query: &str) -> Vec<String> {
    let name = scenario.name;
    let text = fs::read_to_string(project::root().join(RECORDINGS).join(format!("{name}.tsv"))).expect(name);
    let (real, log) = (RealRun::parse(&text).expect(name), event_log(scenario.lab, query));
    let facts = real.events.iter().filter_map(|(_, event)| match event {
        RealEvent::Fact(statement, truth) => Some((*statement, *truth)),
        _ => None,
    });
    let facts: Vec<(&str, bool)> = facts.collect();
    let recorded: Vec<_> = real.operations().filter(|operation| operation.is_compared).map(real_result).collect();
    let simulated = model_results(&log);
    // Results that depend on timing are recorded as facts, not as operations.
    let has_same_length = simulated.len() == recorded.len() || simulated.len() > recorded.len() && !facts.is_empty();
    assert!(has_same_length && !simulated.is_empty(), "{name}: {recorded:?} and {simulated:?}");
    let mut found = Vec::new();
    for ((request, real), (simulated_request, model)) in recorded.iter().zip(&simulated) {
        assert_eq!(request, simulated_request, "{name}");
        found.extend((real != model).then(|| format!("{request}: real {real}, model {model}")));
    }
    let contradicted = facts.iter().filter(|(statement, truth)| holds_in_model(statement, &log) != *truth);
    found.extend(contradicted.map(|(statement, truth)| format!("{statement}: real {truth}, model {}", !truth)));
    found
}

#[test]
fn the_model_agrees_with_the_recordings_except_for_the_known_differences() {
    let mut surprises = Vec::new();
    for scenario in scenarios() {
        let known = KNOWN_DIFFERENCES.iter().find(|known| known.scenario == scenario.name);
        let (expected, reason) = known.map_or((&[][..], "none is known"), |known| (known.results, known.reason));
        let found = differences(&scenario, &scenario.full_query());
        if found != expected {
            surprises
                .push(format!("{}: found the differences {found:?}, expected {expected:?} ({reason})", scenario.name));
        }
    }
    assert!(surprises.is_empty(), "{}", surprises.join("\n"));
}

#[test]
fn changing_a_rule_of_the_model_contradicts_a_recording() {
    let changes = [
        ("postgres-blocked-commit", "visible=once"),
        ("postgres-standby-ahead", "visible=once"),
        ("etcd-serializable-read", "visible=once"),
        ("valkey-wait-times-out", "visible=acked"),
        ("postgres-two-primaries", "rivals=replicate"),
        ("postgres-two-primaries", "fencing=on"),
        ("valkey-split-brain", "fencing=off"),
        ("valkey-wait-loses-write", "majority=on"),
        ("etcd-partial-partition", "sticky=off"),
        ("etcd-partial-partition-pre-vote", "prevote=off"),
        ("etcd-leader-partitioned", "first=off"),
        ("etcd-majority-down", "majority=off"),
        ("riak-minority", "detect=off"),
        ("riak-all-with-replica-down", "detect=off"),
        ("riak-timed-out-write", "detect=on"),
        ("riak-sloppy-all", "sloppy=off"),
        ("riak-fallback-read", "sloppy=off"),
        ("riak-skew-same-client", "causal=off"),
        ("riak-read-repair", "repair=off"),
    ];
    for (name, change) in changes {
        let scenario = scenarios().into_iter().find(|scenario| scenario.name == name).expect(name);
        let (query, key) = (scenario.full_query(), change.split('=').next());
        let pairs: Vec<&str> = query.split('&').filter(|pair| pair.split('=').next() != key).chain([change]).collect();
        assert!(!differences(&scenario, &pairs.join("&")).is_empty(), "{name} still agrees with {change}");
    }
}

#[test]
fn every_recording_is_compared() {
    let files = project::files().into_iter().filter_map(|file| {
        Some(file.path.strip_prefix(RECORDINGS)?.strip_prefix('/')?.strip_suffix(".tsv")?.to_owned())
    });
    let mut files: Vec<String> = files.collect();
    let mut names: Vec<&str> = scenarios().iter().map(|scenario| scenario.name).chain(INEXPRESSIBLE).collect();
    files.sort();
    names.sort_unstable();
    assert_eq!(files, names);
}

#[test]
fn a_lab_admits_exactly_the_known_differences() {
    for exhibit in &EXHIBITS {
        let is_known = KNOWN_DIFFERENCES.iter().any(|known| known.scenario == exhibit.scenario.name);
        assert_eq!(exhibit.comparison.starts_with("The simulation differs"), is_known, "{}", exhibit.title);
    }
}

#[test]
fn the_default_configurations_are_the_labs_defaults() {
    let is_default =
        |lab, named: NamedConfig| (labs::descriptor(lab).expect(lab).canonical)(&named.extend("")).is_empty();
    assert!(is_default("single_leader", TEXTBOOK_SINGLE_LEADER) && is_default("raft", BASIC_RAFT));
    assert!(is_default("quorum", TEXTBOOK_LEADERLESS));
}

#[test]
fn the_documentation_counts_the_agreements() {
    let docs = fs::read_to_string(project::root().join("docs/validation.md")).expect("docs");
    for is_riak in [false, true] {
        let is_counted = |name: &str| name.starts_with("riak-") == is_riak;
        let n = scenarios().iter().filter(|scenario| is_counted(scenario.name)).count();
        let n_different = KNOWN_DIFFERENCES.iter().filter(|known| is_counted(known.scenario)).count();
        let count = format!("{} of {n} scenarios", n - n_different);
        assert!(docs.contains(&count), "{count}");
    }
}
