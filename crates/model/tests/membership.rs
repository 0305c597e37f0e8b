//! Tests of the membership protocol against published figures, an independent reference script written from the papers,
//! and each detector's expected false positives.

use faultline_model::job;
use faultline_model::maths::confidence::Mean;
use faultline_model::maths::latency::Latency;
use faultline_model::maths::membership::{Intervals, accused};
use faultline_model::maths::probability::Chance;
use faultline_model::network::NetworkSetup;
use faultline_model::protocols::membership::large_cluster::{Crashes, Stages};
use faultline_model::protocols::membership::{Beliefs, Detector, Membership, Message, State, Swim};
use faultline_model::scenario::parse_steps;
use faultline_model::tick::Tick;
use faultline_model::trace::{Payload, Trace};
use faultline_model::world::{Setup, run};

const SECONDS: fn(u64) -> Tick = |s| Tick(s * Tick::SECOND.0);

fn traced(protocol: &Membership, (seed, loss_ppm): (u64, u32), steps: &str) -> Trace<Membership> {
    let (steps, bad) = parse_steps(steps);
    assert!(bad.is_empty(), "{bad:?}");
    let network = NetworkSetup { latency: Latency::Constant(Tick(1_000)), loss_ppm, ..NetworkSetup::default() };
    let settle = SECONDS(10);
    let setup =
        Setup { seed, n_replicas: protocol.n, network, settle, n_events_max: 200_000, steps, ..Setup::default() };
    run(protocol, &setup).trace
}

fn beliefs(protocol: &Membership, seed: u64, steps: &str) -> Beliefs {
    Beliefs::of(&traced(protocol, (seed, 0), steps))
}

fn with(n: u8, detector: Detector) -> Membership {
    Membership { detector, ..Membership::new(n) }
}

/// Returns the times from a crash until it is suspected, declared and known to all.
fn stages(protocol: &Membership, seed: u64) -> [Tick; 3] {
    let death = beliefs(protocol, seed, "9000 crash r3;21000 heal").deaths[0];
    [death.suspected, death.declared, death.known].map(|stage| stage.expect("all notice it") - death.at)
}

/// Asserts the mean of each detection time against the expected value in seconds, within a tolerance.
fn check(runs: &[[Tick; 3]], expected: [f64; 3], tolerance: f64) {
    for (stage, expected) in expected.into_iter().enumerate() {
        let found = Mean::of(runs.iter().map(|run| run[stage].0 as f64 / 1e6)).expect("many runs");
        assert!((found.value - expected).abs() < found.half + tolerance, "{stage}: {found:?} against {expected}");
    }
}

#[test]
fn a_crash_is_suspected_declared_and_known_as_soon_as_the_script_says() {
    let runs: Vec<[Tick; 3]> = (0..400).map(|seed| stages(&Membership::new(10), seed)).collect();
    check(&runs, [1.85, 5.99, 6.18], 0.07);
    // So a 5.2 s pause is rarely mistaken for a crash, and an 8.4 s pause nearly always.
    let mut declared: Vec<Tick> = runs.iter().map(|run| run[1]).collect();
    declared.sort();
    let percentiles = [declared[4], declared[395]].map(|it| it.0 as f64 / 1e6);
    assert!((percentiles[0] - 5.2).abs() < 0.2 && (percentiles[1] - 8.4).abs() < 0.9, "{percentiles:?}");
}

#[test]
fn a_crash_in_a_crowd_is_suspected_as_soon_and_declared_later() {
    // The reference script's nodes gossip in lockstep and check suspicion timeouts only then, which is half an interval
    // late on average. memberlist uses a timer, which fires on time.
    let late = Swim::default().gossip.0 as f64 / 2e6;
    let table = [(10, [1.85, 5.99, 6.18], 0.07), (100, [2.02, 10.12, 10.82], 0.09), (1_000, [2.23, 14.3, 15.5], 0.2)];
    for (n, [suspected, declared, known], tolerance) in table {
        let runs = job::run(Crashes::new(n, Swim::default(), Tick::SECOND));
        let mean = |from: &dyn Fn(&Stages) -> Tick, to: usize| {
            Mean::of(runs.iter().map(|run| (run[to] - from(run)).0 as f64 / 1e6)).expect("many runs")
        };
        let first = mean(&|_| Tick::ZERO, 0);
        assert!((first.value - suspected).abs() < first.half + tolerance, "{n}: {first:?}");
        // Nearly all of the variance is in the first suspicion.
        let [waits, apart, in_step] = [1, 2, 3].map(|stage| mean(&|run| run[0], stage).value);
        assert!((waits + late - (declared - suspected)).abs() < tolerance, "{n}: {waits}");
        assert!((in_step - (known - suspected)).abs() < tolerance, "{n}: {in_step}");
        assert!(apart < in_step, "{n}: {apart}, {in_step}: news is faster if each node gossips at its own moments");
    }
}

#[test]
fn a_crowd_behaves_as_the_simulator_does_where_both_have_room() {
    let protocol = Membership::new(25);
    let simulated: Vec<[Tick; 3]> = (0..200).map(|seed| stages(&protocol, seed)).collect();
    let mean = |stage: usize| Mean::of(simulated.iter().map(|run| run[stage].0 as f64 / 1e6)).expect("many runs").value;
    let sampled = job::run(Crashes::new(25, Swim::default(), Tick::SECOND));
    let apart: Vec<[Tick; 3]> = sampled.iter().map(|[first, second, known, _]| [*first, *second, *known]).collect();
    check(&apart, [0, 1, 2].map(mean), 0.15);
}

#[test]
fn healthy_nodes_are_accused_as_often_as_the_closed_form_says() {
    for (n_helpers, percent) in [(0, 1), (1, 10), (3, 20)] {
        let protocol = with(25, Detector::Swim(Swim { n_helpers, ..Swim::default() }));
        let n_runs = 20;
        let accusations: u32 = (0..n_runs)
            .map(|seed| Beliefs::of(&traced(&protocol, (seed, percent * 10_000), "20000 heal")).n_false_suspicions)
            .sum();
        // 25 probes a second for 30 s, less the first interval. Few suspects are probed by a second node in the
        // meantime.
        let expected = accused(Chance::from_up(f64::from(percent) / 100.0), n_helpers).up * 25.0 * 28.5 * n_runs as f64;
        let deviation = expected.sqrt();
        assert!((f64::from(accusations) - expected).abs() < 3.0 * deviation, "{n_helpers}: {accusations}, {expected}");
    }
}

/// Returns the ids of the live nodes that were declared dead.
fn wronged(beliefs: &Beliefs) -> String {
    let mut names: Vec<u8> = beliefs.alarms.iter().map(|alarm| alarm.about).collect();
    names.sort();
    names.iter().map(u8::to_string).collect::<Vec<_>>().join(" ")
}

#[test]
fn a_short_pause_is_forgiven_and_a_long_one_is_not() {
    let pause = |seconds: u64| {
        format!("5000 hold r3 | r0 r1 r2 r4 r5 r6 r7 r8 r9;{} release;25000 heal", 5_000 + seconds * 1_000)
    };
    let mut n_fatal = 0;
    for seed in 0..20 {
        let [short, long] = [5, 9].map(|seconds| beliefs(&Membership::new(10), seed, &pause(seconds)));
        assert_eq!(wronged(&short), "", "{seed}");
        n_fatal += u32::from(wronged(&long) == "3");
        // A node that refutes its death is readmitted.
        let end = long.at(SECONDS(35));
        assert!(end.iter().all(|state| *state == State::Alive), "{seed}");
    }
    assert!(n_fatal >= 19, "{n_fatal}");
}

#[test]
fn slow_is_taken_for_dead_by_every_detector() {
    let detectors = [
        Detector::Swim(Swim::default()),
        Detector::TimeOut(SECONDS(3)),
        Detector::Accrual { phi: 8, intervals: Intervals::Normal },
    ];
    for detector in detectors {
        // SWIM: delay the probes to r3. Heartbeats are one-way, so delay their receivers instead.
        let steps = match detector {
            Detector::Swim(_) => "5000 slow r3 6000",
            _ => "5000 slow r0 6000;5000 slow r1 6000",
        };
        let found = beliefs(&with(10, detector), 1, steps);
        assert!(!found.alarms.is_empty(), "{detector:?}");
    }
}

#[test]
fn each_half_of_a_cut_cluster_buries_the_other() {
    let cut = "2000 partition r0 r1 r2 r3 r4 | r5 r6 r7 r8 r9;20000 heal;30000 heal";
    let found = beliefs(&Membership::new(10), 1, cut);
    let at = |seconds| found.at(SECONDS(seconds));
    let is_split =
        |square: Vec<State>| (0..100).all(|cell| (square[cell] == State::Dead) == ((cell / 10 < 5) != (cell % 10 < 5)));
    assert!(is_split(at(19)));
    // Dead nodes are not probed and the updates have stopped spreading, so healing the network is not enough.
    assert!(is_split(at(39)));
}

#[test]
fn who_comes_back_from_a_crash_is_taken_back() {
    let found = beliefs(&Membership::new(10), 1, "2000 crash r3;12000 restart r3;14000 heal");
    assert!(found.deaths[0].known.is_some() && found.deaths[0].is_over);
    assert!(found.at(SECONDS(20)).iter().all(|state| *state == State::Alive));
    assert_eq!((found.is_complete(), wronged(&found)), (None, String::new()));
}

#[test]
fn all_who_watch_all_send_six_hundred_beats_a_second() {
    let sent = |detector| {
        let trace = traced(&with(25, detector), (1, 0), "");
        let is_question = |it: &&Payload<Message>| matches!(it, Payload::Peer(Message::Ping { .. } | Message::Beat));
        trace.parcels.iter().filter(is_question).count()
    };
    // Totals over ten seconds.
    assert_eq!(sent(Detector::TimeOut(SECONDS(5))), 6_000);
    assert_eq!(sent(Detector::Swim(Swim::default())), 250);
}

#[test]
fn a_silence_is_unusual_after_a_second_and_a_half_or_after_eighteen() {
    for (intervals, from_ms, to_ms) in [(Intervals::Normal, 1_500, 1_600), (Intervals::Exponential, 18_300, 18_500)] {
        let found = beliefs(&with(3, Detector::Accrual { phi: 8, intervals }), 1, "20000 crash r2;40000 heal");
        // The last heartbeat arrived up to a second before the crash.
        let silence = found.deaths[0].declared.expect("it is noticed") - found.deaths[0].at;
        assert!((from_ms - 1_000..to_ms).contains(&(silence.0 / 1_000)), "{intervals:?}: {silence:?}");
    }
}
