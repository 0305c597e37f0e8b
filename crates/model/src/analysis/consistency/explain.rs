//! Describes a conflict in one sentence. The first pattern that matches is used, or else a general statement.

use super::timeline::sorted_by;
use super::{Completion, Conflict, History, Model, OpKind, SHORT_MAX, Time};

/// Where the value that an operation read came from.
#[derive(Clone, Copy, PartialEq)]
enum ReadSource {
    Initial,
    Write(usize),
    /// There is no possible source, or there are several.
    Unknown,
}

struct Explainer<'a> {
    history: &'a History,
    model: Model,
    /// The conflict, by client and then in program order.
    ops: Vec<usize>,
    sources: Vec<usize>,
    intervals: Vec<[u64; 2]>,
}

/// Completes a conflict with the sources of its values and its sentence.
pub(super) fn conflict(history: &History, model: Model, ops: &[usize], culprit: usize, is_minimal: bool) -> Conflict {
    let ops = sorted_by(ops.len(), &|nth| (0, ops[nth] as u64)).into_iter().map(|nth| ops[nth]).collect();
    let mut explainer = Explainer { history, model, ops, sources: Vec::new(), intervals: history.intervals() };
    let sentence = if explainer.ops.len() > SHORT_MAX {
        format!("No order of the operations up to {} explains its result.", history.describe(culprit))
    } else {
        explainer.list_sources();
        explainer.sentence()
    };
    Conflict { ops: explainer.ops, sources: explainer.sources, culprit, is_minimal, sentence }
}

impl<'a> Explainer<'a> {
    fn suppliers(&self, read: usize) -> impl Iterator<Item = usize> + use<'a> {
        let ops = &self.history.ops;
        (0..ops.len()).filter(move |write| ops[read].can_read_from(&ops[*write]))
    }

    fn source(&self, read: usize) -> ReadSource {
        let op = &self.history.ops[read];
        let mut suppliers = self.suppliers(read);
        match (op.accepts(&self.history.initial), suppliers.next(), suppliers.next()) {
            _ if !op.reads() => ReadSource::Unknown,
            (true, None, _) => ReadSource::Initial,
            (false, Some(write), None) => ReadSource::Write(write),
            _ => ReadSource::Unknown,
        }
    }

    /// Lists each read's only possible source or, under linearizability, the latest that started in time.
    fn list_sources(&mut self) {
        let ops = &self.history.ops;
        for &read in self.ops.iter().filter(|read| ops[**read].reads()) {
            let has_value = self.model == Model::Linearizable && ops[read].completion != Completion::Failed;
            let in_time = self.suppliers(read).filter(|write| has_value && ops[*write].start <= ops[read].end);
            let source = match self.source(read) {
                ReadSource::Write(write) => Some(write),
                _ => in_time.max_by_key(|write| ops[*write].start),
            };
            self.sources.extend(source.filter(|write| !self.ops.contains(write) && !self.sources.contains(write)));
        }
    }

    fn sentence(&self) -> String {
        let ops = || self.ops.iter().map(|op| &self.history.ops[*op]);
        let key = ops().next().map_or("", |op| &op.key);
        let is_one_key = ops().all(|op| op.key == key);

        let mut pattern = match self.ops[..] {
            [only] => Some(self.single(only)),
            [a, b] if is_one_key && self.precedes(b, a) => self.pair(b, a),
            [a, b] if is_one_key => self.pair(a, b),
            [a, b, c] if is_one_key => self.returning_value(a, b, c),
            _ => None,
        };
        let has_cas = ops().any(|op| op.kind == OpKind::Cas);
        if pattern.is_none() && !has_cas {
            pattern = self.missed_cause().or_else(|| self.disagreement());
        }
        pattern.unwrap_or_else(|| self.no_order(key))
    }

    /// Describes a conflict that fits no known pattern.
    fn no_order(&self, key: &str) -> String {
        let rule = match self.model {
            Model::Linearizable => "real time",
            Model::Sequential => "program order",
            Model::Causal => "causal order",
            Model::Pram => "each writer’s order",
            Model::ReadYourWrites => {
                return format!("No order of the writes to {key} explains these results and keeps read-your-writes.");
            }
            Model::MonotonicReads => {
                return format!("No order of the writes to {key} explains these results and keeps reads monotonic.");
            }
        };
        let n = self.ops.len();
        let writes = if self.sources.is_empty() { "" } else { " and the writes that they read" };
        format!("No order of these {n} operations{writes} respects {rule} and explains every result.")
    }

    fn client(&self, op: usize) -> &str {
        &self.history.clients[self.history.ops[op].client]
    }

    /// Returns the value that a read returned or a CAS expected.
    fn seen(&self, op: usize) -> &str {
        let op = &self.history.ops[op];
        if op.kind == OpKind::Cas { &op.expected } else { &op.value }
    }

    /// Formats `x = 1`, with no-break spaces.
    fn equation(&self, op: usize, value: &str) -> String {
        format!("{}\u{a0}=\u{a0}{value}", self.history.ops[op].key)
    }

    /// Formats `Ana reads x = 1` or `Ana’s CAS(x)1→2 finds x = 1`.
    fn finds(&self, op: usize) -> String {
        let equation = self.equation(op, self.seen(op));
        match self.history.ops[op].kind {
            OpKind::Cas => format!("{} finds {equation}", self.history.describe(op)),
            _ => format!("{} reads {equation}", self.client(op)),
        }
    }

    fn precedes(&self, a: usize, b: usize) -> bool {
        self.history.in_program_order(a, b)
            || self.model == Model::Linearizable && self.intervals[a][1] < self.intervals[b][0]
    }

    fn single(&self, read: usize) -> String {
        let op = &self.history.ops[read];
        let finds = self.finds(read);
        if op.completion == Completion::Failed {
            let name = self.history.describe(read);
            let key = &op.key;
            let expected = &op.expected;
            format!("{name} fails, although {key} cannot hold anything but {expected} at that point.")
        } else if self.suppliers(read).next().is_none() {
            let advice = self
                .near_match(read)
                .map(|write| format!(" {write} comes close, but keys and values must match exactly."));
            format!("{finds}, a value that no other operation wrote.{}", advice.unwrap_or_default())
        } else if self.model == Model::Linearizable {
            format!("{finds} before any write of that value has started.")
        } else {
            format!("{finds}, but the write of that value comes later in {}’s own program.", self.client(read))
        }
    }

    /// Names a write that would explain a read if its key and value were spelled as the read's.
    fn near_match(&self, read: usize) -> Option<String> {
        let ops = &self.history.ops;
        let wanted = [fold(&ops[read].key), fold(self.seen(read))];
        let is_near = |write: &usize| {
            *write != read && ops[*write].writes() && [fold(&ops[*write].key), fold(&ops[*write].value)] == wanted
        };
        (0..ops.len()).find(is_near).map(|write| self.history.describe(write))
    }

    /// Describes two operations on one key, of which `b` does not precede `a`.
    fn pair(&self, a: usize, b: usize) -> Option<String> {
        let first = &self.history.ops[a];
        let second = &self.history.ops[b];
        let [first_name, second_name] = [a, b].map(|op| self.history.describe(op));
        let key = &first.key;

        let both_swap = [first, second].iter().all(|op| (op.kind, op.completion) == (OpKind::Cas, Completion::Ok));
        if both_swap && first.expected == second.expected {
            let equation = self.equation(a, &first.expected);
            return Some(format!(
                "{first_name} and {second_name} both succeed, but whichever comes second can no longer find {equation}."
            ));
        }
        if !self.precedes(a, b) || !second.reads() {
            return None;
        }

        let seen = self.seen(b);
        Some(match (first.completion, second.completion) {
            (Completion::Failed, Completion::Ok) if seen == first.expected => format!(
                "{first_name} fails, so {key} is not {seen}, yet {} afterwards and nothing can restore it in between.",
                self.finds(b)
            ),
            (Completion::Ok, Completion::Failed) if seen == first.value => format!(
                "{second_name} fails, although {key} holds {seen} after {first_name} and nothing can change it in \
                 between."
            ),
            (Completion::Ok, Completion::Ok) if seen != first.value => self.stale_read(a, b),
            _ => return None,
        })
    }

    /// Describes a read or CAS that sees an older value than the one that an `earlier` operation wrote or read.
    fn stale_read(&self, earlier: usize, read: usize) -> String {
        let ops = &self.history.ops;
        let client = self.client(read);
        let older = self.seen(read);
        let is_cas = ops[read].kind == OpKind::Cas;

        if ops[earlier].client != ops[read].client {
            let earlier_name = self.history.describe(earlier);
            let kind = if is_cas { "CAS" } else { "read" };
            return format!(
                "{earlier_name} finishes before {client}’s {kind} starts, yet {client} gets the older value {older}."
            );
        }

        let equation = self.equation(earlier, &ops[earlier].value);
        match (ops[earlier].writes(), is_cas) {
            (true, true) => format!("{client} writes {equation} and then finds the older value {older}."),
            (true, false) => format!("{client} writes {equation} and then reads the older value {older}."),
            (false, true) => format!("{client} reads {equation} and then finds the older value {older}."),
            (false, false) => format!("{client} reads {equation} and then reads the older value {older}."),
        }
    }

    /// Describes a client that reads a value again after it has been replaced.
    fn returning_value(&self, a: usize, b: usize, c: usize) -> Option<String> {
        let [first, between, last] = [a, b, c].map(|op| &self.history.ops[op]);
        let step = match (first.kind, between.kind, last.kind) {
            (OpKind::Read, OpKind::Read, OpKind::Read) => "then reads",
            (OpKind::Read, OpKind::Write, OpKind::Read) => "overwrites it with",
            _ => return None,
        };
        (first.client == last.client && first.value == last.value && self.source(a) != ReadSource::Unknown).then(|| {
            let finds = self.finds(a);
            let other = &between.value;
            let value = &first.value;
            format!("{finds}, {step} {other}, then reads {value} again, although nobody writes it a second time.")
        })
    }

    /// Describes a causal cycle, or a read that misses a write in its causal past.
    fn missed_cause(&self) -> Option<String> {
        if let Model::ReadYourWrites | Model::MonotonicReads = self.model {
            return None;
        }

        let all = [&self.ops[..], &self.sources[..]].concat();
        let order = self.causal_order(&all);
        if self.model != Model::Pram && all.iter().any(|op| order.causes(*op, *op)) {
            let cycle =
                "These reads return writes that depend on the reads themselves, so cause and effect form a cycle.";
            return Some(cycle.to_owned());
        }
        self.ops.iter().find_map(|read| all.iter().find_map(|missed| self.missed_write(&order, *read, *missed)))
    }

    /// Describes how `read` misses the write `missed`, if an earlier read of its client saw that write or an effect.
    fn missed_write(&self, order: &CausalOrder<'_>, read: usize, missed: usize) -> Option<String> {
        let history = self.history;
        let write = &history.ops[missed];
        let source = self.source(read);
        // Whether `missed` is newer than the value that the read returned.
        let is_overwritten = match source {
            ReadSource::Initial => true,
            ReadSource::Write(source) => source != missed && order.causes(source, missed),
            ReadSource::Unknown => false,
        };
        if !is_overwritten || !write.writes() || write.key != history.ops[read].key {
            return None;
        }

        let earlier_reads = self.ops.iter().filter(|other| history.in_program_order(**other, read));
        let mut seen_writes = earlier_reads.filter_map(|other| self.source(*other).write());
        let seen = seen_writes.find(|seen| *seen == missed || order.causes(missed, *seen))?;
        let reader = self.client(read);
        let seen_name = history.describe(seen);

        let is_one_writer = source.write().is_none_or(|source| history.in_program_order(source, missed));
        if is_one_writer && history.in_program_order(missed, seen) {
            let writer = self.client(missed);
            return Some(format!("{reader} sees {seen_name} but then misses {write}, which {writer} wrote first."));
        }
        // The remaining sentences appeal to causal order, but PRAM respects only each writer's own order.
        if self.model == Model::Pram {
            return None;
        }

        if seen == missed {
            let source_name = history.describe(source.write()?);
            return Some(format!("{reader} sees {seen_name} and only then {source_name}, which causally precedes it."));
        }
        let missed_name = history.describe(missed);
        Some(format!("{reader} sees {seen_name} but then misses {missed_name}, which causally precedes it."))
    }

    /// Returns the causal order among at most 32 operations, using only the sources that are certain.
    fn causal_order<'b>(&self, ops: &'b [usize]) -> CausalOrder<'b> {
        let mut before: Vec<u32> = ops.iter().map(|op| self.direct_causes(ops, *op)).collect();

        // Warshall's algorithm for the transitive closure.
        for via in 0..ops.len() {
            let inherited = before[via];
            before.iter_mut().filter(|set| **set >> via & 1 == 1).for_each(|set| *set |= inherited);
        }
        CausalOrder { ops, before }
    }

    /// Returns the source of `op` and its client's earlier operations, as a bit for each of `ops`.
    fn direct_causes(&self, ops: &[usize], op: usize) -> u32 {
        let source = self.source(op).write();
        let is_cause = |other: usize| self.history.in_program_order(other, op) || source == Some(other);
        ops.iter().enumerate().fold(0, |set, (nth, other)| set | u32::from(is_cause(*other)) << nth)
    }

    /// Describes two clients, with two operations each, that no single order satisfies.
    fn disagreement(&self) -> Option<String> {
        if !matches!(self.model, Model::Linearizable | Model::Sequential) {
            return None;
        }
        // Client `p` performs `p0` and then `p1`, and client `q` performs `q0` and then `q1`.
        let [p0, p1, q0, q1] = self.two_pairs()?;
        let ops = &self.history.ops;
        let is_two_clients =
            ops[p0].client == ops[p1].client && ops[q0].client == ops[q1].client && ops[p0].client != ops[q0].client;
        if !is_two_clients {
            return None;
        }
        let p = self.client(p0);
        let q = self.client(q0);

        let is_one_key = [p1, q0, q1].iter().all(|op| ops[*op].key == ops[p0].key);
        if is_one_key {
            let first = &ops[p0].value;
            let second = &ops[p1].value;
            let sees_opposite_order = ops[q0].value == *second && ops[q1].value == *first;
            if !sees_opposite_order {
                return None;
            }
            return Some(format!(
                "{p} sees {first} and then {second}, while {q} sees {second} and then {first}. No single order of \
                 the writes explains both."
            ));
        }

        let uses_opposite_keys = ops[p0].key == ops[q1].key && ops[p1].key == ops[q0].key;
        let both_miss = uses_opposite_keys && [p1, q1].iter().all(|op| self.source(*op) == ReadSource::Initial);
        if !both_miss {
            return None;
        }
        match (ops[p0].kind, ops[q0].kind) {
            (OpKind::Write, OpKind::Write) => Some(format!(
                "{p} and {q} each write and then miss the other’s write, but in a single order one of the writes comes \
                 first."
            )),
            (OpKind::Read, OpKind::Read) => Some(format!(
                "{p} sees the write to {} first, and {q} sees the write to {} first. No single order explains both.",
                ops[p0].key, ops[q0].key
            )),
            _ => None,
        }
    }

    /// Returns the four operations that may make up a disagreement.
    fn two_pairs(&self) -> Option<[usize; 4]> {
        match self.ops[..] {
            // Each of two reads may follow the write that the other returns.
            [b, d] => {
                let a = self.source(d).write()?;
                let c = self.source(b).write()?;
                (self.history.in_program_order(a, b) && self.history.in_program_order(c, d)).then_some([a, b, c, d])
            }
            [a, b, c, d] => Some([a, b, c, d]),
            _ => None,
        }
    }
}

/// The causal order among some operations.
struct CausalOrder<'a> {
    ops: &'a [usize],
    /// The causes of each of `ops`, as a bit for each of `ops`.
    before: Vec<u32>,
}

impl CausalOrder<'_> {
    fn causes(&self, cause: usize, effect: usize) -> bool {
        let place = |op: usize| self.ops.iter().position(|it| *it == op);
        place(cause).zip(place(effect)).is_some_and(|(cause, effect)| self.before[effect] >> cause & 1 == 1)
    }
}

impl ReadSource {
    fn write(self) -> Option<usize> {
        if let ReadSource::Write(write) = self { Some(write) } else { None }
    }
}

/// Removes the differences that people overlook: letter case, full-width characters, and zeros around a number.
fn fold(text: &str) -> String {
    let narrow = |c: char| if ('！'..='～').contains(&c) { char::from((u32::from(c) - 0xfee0) as u8) } else { c };
    let folded: String = text.trim().chars().map(|c| narrow(c).to_ascii_lowercase()).collect();
    Time::parse(&folded).map_or(folded, |number| number.0.to_string())
}
