//! Property tests of the simulator and protocols: invariants that hold in every run, under any faults.

use std::collections::BTreeMap;

use faultline_model::checks::{Past, acked_write_lost, linearizable};
use faultline_model::history::{Command, Operation, Outcome, Value};
use faultline_model::ids::{Endpoint, MessageId};
use faultline_model::leadership::reigns;
use faultline_model::protocols::raft::trials::has_lost;
use faultline_model::protocols::raft::{Raft, Replica};
use faultline_model::scenario::Action;
use faultline_model::tick::Tick;
use faultline_model::trace::{Event, EventKind, Fate, Journey, Recording};
use faultline_model::world;
use proptest::collection::vec;
use proptest::prelude::*;

use crate::support::chance::{self, Chance, Kind, chances};
use crate::support::linear::is_linearizable;
use crate::support::{Cluster, Left, Part, Ran, Rest, parse};

fn run(scenario: &Chance) -> Ran {
    part(scenario, Part::Whole)
}

fn part(scenario: &Chance, part: Part) -> Ran {
    let (cluster, setup) = parse(&scenario.text());
    cluster.ask(&setup, &part)
}

/// Returns the scenario with steps appended. Generated steps all fall within the first 80 ms.
fn then(scenario: &Chance, steps: &[&str]) -> Chance {
    let mut longer = scenario.clone();
    longer.steps.extend(steps.iter().map(|step| (*step).to_owned()));
    longer
}

/// Steps that heal every fault of the first 80 ms.
const MENDED: &[&str] = &[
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
fn mended(scenario: &Chance) -> Chance {
    let mut mended = then(scenario, MENDED);
    for settle in ["settle=0", "settle=60"] {
        mended.network = mended.network.replace(&format!("{settle} "), "settle=6000 events=200000 ");
    }
    mended
}

fn rest(scenario: &Chance) -> Left {
    let (cluster, setup) = parse(&scenario.text());
    cluster.ask(&setup, &Rest)
}

/// The events of one message.
#[derive(Debug, Default, PartialEq, Eq)]
struct Path {
    n_sent: usize,
    delivered: Vec<Tick>,
    lost: Vec<Tick>,
    n_held: usize,
}

/// Returns each message's events, indexed by message id.
fn paths(recording: &dyn Recording) -> Vec<Path> {
    let mut paths: Vec<Path> = recording.journeys().iter().map(|_| Path::default()).collect();
    for event in recording.events() {
        match event.what {
            EventKind::Sent(message) => paths[message.0 as usize].n_sent += 1,
            EventKind::Delivered(message) => paths[message.0 as usize].delivered.push(event.at),
            EventKind::Lost(message) => paths[message.0 as usize].lost.push(event.at),
            EventKind::Held(message) => paths[message.0 as usize].n_held += 1,
            _ => {}
        }
    }
    paths
}

/// Asserts that each message is sent once and ends at most once, and that its record agrees with its events.
fn assert_conserved(recording: &dyn Recording) {
    for (id, (path, journey)) in paths(recording).iter().zip(recording.journeys()).enumerate() {
        assert_eq!(path.n_sent, 1, "m{id}");
        let ends = match journey.fate {
            Fate::Underway => (vec![], vec![]),
            Fate::Delivered => (journey.ended.into_iter().collect(), vec![]),
            Fate::Cut | Fate::Lost | Fate::Dropped | Fate::Down => (vec![], journey.ended.into_iter().collect()),
        };
        assert_eq!((&path.delivered, &path.lost), (&ends.0, &ends.1), "m{id} {journey:?}");
        assert_eq!(path.n_held > 0, journey.was_held, "m{id}");
        assert_eq!(journey.ended.is_none(), journey.fate == Fate::Underway, "m{id}");
        if journey.fate == Fate::Delivered {
            let ended = journey.ended.expect("an end");
            assert!(ended == journey.due || journey.was_held && ended > journey.due, "m{id} {journey:?}");
        }
    }
}

/// Asserts that each client has at most one operation in flight.
fn assert_sessions(recording: &dyn Recording) {
    for client in 0..recording.n_clients() {
        let mut own = recording.operations().iter().filter(|operation| operation.client == client).peekable();
        while let Some(operation) = own.next() {
            let is_open = operation.outcome == Outcome::Pending;
            assert_eq!(operation.returned.is_none(), is_open);
            if let Some(next) = own.peek() {
                assert!(operation.returned.is_some_and(|returned| returned <= next.invoked), "{operation:?} {next:?}");
            }
        }
    }
}

/// Asserts that a crashed replica neither acts nor receives messages.
fn assert_the_dead_rest(recording: &dyn Recording) {
    let mut is_up = vec![true; usize::from(recording.n_replicas())];
    for event in recording.events() {
        let actor = match event.what {
            EventKind::Step(step) => {
                match recording.steps()[usize::from(step)].deed {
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
                recording.journey(message).from
            }
            EventKind::Delivered(message) => recording.journey(message).to,
            _ => continue,
        };
        if let Endpoint::Replica(replica) = actor {
            assert!(is_up[usize::from(replica)], "{} {}", event.at.0, recording.sentence(event));
        }
    }
}

/// Returns the delivery order on each link.
fn arrivals(recording: &dyn Recording) -> BTreeMap<(usize, usize), Vec<MessageId>> {
    let mut arrivals: BTreeMap<_, Vec<MessageId>> = BTreeMap::new();
    for event in recording.events() {
        if let EventKind::Delivered(message) = event.what {
            let journey = recording.journey(message);
            arrivals.entry((journey.from.index(), journey.to.index())).or_default().push(message);
        }
    }
    arrivals
}

fn events_until(recording: &dyn Recording, until: Tick) -> Vec<Event> {
    recording.events().iter().filter(|event| event.at <= until).copied().collect()
}

/// Runs a scenario whose protocol is Raft.
fn raft_run(scenario: &Chance) -> world::Run<Raft> {
    let (Cluster::Raft(protocol), setup) = parse(&scenario.text()) else { panic!("not Raft: {}", scenario.text()) };
    world::run(&protocol, &setup)
}

proptest! {
    #![proptest_config(ProptestConfig::with_cases(400))]

    #[test]
    fn messages_are_conserved_clients_wait_and_the_dead_rest(scenario in chance::any()) {
        let ran = run(&scenario);
        assert_conserved(&*ran.recording);
        assert_sessions(&*ran.recording);
        assert_the_dead_rest(&*ran.recording);
        let events = ran.recording.events();
        assert!(events.is_sorted_by_key(|event| event.at));
        assert!(events.last().is_none_or(|last| last.at <= ran.recording.end()));
    }

    #[test]
    fn a_replay_is_the_same_run(scenario in chance::any()) {
        let (one, other) = (run(&scenario), run(&scenario));
        assert_eq!(one.recording.fingerprint(), other.recording.fingerprint());
        assert_eq!(one.recording.story(), other.recording.story());
        assert_eq!(one.replicas, other.replicas);
    }

    #[test]
    fn a_run_that_stops_at_a_time_is_the_beginning_of_the_whole(scenario in chance::any(), until in 0u64..150_000) {
        let until = Tick(until);
        let (whole, beginning) = (run(&scenario), part(&scenario, Part::Until(until)));
        assert_eq!(beginning.recording.events(), events_until(&*whole.recording, until));
        assert!(beginning.recording.end() <= until);
        assert_conserved(&*beginning.recording);
        assert_sessions(&*beginning.recording);
        let resting = part(&scenario, Part::Resting(until));
        assert_eq!(resting.recording.story(), whole.recording.story());
        assert_eq!(resting.recording.end(), whole.recording.end());
        assert_eq!(resting.replicas, whole.replicas);
    }

    #[test]
    fn a_later_step_changes_nothing_before_it(scenario in chance::any(), step in chance::step(Kind::Any)) {
        // Make both runs last equally long.
        let scenario = then(&scenario, &["90 heal"]);
        let longer = then(&scenario, &[&step]);
        let at = parse(&longer.text()).1.steps.last().map_or(Tick::ZERO, |step| step.at);
        let before = |recording: &dyn Recording| {
            recording.events().iter().filter(|event| event.at < at).copied().collect::<Vec<Event>>()
        };
        assert_eq!(before(&*run(&scenario).recording), before(&*run(&longer).recording));
    }

    #[test]
    fn when_all_is_mended_everything_ends(scenario in chance::any()) {
        let recording = run(&then(&scenario, MENDED)).recording;
        assert!(!recording.is_cut_short());
        assert!(recording.journeys().iter().all(|journey| journey.fate != Fate::Underway));
        assert!(recording.operations().iter().all(|operation| operation.outcome != Outcome::Pending));
    }

    #[test]
    fn what_is_held_is_kept(scenario in chances(
        prop_oneof![
            chance::consensus(), chance::leaderless(), chance::multi_leader(), chance::raft(), chance::single_leader(),
        ]
        .boxed(),
        chance::calm(),
        Kind::Harmless,
    )) {
        let recording = run(&then(&scenario, &["81 release"])).recording;
        // A ping may still be in flight when everything else has ended.
        let is_kept = |journey: &Journey| journey.fate == Fate::Delivered || journey.due > recording.end();
        assert!(recording.journeys().iter().all(is_kept));
    }

    #[test]
    fn links_that_keep_order_keep_it(mut scenario in chance::any()) {
        scenario.network = scenario.network.replace("fifo=off", "fifo=on");
        let has_own_order = |step: &String| ["duplicate", "hold m", "release m"].iter().any(|deed| step.contains(deed));
        scenario.steps.retain(|step| !has_own_order(step));
        let recording = run(&scenario).recording;
        let n_replicas = usize::from(recording.n_replicas());
        for ((from, to), order) in arrivals(&*recording) {
            // Only between replicas, since a client has one message in flight at a time.
            assert!(from >= n_replicas || to >= n_replicas || order.is_sorted(), "{from} > {to}: {order:?}");
        }
    }

    #[test]
    fn all_leaders_and_followers_hold_the_same_when_all_is_mended(
        scenario in chances(chance::multi_leader(), chance::network(), Kind::Any),
    ) {
        let scenario = mended(&scenario);
        let left = rest(&scenario);
        let (first, _) = &left.replicas[0];
        for (held, is_up) in &left.replicas {
            assert!(is_up);
            assert_eq!(held, first, "{}\n{}", scenario.text(), left.recording.story());
        }
        let operations = left.recording.operations();
        let is_known = |operation: &Operation| !operation.action.is_write() || operation.outcome.is_answer();
        if operations.iter().all(is_known) && !scenario.protocol.contains("conflicts=lww") {
            let verdict = acked_write_lost::judge(&Past::of(operations), &left.replicas, left.recording.end());
            assert!(verdict.holds(), "{}\n{:?}\n{}", scenario.text(), verdict, left.recording.story());
        }
    }

    #[test]
    fn merged_counts_have_every_increment_once(
        protocol in chance::multi_leader(), network in chance::network(), increments in vec(chance::increment(), 1..12),
        faults in vec(chance::fault_step(), 0..12),
    ) {
        let conflicts = ["lww", "siblings"].map(|conflicts| format!("conflicts={conflicts}"));
        let protocol = conflicts.iter().fold(protocol, |line, other| line.replace(other, "conflicts=merge"));
        let scenario = mended(&Chance { protocol, network, steps: [increments, faults].concat() });
        let left = rest(&scenario);
        let sum = |is_counted: &dyn Fn(&Outcome) -> bool| -> i64 {
            let amount = |operation: &Operation| match operation.action {
                Command::Increment(amount) if is_counted(&operation.outcome) => i64::from(amount),
                _ => 0,
            };
            left.recording.operations().iter().map(amount).sum()
        };
        let (least, most) = (sum(&Outcome::is_done), sum(&Outcome::may_have_effect));
        let count = Value::number(left.replicas[0].0.first().map(|holding| &holding.value));
        assert!((least..=most).contains(&count), "{least}..{most}: {}\n{}", scenario.text(), left.recording.story());
    }

    #[test]
    fn consensus_is_linearizable(scenario in chances(chance::consensus(), chance::network(), Kind::Any)) {
        let recording = run(&scenario).recording;
        assert!(is_linearizable(recording.operations()), "{}\n{}", scenario.text(), recording.story());
        let verdict = linearizable::judge(&Past::of(recording.operations()));
        assert!(verdict.holds(), "{}\n{:?}", scenario.text(), verdict);
    }

    #[test]
    fn raft_is_linearizable_and_no_term_has_two_leaders(
        scenario in chances(chance::raft(), chance::network(), Kind::Any),
    ) {
        let recording = run(&scenario).recording;
        assert!(is_linearizable(recording.operations()), "{}\n{}", scenario.text(), recording.story());
        let mut terms: Vec<u16> = reigns(&*recording).iter().map(|reign| reign.term).collect();
        terms.sort();
        assert!(terms.is_sorted_by(|one, next| one < next), "{}\n{}", scenario.text(), recording.story());
    }

    #[test]
    fn what_raft_commits_is_the_same_everywhere(scenario in chances(chance::raft(), chance::network(), Kind::Any)) {
        let run = raft_run(&scenario);
        let committed = run.replicas.iter().map(|(replica, _)| &replica.entries()[..replica.n_committed() as usize]);
        let longest = committed.clone().max_by_key(|entries| entries.len()).unwrap_or_default();
        for entries in committed {
            assert!(longest.starts_with(entries), "{}\n{}", scenario.text(), run.trace.story());
        }
    }

    #[test]
    fn raft_logs_are_one_after_the_first_write_when_all_is_mended(
        scenario in chances(chance::raft(), chance::calm(), Kind::Any),
    ) {
        // Elections may never finish on a slower network or without randomised timeouts.
        let network = scenario.network.replace("latency=wan", "latency=2ms..8ms");
        let protocol = scenario.protocol.replace("timeout=60", "timeout=150").replace("spread=0", "spread=150");
        let scenario = then(&mended(&Chance { protocol, network, ..scenario }), &["6000 write c0 x"]);
        let run = raft_run(&scenario);
        let (first, _) = &run.replicas[0];
        let is_same = |(replica, _): &(Replica, bool)| replica.entries() == first.entries();
        assert!(run.replicas.iter().all(is_same), "{}\n{}", scenario.text(), run.trace.story());
        assert!(!has_lost(&run), "{}\n{}", scenario.text(), run.trace.story());
    }
}

#[test]
fn a_link_cut_one_way_loses_that_way_only() {
    let scenario = Chance {
        protocol: "leaderless n=3 r=2 w=2 timeout=20".into(),
        network: "clients=2".into(),
        steps: vec!["0 partition r0 > r1 r2".into(), "1 write c0 r0 x".into(), "1 write c1 r1 x".into()],
    };
    let recording = run(&scenario).recording;
    let (r0, others) = (Endpoint::Replica(0), [Endpoint::Replica(1), Endpoint::Replica(2)]);
    let fates = |from: &[Endpoint], to: &[Endpoint]| -> Vec<Fate> {
        let is_on =
            |journey: &&faultline_model::trace::Journey| from.contains(&journey.from) && to.contains(&journey.to);
        recording.journeys().iter().filter(is_on).map(|journey| journey.fate).collect()
    };
    assert_eq!(fates(&[r0], &others), [Fate::Cut, Fate::Cut, Fate::Cut], "two Stores, and one Stored back to r1");
    assert_eq!(fates(&others, &[r0]), [Fate::Delivered], "the Store of r1");
}

#[test]
fn a_link_that_copies_everything_delivers_everything_twice() {
    let scenario = Chance {
        protocol: "leaderless n=3 r=2 w=2".into(),
        network: "clients=1 dup=100%".into(),
        steps: vec!["1 write c0 r0 x".into()],
    };
    let recording = run(&scenario).recording;
    let labels: Vec<String> = (0..recording.journeys().len()).map(|id| recording.label(MessageId(id as u32))).collect();
    let count = |label: &str| labels.iter().filter(|known| *known == label).count();
    assert_eq!([count("Store x=0"), count("Store x=0 (copy)")], [2, 2]);
    assert_eq!([count("Stored x"), count("Stored x (copy)")], [4, 4], "each copy is answered");
    assert_eq!(recording.operations().len(), 1);
    assert!(recording.operations()[0].outcome.is_done());
}

#[test]
fn a_crash_forgets_what_was_coordinated_and_every_timer() {
    let scenario = Chance {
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
    assert!(!recording.story().contains("gives up on"), "the timer went with the crash");
    assert!(!recording.story().contains("proposes"), "promises that come back find nobody who counts them");
    assert_eq!(recording.operations()[0].outcome, Outcome::TimedOut);
}

#[test]
fn a_timer_that_goes_on_for_ever_goes_on_once_after_a_restart() {
    let n_digests = |steps: &[&str]| {
        let scenario = Chance {
            protocol: "leaderless n=2 r=1 w=1 sync=10".into(),
            network: "clients=1 settle=300".into(),
            steps: steps.iter().map(|step| (*step).to_owned()).collect(),
        };
        let recording = run(&scenario).recording;
        let is_digest = |id: &usize| {
            recording.journeys()[*id].from == Endpoint::Replica(0)
                && recording.label(MessageId(*id as u32)).starts_with("Digest")
        };
        (0..recording.journeys().len()).filter(is_digest).count()
    };
    let (plain, restarted) = (n_digests(&["21 heal"]), n_digests(&["20 crash r0", "21 restart r0"]));
    assert!(plain > 25 && restarted.abs_diff(plain) <= 2, "{plain} and {restarted}");
}

#[test]
fn a_release_lets_through_what_waits_before_what_arrives_at_that_moment() {
    let scenario = Chance {
        protocol: "leaderless n=2 r=1 w=2".into(),
        network: "clients=2 fifo=on latency=1ms".into(),
        steps: ["0 hold r0 > r1", "0 write c0 r0 x", "2 write c1 r0 x", "4 release"].map(str::to_owned).into(),
    };
    let recording = run(&scenario).recording;
    let order = &arrivals(&*recording)[&(Endpoint::Replica(0).index(), Endpoint::Replica(1).index())];
    let dues: Vec<u64> = order.iter().map(|message| recording.journey(*message).due.0).collect();
    assert_eq!(dues, [2_000, 4_000]);
}

#[test]
fn a_run_that_outlasts_its_limit_says_so() {
    let queue_of_500 = "consensus n=3 timeout=10\nnetwork patience=10000\n0 crash r0\n0..499/1 read c0 r0 x";
    let (cluster, setup) = parse(queue_of_500);
    assert!(cluster.ask(&setup, &Part::Whole).recording.is_cut_short());
}
