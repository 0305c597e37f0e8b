//! Linearizability checker: Wing and Gong's search with Lowe's memoisation.
//!
//! A history is linearizable if it could come from a single copy on which each operation takes effect atomically, at
//! some instant between its invocation and its response (Herlihy and Wing 1990).
//!
//! Each key is a separate register, and a history is linearizable if each key's history is (locality, in the same
//! paper). Operations are compared by value: a read saw exactly the register's value, an add or withdrawal saw the
//! value that it modified, and a declined withdrawal saw an insufficient balance. A refused operation has no effect. An
//! indeterminate one (failed, timed out or pending) takes effect at any time after its invocation, or never.
//!
//! # Algorithm
//!
//! The backtracking search of Wing and Gong 1993, with the memoisation of Lowe 2017 ("Testing for linearizability"),
//! linearizes operations one at a time. An operation is a candidate if no unlinearized operation returned before it was
//! invoked. A configuration is the set of linearized operations plus the register's value, and each is explored only
//! once. Three optimisations preserve completeness:
//!
//! - An operation that changes nothing, such as a read, is linearized as soon as it fits. Postponing it cannot help.
//! - An indeterminate write whose value was never read is dropped, unless an indeterminate add or withdrawal might
//!   build on it.
//! - The linearized set is stored as a prefix length plus one 64-bit mask for the operations after the prefix.
//!
//! A violation is explained by the longest prefix that can be linearized and the operation that then does not fit, or
//! by a simple pair of witnesses if there is one. The tests compare verdicts with the checkers of stateright and
//! todc-utils on random histories.
//!
//! # Limits
//!
//! The previous value that an overwrite reports is not checked, because its client does not depend on it.
//!
//! The problem is NP-complete (Gibbons and Korach 1997), so the search is bounded. The verdict is *undecided* if a key
//! has more than [`OPEN_MAX`] concurrent operations, more than that many indeterminate writes, or more than
//! [`CONFIGS_MAX`] configurations.

use super::write_order::{has_read, is_before};
use super::{
    Explanation, Finding, Property, Reason, Verdict, Violation, ViolationKind, WriteOrder, monotonic_reads, stale_read,
};
use crate::lookup::LookupSet;
use crate::sim::history::{Command, Operation, Outcome, ReadValue, Value};
use crate::units::ids::{OpId, ShortStr};
use crate::units::tick::Tick;

/// Maximum window per key, from the first unlinearized operation to the last candidate.
pub const OPEN_MAX: usize = 64;
/// Maximum number of configurations to explore per key.
pub const CONFIGS_MAX: usize = 50_000;

/// The result of searching for a linearization of one key.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Search {
    /// A valid linearization. It omits indeterminate operations that had no effect.
    Order(Vec<OpId>),
    /// The history is not linearizable.
    NoOrder(Violation),
    /// The search reached a limit.
    GaveUp,
}

/// Checks every key, and reports one violation for each that is not linearizable.
pub fn check(write_order: &WriteOrder<'_>) -> Verdict {
    let mut found = Vec::new();
    let mut has_given_up = false;
    for key in keys(write_order) {
        match search(write_order, key) {
            Search::Order(_) => {}
            Search::NoOrder(violation) => found.push(violation),
            Search::GaveUp => has_given_up = true,
        }
    }
    let n_checked = write_order.operations.iter().filter(|operation| operation.outcome.is_answer()).count();
    let mut verdict = Verdict::new(Property::Linearizable, n_checked, found);
    if has_given_up && verdict.holds() {
        verdict.finding = Finding::Undecided;
    }
    verdict
}

/// Returns the keys in order of first appearance.
pub fn keys(write_order: &WriteOrder<'_>) -> Vec<ShortStr> {
    let mut keys = Vec::new();
    for operation in write_order.operations {
        if !keys.contains(&operation.key) {
            keys.push(operation.key);
        }
    }
    keys
}

/// Searches for a linearization of one key's operations.
pub fn search(write_order: &WriteOrder<'_>, key: ShortStr) -> Search {
    let mut register = RegisterSearch::new(write_order, key);
    if register.indeterminate.len() > OPEN_MAX {
        return Search::GaveUp;
    }
    match register.run() {
        Some(true) => Search::Order(register.order),
        Some(false) => match register.explain(write_order) {
            Some(violation) => Search::NoOrder(violation),
            None => Search::GaveUp,
        },
        None => Search::GaveUp,
    }
}

/// A configuration of the search.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash, Default)]
struct Config {
    /// Length of the linearized prefix of the completed operations.
    base: usize,
    /// Bitmask of the linearized completed operations from `base` on. Bit 0 is always clear.
    placed: u64,
    /// Bitmask of the linearized indeterminate operations.
    used: u64,
    /// The register's value, as an index into `states`.
    state: usize,
}

/// A candidate for the next operation in the linearization.
#[derive(Clone, Copy, Debug)]
enum Choice {
    /// The completed operation at this offset from `base`.
    Completed(usize),
    Indeterminate(usize),
}

/// A backtracking stack frame: a configuration and its untried candidates.
struct StackFrame {
    config: Config,
    /// Length of the linearization at this configuration.
    n_ordered: usize,
    /// Candidates, tried from last to first.
    choices: Vec<Choice>,
}

/// State of the search for one key.
struct RegisterSearch<'a> {
    /// Operations with a definite response, in invocation order.
    completed: Vec<&'a Operation>,
    /// Writes that may or may not have taken effect.
    indeterminate: Vec<&'a Operation>,
    states: Vec<Option<Value>>,
    order: Vec<OpId>,
    visited: LookupSet<Config>,
    /// The configuration with the most completed operations linearized, their number, and the linearization.
    deepest: (Config, usize, Vec<OpId>),
    is_too_wide: bool,
}

impl<'a> RegisterSearch<'a> {
    fn new(write_order: &WriteOrder<'a>, key: ShortStr) -> RegisterSearch<'a> {
        let all = || write_order.operations.iter().filter(move |operation| operation.key == key);
        let indeterminate = || all().filter(|operation| is_indeterminate(operation));

        // A write without a response matters only if an operation saw its value, or may have seen it.
        let has_indeterminate_update = indeterminate().any(|operation| !matches!(operation.command, Command::Write(_)));
        let mattering = indeterminate().filter(|operation| match &operation.command {
            Command::Write(value) => has_indeterminate_update || all().any(|other| has_seen(other, value)),
            _ => true,
        });

        RegisterSearch {
            completed: all().filter(|operation| operation.outcome.is_answer()).collect(),
            indeterminate: mattering.collect(),
            states: vec![None],
            order: Vec::new(),
            visited: LookupSet::default(),
            deepest: (Config::default(), 0, Vec::new()),
            is_too_wide: false,
        }
    }

    /// Returns whether a linearization exists, leaving it in `order`, or `None` if a limit was reached.
    fn run(&mut self) -> Option<bool> {
        let mut frames = Vec::new();
        let start = self.linearize_reads(Config::default());
        self.enter(start, &mut frames);
        while let Some(frame) = frames.last_mut() {
            if frame.config.base == self.completed.len() {
                return Some(true);
            }
            if self.is_too_wide || self.visited.len() > CONFIGS_MAX {
                return None;
            }
            self.order.truncate(frame.n_ordered);
            let config = frame.config;
            let choice = frame.choices.pop();
            match choice {
                None => drop(frames.pop()),
                Some(choice) => {
                    if let Some(next) = self.linearize(config, choice) {
                        let next = self.linearize_reads(next);
                        self.enter(next, &mut frames);
                    }
                }
            }
        }
        Some(false)
    }

    /// Pushes a frame for the configuration unless it was already visited.
    fn enter(&mut self, config: Config, frames: &mut Vec<StackFrame>) {
        if !self.visited.insert(config) {
            return;
        }
        let n_placed = config.base + config.placed.count_ones() as usize;
        if n_placed > self.deepest.1 {
            self.deepest = (config, n_placed, self.order.clone());
        }
        let mut choices: Vec<Choice> = self.indeterminate_candidates(config).map(Choice::Indeterminate).collect();
        let open = self.completed_candidates(config);
        // Try the operation that returned first before the others, since it most likely took effect first.
        let n_indeterminate = choices.len();
        for at in open {
            let end = |at: usize| self.completed[config.base + at].returned;
            let later = |choice: &Choice| matches!(choice, Choice::Completed(other) if end(*other) > end(at));
            let index = n_indeterminate + choices[n_indeterminate..].iter().take_while(|choice| later(choice)).count();
            choices.insert(index, Choice::Completed(at));
        }
        frames.push(StackFrame { config, n_ordered: self.order.len(), choices });
    }

    /// Returns the completed operations that can be linearized next, as offsets from `base`.
    fn completed_candidates(&mut self, config: Config) -> Vec<usize> {
        let mut waiting: Vec<&Operation> = Vec::new();
        let mut open = Vec::new();
        let mut horizon: Option<Tick> = None;
        for (at, operation) in self.completed[config.base..].iter().enumerate() {
            if horizon.is_some_and(|horizon| operation.invoked > horizon) {
                break;
            }
            if at == OPEN_MAX {
                self.is_too_wide = true;
                break;
            }
            if config.placed >> at & 1 == 1 {
                continue;
            }
            if !waiting.iter().any(|other| is_before(other, operation)) {
                open.push(at);
            }
            waiting.push(operation);
            horizon = earlier(horizon, operation.returned);
        }
        open
    }

    /// Returns the indeterminate operations that can be linearized next.
    fn indeterminate_candidates(&self, config: Config) -> impl Iterator<Item = usize> {
        let is_placed = move |at: usize| at < OPEN_MAX && config.placed >> at & 1 == 1;
        let unplaced = self.completed[config.base..].iter().enumerate().filter(move |(at, _)| !is_placed(*at));
        let waits = move |operation: &Operation| {
            let mut begun = unplaced.clone().take_while(|(_, other)| other.invoked <= operation.invoked);
            begun.any(|(_, other)| is_before(other, operation))
        };
        let unused = self.indeterminate.iter().enumerate().filter(move |(at, _)| config.used >> at & 1 == 0);
        unused.filter(move |(_, operation)| !waits(operation)).map(|(at, _)| at)
    }

    /// Linearizes every candidate that fits and leaves the register unchanged.
    fn linearize_reads(&mut self, mut config: Config) -> Config {
        loop {
            let open = self.completed_candidates(config);
            let is_read_only = |at: &usize| {
                let operation = self.completed[config.base + at];
                let changes = operation.command.is_write() && operation.outcome.is_done();
                !changes && fits(operation, &self.states[config.state])
            };
            let Some(at) = open.into_iter().find(is_read_only) else { return config };
            config = self.mark(config, at);
        }
    }

    /// Returns the configuration after linearizing `choice`, if it fits. An indeterminate write must change the value.
    fn linearize(&mut self, config: Config, choice: Choice) -> Option<Config> {
        let operation = match choice {
            Choice::Completed(at) => self.completed[config.base + at],
            Choice::Indeterminate(at) => self.indeterminate[at],
        };
        let state = &self.states[config.state];
        if matches!(choice, Choice::Completed(_)) && !fits(operation, state) {
            return None;
        }
        let after = match operation.outcome {
            Outcome::Declined(_) => None,
            _ => operation.command.apply(state.as_ref()),
        };
        let state = match after {
            None => config.state,
            after => self.intern(after),
        };
        match choice {
            Choice::Completed(at) => Some(Config { state, ..self.mark(config, at) }),
            Choice::Indeterminate(_) if state == config.state => None,
            Choice::Indeterminate(at) => {
                self.order.push(operation.id);
                Some(Config { state, used: config.used | 1 << at, ..config })
            }
        }
    }

    /// Marks a completed operation as linearized.
    fn mark(&mut self, mut config: Config, at: usize) -> Config {
        self.order.push(self.completed[config.base + at].id);
        config.placed |= 1 << at;
        while config.placed & 1 == 1 {
            config.placed >>= 1;
            config.base += 1;
        }
        config
    }

    fn intern(&mut self, state: Option<Value>) -> usize {
        self.states.iter().position(|known| *known == state).unwrap_or_else(|| {
            self.states.push(state);
            self.states.len() - 1
        })
    }

    /// Explains a failed search by its longest linearizable prefix and the simplest witnesses.
    fn explain(&mut self, write_order: &WriteOrder<'_>) -> Option<Violation> {
        let (config, _, order) = std::mem::take(&mut self.deepest);
        let open = self.completed_candidates(config);
        let stuck =
            open.into_iter().map(|at| self.completed[config.base + at]).min_by_key(|open| (open.returned, open.id))?;
        let mut could_hold = vec![self.states[config.state].clone()];
        for at in self.indeterminate_candidates(config) {
            let result = self.indeterminate[at].command.apply(could_hold[0].as_ref());
            if result.is_some() && !could_hold.contains(&result) {
                could_hold.push(result);
            }
        }
        let mut others: Vec<&Operation> = self.completed.iter().copied().filter(|other| other.id != stuck.id).collect();
        others.insert(0, stuck);
        let simple = others.iter().find_map(|read| self.reason(write_order, read));
        let (reason, operations) = simple.unwrap_or((Reason::NoPlace, vec![stuck.id]));
        let first = write_order.get(operations[0])?;
        let explanation = Explanation { order, stuck: stuck.id, could_hold, reason };
        let at = first.returned.unwrap_or(first.invoked);
        Some(Violation { at, operations, kind: ViolationKind::NotLinearizable(explanation) })
    }

    /// Returns why the value that `read` saw is impossible, if one or two operations suffice to show it.
    fn reason(&self, write_order: &WriteOrder<'_>, read: &Operation) -> Option<(Reason, Vec<OpId>)> {
        if !has_read(read) {
            return None;
        }
        if read.outcome.seen().len() > 1 {
            return Some((Reason::Siblings, vec![read.id]));
        }
        if !self.is_unambiguous(read) {
            return None;
        }
        if let Some(write) = stale_read::missed_write(write_order, read) {
            return Some((Reason::OldAfterWrite, vec![read.id, write.id]));
        }

        let others = || self.completed.iter().copied().filter(|other| has_read(other) && other.id != read.id);
        let newer_read = others().find(|other| {
            is_before(other, read)
                && self.is_unambiguous(other)
                && monotonic_reads::newer_read(write_order, read, &[*other]).is_some()
        });
        if let Some(other) = newer_read {
            return Some((Reason::OldAfterNew, vec![read.id, other.id]));
        }

        // What remains is a lost update: two operations that both replaced the same value.
        if !replaces_value(&read) {
            return None;
        }
        let earlier_reads = others().take_while(|other| other.id < read.id);
        let other = earlier_reads.filter(|other| other.outcome.seen() == read.outcome.seen()).find(replaces_value)?;
        Some((Reason::LostUpdate, vec![read.id, other.id]))
    }

    /// Returns whether no other write stores the value read, so that the value identifies its write.
    fn is_unambiguous(&self, read: &Operation) -> bool {
        let is_other_source = |operation: &Operation, seen: &ReadValue| match &operation.command {
            Command::Write(value) => operation.id != seen.write && *value == seen.value,
            _ => false,
        };
        let mut all = self.completed.iter().chain(&self.indeterminate);
        !all.any(|operation| read.outcome.seen().iter().any(|seen| is_other_source(operation, seen)))
    }
}

fn earlier(left: Option<Tick>, right: Option<Tick>) -> Option<Tick> {
    match (left, right) {
        (Some(left), Some(right)) => Some(left.min(right)),
        (left, right) => left.or(right),
    }
}

/// Returns whether a completed operation's response is consistent with the register's value.
fn fits(operation: &Operation, state: &Option<Value>) -> bool {
    if !has_read(operation) {
        return true;
    }
    let is_seen = match operation.outcome.seen() {
        [] => state.is_none(),
        [seen] => state.as_ref() == Some(&seen.value),
        _ => false,
    };
    let is_declined = operation.command.is_write() && operation.command.apply(state.as_ref()).is_none();
    is_seen && is_declined == (operation.command.is_write() && !operation.outcome.is_done())
}

/// Returns whether the operation read a single value and replaced it with a different one.
fn replaces_value(operation: &&Operation) -> bool {
    let before = match operation.outcome.seen() {
        [] => None,
        [seen] => Some(&seen.value),
        _ => return false,
    };
    let after = operation.command.apply(before);
    operation.outcome.is_done() && after.is_some() && after.as_ref() != before
}

/// Returns whether `operation` is a write that may or may not have taken effect.
fn is_indeterminate(operation: &Operation) -> bool {
    operation.command.is_write() && operation.outcome.may_have_effect() && !operation.outcome.is_answer()
}

fn has_seen(operation: &Operation, value: &Value) -> bool {
    has_read(operation) && operation.outcome.seen().iter().any(|seen| seen.value == *value)
}

#[cfg(test)]
mod tests {
    use super::super::test_history::{format_verdict, parse_history};
    use super::*;
    use expect_test::{Expect, expect};

    fn assert_verdict(history: &str, expect: Expect) {
        expect.assert_eq(&format_verdict(history, check));
    }

    /// Asserts the first key's linearization, or the explanation of why there is none.
    fn assert_search(text: &str, expect: Expect) {
        let operations = parse_history(text);
        let write_order = WriteOrder::new(&operations);
        let names = |order: &[OpId]| order.iter().map(OpId::to_string).collect::<Vec<_>>().join(" ");
        let got = match search(&write_order, keys(&write_order)[0]) {
            Search::Order(order) => names(&order),
            Search::NoOrder(Violation { kind: ViolationKind::NotLinearizable(explanation), .. }) => {
                let Explanation { order, stuck, could_hold, reason } = explanation;
                let could_hold = could_hold.iter().map(super::super::all_of).collect::<Vec<_>>().join(" or ");
                format!("{} | {stuck} finds {could_hold}: {reason:?}", names(&order))
            }
            other => format!("{other:?}"),
        };
        expect.assert_eq(&got);
    }

    #[test]
    fn overlapping_operations_may_take_effect_in_either_order() {
        assert_search("c0 write x=1 @1..4 done; c1 write x=2 @2..5 done; c2 read x @6..7 1", expect!["o1 o0 o2"]);
        assert_search("c0 write x=1 @1..9 done; c1 read x @2..3 nothing; c1 read x @4..5 1", expect!["o1 o0 o2"]);
    }

    #[test]
    fn a_stale_read_is_not_linearizable() {
        let stale = "c0 write x=1 @1..2 done; c0 write x=2 @3..4 done; c1 read x @5..6 1";
        assert_search(stale, expect!["o0 o1 | o2 finds 2: OldAfterWrite"]);
        assert_verdict(
            stale,
            expect![[r#"
            6 [o2 o1] c1 read x at 5 saw 1, though c0 write x=2 was done at 4
            3 judged"#]],
        );
    }

    #[test]
    fn new_old_inversion_is_regular_but_not_linearizable() {
        let text = "c0 write x=1 @1..2 done; c0 write x=2 @3..9 done; c1 read x @4..5 2; c2 read x @6..7 1";
        assert_search(text, expect!["o0 o1 o2 | o3 finds 2: OldAfterNew"]);
        assert_verdict(
            text,
            expect![[r#"
            7 [o3 o2] c2 read x at 6 saw 1, though c1 read x at 4 saw 2 before, which is newer
            4 judged"#]],
        );
    }

    #[test]
    fn an_indeterminate_write_takes_effect_when_read_or_never() {
        assert_search("c0 write x=1 @1..2 timed out; c1 read x @3..4 nothing; c1 read x @8..9 1", expect!["o1 o0 o2"]);
        assert_search("c0 write x=1 @1..2 failed; c1 read x @3..4 nothing", expect!["o1"]);
        assert_search(
            "c0 write x=1 @1..; c1 read x @3..4 1; c1 read x @5..6 nothing",
            expect!["o0 o1 | o2 finds 1: OldAfterNew"],
        );
        assert_search(
            "c0 write b=5 @1..2 timed out; c1 withdraw b=2 @3..4 timed out; c2 read b @5..6 3:o1",
            expect!["o0 o1 o2"],
        );
        assert_search(
            "c0 write x=1 @1..2 refused; c0 write x=2 @3..4 done; c1 read x @5..6 1",
            expect!["o1 | o2 finds 2: NoPlace"],
        );
    }

    #[test]
    fn siblings_are_not_linearizable() {
        assert_verdict(
            "c0 write x=1 @1..4 done; c1 write x=2 @2..4 done; c2 read x @5..6 1 and 2",
            expect![[r#"
            6 [o2] c2 read x at 5 saw 1 and 2, and one copy has one value
            3 judged"#]],
        );
    }

    #[test]
    fn two_withdrawals_from_the_same_balance_are_a_lost_update() {
        assert_verdict(
            "c0 write b=100 @0..1 done; c0 withdraw b=80 @2..4 100; c1 withdraw b=80 @3..5 100",
            expect![[r#"
            5 [o2 o1] c1 withdraw b=80 at 3 saw 100, which c0 withdraw b=80 at 2 saw too, and both changed it
            3 judged"#]],
        );
        assert_verdict(
            "c0 write b=100 @0..1 done; c0 withdraw b=80 @2..4 100; c1 withdraw b=80 @3..5 declined 20:o1",
            expect!["3 judged"],
        );
        assert_verdict(
            "c0 write b=100 @0..1 done; c1 withdraw b=80 @3..5 declined 100",
            expect![[r#"
            5 [o1] c1 withdraw b=80 at 3 saw 100, where one copy would hold 100
            2 judged"#]],
        );
    }

    #[test]
    fn an_add_must_see_the_current_set() {
        assert_verdict(
            "c0 add x=a @1..4 nothing; c1 add x=b @2..5 {a}:o0; c2 read x @6..7 {a,b}:o1",
            expect!["3 judged"],
        );
        assert_verdict(
            "c0 add x=a @1..4 nothing; c1 add x=b @2..5 nothing",
            expect![[r#"
            5 [o1 o0] c1 add x=b at 2 saw nothing, which c0 add x=a at 1 saw too, and both changed it
            2 judged"#]],
        );
        assert_verdict(
            "c0 add x=a @1..4 nothing; c1 add x=a @2..5 {a}:o0; c2 add x=a @3..4 {a}:o1",
            expect!["3 judged"],
        );
        assert_verdict(
            "c0 add x=a @1..2 timed out; c1 add x=b @2..5 {a}:o0; c2 read x @6..7 {a,b}:o1",
            expect!["2 judged"],
        );
    }

    #[test]
    fn a_cycle_of_reads_has_no_simple_witness() {
        assert_search(
            "c0 write x=1 @0..1 done; c1 write x=2 @2..9 done; c2 write x=3 @2..9 done; c3 read x @3..4 2; \
             c3 read x @5..6 3; c4 read x @3..4 3; c4 read x @5..6 2",
            expect!["o0 o1 o3 o2 o4 o5 | o6 finds 3: NoPlace"],
        );
    }

    #[test]
    fn keys_are_checked_independently() {
        assert_verdict(
            "c0 write x=1 @1..2 done; c0 write y=1 @3..4 done; c1 read x @5..6 nothing; c1 read y @7..8 nothing",
            expect![[r#"
                6 [o2 o0] c1 read x at 5 saw nothing, though c0 write x=1 was done at 2
                8 [o3 o1] c1 read y at 7 saw nothing, though c0 write y=1 was done at 4
                4 judged"#]],
        );
    }

    #[test]
    fn long_histories_are_decided_but_too_concurrent_ones_are_not() {
        let rounds = (0..200).map(|i| {
            let at = 10 * i;
            let [a, b, c, d] = [at, at + 4, at + 5, at + 9].map(|ms| ms.to_string());
            format!("c0 write x={i} @{a}..{b} done; c1 read x @{a}..{b} {i}; c2 read x @{c}..{d} {i}")
        });
        let long = rounds.collect::<Vec<_>>().join(";");
        assert_verdict(&long, expect!["600 judged"]);
        let reads = (1..=70).map(|i| format!("c1 read x @{i}..{i} 0"));
        let wide = format!("c0 write x=0 @0..0 done; c2 read x @0..90 1; {}", reads.collect::<Vec<_>>().join(";"));
        assert_verdict(&format!("{wide}; c0 write x=1 @80..81 done"), expect!["73 judged, undecided"]);
    }
}
