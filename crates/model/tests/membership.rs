//! Tests of the membership protocol against published figures, an independent reference script written from the papers,
//! and each detector's expected false positives.

use faultline_model::job;
use faultline_model::protocols::membership::formulas::{Intervals, false_positive_probability};
use faultline_model::protocols::membership::large_cluster::{CrashTrials, DetectionTimes};
use faultline_model::protocols::membership::{Detector, Membership, MembershipViews, Message, State, Swim};
use faultline_model::sim::latency::Latency;
use faultline_model::sim::network::NetworkSetup;
use faultline_model::sim::scenario::parse_steps;
use faultline_model::sim::trace::{Payload, Trace};
use faultline_model::sim::world::{Setup, run};
use faultline_model::statistics::confidence::Mean;
use faultline_model::statistics::probability::Probability;
use faultline_model::units::tick::Tick;

const SECONDS: fn(u64) -> Tick = |s| Tick(s * Tick::SECOND.0);

fn run_trace(protocol: &Membership, (seed, loss_ppm): (u64, u32), steps: &str) -> Trace<Membership> {
    let (steps, bad) = parse_steps(steps);
    assert!(bad.is_empty(), "{bad:?}");
    let network = NetworkSetup { latency: Latency::Constant(Tick(1_000)), loss_ppm, ..NetworkSetup::default() };
    let settle = SECONDS(10);
    let setup =
        Setup { seed, n_replicas: protocol.n, network, settle, n_events_max: 200_000, steps, ..Setup::default() };
    run(protocol, &setup).trace
}

fn views(protocol: &Membership, seed: u64, steps: &str) -> MembershipViews {
    MembershipViews::from_trace(&run_trace(protocol, (seed, 0), steps))
}

fn with_detector(n: u8, detector: Detector) -> Membership {
    Membership { detector, ..Membership::new(n) }
}

/// Returns the times from a crash until it is suspected, declared and known to all.
fn detection_times(protocol: &Membership, seed: u64) -> [Tick; 3] {
    let crash = views(protocol, seed, "9000 crash r3;21000 heal").crashes[0];
    [crash.suspected, crash.declared, crash.known].map(|stage| stage.expect("all nodes detect the crash") - crash.at)
}

/// Asserts the mean of each detection time against the expected value in seconds, within a tolerance.
fn check(runs: &[[Tick; 3]], expected: [f64; 3], tolerance: f64) {
    for (stage, expected) in expected.into_iter().enumerate() {
        let found = Mean::from_samples(runs.iter().map(|run| run[stage].0 as f64 / 1e6)).expect("many runs");
        assert!((found.value - expected).abs() < found.half_width + tolerance, "{stage}: {found:?} against {expected}");
    }
}

#[test]
fn detection_times_match_the_reference_script() {
    let runs: Vec<[Tick; 3]> = (0..400).map(|seed| detection_times(&Membership::new(10), seed)).collect();
    check(&runs, [1.85, 5.99, 6.18], 0.07);
    // So a 5.2 s pause is rarely mistaken for a crash, and an 8.4 s pause nearly always.
    let mut declared: Vec<Tick> = runs.iter().map(|run| run[1]).collect();
    declared.sort();
    let percentiles = [declared[4], declared[395]].map(|it| it.0 as f64 / 1e6);
    assert!((percentiles[0] - 5.2).abs() < 0.2 && (percentiles[1] - 8.4).abs() < 0.9, "{percentiles:?}");
}

#[test]
fn large_clusters_suspect_as_soon_but_declare_later() {
    // The reference script's nodes gossip in lockstep and check suspicion timeouts only then, which is half an interval
    // late on average. memberlist uses a timer, which fires on time.
    let late = Swim::default().gossip.0 as f64 / 2e6;
    let table = [(10, [1.85, 5.99, 6.18], 0.07), (100, [2.02, 10.12, 10.82], 0.09), (1_000, [2.23, 14.3, 15.5], 0.2)];
    for (n, [suspected, declared, known], tolerance) in table {
        let runs = job::run(CrashTrials::new(n, Swim::default(), Tick::SECOND));
        let mean = |from: &dyn Fn(&DetectionTimes) -> Tick, to: usize| {
            Mean::from_samples(runs.iter().map(|run| (run[to] - from(run)).0 as f64 / 1e6)).expect("many runs")
        };
        let first = mean(&|_| Tick::ZERO, 0);
        assert!((first.value - suspected).abs() < first.half_width + tolerance, "{n}: {first:?}");
        // Nearly all of the variance is in the first suspicion.
        let [declaration_delay, unsynchronised, synchronised] = [1, 2, 3].map(|stage| mean(&|run| run[0], stage).value);
        assert!((declaration_delay + late - (declared - suspected)).abs() < tolerance, "{n}: {declaration_delay}");
        assert!((synchronised - (known - suspected)).abs() < tolerance, "{n}: {synchronised}");
        assert!(
            unsynchronised < synchronised,
            "{n}: {unsynchronised}, {synchronised}: unsynchronised gossip spreads faster"
        );
    }
}

#[test]
fn the_reduced_model_matches_the_simulator_at_25_nodes() {
    let protocol = Membership::new(25);
    let simulated: Vec<[Tick; 3]> = (0..200).map(|seed| detection_times(&protocol, seed)).collect();
    let mean = |stage: usize| {
        Mean::from_samples(simulated.iter().map(|run| run[stage].0 as f64 / 1e6)).expect("many runs").value
    };
    let sampled = job::run(CrashTrials::new(25, Swim::default(), Tick::SECOND));
    let unsynchronised: Vec<[Tick; 3]> =
        sampled.iter().map(|[first, second, known, _]| [*first, *second, *known]).collect();
    check(&unsynchronised, [0, 1, 2].map(mean), 0.15);
}

#[test]
fn false_suspicion_rate_matches_the_closed_form() {
    for (n_helpers, percent) in [(0, 1), (1, 10), (3, 20)] {
        let protocol = with_detector(25, Detector::Swim(Swim { n_helpers, ..Swim::default() }));
        let n_runs = 20;
        let n_suspicions: u32 = (0..n_runs)
            .map(|seed| {
                MembershipViews::from_trace(&run_trace(&protocol, (seed, percent * 10_000), "20000 heal"))
                    .n_false_suspicions
            })
            .sum();
        // 25 probes a second for 30 s, less the first interval. Few suspects are probed by a second node in the
        // meantime.
        let expected = false_positive_probability(Probability::from_up(f64::from(percent) / 100.0), n_helpers).up
            * 25.0
            * 28.5
            * n_runs as f64;
        let deviation = expected.sqrt();
        assert!(
            (f64::from(n_suspicions) - expected).abs() < 3.0 * deviation,
            "{n_helpers}: {n_suspicions}, {expected}"
        );
    }
}

/// Returns the ids of the live nodes that were declared dead.
fn false_positives(views: &MembershipViews) -> String {
    let mut names: Vec<u8> = views.false_positives.iter().map(|false_positive| false_positive.about).collect();
    names.sort();
    names.iter().map(u8::to_string).collect::<Vec<_>>().join(" ")
}

#[test]
fn a_long_pause_causes_a_false_positive_but_a_short_one_does_not() {
    let pause = |seconds: u64| {
        format!("5000 hold r3 | r0 r1 r2 r4 r5 r6 r7 r8 r9;{} release;25000 heal", 5_000 + seconds * 1_000)
    };
    let mut n_declared_dead = 0;
    for seed in 0..20 {
        let [short, long] = [5, 9].map(|seconds| views(&Membership::new(10), seed, &pause(seconds)));
        assert_eq!(false_positives(&short), "", "{seed}");
        n_declared_dead += u32::from(false_positives(&long) == "3");
        // A node that refutes its death is readmitted.
        let end = long.at(SECONDS(35));
        assert!(end.iter().all(|state| *state == State::Alive), "{seed}");
    }
    assert!(n_declared_dead >= 19, "{n_declared_dead}");
}

#[test]
fn every_detector_mistakes_a_slow_node_for_a_dead_one() {
    let detectors = [
        Detector::Swim(Swim::default()),
        Detector::Timeout(SECONDS(3)),
        Detector::Accrual { phi: 8, intervals: Intervals::Normal },
    ];
    for detector in detectors {
        // SWIM: delay the probes to r3. Heartbeats are one-way, so delay their receivers instead.
        let steps = match detector {
            Detector::Swim(_) => "5000 slow r3 6000",
            _ => "5000 slow r0 6000;5000 slow r1 6000",
        };
        let found = views(&with_detector(10, detector), 1, steps);
        assert!(!found.false_positives.is_empty(), "{detector:?}");
    }
}

#[test]
fn each_side_of_a_partition_declares_the_other_dead() {
    let partition = "2000 partition r0 r1 r2 r3 r4 | r5 r6 r7 r8 r9;20000 heal;30000 heal";
    let found = views(&Membership::new(10), 1, partition);
    let at = |seconds| found.at(SECONDS(seconds));
    let is_split =
        |matrix: Vec<State>| (0..100).all(|cell| (matrix[cell] == State::Dead) == ((cell / 10 < 5) != (cell % 10 < 5)));
    assert!(is_split(at(19)));
    // Dead nodes are not probed and the updates have stopped spreading, so healing the network is not enough.
    assert!(is_split(at(39)));
}

#[test]
fn a_restarted_node_is_readmitted() {
    let found = views(&Membership::new(10), 1, "2000 crash r3;12000 restart r3;14000 heal");
    assert!(found.crashes[0].known.is_some() && found.crashes[0].is_over);
    assert!(found.at(SECONDS(20)).iter().all(|state| *state == State::Alive));
    assert_eq!((found.is_complete(), false_positives(&found)), (None, String::new()));
}

#[test]
fn all_to_all_heartbeats_cost_600_messages_a_second() {
    let sent = |detector| {
        let trace = run_trace(&with_detector(25, detector), (1, 0), "");
        let is_probe = |it: &&Payload<Message>| matches!(it, Payload::Peer(Message::Ping { .. } | Message::Heartbeat));
        trace.payloads.iter().filter(is_probe).count()
    };
    // Totals over ten seconds.
    assert_eq!(sent(Detector::Timeout(SECONDS(5))), 6_000);
    assert_eq!(sent(Detector::Swim(Swim::default())), 250);
}

#[test]
fn the_accrual_timeout_depends_on_the_interval_distribution() {
    for (intervals, from_ms, to_ms) in [(Intervals::Normal, 1_500, 1_600), (Intervals::Exponential, 18_300, 18_500)] {
        let found = views(&with_detector(3, Detector::Accrual { phi: 8, intervals }), 1, "20000 crash r2;40000 heal");
        // The last heartbeat arrived up to a second before the crash.
        let silence = found.crashes[0].declared.expect("the crash is detected") - found.crashes[0].at;
        assert!((from_ms - 1_000..to_ms).contains(&(silence.0 / 1_000)), "{intervals:?}: {silence:?}");
    }
}
