//! Tests of Kafka's in-sync replicas. What a leader claims is compared with the replicas' logs themselves.

use faultline_model::protocols::quorum_system::members;
use faultline_model::protocols::single_leader::{
    Failover, InSyncHistory, InSyncRules, ProducerAcks, Replica, SingleLeader,
};
use faultline_model::sim::history::{Operation, Outcome};
use faultline_model::sim::protocol::Protocol;
use faultline_model::sim::world::{Run, Setup, run, run_until, run_watched};
use faultline_model::units::tick::Tick;
use proptest::prelude::*;
use proptest::sample::select;

use crate::support::strategies::{StepKinds, scenarios};
use crate::support::{AnyProtocol, parse};

fn ms(ms: u64) -> Tick {
    Tick(ms * 1_000)
}

fn like_kafka(cluster: SingleLeader, acks: ProducerAcks, min: u8, max_lag: Tick) -> SingleLeader {
    let in_sync = Some(InSyncRules::new(acks, min, max_lag));
    SingleLeader { in_sync, ..cluster }
}

fn has(replica: &Replica, write: &Operation) -> bool {
    replica.entries().any(|(entry, _)| entry.op == write.id)
}

/// Generates runs under any faults, with `acks=all` and the minimum that `min` picks from 1 to the number of replicas.
fn runs(failover: &'static str, min: fn(u8, u8) -> u8) -> impl Strategy<Value = (SingleLeader, Setup)> {
    let protocol = (2_u8..=5).prop_map(move |n| format!("single-leader n={n} retry=10 ping=7 {failover}")).boxed();
    let network = (select(&["1ms", "2ms..8ms"][..]), select(&[0, 20][..]), 0_u64..1000)
        .prop_map(|(latency, dup, seed)| {
            format!("latency={latency} dup={dup}% seed={seed} clients=3 patience=60 settle=100")
        })
        .boxed();
    (scenarios(protocol, network, StepKinds::Any), 0_u8..5, select(&[3, 12, 40][..])).prop_map(
        move |(scenario, nth, lag)| {
            let (AnyProtocol::SingleLeader(cluster), setup) = parse(&scenario.text()) else {
                panic!("{}", scenario.text())
            };
            (like_kafka(cluster, ProducerAcks::All, min(cluster.n, 1 + nth % cluster.n), ms(lag)), setup)
        },
    )
}

proptest! {
    #[test]
    fn an_acknowledged_write_is_on_the_minimum_and_on_every_member_and_a_refused_one_nowhere(
        (protocol, setup) in runs("failover=off", |_, any| any),
    ) {
        let min = usize::from(protocol.in_sync.unwrap().min_replicas);
        let end = run(&protocol, &setup);
        for write in end.trace.operations.iter().filter(|it| it.command.is_write()) {
            if matches!(write.outcome, Outcome::Refused { .. }) {
                prop_assert!(end.replicas.iter().all(|(replica, _)| !has(replica, write)));
            }
            let Some(returned) = write.returned.filter(|_| write.outcome.is_answer()) else { continue };
            for replicas in [&run_until(&protocol, &setup, returned).replicas, &end.replicas] {
                prop_assert!(replicas.iter().filter(|(replica, _)| has(replica, write)).count() >= min);
                let in_sync = replicas[0].0.in_sync().unwrap_or_default();
                prop_assert!(members(in_sync).all(|id| has(&replicas[usize::from(id)].0, write)));
            }
        }
    }

    #[test]
    fn a_minimum_that_is_a_majority_keeps_every_acknowledged_write_through_failovers(
        (protocol, setup) in runs("failover=on majority=on fencing=on timeout=20", |n, any| any.max(n / 2 + 1)),
    ) {
        let end = run(&protocol, &setup);
        for write in end.trace.operations.iter().filter(|it| it.command.is_write() && it.outcome.is_answer()) {
            let n_holders = end.replicas.iter().filter(|(replica, _)| has(replica, write)).count();
            prop_assert!(2 * n_holders > end.replicas.len());
        }
    }

    #[test]
    fn the_newest_leader_has_every_acknowledged_write_whatever_the_minimum(
        (protocol, setup) in runs("failover=on majority=on fencing=on timeout=20", |_, any| any),
    ) {
        let mut newest = None;
        let end = run_watched(&protocol, &setup, &mut |moment| newest = newest.max(moment.state.leads()));
        let leader = newest.map_or(0, |term| term.leader);
        let (leader, _) = &end.replicas[usize::from(leader)];
        for write in end.trace.operations.iter().filter(|it| it.command.is_write() && it.outcome.is_answer()) {
            prop_assert!(has(leader, write));
        }
    }
}

#[test]
fn the_number_of_copies_is_that_of_the_run_for_every_set_of_crashes() {
    for acks in [ProducerAcks::Leader, ProducerAcks::All] {
        for (min, crashed) in (1..=6).flat_map(|min| (0..64).step_by(2).map(move |crashed| (min, crashed))) {
            let protocol = like_kafka(SingleLeader::new(6), acks, min, ms(40));
            let crashes: String = members(crashed).map(|id| format!("0 crash r{id};")).collect();
            let setup =
                Setup::from_steps(&protocol, &format!("{crashes} 1 write c0 r0 x=1; 60 write c1 r0 x=2")).unwrap();
            let mut history = InSyncHistory::new(6);
            let end = run_watched(&protocol, &setup, &mut |moment| history.observe(moment.at, moment.state));
            assert_eq!(history.latest().members, 63 & !crashed);

            let write = &end.trace.operations[1];
            let answered = write.returned.unwrap() - setup.network.client_delay;
            let replicas = run_until(&protocol, &setup, answered).replicas;
            let n_holders = replicas.iter().filter(|(replica, _)| has(replica, write)).count() as u8;
            let n_in_sync = 6 - crashed.count_ones() as u8;
            assert_eq!(protocol.in_sync.unwrap().n_copies(n_in_sync), write.outcome.is_done().then_some(n_holders));
        }
    }
}

#[test]
fn a_follower_leaves_after_the_maximum_lag_and_returns_once_it_has_caught_up() {
    let protocol = like_kafka(SingleLeader::new(3), ProducerAcks::All, 2, ms(25));
    let setup = Setup::from_steps(&protocol, "0 crash r2; 1 write c0 r0 x=1; 50 restart r2; 120 read c1 r2 x").unwrap();
    let mut history = InSyncHistory::new(3);
    let end = run_watched(&protocol, &setup, &mut |moment| history.observe(moment.at, moment.state));
    let sets = history.until(end.trace.end);
    assert_eq!(sets.iter().map(|set| set.members).collect::<Vec<_>>(), [0b111, 0b011, 0b111]);
    let write = &end.trace.operations[0];
    assert_eq!(sets[1].from, write.received.unwrap() + ms(25));
    assert_eq!(write.returned, Some(sets[1].from + setup.network.client_delay));
    assert!(sets[2].from > ms(50));
}

/// Runs `n` replicas under a controller, with `acks=all` and a minimum of one.
fn run_with_controller(n: u8, steps: &str) -> Run<SingleLeader> {
    let failover = Failover { ping: ms(20), timeout: ms(30), majority: true, fencing: true, startup: Tick::ZERO };
    let cluster = SingleLeader { failover: Some(failover), ..SingleLeader::new(n) };
    let protocol = like_kafka(cluster, ProducerAcks::All, 1, ms(15));
    let setup = Setup::from_steps(&protocol, steps).unwrap();
    run(&protocol, &Setup { client_timeout: ms(100), ..setup })
}

fn leaders(end: &Run<SingleLeader>) -> Vec<u8> {
    end.replicas.iter().filter_map(|(replica, _)| Some(replica.leads()?.leader)).collect()
}

fn outcomes(end: &Run<SingleLeader>) -> Vec<String> {
    end.trace.operations.iter().map(outcome).collect()
}

/// Describes an outcome, without the value that a write replaced.
fn outcome(operation: &Operation) -> String {
    if operation.command.is_write() && operation.outcome.is_done() {
        return "done".to_owned();
    }
    operation.outcome.to_string()
}

#[test]
fn the_last_in_sync_replica_takes_over_without_a_majority() {
    for (n, crashes) in [(2, "30 crash r0"), (3, "30 crash r0; 30 crash r2"), (3, "30 crash r0; 130 crash r2")] {
        let end =
            run_with_controller(n, &format!("1 write c0 r0 x=1; {crashes}; 300 read c1 r1 x; 310 write c1 r1 x=2"));
        assert_eq!(leaders(&end), [1], "{crashes}");
        assert_eq!(outcomes(&end), ["done", "1", "done"], "{crashes}");
    }
}

#[test]
fn a_majority_that_is_out_of_sync_waits_for_the_leader() {
    let steps =
        "0 crash r1; 0 crash r2; 1 write c0 r0 x=1; 30 crash r0; 31 restart r1; 31 restart r2; 300 read c1 r1 y";
    let waiting = run_with_controller(3, steps);
    assert!(leaders(&waiting).is_empty());

    let returned = run_with_controller(3, &format!("{steps}; 500 restart r0; 600 read c1 r1 x"));
    assert_eq!(leaders(&returned), [0]);
    assert_eq!(outcomes(&returned)[2], "1");
}

#[test]
fn a_write_on_the_last_in_sync_replica_is_awaited_and_not_lost() {
    let protocol = SingleLeader::new(2);
    let alone = run_with_controller(2, "0 crash r1; 1 write c0 r0 x=1; 30 crash r0; 31 restart r1");
    assert_eq!(protocol.awaited(&alone.replicas).len(), 1);

    let in_sync = run_with_controller(2, "1 write c0 r0 x=1; 30 crash r0");
    assert_eq!(protocol.awaited(&in_sync.replicas), []);
}

#[test]
fn a_leader_that_is_cut_off_from_the_controller_cannot_shrink_the_set() {
    let end = run_with_controller(3, "5 partition r0 | r1 r2; 6 write c0 r0 x=1; 200 heal; 300 read c1 r0 x");
    assert_eq!(outcomes(&end), ["timed out", "nothing"]);
    assert_ne!(leaders(&end), [0]);
}

#[test]
fn a_leader_shrinks_the_set_once_it_reaches_the_controller_again() {
    let steps = "0 crash r1; 0 crash r2; 0 partition r0 | r1 r2; 1 write c0 r0 x=1; 50 heal";
    let end = run_with_controller(3, steps);
    assert_eq!(outcomes(&end), ["done"]);
    assert!(end.trace.operations[0].returned > Some(ms(50)));
}

#[test]
fn a_follower_cannot_depose_a_leader_that_reaches_the_controller() {
    let end = run_with_controller(3, "5 partition r0 | r1; 300 write c0 r0 x=1");
    assert_eq!(leaders(&end), [0]);
    assert_eq!(outcomes(&end), ["done"]);
}
