//! Tests of the counterexample search, against exhaustive search on small scopes.

use super::quiescent::{QuiescentCluster, QuiescentState};
use super::schedule::Move;
use super::*;
use crate::job;
use crate::protocols::leaderless::Leaderless;
use crate::protocols::raft::{Raft, SafetyRule, SafetyRules};
use crate::sim::history::Command;
use crate::sim::latency::Latency;
use crate::sim::network::NetworkSetup;
use crate::sim::scenario::{Action, HoldTarget, parse_steps, write_steps};
use crate::units::ids::MessageId;
use expect_test::{Expect, expect};

/// Returns a specification with the quorum lab's settings.
fn quorum(protocol: Leaderless, property: Property, n_steps: u8, n_late: u8) -> SearchSpec<Leaderless> {
    let latency = Latency::Uniform { min: Tick(2_000), max: Tick(8_000) };
    leaderless_spec(protocol, latency, property, (n_steps, n_late))
}

fn leaderless_spec(
    protocol: Leaderless,
    latency: Latency,
    property: Property,
    (n_steps, n_late): (u8, u8),
) -> SearchSpec<Leaderless> {
    let setup = Setup {
        n_replicas: protocol.n_replicas(),
        n_clients: 6,
        network: NetworkSetup { latency, ..NetworkSetup::default() },
        client_timeout: Tick(100_000),
        settle: Tick(if protocol.has_hints { 60_000 } else { 10_000 }),
        ..Setup::default()
    };
    let scope = Scope { n_steps, n_late, n_long: 0, special: 0, can_stand: false };
    SearchSpec { n_homes: protocol.n, protocol, setup, property, scope, deep_search: None }
}

/// Exhaustive search without reductions, over every replica, message and client.
struct BruteForce<'a, P: Protocol> {
    spec: &'a SearchSpec<P>,
}

impl<P: Protocol> BruteForce<'_, P> {
    /// Returns the cost of the shortest schedule that violates the property.
    fn shortest(&mut self) -> Option<(u8, u8)> {
        let Scope { n_steps, n_late, .. } = self.spec.scope;
        let costs = (0..=n_steps).flat_map(|steps| (0..=n_late).map(move |late| (steps, late)));
        costs.into_iter().find(|(steps, late)| self.violates(&mut Vec::new(), (*steps, *late), 0))
    }

    fn violates(&mut self, schedule: &mut Vec<Step>, (steps, late): (u8, u8), from: u32) -> bool {
        let spec = self.spec;
        let setup = spec.setup_with(schedule.clone());
        let mut simulator = Simulator::new(&spec.protocol, &setup);
        simulator.advance_until_quiescent();
        let messages: Vec<u32> = (from..)
            .zip(simulator.trace().messages.iter().skip(from as usize))
            .filter(|(_, it)| it.from.replica().is_some() && it.to.replica().is_some())
            .map(|(message, _)| message)
            .collect();
        let quiescent_at = simulator.trace().events.last().map_or(Tick::ZERO, |event| event.at);
        simulator.advance(TIME_MAX);
        let done = simulator.finish().trace;
        let answered = done.operations.iter().filter_map(|operation| operation.returned).max();
        let mut times: Vec<Tick> = answered.into_iter().chain([quiescent_at, done.end]).collect();
        times.sort();
        times.dedup();
        if steps == 0 && late == 0 {
            return times.iter().any(|at| self.is_violated_after_heal(schedule, *at));
        }
        let last = schedule.last().map(|step| step.at);
        for message in messages.into_iter().filter(|_| late > 0) {
            let hold = Action::Hold(HoldTarget::Message(MessageId(message)));
            if self.violates_after(schedule, Step::once(last.unwrap_or_default(), hold), (steps, late - 1), message + 1)
            {
                return true;
            }
        }
        let times = times.iter().map(|at| {
            let at = Tick((at.0 / 1_000 + 1) * 1_000);
            (at, done.messages.partition_point(|it| it.sent < at) as u32)
        });
        let is_request = schedule.last().is_some_and(|step| matches!(step.action, Action::Request(_)));
        // A delayed message must have been sent by then, or its id would refer to a different message.
        let times = times.filter(|(_, n_sent)| from <= *n_sent);
        let times: Vec<_> = times.chain(last.filter(|_| is_request).map(|at| (at, from))).collect();
        for (at, from) in times {
            if schedule.last().is_some_and(|step| matches!(step.action, Action::Hold(_)))
                && self.violates_after(schedule, Step::once(at, Action::Release(None)), (steps, late), from)
            {
                return true;
            }
            for action in self.next_actions(schedule).into_iter().filter(|_| steps > 0) {
                if self.violates_after(schedule, Step::once(at, action), (steps - 1, late), from) {
                    return true;
                }
            }
        }
        false
    }

    fn violates_after(&mut self, schedule: &mut Vec<Step>, step: Step, left: (u8, u8), from: u32) -> bool {
        schedule.push(step);
        let is_violated = self.violates(schedule, left, from);
        schedule.pop();
        is_violated
    }

    /// Returns every possible next step, including no-ops.
    fn next_actions(&self, schedule: &[Step]) -> Vec<Action> {
        let n_requests = schedule.iter().filter(|step| matches!(step.action, Action::Request(_))).count() as u8;
        let is_write =
            |step: &&Step| matches!(&step.action, Action::Request(request) if request.action != Some(Command::Read));
        let value = schedule.iter().filter(is_write).count() + 1;
        let text = |r: u8| {
            let others: Vec<String> = (0..3).filter(|it| *it != r).map(|it| format!("r{it}")).collect();
            let faults = format!("0 crash r{r};0 restart r{r};0 partition r{r} | {}", others.join(" "));
            (0..=n_requests).fold(faults, |text, c| format!("{text};0 read c{c} r{r} x;0 write c{c} r{r} x={value}"))
        };
        let steps = (0..3).flat_map(|r| parse_steps(&text(r)).0).map(|step| step.action);
        // At most one of the three replicas may be down.
        let n = |predicate: fn(&Action) -> bool| schedule.iter().filter(|step| predicate(&step.action)).count();
        let is_one_down = n(|it| matches!(it, Action::Crash(_))) > n(|it| matches!(it, Action::Restart(_)));
        let is_enabled = |it: &Action| !is_one_down || !matches!(it, Action::Crash(_));
        steps.chain([Action::Heal(None)]).filter(is_enabled).collect()
    }

    fn is_violated_after_heal(&mut self, schedule: &[Step], at: Tick) -> bool {
        let at = Tick((at.0 / 1_000 + 1) * 1_000);
        let ends = [Action::Release(None), Action::Heal(None)].map(|end| Step::once(at, end));
        let steps = schedule.iter().cloned().chain(ends).collect();
        let spec = self.spec;
        let done = run(&spec.protocol, &spec.setup_with(steps));
        check::is_violated(spec.property, &spec.protocol, &done, spec.n_homes)
    }
}

const PROPERTIES: [Property; 7] = [
    Property::NoAckedWriteLost,
    Property::NoStaleRead,
    Property::ReadYourWrites,
    Property::MonotonicReads,
    Property::Linearizable,
    Property::Converged,
    Property::Available,
];

#[test]
fn search_finds_the_shortest_counterexample() {
    // Use constant latency, or random draws would break the symmetry between replicas.
    let latency = Latency::Constant(Tick(2_000));
    for (r, w) in [(1, 1), (2, 2)] {
        for (property, scope) in PROPERTIES.into_iter().flat_map(|it| [(it, (1, 2)), (it, (2, 1))]) {
            let spec = leaderless_spec(Leaderless::new(3, r, w), latency, property, scope);
            let shortest = BruteForce { spec: &spec }.shortest();
            let found = job::run(Search::new(spec.clone())).found;
            let found = found.map(|found| (found.n_steps, found.late.len() as u8));
            assert_eq!(found, shortest, "R={r} W={w} {property} {scope:?}");
        }
    }
}

/// Asserts the counterexample found and a bound on the number of runs. A slow phone manages about 1,500 runs a second.
fn assert_search(protocol: Leaderless, property: Property, n_runs_max: u32, expect: Expect) {
    let result = job::run(Search::new(quorum(protocol, property, 3, 3)));
    expect.assert_eq(&result.found.map(|found| write_steps(&found.steps)).unwrap_or_default());
    assert!(result.n_runs <= n_runs_max, "{} runs", result.n_runs);
}

#[test]
fn search_finds_the_four_limitations_of_quorums() {
    let strict = Leaderless::new(3, 2, 2);
    assert_search(
        strict.clone(),
        Property::Linearizable,
        2_500,
        expect!["1 write c0 r0 x=1;1 hold m1;1 hold m2;8 read c1 r0 x;21 read c2 r1 x;37 release"],
    );
    assert_search(
        strict.clone(),
        Property::MonotonicReads,
        2_500,
        expect!["1 write c0 r0 x=1;1 hold m1;1 hold m2;8 read c1 r0 x;21 read c1 r1 x;37 release"],
    );
    assert_search(strict.clone(), Property::NoAckedWriteLost, 50, expect!["1 write c0 r0 x=1;1 write c1 r1 x=2"]);
    let sloppy = Leaderless { spares: 1, has_hints: true, ..strict };
    assert_search(
        sloppy,
        Property::NoStaleRead,
        1_000,
        expect!["1 write c0 r0 x=1;1 hold m1;1 hold m2;30 read c1 r1 x;42 release"],
    );
}

#[test]
fn no_counterexample_is_found_for_a_property_that_holds() {
    assert_search(Leaderless::new(3, 2, 2), Property::NoStaleRead, 15_000, expect![""]);
}

// Deep search.

const HEARTBEAT: Tick = Tick(50_000);

/// Returns a specification with the Raft lab's settings.
fn raft(rules: SafetyRules, property: Property, n_long: u8) -> SearchSpec<Raft> {
    let latency = Latency::Uniform { min: Tick(1_000), max: Tick(10_000) };
    let setup = Setup {
        network: NetworkSetup { latency, ..NetworkSetup::default() },
        client_timeout: Tick(500_000),
        settle: Tick(400_000),
        ..Setup::default()
    };
    let spec = SearchSpec::new(Raft { rules, ..Raft::new(3) }, setup, 3, property);
    let scope = Scope { n_long, special: 1, can_stand: true, ..spec.scope };
    SearchSpec { scope, deep_search: Some(DeepSearch::new(HEARTBEAT)), ..spec }
}

/// Runs only the deep search. Returns its counterexample, or the depth up to which there is none.
fn run_deep_search(spec: &SearchSpec<Raft>) -> Result<Counterexample, u8> {
    let mut search = spec.deep_search().expect("the deep search is enabled");
    loop {
        if let ControlFlow::Break(end) = search.resume(spec) {
            return end;
        }
    }
}

/// Returns whether `n_left` more moves can violate the property, by brute force without reductions or a visited set.
fn can_violate(
    cluster: &QuiescentCluster<'_, Raft>,
    state: &QuiescentState<Raft>,
    schedule: &mut Vec<Move>,
    n_left: u8,
) -> bool {
    if n_left == 0 {
        return cluster.is_violated(state);
    }
    let count = |predicate: fn(&Move) -> bool| schedule.iter().filter(|it| predicate(it)).count();
    let client = count(|it| matches!(it, Move::Write { .. } | Move::Read { .. })) as u8;
    let is_one_down = count(|it| matches!(it, Move::Crash(_))) > count(|it| matches!(it, Move::Restart(_)));
    let is_partitioned = count(|it| matches!(it, Move::Partition(_))) > count(|it| matches!(it, Move::Heal));
    let last_crash =
        schedule.iter().rev().find_map(|it| if let Move::Crash(replica) = it { Some(*replica) } else { None });
    let is_down = |replica: u8| is_one_down && last_crash == Some(replica);
    let moves = (0..3).flat_map(|replica| {
        let requests = [Move::Write { client, replica, key: 0 }, Move::Read { client, replica, key: 0 }];
        let up = [Move::Crash(replica), Move::ElectionTimeout(replica), Move::Partition(1 << replica)];
        let is_enabled = move |it: &Move| match it {
            Move::Crash(_) => !is_one_down,
            Move::ElectionTimeout(_) => !is_down(replica),
            Move::Partition(_) => !is_partitioned,
            _ => true,
        };
        let restart = is_down(replica).then_some(Move::Restart(replica));
        requests.into_iter().chain(up.into_iter().filter(is_enabled)).chain(restart)
    });
    moves.chain(is_partitioned.then_some(Move::Heal)).collect::<Vec<_>>().into_iter().any(|next_move| {
        schedule.push(next_move);
        let is_violated = can_violate(cluster, &cluster.successor(state, next_move), schedule, n_left - 1);
        schedule.pop();
        is_violated
    })
}

#[test]
fn deep_search_finds_the_shortest_counterexample() {
    const N_STEPS: u8 = 4;
    for rules in SafetyRule::ALL.map(SafetyRules::without).into_iter().chain([SafetyRules::ALL]) {
        for property in [Property::NoAckedWriteLost, Property::NoStaleRead] {
            let spec = raft(rules, property, N_STEPS);
            let cluster = QuiescentCluster::new(&spec, HEARTBEAT);
            let shortest = (1..=N_STEPS).find(|n| can_violate(&cluster, &cluster.start(), &mut Vec::new(), *n));
            let found = run_deep_search(&spec).map(|found| found.n_steps);
            assert_eq!(found, shortest.ok_or(N_STEPS), "{rules:?} {property}");
        }
    }
}

#[test]
fn deep_search_finds_figure_8_of_the_raft_paper() {
    let found = run_deep_search(&raft(SafetyRules::without(SafetyRule::OwnTerm), Property::NoAckedWriteLost, 8));
    let steps = found.map(|found| write_steps(&found.steps).replace(';', "\n")).unwrap_or_default();
    expect![[r#"
        69 partition r0 | r1 r2
        120 write c0 r0 x=1
        172 stand r1
        249 heal
        300 partition r1 | r0 r2
        351 stand r0
        445 crash r0
        496 write c1 r1 x=2
        548 heal"#]]
    .assert_eq(&steps);
}

#[test]
fn raft_digest_distinguishes_the_same_states_as_debug_output() {
    use std::collections::BTreeSet;

    use super::state_hash::debug_hash;
    use crate::protocols::raft::Replica;

    fn walk(
        cluster: &QuiescentCluster<'_, Raft>,
        state: &QuiescentState<Raft>,
        n_left: u8,
        visit: &mut dyn FnMut(&Replica),
    ) {
        state.servers.iter().for_each(|server| visit(&server.state));
        for next_move in cluster.moves(state).into_iter().filter(|_| n_left > 0) {
            walk(cluster, &cluster.successor(state, next_move), n_left - 1, visit);
        }
    }
    for has_pre_vote in [false, true] {
        let mut spec = raft(SafetyRules::ALL, Property::NoAckedWriteLost, 4);
        spec.protocol.has_pre_vote = has_pre_vote;
        let (cluster, mut pairs) = (QuiescentCluster::new(&spec, HEARTBEAT), BTreeSet::new());
        walk(&cluster, &cluster.start(), 4, &mut |server| {
            pairs.insert((Raft::digest(server), debug_hash(server)));
        });
        let (digests, debug_hashes): (BTreeSet<_>, BTreeSet<_>) = pairs.iter().copied().unzip();
        assert!(pairs.len() > 100);
        assert_eq!([digests.len(), debug_hashes.len()], [pairs.len(); 2]);
    }
}

#[test]
fn a_recycled_state_equals_a_fresh_one() {
    let spec = raft(SafetyRules::without(SafetyRule::PersistLog), Property::NoStaleRead, 4);
    let summary = |state: &QuiescentState<Raft>| {
        let servers: Vec<_> = state.servers.iter().map(|server| &server.state).collect();
        (format!("{servers:?}"), state.fingerprint())
    };
    let (pooled, mut rng) = (QuiescentCluster::new(&spec, HEARTBEAT), crate::units::prng::stream(1, "test", ""));
    let start = pooled.start();
    for _ in 0..300 {
        let fresh = QuiescentCluster::new(&spec, HEARTBEAT);
        let (mut old, mut new) = (pooled.successor(&start, Move::Heal), fresh.successor(&fresh.start(), Move::Heal));
        for _ in 0..10 {
            let moves = fresh.moves(&new);
            let next_move = moves[(crate::units::prng::uniform_53(&mut rng) % moves.len() as u64) as usize];
            new = fresh.successor(&new, next_move);
            let next = pooled.successor(&old, next_move);
            pooled.recycle(std::mem::replace(&mut old, next));
            assert_eq!(summary(&old), summary(&new));
        }
    }
}
