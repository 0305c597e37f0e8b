//! Test oracle for the lost-write check: an independent implementation of *lost*, compared with the check in every
//! state that small clusters can reach. That covers every message ordering, with and without a permanent crash at any
//! point.
//!
//! The check relies on the provenance that protocols report. The oracle instead instruments them: an [`Instrumented`]
//! replica records what it stored just before each write reached it.

use std::cell::Cell;
use std::collections::BTreeSet;
use std::fmt::Debug;

use proptest::prelude::*;
use proptest::test_runner::{Config, TestRunner};

use super::{Past, acked_write_lost};
use crate::explore::{Explored, Faults, Scope, State, explore};
use crate::history::Operation;
use crate::ids::OpId;
use crate::maths::latency::Leg;
use crate::network::NetworkSetup;
use crate::protocol::{Effect, Holding, Origin, Outbox, Protocol, Request};
use crate::protocols::caspaxos::Consensus;
use crate::protocols::leaderless::Leaderless;
use crate::protocols::multi_leader::{Conflicts, MultiLeader, Topology};
use crate::protocols::single_leader::{Failover, SingleLeader};
use crate::scenario::{Action, Step, parse_steps};
use crate::tick::Tick;
use crate::world::{Setup, run};

/// A protocol wrapper that observes its replicas' stored values. Crashes are permanent.
struct Observed<P>(P);

#[derive(Clone, Debug)]
struct Watched<R> {
    replica: R,
    is_alive: bool,
    /// For each write that has reached the replica, the writes that it stored just before.
    before: Vec<(OpId, Vec<OpId>)>,
}

impl<P: Protocol> Observed<P> {
    /// Runs a handler if the replica is alive, and records any newly stored writes.
    fn watch(
        &self,
        watched: &mut Watched<P::Replica>,
        out: &mut Outbox<Self>,
        call: impl FnOnce(&mut P::Replica, &mut Outbox<P>),
    ) {
        if !watched.is_alive {
            return;
        }
        let held = |replica: &P::Replica| self.0.holdings(replica).iter().map(|it| it.write).collect::<Vec<OpId>>();
        let before = held(&watched.replica);
        let mut effects = Vec::new();
        let Outbox { me, n_replicas, clock, .. } = *out;
        call(&mut watched.replica, &mut Outbox { me, n_replicas, clock, luck: out.luck, effects: &mut effects });
        for write in held(&watched.replica) {
            if !watched.before.iter().any(|(known, _)| *known == write) {
                watched.before.push((write, before.clone()));
            }
        }
        let own = |effect| match effect {
            Effect::Send(to, message) => Effect::Send(to, message),
            Effect::Answer(client, answer) => Effect::Answer(client, answer),
            Effect::Timer(delay, timer) => Effect::Timer(delay, timer),
            Effect::Background(delay, timer) => Effect::Background(delay, timer),
            Effect::Note(note) => Effect::Note(note),
            Effect::Lead(term) => Effect::Lead(term),
            Effect::Follow => Effect::Follow,
        };
        effects.into_iter().for_each(|effect| out.effects.carry_out(me, own(effect)));
    }
}

impl<P: Protocol> Protocol for Observed<P> {
    type Message = P::Message;
    type Note = P::Note;
    type Timer = P::Timer;
    type Replica = Watched<P::Replica>;

    fn replica(&self, id: u8) -> Self::Replica {
        Watched { replica: self.0.replica(id), is_alive: true, before: Vec::new() }
    }

    fn on_start(&self, watched: &mut Self::Replica, out: &mut Outbox<Self>) {
        self.watch(watched, out, |replica, out| self.0.on_start(replica, out));
    }

    fn on_request(&self, watched: &mut Self::Replica, request: &Request, out: &mut Outbox<Self>) {
        self.watch(watched, out, |replica, out| self.0.on_request(replica, request, out));
    }

    fn on_message(&self, watched: &mut Self::Replica, from: u8, message: &P::Message, out: &mut Outbox<Self>) {
        self.watch(watched, out, |replica, out| self.0.on_message(replica, from, message, out));
    }

    fn on_timer(&self, watched: &mut Self::Replica, timer: P::Timer, out: &mut Outbox<Self>) {
        self.watch(watched, out, |replica, out| self.0.on_timer(replica, timer, out));
    }

    fn on_crash(&self, watched: &mut Self::Replica) {
        watched.is_alive = false;
    }

    fn leg(message: &P::Message) -> Leg {
        P::leg(message)
    }

    fn holdings(&self, watched: &Self::Replica) -> Vec<Holding> {
        self.0.holdings(&watched.replica)
    }
}

/// Returns the history with each operation's `after` filled in, as the simulator does.
fn remembered(history: &[Operation]) -> Vec<Operation> {
    let mut history = history.to_vec();
    for at in 0..history.len() {
        let (earlier, rest) = history.split_at_mut(at);
        let write = &mut rest[0];
        let own = earlier.iter().filter(|it| it.client == write.client && it.key == write.key);
        let known = own.flat_map(|it| {
            let made = (it.action.is_write() && it.outcome.is_done()).then_some(it.id);
            it.outcome.seen().iter().map(|seen| seen.write).chain(made)
        });
        write.after = known.collect();
    }
    history
}

/// Returns the writes that a write had seen on the servers, in addition to those its client knew.
type Seen<P> = fn(&P, &[Operation], &[&Watched<<P as Protocol>::Replica>], &Operation) -> Vec<OpId>;

/// Returns the acknowledged writes such that no live replica stores them or a write that had seen them.
fn lost<P: Protocol>(
    protocol: &P,
    history: &[Operation],
    replicas: &[&Watched<P::Replica>],
    seen: Seen<P>,
) -> BTreeSet<OpId> {
    let alive = replicas.iter().filter(|watched| watched.is_alive);
    let held = alive.flat_map(|watched| protocol.holdings(&watched.replica));
    let mut open: Vec<OpId> = held.map(|holding| holding.write).collect();
    let mut kept = BTreeSet::new();
    while let Some(id) = open.pop() {
        if kept.insert(id) {
            let write = &history[id.0 as usize];
            open.extend(&write.after);
            open.extend(seen(protocol, history, replicas, write));
        }
    }
    let acked = history.iter().filter(|it| it.action.is_write() && it.outcome.is_done()).map(|it| it.id);
    acked.filter(|write| !kept.contains(write)).collect()
}

/// Returns the writes that a replica stored just before it stored `write`.
fn held_before<R>(watched: &Watched<R>, write: &Operation) -> Vec<OpId> {
    watched.before.iter().filter(|(new, _)| *new == write.id).flat_map(|(_, before)| before.clone()).collect()
}

/// Compares check and oracle in every quiescent state. Returns the number of states with a lost write.
fn check<P>(protocol: P, scripts: &str, [n_losses, n_timers, n_crashes]: [u8; 3], seen: Seen<P>) -> usize
where
    P: Protocol<Replica: Debug, Message: Debug, Timer: Debug + Clone>,
{
    let ask = |text: &str| match format!("0 {}", text.trim()).parse::<Step>().map(|step| step.deed) {
        Ok(Action::Ask(ask)) => ask,
        other => panic!("{text}: {other:?}"),
    };
    let scope = Scope {
        n_replicas: 3,
        scripts: scripts.lines().map(|line| line.split(',').map(ask).collect()).collect(),
        faults: Faults { n_losses, n_timers, n_crashes },
        has_instant_replies: true,
        n_states_max: 600_000,
    };
    let (mut n_lost, observed) = (0, Observed(protocol));
    let Explored { n_states, is_complete } = explore(&observed, &scope, |state: &State<Observed<P>>| {
        if state.is_quiet() {
            let replicas: Vec<_> = state.replicas().collect();
            n_lost += usize::from(compare(&observed, &remembered(state.history()), &replicas, seen) > 0);
        }
    });
    assert!(is_complete, "more than {n_states} states");
    n_lost
}

/// Asserts that check and oracle agree, and returns the number of lost writes.
fn compare<P: Protocol>(
    observed: &Observed<P>,
    history: &[Operation],
    replicas: &[&Watched<P::Replica>],
    seen: Seen<P>,
) -> usize {
    let expect = lost(&observed.0, history, replicas, seen);
    let held: Vec<_> = replicas.iter().map(|it| (observed.holdings(it), it.is_alive)).collect();
    let origins: Vec<Origin> = replicas.iter().flat_map(|it| observed.0.origins(&it.replica)).collect();
    let verdict = acked_write_lost::judge_with(&Past::of(history), &origins, &held, Tick::ZERO);
    let found: BTreeSet<OpId> = verdict.violations.iter().map(|violation| violation.operations[0]).collect();
    assert_eq!(found, expect, "{history:#?}\n{held:#?}\n{origins:#?}");
    expect.len()
}

/// Two clients write through different replicas; a third write may have seen both.
const WRITES: &str = "write c0 r0 x=1\nwrite c1 r1 x=2, write c1 r2 x=3";
const READ_BETWEEN: &str = "write c0 r0 x=1\nread c1 r1 x, write c1 r2 x=2";

/// Leaderless: a write sees what its coordinator stored, and earlier writes if write quorums overlap.
fn seen_without_leader(
    protocol: &Leaderless,
    history: &[Operation],
    replicas: &[&Watched<<Leaderless as Protocol>::Replica>],
    write: &Operation,
) -> Vec<OpId> {
    let mut seen = held_before(replicas[usize::from(write.replica)], write);
    let is_done_before = |old: &&Operation| {
        let is_next = old.client == write.client && old.id < write.id;
        old.outcome.is_done() && old.returned.is_some_and(|at| at < write.invoked || is_next && at == write.invoked)
    };
    if 2 * protocol.w > protocol.n && write.outcome.is_done() {
        seen.extend(history.iter().filter(is_done_before).map(|old| old.id));
    }
    seen
}

/// Multi-leader: a write sees what its own leader stored.
fn seen_by_own_leader(
    _: &MultiLeader,
    _: &[Operation],
    replicas: &[&Watched<<MultiLeader as Protocol>::Replica>],
    write: &Operation,
) -> Vec<OpId> {
    held_before(replicas[usize::from(write.replica)], write)
}

/// Single leader: a write sees everything before it in the log.
fn seen_in_log(
    _: &SingleLeader,
    _: &[Operation],
    replicas: &[&Watched<<SingleLeader as Protocol>::Replica>],
    write: &Operation,
) -> Vec<OpId> {
    let logs = replicas.iter().map(|it| it.replica.entries().map(|(entry, _)| entry.op).collect::<Vec<OpId>>());
    logs.filter_map(|log| Some(log[..log.iter().position(|op| *op == write.id)?].to_vec())).flatten().collect()
}

/// Consensus: all writes are totally ordered, so every acknowledged write is accounted for.
fn seen_by_majority(
    _: &Consensus,
    history: &[Operation],
    _: &[&Watched<<Consensus as Protocol>::Replica>],
    _: &Operation,
) -> Vec<OpId> {
    history.iter().map(|old| old.id).collect()
}

const CONSENSUS: Consensus = Consensus { timeout: Tick(50_000), retry_pause_max: Tick(10_000), n_tries_max: 9 };
const FAILOVER: Failover =
    Failover { ping: Tick(20_000), timeout: Tick(20_000), majority: true, fencing: true, startup: Tick::ZERO };

#[test]
fn without_a_leader_a_write_is_lost_that_never_met_the_later_one() {
    let check =
        |w, scripts, n_crashes| check(Leaderless::new(3, 2, w), scripts, [0, 0, n_crashes], seen_without_leader);
    assert!(check(1, WRITES, 0) > 0);
    assert!(check(1, WRITES, 1) > 0);
    assert!(check(2, WRITES, 1) > 0, "writes at the same time");
    check(2, READ_BETWEEN, 1);
    assert_eq!(check(2, "write c0 r0 x=1, write c0 r1 x=2, write c0 r2 x=3", 1), 0);
}

#[test]
fn of_several_leaders_writes_one_is_lost_that_the_other_leader_had_not_seen() {
    for topology in [Topology::AllToAll, Topology::Ring, Topology::Star] {
        let protocol = MultiLeader { topology, conflicts: Conflicts::LastWriteWins, ..MultiLeader::new(3) };
        assert!(check(protocol, WRITES, [0, 0, 0], seen_by_own_leader) > 0);
        assert!(check(protocol, READ_BETWEEN, [0, 0, 1], seen_by_own_leader) > 0);
    }
}

#[test]
fn with_one_leader_a_write_is_lost_that_is_in_the_log_of_nobody_alive() {
    let check = |acks, scripts, faults| {
        let protocol = SingleLeader { acks, failover: Some(FAILOVER), ..SingleLeader::new(3) };
        check(protocol, scripts, faults, seen_in_log)
    };
    let two = "write c0 r0 x=1\nwrite c1 r1 x=2";
    assert!(check(0, WRITES, [2, 0, 1]) > 0);
    assert!(check(0, two, [0, 3, 0]) > 0, "a leader that is deposed");
    assert_eq!(check(1, WRITES, [1, 0, 1]), 0);
    assert_eq!(check(1, "write c0 r0 x=1", [0, 3, 1]), 0);
}

#[test]
fn where_a_majority_agrees_no_crash_loses_anything() {
    assert_eq!(check(CONSENSUS, "write c0 r0 x=1\nwrite c1 r1 x=2", [0, 0, 1], seen_by_majority), 0);
    assert_eq!(check(CONSENSUS, READ_BETWEEN, [0, 0, 1], seen_by_majority), 0);
}

// Full simulations with latency.

/// Generates scenarios for three clients and three replicas: reads, writes, partitions, heals and at most one crash.
fn scenario() -> impl Strategy<Value = String> {
    let step = (0u8..12, 0u8..3, 1u64..40).prop_map(|(kind, who, pause)| (kind, who, pause));
    prop::collection::vec(step, 4..20).prop_map(|steps| {
        let (mut at, mut text, mut has_crashed) = (0, String::new(), false);
        for (kind, who, pause) in steps {
            at += pause;
            let deed = match kind {
                0..6 => format!("write c{who} r{who} x"),
                6..8 => format!("read c{who} r{who} x"),
                8 => format!("partition r{who} | r{} r{}", (who + 1) % 3, (who + 2) % 3),
                9 | 10 => "heal".to_owned(),
                _ if has_crashed => continue,
                _ => {
                    has_crashed = true;
                    format!("crash r{who}")
                }
            };
            text += &format!("{at} {deed};");
        }
        text + &format!("{} heal", at + 100)
    })
}

/// Runs a scenario, compares check and oracle, and returns the number of lost writes.
fn run_and_compare<P: Protocol>(protocol: P, steps: &str, seed: u64, seen: Seen<P>) -> usize {
    let (steps, bad) = parse_steps(steps);
    assert_eq!(bad, []);
    let network = NetworkSetup { latency: "1ms..9ms".parse().expect("a latency"), ..NetworkSetup::default() };
    let setup = Setup { seed, n_clients: 3, network, settle: Tick(500_000), steps, ..Setup::default() };
    let observed = Observed(protocol);
    let run = run(&observed, &setup);
    let replicas: Vec<_> = run.replicas.iter().map(|(replica, _)| replica).collect();
    compare(&observed, &run.trace.operations, &replicas, seen)
}

#[test]
fn random_runs_are_judged_by_the_definition() {
    let n_lost = Cell::new([0; 4]);
    let config = Config { cases: 400, failure_persistence: None, ..Config::default() };
    let result = TestRunner::new(config).run(&(scenario(), any::<u64>(), 0u8..3), |(steps, seed, n)| {
        let leaderless = Leaderless { anti_entropy: Some(Tick(50_000)), ..Leaderless::new(3, 2, n + 1) };
        let single = SingleLeader { acks: n, failover: Some(FAILOVER), ..SingleLeader::new(3) };
        let now = [
            run_and_compare(leaderless, &steps, seed, seen_without_leader),
            run_and_compare(MultiLeader::new(3), &steps, seed, seen_by_own_leader),
            run_and_compare(single, &steps, seed, seen_in_log),
            run_and_compare(CONSENSUS, &steps, seed, seen_by_majority),
        ];
        let mut all = n_lost.get();
        all.iter_mut().zip(now).for_each(|(all, now)| *all += now);
        n_lost.set(all);
        Ok(())
    });
    result.unwrap_or_else(|error| panic!("{error}"));
    let [leaderless, multi, single, consensus] = n_lost.get();
    assert!(leaderless > 10 && multi > 30 && single > 0 && consensus == 0, "{:?}", n_lost.get());
}
