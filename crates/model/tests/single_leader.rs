//! Tests of single-leader replication: the guarantees that each setting provides under any faults, and their violation
//! without it.

use faultline_model::analysis::checks::{Verdict, WriteOrder, consistent_prefix, monotonic_reads, read_your_writes};
use faultline_model::analysis::explore::{Explored, Faults, Scope, State, explore};
use faultline_model::protocols::single_leader::{Entry, Failover, Reads, Replica, SingleLeader};
use faultline_model::sim::history::Operation;
use faultline_model::sim::protocol::Protocol;
use faultline_model::sim::scenario::{Action, ClientRequest, Step};
use faultline_model::sim::world::{Run, run};
use faultline_model::units::tick::Tick;
use proptest::collection::vec;
use proptest::prelude::*;
use proptest::sample::select;

use crate::support::linearizability_oracle::is_linearizable;
use crate::support::strategies::{self, StepKinds, TestScenario, scenarios};
use crate::support::{AnyProtocol, parse};

/// Steps that heal every fault, after all generated steps.
const HEAL_ALL: &[&str] = &[
    "81 heal",
    "81 release",
    "81 slow r0 0",
    "81 slow r1 0",
    "81 slow r2 0",
    "81 slow r3 0",
    "81 slow r4 0",
    "81 restart r0",
    "81 restart r1",
    "81 restart r2",
    "81 restart r3",
    "81 restart r4",
];

fn run_scenario(scenario: &TestScenario) -> Run<SingleLeader> {
    match parse(&scenario.text()) {
        (AnyProtocol::SingleLeader(protocol), setup) => run(&protocol, &setup),
        (other, _) => panic!("{other:?}"),
    }
}

/// Generates protocol lines with the `fixed` options and random values for the rest.
fn protocol(fixed: &'static str, acks: fn(u8) -> u8) -> BoxedStrategy<String> {
    let one_of = |values: &'static [&'static str]| select(values);
    let parts = (2u8..=5, one_of(&["0ms", "10ms", "1ms..30ms"]), one_of(&["0", "2"]), one_of(&["0", "15"]));
    let join = move |(n, lag, service, startup)| {
        let acks = acks(n);
        format!("single-leader n={n} acks={acks} lag={lag} service={service} startup={startup} retry=10 ping=7 {fixed}")
    };
    parts.prop_map(join).boxed()
}

/// Generates lossless networks whose latency is well below the 60 ms timeout.
fn fast_network() -> BoxedStrategy<String> {
    let parts = (select(&["0ms", "1ms", "2ms..8ms"][..]), select(&["0", "20"][..]), 0u64..1000);
    parts
        .prop_map(|(latency, dup, seed)| {
            format!("latency={latency} dup={dup}% seed={seed} clients=3 patience=30 settle=1000")
        })
        .boxed()
}

/// Returns the number of follower acknowledgements with which every majority includes a replica that has the write.
fn enough_acks(n: u8) -> u8 {
    n - (n / 2 + 1)
}

fn no_acks(_: u8) -> u8 {
    0
}

const SAFE: &str = "failover=on majority=on fencing=on timeout=60";
const NO_FAILOVER: &str = "failover=off";

/// Returns a replica's log entries.
fn log(replica: &Replica) -> Vec<&Entry> {
    replica.entries().map(|(entry, _)| entry).collect()
}

fn is_in(log: &[&Entry], operation: &Operation) -> bool {
    log.iter().any(|entry| entry.op == operation.id)
}

/// Returns the acknowledged writes.
fn acked(operations: &[Operation]) -> impl Iterator<Item = &Operation> {
    operations.iter().filter(|operation| operation.command.is_write() && operation.outcome.is_answer())
}

/// Asserts that no log contains an operation twice.
fn assert_at_most_once(replicas: &[(Replica, bool)]) {
    for (replica, _) in replicas {
        let log = log(replica);
        for (i, entry) in log.iter().enumerate() {
            assert!(log[..i].iter().all(|earlier| earlier.op != entry.op), "{entry:?}");
        }
    }
}

fn assert_holds(scenario: &TestScenario, check: fn(&WriteOrder<'_>) -> Verdict) {
    let trace = run_scenario(scenario).trace;
    let verdict = check(&WriteOrder::new(&trace.operations));
    assert!(verdict.holds(), "{}\n{}\n{verdict:?}", scenario.text(), event_log(&trace));
}

fn event_log(recording: &dyn faultline_model::sim::trace::Recording) -> String {
    recording.story()
}

/// Removes the steps that read anywhere but at a client's own replica: reads that name a replica, and updates, which
/// read at the leader.
fn at_their_own_replicas(mut scenario: TestScenario) -> TestScenario {
    let reads_elsewhere = |step: &String| {
        let is_update = ["add", "withdraw", "increment"].iter().any(|verb| step.contains(verb));
        let names_replica = (0..5).any(|replica| step.contains(&format!(" r{replica} ")));
        is_update || step.contains("read") && names_replica
    };
    scenario.steps.retain(|step| !reads_elsewhere(step));
    scenario
}

/// Runs a scenario with a leader that hides unacknowledged writes.
fn run_hiding(scenario: &TestScenario) -> (SingleLeader, Run<SingleLeader>) {
    let (AnyProtocol::SingleLeader(inner), setup) = parse(&scenario.text()) else { panic!("{}", scenario.text()) };
    let protocol = SingleLeader { hides_unacknowledged: true, ..inner };
    (protocol, run(&protocol, &setup))
}

/// Generates many reads and writes of two keys, each at the client's own replica.
fn busy_clients() -> impl Strategy<Value = Vec<String>> {
    let request = (0u32..90, 0u8..3, select(&["read", "read", "write"][..]), select(&["x", "y"][..]));
    vec(request.prop_map(|(at, client, verb, key)| format!("{at} {verb} c{client} {key}")), 30..60)
}

proptest! {
    #![proptest_config(ProptestConfig::with_cases(300))]

    #[test]
    fn an_acknowledged_write_stays_on_enough_replicas(
        scenario in scenarios(protocol(SAFE, enough_acks), strategies::network(), StepKinds::Any),
    ) {
        let Run { trace, replicas } = run_scenario(&scenario);
        for write in acked(&trace.operations) {
            let n_holders = replicas.iter().filter(|(replica, _)| is_in(&log(replica), write)).count();
            let n_needed = usize::from(enough_acks(trace.n_replicas)) + 1;
            assert!(n_holders >= n_needed, "{write}: {n_holders}\n{}\n{}", scenario.text(), event_log(&trace));
        }
        assert_at_most_once(&replicas);
    }

    #[test]
    fn logs_converge_once_faults_are_healed(
        mut scenario in scenarios(protocol(SAFE, enough_acks), fast_network(), StepKinds::Any),
    ) {
        scenario.steps.extend(HEAL_ALL.iter().map(|step| (*step).to_owned()));
        let (AnyProtocol::SingleLeader(protocol), setup) = parse(&scenario.text()) else { panic!("expected single-leader replication") };
        let Run { trace, replicas } = run(&protocol, &setup);
        let context = || format!("{}\n{}", scenario.text(), event_log(&trace));
        let leaders: Vec<_> = replicas.iter().filter(|(replica, _)| replica.leads().is_some()).collect();
        let [(leader, _)] = leaders[..] else { panic!("{} leaders\n{}", leaders.len(), context()) };
        for (replica, _) in &replicas {
            assert_eq!(log(replica), log(leader), "{}", context());
            assert_eq!(protocol.holdings(replica), protocol.holdings(leader), "{}", context());
        }
    }

    #[test]
    fn logs_converge_with_fencing_but_no_majority(
        mut scenario in scenarios(
            protocol("failover=on majority=off fencing=on timeout=60", no_acks), fast_network(), StepKinds::Any,
        ),
    ) {
        scenario.steps.extend(HEAL_ALL.iter().map(|step| (*step).to_owned()));
        let Run { trace, replicas } = run_scenario(&scenario);
        let context = || format!("{}\n{}", scenario.text(), event_log(&trace));
        assert_eq!(replicas.iter().filter(|(replica, _)| replica.leads().is_some()).count(), 1, "{}", context());
        assert!(replicas.iter().all(|(replica, _)| log(replica) == log(&replicas[0].0)), "{}", context());
        assert_at_most_once(&replicas);
    }

    #[test]
    fn a_fixed_leader_serving_all_reads_is_linearizable(
        scenario in scenarios(protocol("failover=off reads=leader", no_acks), strategies::network(), StepKinds::Any),
    ) {
        let Run { trace, replicas } = run_scenario(&scenario);
        assert!(is_linearizable(&trace.operations), "{}\n{}", scenario.text(), event_log(&trace));
        assert_at_most_once(&replicas);
    }

    #[test]
    fn a_fixed_leader_that_hides_unacknowledged_writes_is_linearizable(
        scenario in scenarios(protocol("failover=off reads=leader", enough_acks), strategies::network(), StepKinds::Any),
    ) {
        let (_, Run { trace, replicas }) = run_hiding(&scenario);
        assert!(is_linearizable(&trace.operations), "{}\n{}", scenario.text(), event_log(&trace));
        assert_at_most_once(&replicas);
    }

    #[test]
    fn hidden_writes_are_applied_or_discarded_once_faults_are_healed(
        mut scenario in scenarios(protocol(SAFE, enough_acks), fast_network(), StepKinds::Any),
    ) {
        scenario.steps.extend(HEAL_ALL.iter().map(|step| (*step).to_owned()));
        let (protocol, Run { trace, replicas }) = run_hiding(&scenario);
        for (replica, _) in &replicas {
            let context = || format!("{}\n{}", scenario.text(), event_log(&trace));
            assert!(replica.entries().all(|(_, is_applied)| is_applied), "{}", context());
            assert_eq!(protocol.holdings(replica), protocol.holdings(&replicas[0].0), "{}", context());
        }
    }

    #[test]
    fn reading_own_keys_from_the_leader_gives_read_your_writes(
        scenario in scenarios(protocol("failover=off reads=own-from-leader", no_acks), strategies::network(), StepKinds::Any),
    ) {
        assert_holds(&scenario, read_your_writes::check);
    }

    #[test]
    fn waiting_for_the_version_gives_both_session_guarantees(
        scenario in scenarios(
            protocol("failover=off reads=wait-for-version apply=per-key", no_acks), strategies::network(), StepKinds::Any,
        ),
        routing in select(&["own", "sticky", "rotate"][..]),
    ) {
        let scenario = TestScenario { network: format!("{} routing={routing}", scenario.network), ..scenario };
        assert_holds(&scenario, read_your_writes::check);
        assert_holds(&scenario, monotonic_reads::check);
    }

    #[test]
    fn a_fixed_replica_gives_monotonic_reads_and_consistent_prefix(
        scenario in scenarios(protocol(NO_FAILOVER, no_acks), fast_network(), StepKinds::Any),
        workload in busy_clients(),
    ) {
        let mut scenario = at_their_own_replicas(scenario);
        scenario.steps.extend(workload);
        assert_holds(&scenario, monotonic_reads::check);
        assert_holds(&scenario, consistent_prefix::check);
    }
}

// Model checking.

/// Returns a scope of three replicas. `scripts` has one line of comma-separated requests per client.
fn scope(scripts: &str, n_losses: u8, n_timers: u8, n_crashes: u8) -> Scope {
    let request = |text: &str| match format!("0 {}", text.trim()).parse::<Step>().map(|step| step.action) {
        Ok(Action::Request(request)) => request,
        other => panic!("{text}: {other:?}"),
    };
    let script = |line: &str| line.split(',').map(request).collect::<Vec<ClientRequest>>();
    Scope {
        n_replicas: 3,
        scripts: scripts.lines().map(script).collect(),
        faults: Faults { n_losses, n_timers, n_crashes },
        has_instant_replies: true,
        n_states_max: 400_000,
    }
}

fn safe(acks: u8) -> SingleLeader {
    let (ping, timeout, startup) = (Tick(20_000), Tick(20_000), Tick::ZERO);
    let failover = Failover { ping, timeout, majority: true, fencing: true, startup };
    SingleLeader { acks, failover: Some(failover), ..SingleLeader::new(3) }
}

fn explore_all(protocol: &SingleLeader, scope: &Scope, mut check: impl FnMut(&State<SingleLeader>)) {
    let Explored { n_states, is_complete } = explore(protocol, scope, &mut check);
    assert!(is_complete, "more than {n_states} states");
    eprintln!("{n_states} states");
}

/// Asserts that no term has two leaders, and that the leader of the highest term has every acknowledged write.
fn assert_leader_safety(state: &State<SingleLeader>) {
    let leaders: Vec<&Replica> = state.replicas().filter(|replica| replica.leads().is_some()).collect();
    for (i, one) in leaders.iter().enumerate() {
        let number = |replica: &Replica| replica.leads().map(|term| term.number);
        assert!(leaders[..i].iter().all(|other| number(other) != number(one)), "{leaders:?}");
    }
    let Some(newest) = leaders.iter().max_by_key(|replica| replica.leads()) else { return };
    for write in acked(state.history()) {
        assert!(is_in(&log(newest), write), "{write}: {newest:?}");
    }
}

#[test]
fn leader_reads_are_linearizable_in_every_ordering() {
    let protocol = SingleLeader { acks: 1, reads: Reads::Leader, ..SingleLeader::new(3) };
    let scope = scope("write c0 r0 x=1, read c0 r1 x\nread c1 r2 x, read c1 r1 x", 1, 0, 0);
    explore_all(&protocol, &scope, |state| assert!(is_linearizable(state.history())));
}

#[test]
fn follower_reads_are_not_linearizable() {
    let protocol = SingleLeader { acks: 1, ..SingleLeader::new(3) };
    let mut n_violations = 0;
    let scope = scope("write c0 r0 x=1, read c0 r1 x", 0, 0, 0);
    explore_all(&protocol, &scope, |state| n_violations += usize::from(!is_linearizable(state.history())));
    assert!(n_violations > 0);
}

#[test]
fn an_add_is_applied_once_despite_a_leader_crash() {
    let protocol = SingleLeader { acks: 1, reads: Reads::Leader, ..SingleLeader::new(3) };
    let scope = scope("add c0 r1 x=a, add c0 r1 x=b\nread c1 r0 x", 0, 1, 1);
    explore_all(&protocol, &scope, |state| assert!(is_linearizable(state.history())));
}

#[test]
fn election_safety_and_leader_completeness_hold() {
    explore_all(&safe(1), &scope("", 0, 5, 0), assert_leader_safety);
    explore_all(&safe(1), &scope("write c0 r0 x=1", 0, 4, 0), assert_leader_safety);
    explore_all(&safe(1), &scope("write c0 r0 x=1", 1, 3, 0), assert_leader_safety);
    explore_all(&safe(1), &scope("write c0 r0 x=1", 0, 3, 1), assert_leader_safety);
}

#[test]
fn asynchronous_replication_can_lose_a_write_in_a_failover() {
    let mut n_lost = 0;
    explore_all(&safe(0), &scope("write c0 r0 x=1", 0, 3, 0), |state| {
        let newest = state.replicas().filter(|replica| replica.leads().is_some()).max_by_key(|replica| replica.leads());
        let has = |write: &Operation| newest.is_none_or(|leader| is_in(&log(leader), write));
        n_lost += usize::from(!acked(state.history()).all(has));
    });
    assert!(n_lost > 0);
}
