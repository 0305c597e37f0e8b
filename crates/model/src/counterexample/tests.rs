//! Tests of the counterexample search, against exhaustive search on small scopes.

use super::quiescent::{Cluster, Rest};
use super::schedule::Move;
use super::*;
use crate::history::Command;
use crate::ids::MessageId;
use crate::job;
use crate::maths::latency::Latency;
use crate::network::NetworkSetup;
use crate::protocols::leaderless::Leaderless;
use crate::protocols::raft::{Raft, Rule, Rules};
use crate::scenario::{Action, Wait, parse_steps, write_steps};
use expect_test::{Expect, expect};

/// Returns a specification with the quorum lab's settings.
fn quorum(protocol: Leaderless, property: Property, n_steps: u8, n_late: u8) -> Question<Leaderless> {
    let latency = Latency::Uniform { min: Tick(2_000), max: Tick(8_000) };
    asked(protocol, latency, property, (n_steps, n_late))
}

fn asked(
    protocol: Leaderless,
    latency: Latency,
    property: Property,
    (n_steps, n_late): (u8, u8),
) -> Question<Leaderless> {
    let setup = Setup {
        n_replicas: protocol.n_replicas(),
        n_clients: 6,
        network: NetworkSetup { latency, ..NetworkSetup::default() },
        patience: Tick(100_000),
        settle: Tick(if protocol.has_hints { 60_000 } else { 10_000 }),
        ..Setup::default()
    };
    let scope = Scope { n_steps, n_late, n_long: 0, special: 0, can_stand: false };
    Question { n_homes: protocol.n, protocol, setup, property, scope, long: None }
}

/// Exhaustive search without reductions, over every replica, message and client.
struct Everything<'a, P: Protocol> {
    question: &'a Question<P>,
}

impl<P: Protocol> Everything<'_, P> {
    /// Returns the cost of the shortest schedule that violates the property.
    fn shortest(&mut self) -> Option<(u8, u8)> {
        let Scope { n_steps, n_late, .. } = self.question.scope;
        let costs = (0..=n_steps).flat_map(|steps| (0..=n_late).map(move |late| (steps, late)));
        costs.into_iter().find(|(steps, late)| self.breaks(&mut Vec::new(), (*steps, *late), 0))
    }

    fn breaks(&mut self, story: &mut Vec<Step>, (steps, late): (u8, u8), from: u32) -> bool {
        let question = self.question;
        let setup = question.setup_with(story.clone());
        let mut world = World::new(&question.protocol, &setup);
        world.advance_until_calm();
        let messages: Vec<u32> = (from..)
            .zip(world.trace().journeys.iter().skip(from as usize))
            .filter(|(_, it)| it.from.replica().is_some() && it.to.replica().is_some())
            .map(|(message, _)| message)
            .collect();
        let calm = world.trace().events.last().map_or(Tick::ZERO, |event| event.at);
        world.advance(TIME_MAX);
        let done = world.finish().trace;
        let answered = done.operations.iter().filter_map(|operation| operation.returned).max();
        let mut times: Vec<Tick> = answered.into_iter().chain([calm, done.end]).collect();
        times.sort();
        times.dedup();
        if steps == 0 && late == 0 {
            return times.iter().any(|at| self.is_broken_at_the_end(story, *at));
        }
        let last = story.last().map(|step| step.at);
        for message in messages.into_iter().filter(|_| late > 0) {
            let hold = Action::Hold(Wait::Message(MessageId(message)));
            if self.goes_on(story, Step::once(last.unwrap_or_default(), hold), (steps, late - 1), message + 1) {
                return true;
            }
        }
        let times = times.iter().map(|at| {
            let at = Tick((at.0 / 1_000 + 1) * 1_000);
            (at, done.journeys.partition_point(|it| it.sent < at) as u32)
        });
        let is_ask = story.last().is_some_and(|step| matches!(step.deed, Action::Ask(_)));
        // A delayed message must have been sent by then, or its id would refer to a different message.
        let times = times.filter(|(_, n_sent)| from <= *n_sent);
        let times: Vec<_> = times.chain(last.filter(|_| is_ask).map(|at| (at, from))).collect();
        for (at, from) in times {
            if story.last().is_some_and(|step| matches!(step.deed, Action::Hold(_)))
                && self.goes_on(story, Step::once(at, Action::Release(None)), (steps, late), from)
            {
                return true;
            }
            for action in self.all(story).into_iter().filter(|_| steps > 0) {
                if self.goes_on(story, Step::once(at, action), (steps - 1, late), from) {
                    return true;
                }
            }
        }
        false
    }

    fn goes_on(&mut self, story: &mut Vec<Step>, step: Step, left: (u8, u8), from: u32) -> bool {
        story.push(step);
        let breaks = self.breaks(story, left, from);
        story.pop();
        breaks
    }

    /// Returns every possible next step, including no-ops.
    fn all(&self, story: &[Step]) -> Vec<Action> {
        let asks = story.iter().filter(|step| matches!(step.deed, Action::Ask(_))).count() as u8;
        let is_write = |step: &&Step| matches!(&step.deed, Action::Ask(ask) if ask.action != Some(Command::Read));
        let value = story.iter().filter(is_write).count() + 1;
        let text = |r: u8| {
            let others: Vec<String> = (0..3).filter(|it| *it != r).map(|it| format!("r{it}")).collect();
            let faults = format!("0 crash r{r};0 restart r{r};0 partition r{r} | {}", others.join(" "));
            (0..=asks).fold(faults, |text, c| format!("{text};0 read c{c} r{r} x;0 write c{c} r{r} x={value}"))
        };
        let steps = (0..3).flat_map(|r| parse_steps(&text(r)).0).map(|step| step.deed);
        // At most one of the three replicas may be down.
        let n = |is: fn(&Action) -> bool| story.iter().filter(|step| is(&step.deed)).count();
        let is_one_down = n(|it| matches!(it, Action::Crash(_))) > n(|it| matches!(it, Action::Restart(_)));
        let may_be = |it: &Action| !is_one_down || !matches!(it, Action::Crash(_));
        steps.chain([Action::Heal(None)]).filter(may_be).collect()
    }

    fn is_broken_at_the_end(&mut self, story: &[Step], at: Tick) -> bool {
        let at = Tick((at.0 / 1_000 + 1) * 1_000);
        let ends = [Action::Release(None), Action::Heal(None)].map(|end| Step::once(at, end));
        let steps = story.iter().cloned().chain(ends).collect();
        let question = self.question;
        let done = run(&question.protocol, &question.setup_with(steps));
        check::is_violated(question.property, &question.protocol, &done, question.n_homes)
    }
}

const PROMISES: [Property; 7] = [
    Property::NoAckedWriteLost,
    Property::NoStaleRead,
    Property::ReadYourWrites,
    Property::MonotonicReads,
    Property::Linearizable,
    Property::Converged,
    Property::Available,
];

#[test]
fn no_shorter_story_breaks_a_promise_than_the_one_that_is_found() {
    // Use constant latency, or random draws would break the symmetry between replicas.
    let latency = Latency::Constant(Tick(2_000));
    for (r, w) in [(1, 1), (2, 2)] {
        for (property, scope) in PROMISES.into_iter().flat_map(|it| [(it, (1, 2)), (it, (2, 1))]) {
            let question = asked(Leaderless::new(3, r, w), latency, property, scope);
            let shortest = Everything { question: &question }.shortest();
            let found = job::run(Search::new(question.clone())).found;
            let found = found.map(|found| (found.n_steps, found.late.len() as u8));
            assert_eq!(found, shortest, "R={r} W={w} {property} {scope:?}");
        }
    }
}

/// Asserts the counterexample found and a bound on the number of runs. A slow phone manages about 1,500 runs a second.
fn check(protocol: Leaderless, property: Property, n_runs_max: u32, expect: Expect) {
    let answer = job::run(Search::new(quorum(protocol, property, 3, 3)));
    expect.assert_eq(&answer.found.map(|found| write_steps(&found.steps)).unwrap_or_default());
    assert!(answer.n_runs <= n_runs_max, "{} runs", answer.n_runs);
}

#[test]
fn the_four_limits_of_quorums_are_found_from_their_settings() {
    let strict = Leaderless::new(3, 2, 2);
    check(
        strict.clone(),
        Property::Linearizable,
        2_500,
        expect!["1 write c0 r0 x=1;1 hold m1;1 hold m2;8 read c1 r0 x;21 read c2 r1 x;37 release"],
    );
    check(
        strict.clone(),
        Property::MonotonicReads,
        2_500,
        expect!["1 write c0 r0 x=1;1 hold m1;1 hold m2;8 read c1 r0 x;21 read c1 r1 x;37 release"],
    );
    check(strict.clone(), Property::NoAckedWriteLost, 50, expect!["1 write c0 r0 x=1;1 write c1 r1 x=2"]);
    let sloppy = Leaderless { spares: 1, has_hints: true, ..strict };
    check(
        sloppy,
        Property::NoStaleRead,
        1_000,
        expect!["1 write c0 r0 x=1;1 hold m1;1 hold m2;30 read c1 r1 x;42 release"],
    );
}

#[test]
fn what_holds_is_excluded_and_not_found() {
    check(Leaderless::new(3, 2, 2), Property::NoStaleRead, 15_000, expect![""]);
}

// Deep search.

const BEAT: Tick = Tick(50_000);

/// Returns a specification with the Raft lab's settings.
fn raft(rules: Rules, property: Property, n_long: u8) -> Question<Raft> {
    let latency = Latency::Uniform { min: Tick(1_000), max: Tick(10_000) };
    let setup = Setup {
        network: NetworkSetup { latency, ..NetworkSetup::default() },
        patience: Tick(500_000),
        settle: Tick(400_000),
        ..Setup::default()
    };
    let question = Question::new(Raft { rules, ..Raft::new(3) }, setup, 3, property);
    let scope = Scope { n_long, special: 1, can_stand: true, ..question.scope };
    Question { scope, long: Some(Long::new(BEAT)), ..question }
}

/// Runs only the deep search. Returns its counterexample, or the depth up to which there is none.
fn long(question: &Question<Raft>) -> Result<Counterexample, u8> {
    let mut search = question.long_search().expect("long stories are asked for");
    loop {
        if let ControlFlow::Break(end) = search.go_on(question) {
            return end;
        }
    }
}

/// Returns whether `n_left` more moves can violate the property, by brute force without reductions or a visited set.
fn breaks(cluster: &Cluster<'_, Raft>, rest: &Rest<Raft>, story: &mut Vec<Move>, n_left: u8) -> bool {
    if n_left == 0 {
        return cluster.is_broken(rest);
    }
    let count = |is: fn(&Move) -> bool| story.iter().filter(|it| is(it)).count();
    let client = count(|it| matches!(it, Move::Write { .. } | Move::Read { .. })) as u8;
    let is_one_down = count(|it| matches!(it, Move::Crash(_))) > count(|it| matches!(it, Move::Restart(_)));
    let is_cut = count(|it| matches!(it, Move::Cut(_))) > count(|it| matches!(it, Move::Heal));
    let last_crash = story.iter().rev().find_map(|it| if let Move::Crash(of) = it { Some(*of) } else { None });
    let is_down = |replica: u8| is_one_down && last_crash == Some(replica);
    let moves = (0..3).flat_map(|replica| {
        let asked = [Move::Write { client, replica, key: 0 }, Move::Read { client, replica, key: 0 }];
        let up = [Move::Crash(replica), Move::Stand(replica), Move::Cut(1 << replica)];
        let may_be = move |it: &Move| match it {
            Move::Crash(_) => !is_one_down,
            Move::Stand(_) => !is_down(replica),
            Move::Cut(_) => !is_cut,
            _ => true,
        };
        let restart = is_down(replica).then_some(Move::Restart(replica));
        asked.into_iter().chain(up.into_iter().filter(may_be)).chain(restart)
    });
    moves.chain(is_cut.then_some(Move::Heal)).collect::<Vec<_>>().into_iter().any(|happens| {
        story.push(happens);
        let breaks = breaks(cluster, &cluster.after(rest, happens), story, n_left - 1);
        story.pop();
        breaks
    })
}

#[test]
fn no_shorter_long_story_breaks_a_promise_than_the_one_that_is_found() {
    const N_STEPS: u8 = 4;
    for rules in Rule::ALL.map(Rules::without).into_iter().chain([Rules::ALL]) {
        for property in [Property::NoAckedWriteLost, Property::NoStaleRead] {
            let question = raft(rules, property, N_STEPS);
            let cluster = Cluster::new(&question, BEAT);
            let shortest = (1..=N_STEPS).find(|n| breaks(&cluster, &cluster.start(), &mut Vec::new(), *n));
            let found = long(&question).map(|found| found.n_steps);
            assert_eq!(found, shortest.ok_or(N_STEPS), "{rules:?} {property}");
        }
    }
}

#[test]
fn figure_eight_of_the_raft_paper_is_found_from_the_rule_that_is_off() {
    let found = long(&raft(Rules::without(Rule::OwnTerm), Property::NoAckedWriteLost, 8));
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
fn the_digest_of_a_raft_server_tells_apart_what_printing_does() {
    use std::collections::BTreeSet;

    use super::state_hash::printed;
    use crate::protocols::raft::Replica;

    fn walk(cluster: &Cluster<'_, Raft>, rest: &Rest<Raft>, n_left: u8, meet: &mut dyn FnMut(&Replica)) {
        rest.servers.iter().for_each(|server| meet(&server.state));
        for happens in cluster.moves(rest).into_iter().filter(|_| n_left > 0) {
            walk(cluster, &cluster.after(rest, happens), n_left - 1, meet);
        }
    }
    for has_pre_vote in [false, true] {
        let mut question = raft(Rules::ALL, Property::NoAckedWriteLost, 4);
        question.protocol.has_pre_vote = has_pre_vote;
        let (cluster, mut pairs) = (Cluster::new(&question, BEAT), BTreeSet::new());
        walk(&cluster, &cluster.start(), 4, &mut |server| {
            pairs.insert((Raft::digest(server), printed(server)));
        });
        let (digests, prints): (BTreeSet<_>, BTreeSet<_>) = pairs.iter().copied().unzip();
        assert!(pairs.len() > 100);
        assert_eq!([digests.len(), prints.len()], [pairs.len(); 2]);
    }
}

#[test]
fn a_state_that_is_written_over_an_old_one_is_the_same_as_a_new_one() {
    let question = raft(Rules::without(Rule::KeepLog), Property::NoStaleRead, 4);
    let summary = |rest: &Rest<Raft>| {
        let servers: Vec<_> = rest.servers.iter().map(|server| &server.state).collect();
        (format!("{servers:?}"), rest.fingerprint())
    };
    let (thrifty, mut luck) = (Cluster::new(&question, BEAT), crate::prng::stream(1, "test", ""));
    let start = thrifty.start();
    for _ in 0..300 {
        let fresh = Cluster::new(&question, BEAT);
        let (mut old, mut new) = (thrifty.after(&start, Move::Heal), fresh.after(&fresh.start(), Move::Heal));
        for _ in 0..10 {
            let moves = fresh.moves(&new);
            let happens = moves[(crate::prng::uniform_53(&mut luck) % moves.len() as u64) as usize];
            new = fresh.after(&new, happens);
            let next = thrifty.after(&old, happens);
            thrifty.recycle(std::mem::replace(&mut old, next));
            assert_eq!(summary(&old), summary(&new));
        }
    }
}
