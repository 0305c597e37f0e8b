//! Differential tests of the consistency checks, against independent checkers and against systems with known behaviour.
//!
//! Histories come from clients that share one register. Each operation takes effect at its invocation or its response,
//! and some responses are corrupted, so both linearizable and non-linearizable histories are common. `stateright`
//! checks all kinds of operation. `todc-utils` handles only completed reads and writes, so each indeterminate write is
//! given to it either as completing last or not at all, in every combination.

use std::cell::Cell;

use faultline_model::analysis::checks::linearizable::{Search, search};
use faultline_model::analysis::checks::{
    Explanation, Finding, Property, Reason, Verdict, ViolationKind, WriteOrder, acked_write_lost, converged,
    linearizable, monotonic_reads, read_your_writes, stale_read,
};
use faultline_model::sim::history::{Command, Operation, Outcome, ReadValue, Value};
use faultline_model::sim::protocol::StoredValue;
use faultline_model::units::ids::{OpId, ShortStr};
use faultline_model::units::tick::Tick;
use proptest::prelude::*;
use proptest::test_runner::{Config, TestRunner};
use stateright::semantics::{ConsistencyTester, LinearizabilityTester, SequentialSpec};
use todc_utils::specifications::Specification;
use todc_utils::{Action as Call, History, WGLChecker};

/// Options of the history generator.
#[derive(Clone, Copy)]
struct GenOptions {
    /// Whether clients also add, increment and withdraw.
    has_updates: bool,
    /// Whether writes record their causal dependencies, and whether overwrites return the previous value.
    has_dependencies: bool,
    returns_previous: bool,
    /// Whether each write has a unique value.
    is_unique: bool,
    /// Whether operations may fail. `n_wrong` is the number of responses in 16 that are corrupted.
    has_failures: bool,
    n_wrong: u8,
    n_clients: u8,
}

/// The sequential specification of a register.
#[derive(Clone, Debug, PartialEq)]
struct Register(Option<Value>);

/// The register's response.
#[derive(Clone, Debug, PartialEq)]
enum Reply {
    Nothing,
    Saw(Option<Value>),
    Declined(Option<Value>),
}

impl SequentialSpec for Register {
    type Op = Command;
    type Ret = Reply;

    fn invoke(&mut self, action: &Command) -> Reply {
        let before = self.0.clone();
        match action {
            Command::Read => {}
            Command::Write(value) => {
                self.0 = Some(value.clone());
                return Reply::Nothing;
            }
            Command::Add(word) => {
                let mut elements = match &before {
                    Some(Value::Set(elements)) => elements.to_vec(),
                    _ => Vec::new(),
                };
                elements.push(*word);
                elements.sort();
                elements.dedup();
                self.0 = Some(Value::Set(elements.into()));
            }
            Command::Withdraw(amount) => {
                let balance = if let Some(Value::Number(balance)) = before { balance } else { 0 };
                if balance < i64::from(*amount) {
                    return Reply::Declined(before);
                }
                self.0 = Some(Value::Number(balance - i64::from(*amount)));
            }
            Command::Increment(amount) => {
                let count = if let Some(Value::Number(count)) = before { count } else { 0 };
                self.0 = Some(Value::Number(count + i64::from(*amount)));
            }
        }
        Reply::Saw(before)
    }
}

/// A read/write register specification for `todc-utils`. A read carries the value that it returned.
struct ReadWriteSpec;

#[derive(Clone, Debug)]
enum ReadWriteOp {
    Read(Option<Value>),
    Write(Value),
}

impl Specification for ReadWriteSpec {
    type State = Option<i64>;
    type Operation = ReadWriteOp;

    fn init() -> Option<i64> {
        None
    }

    fn apply(operation: &ReadWriteOp, state: &Option<i64>) -> (bool, Option<i64>) {
        let number = |value: &Value| if let Value::Number(number) = value { *number } else { panic!("not a number") };
        match operation {
            ReadWriteOp::Read(value) => (value.as_ref().map(number) == *state, *state),
            ReadWriteOp::Write(value) => (true, Some(number(value))),
        }
    }
}

/// Generates a history from a tape of random bytes.
struct Generator<'a> {
    tape: std::slice::Iter<'a, u8>,
    options: GenOptions,
    register: Register,
    last_write: Option<OpId>,
    history: Vec<Operation>,
    /// Each client's pending operation, with its outcome if it has already taken effect.
    pending: Vec<Option<(usize, Option<Outcome>)>>,
}

impl<'a> Generator<'a> {
    /// Generates a history in which some operations may still be pending.
    fn history(tape: &'a [u8], options: GenOptions) -> Vec<Operation> {
        Generator::from_tape(tape, options).0.history
    }

    /// Generates a history in which all operations complete, and returns the register's final value.
    fn complete_history(tape: &'a [u8], options: GenOptions) -> (Vec<Operation>, Option<ReadValue>) {
        let (mut generator, now) = Generator::from_tape(tape, options);
        for client in 0..generator.pending.len() {
            if let Some((index, settled)) = generator.pending[client].take() {
                generator.answer(index, settled, now + Tick::MILLISECOND);
            }
        }
        let stored = generator.seen().pop();
        (generator.history, stored)
    }

    /// Consumes the whole tape. Each event takes 1 ms.
    fn from_tape(tape: &'a [u8], options: GenOptions) -> (Generator<'a>, Tick) {
        let pending = vec![None; usize::from(options.n_clients)];
        let mut generator = Generator {
            tape: tape.iter(),
            options,
            register: Register(None),
            last_write: None,
            history: Vec::new(),
            pending,
        };
        let mut now = Tick::ZERO;
        while let Some(turn) = generator.tape.next() {
            let client = usize::from(turn % options.n_clients);
            now = now + Tick::MILLISECOND;
            match generator.pending[client].take() {
                None => generator.invoke(client, now),
                Some((index, settled)) => generator.answer(index, settled, now),
            }
        }
        (generator, now)
    }

    fn draw(&mut self) -> u8 {
        self.tape.next().copied().unwrap_or(0)
    }

    fn invoke(&mut self, client: usize, now: Tick) {
        let id = OpId(self.history.len() as u32);
        let command = self.action(id);
        let mine = |other: &&Operation| usize::from(other.client) == client;
        let mut after = Vec::new();
        for other in self.history.iter().filter(mine).filter(|_| command.is_write() && self.options.has_dependencies) {
            let own_write = (other.command.is_write() && other.outcome.is_done()).then_some(other.id);
            after.extend(other.outcome.seen().iter().map(|seen| seen.write).chain(own_write));
        }
        let index = self.history.len();
        self.history.push(Operation {
            id,
            client: client as u8,
            replica: 0,
            key: word("x"),
            command,
            invoked: now,
            received: None,
            returned: None,
            outcome: Outcome::Pending,
            after,
        });
        let settled = self.draw().is_multiple_of(2).then(|| self.apply(index));
        self.pending[client] = Some((index, settled));
    }

    fn action(&mut self, id: OpId) -> Command {
        let (kind, value) = (self.draw() % 8, self.draw());
        let number = if self.options.is_unique { i64::from(id.0) } else { i64::from(value % 3) };
        match kind {
            0..4 => Command::Read,
            6 if self.options.has_updates => Command::Add(word(["a", "b", "c"][usize::from(value % 3)])),
            7 if self.options.has_updates && value.is_multiple_of(5) => Command::Increment(u32::from(value % 3)),
            7 if self.options.has_updates => Command::Withdraw(u32::from(value % 2) + 1),
            _ => Command::Write(Value::Number(number)),
        }
    }

    /// Applies an operation to the register and returns its outcome.
    fn apply(&mut self, index: usize) -> Outcome {
        let operation = &self.history[index];
        let (id, action) = (operation.id, operation.command.clone());
        let is_silent = matches!(action, Command::Write(_)) && !self.options.returns_previous;
        let seen = if is_silent { Vec::new() } else { self.seen() };
        let reply = self.register.invoke(&action);
        if action.is_write() && !matches!(reply, Reply::Declined(_)) {
            self.last_write = Some(id);
        }
        if matches!(reply, Reply::Declined(_)) { Outcome::Declined(seen) } else { Outcome::Done(seen) }
    }

    /// Returns the register's value.
    fn seen(&self) -> Vec<ReadValue> {
        match (self.register.0.clone(), self.last_write) {
            (Some(value), Some(write)) => vec![ReadValue { value, write }],
            _ => Vec::new(),
        }
    }

    fn answer(&mut self, index: usize, settled: Option<Outcome>, now: Tick) {
        let roll = self.draw();
        let outcome = match settled {
            Some(_) | None if self.options.has_failures && roll >= 240 => Outcome::TimedOut,
            None if self.options.has_failures && roll >= 224 => Outcome::Refused { n_answers: 1, n_needed: 2 },
            None => self.apply(index),
            Some(outcome) => outcome,
        };
        let is_read = !matches!(self.history[index].command, Command::Write(_));
        let is_wrong = is_read && roll % 16 < self.options.n_wrong;
        let outcome = match outcome {
            Outcome::Done(seen) if is_wrong => Outcome::Done(self.corrupt(seen)),
            other => other,
        };
        (self.history[index].returned, self.history[index].outcome) = (Some(now), outcome);
    }

    /// Returns a random value that was written, or nothing.
    fn corrupt(&mut self, seen: Vec<ReadValue>) -> Vec<ReadValue> {
        let choice = usize::from(self.draw());
        let numbers = |write: &Operation| match &write.command {
            Command::Write(value) => Some(ReadValue { value: value.clone(), write: write.id }),
            _ => None,
        };
        let all: Vec<ReadValue> = self.history.iter().filter_map(numbers).collect();
        match all.len() {
            0 => seen,
            n if choice % (n + 1) == n => Vec::new(),
            n => vec![all[choice % (n + 1)].clone()],
        }
    }
}

fn word(text: &str) -> ShortStr {
    text.parse().expect(text)
}

fn value(seen: &[ReadValue]) -> Option<Value> {
    seen.first().map(|seen| seen.value.clone())
}

/// Returns the operation's response, if it had a definite one.
fn reply_of(operation: &Operation) -> Option<Reply> {
    match &operation.outcome {
        Outcome::Done(_) if matches!(operation.command, Command::Write(_)) => Some(Reply::Nothing),
        Outcome::Done(seen) => Some(Reply::Saw(value(seen))),
        Outcome::Declined(seen) => Some(Reply::Declined(value(seen))),
        _ => None,
    }
}

/// Returns `stateright`'s verdict. After an indeterminate operation, the client continues as a new thread.
fn by_stateright(history: &[Operation]) -> bool {
    let mut tester = LinearizabilityTester::new(Register(None));
    let mut ends: Vec<(Tick, bool, usize)> = Vec::new();
    for (index, operation) in history.iter().enumerate() {
        if matches!(operation.outcome, Outcome::Refused { .. }) {
            continue;
        }
        ends.push((operation.invoked, true, index));
        ends.extend(operation.returned.filter(|_| reply_of(operation).is_some()).map(|end| (end, false, index)));
    }
    ends.sort();
    let mut n_abandoned = [0; 8];
    for (_, is_begin, index) in ends {
        let operation = &history[index];
        let client = usize::from(operation.client);
        let thread = (client, n_abandoned[client]);
        match reply_of(operation) {
            Some(reply) if !is_begin => drop(tester.on_return(thread, reply).expect("it was invoked")),
            reply => {
                tester.on_invoke(thread, operation.command.clone()).expect("the thread is free");
                n_abandoned[client] += usize::from(reply.is_none());
            }
        }
    }
    tester.is_consistent()
}

/// Returns `todc-utils`' verdict on a history of reads and writes.
fn by_todc(history: &[Operation]) -> bool {
    let is_indeterminate = |operation: &Operation| {
        reply_of(operation).is_none() && operation.command.is_write() && operation.outcome.may_have_effect()
    };
    let indeterminate: Vec<OpId> =
        history.iter().filter(|operation| is_indeterminate(operation)).map(|write| write.id).collect();
    (0..1u32 << indeterminate.len()).any(|choice| {
        let is_chosen =
            |id: OpId| indeterminate.iter().position(|other| *other == id).is_some_and(|at| choice >> at & 1 == 1);
        let mut ends = Vec::new();
        for (index, operation) in history.iter().enumerate() {
            let end = match reply_of(operation) {
                Some(_) => operation.returned.expect("it was answered"),
                None if is_chosen(operation.id) => Tick(u64::MAX),
                None => continue,
            };
            let call = match &operation.command {
                Command::Write(value) => ReadWriteOp::Write(value.clone()),
                _ => ReadWriteOp::Read(value(operation.outcome.seen())),
            };
            ends.push((operation.invoked, index, Call::Call(call.clone())));
            ends.push((end, index, Call::Response(call)));
        }
        ends.sort_by_key(|(at, index, _)| (*at, *index));
        let calls: Vec<_> = ends.into_iter().map(|(_, index, call)| (index, call)).collect();
        calls.is_empty() || WGLChecker::<ReadWriteSpec>::is_linearizable(History::from_actions(calls))
    })
}

/// Returns whether `order` satisfies the sequential specification and respects real-time order.
fn is_legal(history: &[Operation], order: &[OpId]) -> bool {
    let mut register = Register(None);
    let all: Vec<&Operation> = order.iter().map(|id| &history[id.0 as usize]).collect();
    all.iter().enumerate().all(|(at, operation)| {
        let actual = register.invoke(&operation.command);
        let is_right = reply_of(operation).is_none_or(|reply| reply == actual);
        let was_over = |later: &&Operation| {
            reply_of(later).is_some() && later.returned.is_some_and(|end| end <= operation.invoked)
        };
        is_right && !all[at + 1..].iter().any(was_over)
    })
}

/// Asserts that all checkers agree and that our linearization or explanation is valid. Returns the verdict.
fn compare(history: &[Operation], options: GenOptions) -> Result<bool, TestCaseError> {
    let write_order = WriteOrder::new(history);
    let expect = by_stateright(history);
    if !options.has_updates {
        prop_assert_eq!(by_todc(history), expect, "the oracles disagree");
    }
    match search(&write_order, word("x")) {
        Search::Order(order) => {
            prop_assert!(expect, "only our checker finds a linearization");
            let answered = history.iter().filter(|operation| reply_of(operation).is_some());
            prop_assert!(answered.clone().all(|operation| order.contains(&operation.id)));
            prop_assert!(is_legal(history, &order), "{:?}", order);
        }
        Search::NoOrder(violation) => {
            prop_assert!(!expect, "only our checker finds no linearization");
            let ViolationKind::NotLinearizable(explanation) = violation.kind else {
                panic!("unexpected violation kind")
            };
            assert_explanation(history, &explanation, &violation.operations, options)?;
        }
        Search::GaveUp => prop_assert!(false, "our checker reached its limit"),
    }
    Ok(expect)
}

/// Asserts that an explanation is correct: its prefix is legal, the stuck operation does not fit, and the witnesses
/// alone violate linearizability.
fn assert_explanation(
    history: &[Operation],
    explanation: &Explanation,
    witnesses: &[OpId],
    options: GenOptions,
) -> Result<(), TestCaseError> {
    prop_assert!(is_legal(history, &explanation.order), "{:?}", explanation.order);
    prop_assert!(!explanation.order.contains(&explanation.stuck));
    let stuck = &history[explanation.stuck.0 as usize];
    if stuck.command == Command::Read {
        prop_assert!(!explanation.could_hold.contains(&value(stuck.outcome.seen())), "{:?}", explanation);
    }
    if explanation.reason != Reason::NoPlace && !options.has_updates && !options.has_dependencies {
        let is_relevant = |operation: &&Operation| operation.command.is_write() || witnesses.contains(&operation.id);
        let subhistory: Vec<Operation> = history.iter().filter(is_relevant).cloned().collect();
        prop_assert!(!by_stateright(&subhistory), "{:?}", witnesses);
    }
    Ok(())
}

/// Runs `check` on random histories, and asserts that at least a tenth return each verdict.
fn run(
    n_cases: u32,
    tape_len: usize,
    options: GenOptions,
    check: impl Fn(&[Operation]) -> Result<bool, TestCaseError>,
) {
    let counts = [Cell::new(0), Cell::new(0)];
    let mut runner = TestRunner::new(Config { cases: n_cases, failure_persistence: None, ..Config::default() });
    let tapes = prop::collection::vec(any::<u8>(), tape_len / 2..tape_len);
    let result = runner.run(&tapes, |tape| {
        let history = Generator::history(&tape, options);
        let count = &counts[usize::from(check(&history)?)];
        count.set(count.get() + 1);
        Ok(())
    });
    result.unwrap_or_else(|error| panic!("{error}"));
    assert!(counts.iter().all(|count| count.get() * 10 >= n_cases), "{counts:?}");
}

const PLAIN: GenOptions = GenOptions {
    has_updates: false,
    has_dependencies: false,
    returns_previous: false,
    is_unique: false,
    has_failures: false,
    n_wrong: 5,
    n_clients: 3,
};

#[test]
fn linearizability_of_reads_and_writes_matches_two_oracles() {
    run(4_000, 50, PLAIN, |history| compare(history, PLAIN));
    let four = GenOptions { n_clients: 4, ..PLAIN };
    run(4_000, 70, four, |history| compare(history, four));
}

#[test]
fn linearizability_with_indeterminate_ops_matches_two_oracles() {
    let fails = GenOptions { has_failures: true, ..PLAIN };
    run(4_000, 50, fails, |history| compare(history, fails));
    let unique = GenOptions { is_unique: true, has_dependencies: true, returns_previous: true, ..fails };
    run(4_000, 70, unique, |history| compare(history, unique));
}

#[test]
fn linearizability_of_adds_and_withdrawals_matches_stateright() {
    let updates = GenOptions {
        has_updates: true,
        has_dependencies: true,
        returns_previous: true,
        has_failures: true,
        n_wrong: 5,
        ..PLAIN
    };
    run(4_000, 50, updates, |history| compare(history, updates));
}

/// Returns the verdicts of the stale-read and session checks.
fn session_verdicts(write_order: &WriteOrder<'_>) -> [Verdict; 3] {
    [stale_read::check(write_order), read_your_writes::check(write_order), monotonic_reads::check(write_order)]
}

#[test]
fn linearizability_implies_the_weaker_guarantees() {
    let options = GenOptions { has_dependencies: true, is_unique: true, has_failures: true, n_wrong: 5, ..PLAIN };
    run(8_000, 70, options, |history| {
        let write_order = WriteOrder::new(history);
        let is_linearizable = linearizable::check(&write_order).holds();
        for verdict in session_verdicts(&write_order) {
            let holds = verdict.holds() || !is_linearizable;
            prop_assert!(holds, "{:?} {:?}", verdict, history);
        }
        Ok(is_linearizable)
    });
}

/// Returns three live replicas that all store this value.
fn replicas_storing(stored: Option<ReadValue>) -> Vec<(Vec<StoredValue>, bool)> {
    let key = word("x");
    let stored_value = stored.map(|ReadValue { value, write }| StoredValue {
        key,
        value,
        write,
        about: String::new(),
        is_hint: false,
    });
    vec![(stored_value.into_iter().collect(), true); 3]
}

/// Returns the verdicts of the checks that concern values, which excludes availability.
fn verdicts(history: &[Operation], replicas: &[(Vec<StoredValue>, bool)]) -> Vec<Verdict> {
    let write_order = WriteOrder::new(history);
    let others = [
        acked_write_lost::check(&write_order, replicas, Tick::ZERO),
        converged::check(replicas, Tick::ZERO),
        linearizable::check(&write_order),
    ];
    others.into_iter().chain(session_verdicts(&write_order)).collect()
}

/// Generates a sequential history on a register that ignores the write at index `forgotten`. Also returns the final
/// value.
fn sequential(requests: &[(u8, bool)], dropped: usize) -> (Vec<Operation>, Option<ReadValue>) {
    let mut stored: Option<ReadValue> = None;
    let mut history: Vec<Operation> = Vec::new();
    for (index, (client, is_write)) in requests.iter().enumerate() {
        let (id, value) = (OpId(index as u32), Value::Number(index as i64));
        let seen = if *is_write { Vec::new() } else { stored.iter().cloned().collect() };
        if *is_write && index != dropped {
            stored = Some(ReadValue { value: value.clone(), write: id });
        }
        let begin = Tick(2_000 * index as u64);
        history.push(Operation {
            id,
            client: *client,
            replica: 0,
            key: word("x"),
            command: if *is_write { Command::Write(value) } else { Command::Read },
            invoked: begin,
            received: Some(begin),
            returned: Some(begin + Tick::MILLISECOND),
            outcome: Outcome::Done(seen),
            after: Vec::new(),
        });
    }
    (history, stored)
}

proptest! {
    #[test]
    fn a_single_register_satisfies_every_property(tape in prop::collection::vec(any::<u8>(), 10..120)) {
        let options = GenOptions { has_updates: true, has_dependencies: true, returns_previous: true, n_wrong: 0, ..PLAIN };
        let (history, stored) = Generator::complete_history(&tape, options);
        for verdict in verdicts(&history, &replicas_storing(stored)) {
            prop_assert_eq!(verdict.finding, Finding::Holds, "{:?} {:?}", verdict, history);
        }
    }

    #[test]
    fn a_dropped_write_violates_exactly_the_expected_properties(
        requests in prop::collection::vec((0u8..3, any::<bool>()), 1..30),
        pick in any::<prop::sample::Index>(),
    ) {
        let writes: Vec<usize> = (0..requests.len()).filter(|index| requests[*index].1).collect();
        prop_assume!(!writes.is_empty());
        let dropped = *pick.get(&writes);
        let (history, stored) = sequential(&requests, dropped);
        let later = &requests[dropped + 1..];
        let n_readers = later.iter().take_while(|(_, is_write)| !is_write).count();
        let is_last = later.len() == n_readers;
        let has_own_reader = later[..n_readers].iter().any(|(client, _)| *client == requests[dropped].0);
        for verdict in verdicts(&history, &replicas_storing(stored)) {
            let is_violated = match verdict.property {
                Property::NoAckedWriteLost => is_last,
                Property::NoStaleRead | Property::Linearizable => n_readers > 0,
                Property::ReadYourWrites => has_own_reader,
                _ => false,
            };
            prop_assert_eq!(verdict.is_violated(), is_violated, "{:?} {:?}", verdict, history);
            let lost = OpId(dropped as u32);
            prop_assert!(verdict.violations.iter().all(|found| found.operations.contains(&lost)));
        }
    }
}
