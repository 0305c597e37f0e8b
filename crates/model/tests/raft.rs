//! Tests of Raft: safety under every message ordering, data loss without each safety rule and its frequency, and
//! election times.

use faultline_model::analysis::explore::{Faults, Scope, State, explore};
use faultline_model::analysis::leadership::leadership_intervals;
use faultline_model::job;
use faultline_model::protocols::raft::trials::{Trials, has_lost, steps};
use faultline_model::protocols::raft::{Raft, Role, SafetyRule, SafetyRules};
use faultline_model::sim::latency::Latency;
use faultline_model::sim::network::NetworkSetup;
use faultline_model::sim::scenario::{Action, ClientRequest, Step, parse_steps};
use faultline_model::sim::world::{Run, Setup, run};
use faultline_model::statistics::confidence::Proportion;
use faultline_model::units::tick::Tick;

/// Returns a setup with a latency of 1 to 10 ms, which all tests here use.
fn setup(seed: u64, n: u8, text: &str) -> Setup {
    let (steps, bad) = parse_steps(text);
    assert_eq!(bad, []);
    let latency = Latency::Uniform { min: Tick(1_000), max: Tick(10_000) };
    let network = NetworkSetup { latency, ..NetworkSetup::default() };
    let client_timeout = Tick(500_000);
    Setup {
        seed,
        n_replicas: n,
        n_clients: 3,
        network,
        client_timeout,
        settle: Tick(400_000),
        steps,
        ..Setup::default()
    }
}

// Model checking.

/// Returns whether any ordering loses an acknowledged write. `scripts` has one request per client and line. Timers and
/// crashes may occur at any point. Periodic heartbeats are omitted, because they carry nothing that entries do not.
fn can_lose(rules: SafetyRules, scripts: &str, (n_timers, n_crashes, n_losses): (u8, u8, u8)) -> bool {
    let request = |text: &str| match format!("0 {text}").parse::<Step>().map(|step| step.action) {
        Ok(Action::Request(request)) => request,
        other => panic!("{text}: {other:?}"),
    };
    let scripts: Vec<Vec<ClientRequest>> = scripts.lines().map(|line| vec![request(line)]).collect();
    let faults = Faults { n_losses, n_timers, n_crashes };
    let scope = Scope { n_replicas: 3, scripts, faults, has_instant_replies: true, n_states_max: 250_000 };
    let protocol = Raft { rules, heartbeat: Tick::ZERO, ..Raft::new(3) };
    let mut has_lost = false;
    let explored = explore(&protocol, &scope, |state| has_lost |= violates_leader_completeness(state));
    assert!(explored.is_complete || has_lost, "more than {} states", explored.n_states);
    has_lost
}

/// Returns whether a leader of the highest term lacks an acknowledged write, which violates Leader Completeness (§5.4).
fn violates_leader_completeness(state: &State<Raft>) -> bool {
    let leaders = || state.replicas().filter(|replica| matches!(replica.role(), Role::Leader { .. }));
    let newest = leaders().map(|leader| leader.term()).max();
    let mut acked = state.history().iter().filter(|operation| operation.outcome.is_done());
    acked.any(|operation| {
        let mut newest = leaders().filter(|leader| Some(leader.term()) == newest);
        newest.any(|leader| leader.entries().iter().all(|entry| entry.op != operation.id))
    })
}

#[test]
fn with_all_rules_no_ordering_loses_a_write() {
    for faults in [(1, 0, 0), (1, 1, 0), (1, 0, 1)] {
        assert!(!can_lose(SafetyRules::ALL, "write c0 r0 x=1", faults), "{faults:?}");
    }
}

#[test]
fn without_a_rule_some_ordering_loses_a_write() {
    for rule in [SafetyRule::ElectionRestriction, SafetyRule::CommitFirst, SafetyRule::Majority] {
        assert!(can_lose(SafetyRules::without(rule), "write c0 r0 x=1", (1, 0, 0)), "{rule:?}");
    }
    assert!(can_lose(SafetyRules::without(SafetyRule::PersistLog), "write c0 r0 x=1", (1, 1, 0)));
    assert!(can_lose(SafetyRules::without(SafetyRule::PersistVote), "write c0 r1 x=1", (2, 1, 0)));
}

// Figure 8 of the paper, on three servers.

const FIGURE_8: &str = "0 partition r0 | r1 r2;2 write c0 r0 x=1;12 crash r0;14 heal;20 stand r1;45 partition r1 | r2;\
    50 write c1 r1 x=2;60 crash r1;65 restart r0;66 stand r0;67 stand r0;130 crash r0;135 heal;135 restart r1;\
    136 stand r1;137 stand r1;300 read c2 r2 x";

#[test]
fn an_old_terms_entry_can_be_lost_although_a_majority_stores_it() {
    for (rules, is_lost) in [(SafetyRules::ALL, false), (SafetyRules::without(SafetyRule::OwnTerm), true)] {
        let run = run(&Raft { rules, ..Raft::new(3) }, &setup(1, 3, FIGURE_8));
        assert_eq!(run.trace.operations[0].outcome.is_done(), is_lost, "{rules:?}: acknowledged");
        assert_eq!(has_lost(&run), is_lost, "{rules:?}");
    }
}

// Randomised fault injection.

/// Returns whether the trial with this seed loses a write.
fn loses(rules: SafetyRules, seed: u32) -> bool {
    let setup = Setup { steps: steps(seed, 3), ..setup(seed.into(), 3, "") };
    has_lost(&run(&Raft { rules, ..Raft::new(3) }, &setup))
}

/// Returns how many of the 1,000 trials lose a write.
fn n_lost(rules: SafetyRules) -> u32 {
    job::run(Trials::new(Raft { rules, ..Raft::new(3) }, setup(0, 3, ""))).len() as u32
}

#[test]
fn loss_rate_without_each_rule_matches_an_independent_simulation() {
    // Runs out of 1,000 that lose a write in an independent simulation written from the paper. Its fault model differs:
    // one server at a time fails every 0.1 to 0.4 s, for 0.05 to 0.6 s. The rates depend on that, so only their
    // magnitude is compared: nearly all runs, most, a few or none.
    let sizes = [0..=1, 20..=200, 500..=900, 980..=1_000];
    let size = |hits: u32| sizes.iter().position(|size| size.contains(&hits));
    let published = [
        (SafetyRule::ElectionRestriction, 644),
        (SafetyRule::CommitFirst, 874),
        (SafetyRule::PersistLog, 556),
        (SafetyRule::PersistVote, 58),
        (SafetyRule::LogMatching, 131),
        (SafetyRule::Majority, 997),
        (SafetyRule::OwnTerm, 0),
    ];
    assert_eq!(n_lost(SafetyRules::ALL), 0);
    for (rule, reference) in published {
        let actual = n_lost(SafetyRules::without(rule));
        assert!(
            size(actual).is_some() && size(actual) == size(reference),
            "{rule:?}: {actual}, expected about {reference}"
        );
    }
}

#[test]
fn random_faults_almost_never_reproduce_figure_8() {
    // The independent simulation found it in none of 10,000 runs, which bounds the rate at 0.04%.
    let hits = (0..10_000).filter(|seed| loses(SafetyRules::without(SafetyRule::OwnTerm), *seed)).count() as u32;
    let (low, _) = Proportion { hits, trials: 10_000 }.interval95();
    assert!(low.up <= 0.000_4, "{hits}");
}

#[test]
fn has_lost_agrees_with_the_durability_check() {
    use faultline_model::analysis::checks::{WriteOrder, acked_write_lost};
    use faultline_model::sim::protocol::Protocol;
    for rule in SafetyRule::ALL {
        let protocol = Raft { rules: SafetyRules::without(rule), ..Raft::new(3) };
        for seed in 0..40 {
            let run: Run<Raft> = run(&protocol, &Setup { steps: steps(seed, 3), ..setup(seed.into(), 3, "") });
            let stored: Vec<_> = run.replicas.iter().map(|(it, is_up)| (protocol.holdings(it), *is_up)).collect();
            let origins: Vec<_> = run.replicas.iter().flat_map(|(it, _)| protocol.origins(it)).collect();
            let write_order = WriteOrder::new(&run.trace.operations);
            let verdict = acked_write_lost::check_with_origins(&write_order, &origins, &stored, run.trace.end);
            assert_eq!(verdict.is_violated(), has_lost(&run), "{rule:?}, seed {seed}");
        }
    }
}

// Elections.

/// Returns the sorted leaderless times in milliseconds after a leader crash, for five servers and 500 runs.
fn leaderless_times(spread_ms: u64) -> Vec<u64> {
    let election_timeout = (Tick(150_000), Tick((150 + spread_ms) * 1_000));
    let protocol = Raft { election_timeout, ..Raft::new(5) };
    let leaderless_ms = |seed: u64| {
        // Vary the crash time between two heartbeats.
        let crash = 1_000 + seed % 50;
        let run = run(&protocol, &setup(seed, 5, &format!("{crash} crash r0;{} heal", crash + 20_000)));
        leadership_intervals(&run.trace).get(1).map_or(20_000, |next| next.from.0 / 1_000 - crash)
    };
    let mut all: Vec<u64> = (0..500).map(leaderless_ms).collect();
    all.sort();
    all
}

#[test]
fn randomised_timeouts_end_elections_quickly() {
    // The median and maximum of 500 runs of an independent simulation, in ms. Elections end in discrete rounds and the
    // first median lies between two, so ranks are compared. For equal distributions, two medians are less than 48 ranks
    // apart with probability 99.7%, and fewer than ten of our runs exceed the other maximum with probability 99.9%.
    for (spread, median, longest) in [(5, 588, 5_800), (50, 155, 807), (150, 168, 410)] {
        let all = leaderless_times(spread);
        let sooner = all.partition_point(|leaderless_ms| *leaderless_ms < median);
        let by_then = all.partition_point(|leaderless_ms| *leaderless_ms <= median);
        assert!(sooner <= 250 + 47 && by_then >= 250 - 47, "{spread}: {sooner} to {by_then} of 500, {:?}", all[250]);
        let longer = 500 - all.partition_point(|leaderless_ms| *leaderless_ms <= longest);
        assert!(longer < 10, "{spread}: {longer} of 500, {:?}", all[499]);
    }
    // Without randomisation, split votes repeat: the median exceeds the reference's 4.2 s, and some runs take over 20
    // seconds.
    let all = leaderless_times(0);
    assert!(all[250] > 4_200 && all[499] >= 20_000, "{:?}", all[250]);
}

/// Simulates 100 runs of ten seconds in which the link between r0 and r2 is down. Returns the elections per run and the
/// percentage of writes not answered before the next one is due.
fn partial_partition(protocol: Raft) -> (f64, f64) {
    let (mut n_elections, mut n_writes, mut n_failed) = (0, 0, 0);
    for seed in 0..100 {
        let setup = setup(seed, 3, "0 partition r0 | r2;10..9990/50 write c1 x;10000 heal");
        let run = run(&protocol, &Setup { client_timeout: Tick(50_000), ..setup });
        n_elections += leadership_intervals(&run.trace).len() - 1;
        n_writes += run.trace.operations.len();
        n_failed += run.trace.operations.iter().filter(|operation| !operation.outcome.is_done()).count();
    }
    (n_elections as f64 / 100.0, n_failed as f64 * 100.0 / n_writes as f64)
}

#[test]
fn a_partial_partition_disrupts_the_leader_without_pre_vote() {
    let with_bystander = Raft { bystander: Some(1), ..Raft::new(3) };
    // An independent simulation has 22.7 elections in ten seconds if the middle server never campaigns, and 56.6% of
    // writes fail. If it may campaign, 7.4% fail there and fewer here, because of when the election timer is reset. As
    // in the paper, it is reset only on granting a vote or hearing from the current leader. If it were also reset on
    // every newer term and every message from an old leader, the middle server would campaign later and 7.8% would fail
    // here.
    let (n_elections, failed) = partial_partition(with_bystander.clone());
    assert!((n_elections - 22.7).abs() < 1.5 && (failed - 56.6).abs() < 3.0, "{n_elections}, {failed} %");
    let (n_elections, failed) = partial_partition(Raft::new(3));
    assert!((1.0..3.0).contains(&n_elections) && (1.0..7.4).contains(&failed), "{n_elections}, {failed} %");
    for protocol in [Raft::new(3), with_bystander] {
        assert_eq!(partial_partition(Raft { has_pre_vote: true, ..protocol }), (0.0, 0.0));
    }
}

#[test]
fn leader_stickiness_protects_the_leader_during_a_partial_partition() {
    let sticky = Raft { has_sticky_leader: true, ..Raft::new(3) };
    for seed in 0..100 {
        let elections = |steps| leadership_intervals(&run(&sticky, &setup(seed, 3, steps)).trace).len() - 1;
        assert_eq!(elections("0 partition r0 | r2;10..2990/50 write c1 x"), 0, "seed {seed}");
        assert!(elections("100 crash r0;3000 read c1 x") > 0, "seed {seed}");
    }
}
