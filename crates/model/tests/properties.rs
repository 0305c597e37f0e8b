//! Property tests of the simulator and protocols: invariants that hold in every run, under any faults.

use std::collections::BTreeMap;

use faultline_model::analysis::checks::{WriteOrder, acked_write_lost, linearizable};
use faultline_model::analysis::leadership::leadership_intervals;
use faultline_model::protocols::raft::trials::has_lost;
use faultline_model::protocols::raft::{Raft, Replica};
use faultline_model::sim::history::{Command, Operation, Outcome, Value};
use faultline_model::sim::scenario::Action;
use faultline_model::sim::trace::{DeliveryStatus, Event, EventKind, MessageRecord, Recording};
use faultline_model::sim::world;
use faultline_model::units::ids::{Endpoint, MessageId};
use faultline_model::units::tick::Tick;
use proptest::collection::vec;
use proptest::prelude::*;

use crate::support::linearizability_oracle::is_linearizable;
use crate::support::strategies::{self, StepKinds, TestScenario, scenarios};
use crate::support::{AnyProtocol, ErasedRun, FinalState, FinalStateRunner, RunMode, parse};

fn run(scenario: &TestScenario) -> ErasedRun {
    run_with(scenario, RunMode::Whole)
}

fn run_with(scenario: &TestScenario, mode: RunMode) -> ErasedRun {
    let (cluster, setup) = parse(&scenario.text());
    cluster.run_with(&setup, &mode)
}

/// Returns the scenario with steps appended. Generated steps all fall within the first 80 ms.
fn with_steps(scenario: &TestScenario, steps: &[&str]) -> TestScenario {
    let mut longer = scenario.clone();
    longer.steps.extend(steps.iter().map(|step| (*step).to_owned()));
    longer
}

/// Steps that heal every fault of the first 80 ms.
const HEAL_ALL: &[&str] = &[
    "81 heal",
    "81 release",
    "81 restart r0",
    "81 restart r1",
    "81 restart r2",
    "81 restart r3",
    "81 restart r4",
    "81 restart r5",
    "81 restart r6",
];

/// Returns the scenario with all faults healed and enough settle time for background repair to finish.
fn with_healing(scenario: &TestScenario) -> TestScenario {
    let mut healed = with_steps(scenario, HEAL_ALL);
    for settle in ["settle=0", "settle=60"] {
        healed.network = healed.network.replace(&format!("{settle} "), "settle=6000 events=200000 ");
    }
    healed
}

fn final_state(scenario: &TestScenario) -> FinalState {
    let (cluster, setup) = parse(&scenario.text());
    cluster.run_with(&setup, &FinalStateRunner)
}

/// The events of one message.
#[derive(Debug, Default, PartialEq, Eq)]
struct MessageEvents {
    n_sent: usize,
    delivered: Vec<Tick>,
    lost: Vec<Tick>,
    n_held: usize,
}

/// Returns each message's events, indexed by message id.
fn message_events(recording: &dyn Recording) -> Vec<MessageEvents> {
    let mut all: Vec<MessageEvents> = recording.messages().iter().map(|_| MessageEvents::default()).collect();
    for event in recording.events() {
        match event.kind {
            EventKind::Sent(message) => all[message.0 as usize].n_sent += 1,
            EventKind::Delivered(message) => all[message.0 as usize].delivered.push(event.at),
            EventKind::Lost(message) => all[message.0 as usize].lost.push(event.at),
            EventKind::Held(message) => all[message.0 as usize].n_held += 1,
            _ => {}
        }
    }
    all
}

/// Asserts that each message is sent once and ends at most once, and that its record agrees with its events.
fn assert_conserved(recording: &dyn Recording) {
    for (id, (events, record)) in message_events(recording).iter().zip(recording.messages()).enumerate() {
        assert_eq!(events.n_sent, 1, "m{id}");
        let ends = match record.status {
            DeliveryStatus::InFlight => (vec![], vec![]),
            DeliveryStatus::Delivered => (record.ended.into_iter().collect(), vec![]),
            DeliveryStatus::Partitioned | DeliveryStatus::Lost | DeliveryStatus::Dropped | DeliveryStatus::Down => {
                (vec![], record.ended.into_iter().collect())
            }
        };
        assert_eq!((&events.delivered, &events.lost), (&ends.0, &ends.1), "m{id} {record:?}");
        assert_eq!(events.n_held > 0, record.was_held, "m{id}");
        assert_eq!(record.ended.is_none(), record.status == DeliveryStatus::InFlight, "m{id}");
        if record.status == DeliveryStatus::Delivered {
            let ended = record.ended.expect("an end");
            assert!(ended == record.due || record.was_held && ended > record.due, "m{id} {record:?}");
        }
    }
}

/// Asserts that each client has at most one operation in flight.
fn assert_sessions(recording: &dyn Recording) {
    for client in 0..recording.n_clients() {
        let mut operations = recording.operations().iter().filter(|operation| operation.client == client).peekable();
        while let Some(operation) = operations.next() {
            let is_open = operation.outcome == Outcome::Pending;
            assert_eq!(operation.returned.is_none(), is_open);
            if let Some(next) = operations.peek() {
                assert!(operation.returned.is_some_and(|returned| returned <= next.invoked), "{operation:?} {next:?}");
            }
        }
    }
}

/// Asserts that a crashed replica neither acts nor receives messages.
fn assert_crashed_replicas_are_idle(recording: &dyn Recording) {
    let mut is_up = vec![true; usize::from(recording.n_replicas())];
    for event in recording.events() {
        let actor = match event.kind {
            EventKind::Step(step) => {
                match recording.steps()[usize::from(step)].action {
                    Action::Crash(replica) if replica < recording.n_replicas() => is_up[usize::from(replica)] = false,
                    Action::Restart(replica) if replica < recording.n_replicas() => is_up[usize::from(replica)] = true,
                    _ => {}
                }
                continue;
            }
            EventKind::Noted { replica, .. } | EventKind::Leads { replica, .. } | EventKind::Follows { replica } => {
                Endpoint::Replica(replica)
            }
            // A duplicate is made by a step or by the network, not by the sender.
            EventKind::Sent(message) if !recording.label(message).ends_with("(copy)") => {
                recording.message_record(message).from
            }
            EventKind::Delivered(message) => recording.message_record(message).to,
            _ => continue,
        };
        if let Endpoint::Replica(replica) = actor {
            assert!(is_up[usize::from(replica)], "{} {}", event.at.0, recording.sentence(event));
        }
    }
}

/// Asserts that the run ends by itself, with nothing left open. A storm of elections can outlast the default event limit.
fn assert_terminates_once_healed(scenario: &TestScenario) {
    let mut healed = with_steps(scenario, HEAL_ALL);
    healed.network += " events=200000";
    let recording = run(&healed).recording;
    assert!(!recording.is_cut_short());
    assert!(recording.messages().iter().all(|record| record.status != DeliveryStatus::InFlight));
    assert!(recording.operations().iter().all(|operation| operation.outcome != Outcome::Pending));
}

#[test]
fn a_failover_timeout_below_the_latency_still_lets_the_run_end() {
    assert_terminates_once_healed(&TestScenario {
        protocol: "single-leader n=5 acks=1 lag=0ms apply=in-order reads=any service=0 retry=10 failover=on ping=7 \
                   timeout=20 majority=off fencing=off startup=0"
            .to_owned(),
        network: "latency=wan fifo=on seed=0 clients=3 patience=200 settle=0 between=0 loss=0% dup=100%".to_owned(),
        steps: vec!["0.0 write c0 x".to_owned(); 8],
    });
}

/// Returns the delivery order on each link.
fn arrivals(recording: &dyn Recording) -> BTreeMap<(usize, usize), Vec<MessageId>> {
    let mut arrivals: BTreeMap<_, Vec<MessageId>> = BTreeMap::new();
    for event in recording.events() {
        if let EventKind::Delivered(message) = event.kind {
            let record = recording.message_record(message);
            arrivals.entry((record.from.index(), record.to.index())).or_default().push(message);
        }
    }
    arrivals
}

fn events_until(recording: &dyn Recording, until: Tick) -> Vec<Event> {
    recording.events().iter().filter(|event| event.at <= until).copied().collect()
}

/// Runs a scenario whose protocol is Raft.
fn raft_run(scenario: &TestScenario) -> world::Run<Raft> {
    let (AnyProtocol::Raft(protocol), setup) = parse(&scenario.text()) else { panic!("not Raft: {}", scenario.text()) };
    world::run(&protocol, &setup)
}

proptest! {
    #![proptest_config(ProptestConfig::with_cases(400))]

    #[test]
    fn every_trace_satisfies_the_simulators_invariants(scenario in strategies::any()) {
        let result = run(&scenario);
        assert_conserved(&*result.recording);
        assert_sessions(&*result.recording);
        assert_crashed_replicas_are_idle(&*result.recording);
        let events = result.recording.events();
        assert!(events.is_sorted_by_key(|event| event.at));
        assert!(events.last().is_none_or(|last| last.at <= result.recording.end()));
    }

    #[test]
    fn a_replay_is_the_same_run(scenario in strategies::any()) {
        let (one, other) = (run(&scenario), run(&scenario));
        assert_eq!(one.recording.fingerprint(), other.recording.fingerprint());
        assert_eq!(one.recording.story(), other.recording.story());
        assert_eq!(one.replicas, other.replicas);
    }

    #[test]
    fn a_run_stopped_early_is_a_prefix_of_the_full_run(scenario in strategies::any(), until in 0u64..150_000) {
        let until = Tick(until);
        let (whole, beginning) = (run(&scenario), run_with(&scenario, RunMode::Until(until)));
        assert_eq!(beginning.recording.events(), events_until(&*whole.recording, until));
        assert!(beginning.recording.end() <= until);
        assert_conserved(&*beginning.recording);
        assert_sessions(&*beginning.recording);
        let paused = run_with(&scenario, RunMode::PausedAt(until));
        assert_eq!(paused.recording.story(), whole.recording.story());
        assert_eq!(paused.recording.end(), whole.recording.end());
        assert_eq!(paused.replicas, whole.replicas);
    }

    #[test]
    fn a_later_step_changes_nothing_before_it(scenario in strategies::any(), step in strategies::step(StepKinds::Any)) {
        // Make both runs last equally long.
        let scenario = with_steps(&scenario, &["90 heal"]);
        let longer = with_steps(&scenario, &[&step]);
        let at = parse(&longer.text()).1.steps.last().map_or(Tick::ZERO, |step| step.at);
        let before = |recording: &dyn Recording| {
            recording.events().iter().filter(|event| event.at < at).copied().collect::<Vec<Event>>()
        };
        assert_eq!(before(&*run(&scenario).recording), before(&*run(&longer).recording));
    }

    #[test]
    fn every_run_terminates_once_faults_are_healed(scenario in strategies::any()) {
        assert_terminates_once_healed(&scenario);
    }

    #[test]
    fn held_messages_are_never_lost(scenario in scenarios(
        prop_oneof![
            strategies::consensus(), strategies::leaderless(), strategies::multi_leader(), strategies::raft(), strategies::single_leader(),
        ]
        .boxed(),
        strategies::reliable_network(),
        StepKinds::Lossless,
    )) {
        let recording = run(&with_steps(&scenario, &["81 release"])).recording;
        // A ping may still be in flight when everything else has ended.
        let is_not_lost = |record: &MessageRecord| record.status == DeliveryStatus::Delivered || record.due > recording.end();
        assert!(recording.messages().iter().all(is_not_lost));
    }

    #[test]
    fn fifo_links_deliver_in_order(mut scenario in strategies::any()) {
        scenario.network = scenario.network.replace("fifo=off", "fifo=on");
        let reorders = |step: &String| ["duplicate", "hold m", "release m"].iter().any(|action| step.contains(action));
        scenario.steps.retain(|step| !reorders(step));
        let recording = run(&scenario).recording;
        let n_replicas = usize::from(recording.n_replicas());
        for ((from, to), order) in arrivals(&*recording) {
            // Only between replicas, since a client has one message in flight at a time.
            assert!(from >= n_replicas || to >= n_replicas || order.is_sorted(), "{from} > {to}: {order:?}");
        }
    }

    #[test]
    fn multi_leader_converges_once_faults_are_healed(
        scenario in scenarios(strategies::multi_leader(), strategies::network(), StepKinds::Any),
    ) {
        let scenario = with_healing(&scenario);
        let state = final_state(&scenario);
        let (first, _) = &state.replicas[0];
        for (stored, is_up) in &state.replicas {
            assert!(is_up);
            assert_eq!(stored, first, "{}\n{}", scenario.text(), state.recording.story());
        }
        let operations = state.recording.operations();
        let is_known = |operation: &Operation| !operation.command.is_write() || operation.outcome.is_answer();
        if operations.iter().all(is_known) && !scenario.protocol.contains("conflicts=lww") {
            let verdict = acked_write_lost::check(&WriteOrder::new(operations), &state.replicas, state.recording.end());
            assert!(verdict.holds(), "{}\n{:?}\n{}", scenario.text(), verdict, state.recording.story());
        }
    }

    #[test]
    fn merged_counters_count_every_increment_once(
        protocol in strategies::multi_leader(), network in strategies::network(), increments in vec(strategies::increment(), 1..12),
        faults in vec(strategies::fault_step(), 0..12),
    ) {
        let conflicts = ["lww", "siblings"].map(|conflicts| format!("conflicts={conflicts}"));
        let protocol = conflicts.iter().fold(protocol, |line, other| line.replace(other, "conflicts=merge"));
        let scenario = with_healing(&TestScenario { protocol, network, steps: [increments, faults].concat() });
        let state = final_state(&scenario);
        let sum = |is_counted: &dyn Fn(&Outcome) -> bool| -> i64 {
            let amount = |operation: &Operation| match operation.command {
                Command::Increment(amount) if is_counted(&operation.outcome) => i64::from(amount),
                _ => 0,
            };
            state.recording.operations().iter().map(amount).sum()
        };
        let (least, most) = (sum(&Outcome::is_done), sum(&Outcome::may_have_effect));
        let count = Value::number(state.replicas[0].0.first().map(|entry| &entry.value));
        assert!((least..=most).contains(&count), "{least}..{most}: {}\n{}", scenario.text(), state.recording.story());
    }

    #[test]
    fn consensus_is_linearizable(scenario in scenarios(strategies::consensus(), strategies::network(), StepKinds::Any)) {
        let recording = run(&scenario).recording;
        assert!(is_linearizable(recording.operations()), "{}\n{}", scenario.text(), recording.story());
        let verdict = linearizable::check(&WriteOrder::new(recording.operations()));
        assert!(verdict.holds(), "{}\n{:?}", scenario.text(), verdict);
    }

    #[test]
    fn raft_is_linearizable_and_no_term_has_two_leaders(
        scenario in scenarios(strategies::raft(), strategies::network(), StepKinds::Any),
    ) {
        let recording = run(&scenario).recording;
        assert!(is_linearizable(recording.operations()), "{}\n{}", scenario.text(), recording.story());
        let mut terms: Vec<u16> = leadership_intervals(&*recording).iter().map(|interval| interval.term).collect();
        terms.sort();
        assert!(terms.is_sorted_by(|one, next| one < next), "{}\n{}", scenario.text(), recording.story());
    }

    #[test]
    fn raft_committed_prefixes_agree(scenario in scenarios(strategies::raft(), strategies::network(), StepKinds::Any)) {
        let run = raft_run(&scenario);
        let committed = run.replicas.iter().map(|(replica, _)| &replica.entries()[..replica.commit_index() as usize]);
        let longest = committed.clone().max_by_key(|entries| entries.len()).unwrap_or_default();
        for entries in committed {
            assert!(longest.starts_with(entries), "{}\n{}", scenario.text(), run.trace.story());
        }
    }

    #[test]
    fn raft_logs_converge_after_healing_and_one_more_write(
        scenario in scenarios(strategies::raft(), strategies::reliable_network(), StepKinds::Any),
    ) {
        // Elections may never finish on a slower network or without randomised timeouts.
        let network = scenario.network.replace("latency=wan", "latency=2ms..8ms");
        let protocol = scenario.protocol.replace("timeout=60", "timeout=150").replace("spread=0", "spread=150");
        let scenario = with_steps(&with_healing(&TestScenario { protocol, network, ..scenario }), &["6000 write c0 x"]);
        let run = raft_run(&scenario);
        let (first, _) = &run.replicas[0];
        let is_same = |(replica, _): &(Replica, bool)| replica.entries() == first.entries();
        assert!(run.replicas.iter().all(is_same), "{}\n{}", scenario.text(), run.trace.story());
        assert!(!has_lost(&run), "{}\n{}", scenario.text(), run.trace.story());
    }
}

#[test]
fn a_one_way_partition_drops_only_that_direction() {
    let scenario = TestScenario {
        protocol: "leaderless n=3 r=2 w=2 timeout=20".into(),
        network: "clients=2".into(),
        steps: vec!["0 partition r0 > r1 r2".into(), "1 write c0 r0 x".into(), "1 write c1 r1 x".into()],
    };
    let recording = run(&scenario).recording;
    let (r0, others) = (Endpoint::Replica(0), [Endpoint::Replica(1), Endpoint::Replica(2)]);
    let statuses = |from: &[Endpoint], to: &[Endpoint]| -> Vec<DeliveryStatus> {
        let is_on = |record: &&faultline_model::sim::trace::MessageRecord| {
            from.contains(&record.from) && to.contains(&record.to)
        };
        recording.messages().iter().filter(is_on).map(|record| record.status).collect()
    };
    assert_eq!(
        statuses(&[r0], &others),
        [DeliveryStatus::Partitioned, DeliveryStatus::Partitioned, DeliveryStatus::Partitioned],
        "two Stores, and one Stored back to r1"
    );
    assert_eq!(statuses(&others, &[r0]), [DeliveryStatus::Delivered], "the Store of r1");
}

#[test]
fn full_duplication_delivers_every_message_twice() {
    let scenario = TestScenario {
        protocol: "leaderless n=3 r=2 w=2".into(),
        network: "clients=1 dup=100%".into(),
        steps: vec!["1 write c0 r0 x".into()],
    };
    let recording = run(&scenario).recording;
    let labels: Vec<String> = (0..recording.messages().len()).map(|id| recording.label(MessageId(id as u32))).collect();
    let count = |label: &str| labels.iter().filter(|known| *known == label).count();
    assert_eq!([count("Store x=0"), count("Store x=0 (copy)")], [2, 2]);
    assert_eq!([count("Stored x"), count("Stored x (copy)")], [4, 4], "each copy is answered");
    assert_eq!(recording.operations().len(), 1);
    assert!(recording.operations()[0].outcome.is_done());
}

#[test]
fn a_crash_discards_pending_proposals_and_timers() {
    let scenario = TestScenario {
        protocol: "consensus n=3 timeout=20".into(),
        network: "clients=1 patience=50".into(),
        steps: vec![
            "0 hold r0 > r1 r2".into(),
            "1 write c0 r0 x=7".into(),
            "5 crash r0".into(),
            "6 restart r0".into(),
            "7 release".into(),
        ],
    };
    let recording = run(&scenario).recording;
    assert!(recording.story().contains("prepares ballot"));
    assert!(!recording.story().contains("gives up on"), "the crash cancelled the timer");
    assert!(!recording.story().contains("proposes"), "late promises find no proposal");
    assert_eq!(recording.operations()[0].outcome, Outcome::TimedOut);
}

#[test]
fn a_periodic_timer_is_not_doubled_by_a_restart() {
    let n_digests = |steps: &[&str]| {
        let scenario = TestScenario {
            protocol: "leaderless n=2 r=1 w=1 sync=10".into(),
            network: "clients=1 settle=300".into(),
            steps: steps.iter().map(|step| (*step).to_owned()).collect(),
        };
        let recording = run(&scenario).recording;
        let is_digest = |id: &usize| {
            recording.messages()[*id].from == Endpoint::Replica(0)
                && recording.label(MessageId(*id as u32)).starts_with("Digest")
        };
        (0..recording.messages().len()).filter(is_digest).count()
    };
    let (plain, restarted) = (n_digests(&["21 heal"]), n_digests(&["20 crash r0", "21 restart r0"]));
    assert!(plain > 25 && restarted.abs_diff(plain) <= 2, "{plain} and {restarted}");
}

#[test]
fn released_messages_arrive_before_those_due_at_the_same_time() {
    let scenario = TestScenario {
        protocol: "leaderless n=2 r=1 w=2".into(),
        network: "clients=2 fifo=on latency=1ms".into(),
        steps: ["0 hold r0 > r1", "0 write c0 r0 x", "2 write c1 r0 x", "4 release"].map(str::to_owned).into(),
    };
    let recording = run(&scenario).recording;
    let order = &arrivals(&*recording)[&(Endpoint::Replica(0).index(), Endpoint::Replica(1).index())];
    let dues: Vec<u64> = order.iter().map(|message| recording.message_record(*message).due.0).collect();
    assert_eq!(dues, [2_000, 4_000]);
}

#[test]
fn a_run_that_exceeds_the_time_limit_is_marked_truncated() {
    let queue_of_500 = "consensus n=3 timeout=10\nnetwork patience=10000\n0 crash r0\n0..499/1 read c0 r0 x";
    let (cluster, setup) = parse(queue_of_500);
    assert!(cluster.run_with(&setup, &RunMode::Whole).recording.is_cut_short());
}
