//! Describes a conflict in one sentence. The first pattern that matches is used, or else a general statement.

use super::timeline::sorted_by;
use super::{Completion, Conflict, History, Model, OpKind, SHORT_MAX, Time};

/// Where the value that an operation read came from.
#[derive(Clone, Copy, PartialEq)]
enum Source {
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

    fn source(&self, read: usize) -> Source {
        let op = &self.history.ops[read];
        let mut suppliers = self.suppliers(read);
        match (op.accepts(&self.history.initial), suppliers.next(), suppliers.next()) {
            _ if !op.reads() => Source::Unknown,
            (true, None, _) => Source::Initial,
            (false, Some(write), None) => Source::Write(write),
            _ => Source::Unknown,
        }
    }

    /// Lists each read's only possible source or, under linearizability, the latest that started in time.
    fn list_sources(&mut self) {
        let ops = &self.history.ops;
        for &read in self.ops.iter().filter(|read| ops[**read].reads()) {
            let has_value = self.model == Model::Linearizable && ops[read].completion != Completion::Failed;
            let in_time = self.suppliers(read).filter(|write| has_value && ops[*write].start <= ops[read].end);
            let source = match self.source(read) {
                Source::Write(write) => Some(write),
                _ => in_time.max_by_key(|write| ops[*write].start),
            };
            self.sources.extend(source.filter(|write| !self.ops.contains(write) && !self.sources.contains(write)));
        }
    }

    fn sentence(&self) -> String {
        let ops = || self.ops.iter().map(|op| &self.history.ops[*op]);
        let key = ops().next().map_or("", |op| &op.key);
        let is_one_key = ops().all(|op| op.key == key);
        let simple = match self.ops[..] {
            [only] => Some(self.single(only)),
            [a, b] if is_one_key && self.precedes(b, a) => self.pair(b, a),
            [a, b] if is_one_key => self.pair(a, b),
            [a, b, c] if is_one_key => self.returning_value(a, b, c),
            _ => None,
        };
        let has_cas = ops().any(|op| op.kind == OpKind::Cas);
        let pattern = simple.or_else(|| (!has_cas).then(|| self.missed_cause().or_else(|| self.disagreement()))?);
        pattern.unwrap_or_else(|| {
            let rule = match self.model {
                Model::Linearizable => "real time",
                Model::Sequential => "program order",
                Model::Causal => "causal order",
                Model::Pram => "each writer’s order",
                Model::ReadYourWrites => {
                    return format!(
                        "No order of the writes to {key} explains these results and keeps read-your-writes."
                    );
                }
                Model::MonotonicReads => {
                    return format!(
                        "No order of the writes to {key} explains these results and keeps reads monotonic."
                    );
                }
            };
            let n = self.ops.len();
            let writes = if self.sources.is_empty() { "" } else { " and the writes that they read" };
            format!("No order of these {n} operations{writes} respects {rule} and explains every result.")
        })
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
            let whose = self.history.describe(read);
            let key = &op.key;
            let expected = &op.expected;
            format!("{whose} fails, although {key} cannot hold anything but {expected} at that point.")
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
        let [whose_a, whose_b] = [a, b].map(|op| self.history.describe(op));
        let key = &first.key;
        let both_swap = [first, second].iter().all(|op| (op.kind, op.completion) == (OpKind::Cas, Completion::Ok));
        if both_swap && first.expected == second.expected {
            let equation = self.equation(a, &first.expected);
            return Some(format!(
                "{whose_a} and {whose_b} both succeed, but whichever comes second can no longer find {equation}."
            ));
        }
        if !self.precedes(a, b) || !second.reads() {
            return None;
        }
        let older = self.seen(b);
        let is_cas = second.kind == OpKind::Cas;
        Some(match (first.completion, second.completion) {
            (Completion::Failed, Completion::Ok) if older == first.expected => format!(
                "{whose_a} fails, so {key} is not {older}, yet {} afterwards and nothing can restore it in between.",
                self.finds(b)
            ),
            (Completion::Ok, Completion::Failed) if older == first.value => {
                format!(
                    "{whose_b} fails, although {key} holds {older} after {whose_a} and nothing can change it in between."
                )
            }
            (Completion::Ok, Completion::Ok) if older != first.value && first.client == second.client => {
                let did = if first.writes() { "writes" } else { "reads" };
                let then = if is_cas { "finds" } else { "reads" };
                let equation = self.equation(a, &first.value);
                format!("{} {did} {equation} and then {then} the older value {older}.", self.client(a))
            }
            (Completion::Ok, Completion::Ok) if older != first.value => {
                let client = self.client(b);
                let kind = if is_cas { "CAS" } else { "read" };
                format!(
                    "{whose_a} finishes before {client}’s {kind} starts, yet {client} gets the older value {older}."
                )
            }
            _ => return None,
        })
    }

    /// Describes a client that reads a value again after it has been replaced.
    fn returning_value(&self, a: usize, b: usize, c: usize) -> Option<String> {
        let [first, between, last] = [a, b, c].map(|op| &self.history.ops[op]);
        let step = match (first.kind, between.kind, last.kind) {
            (OpKind::Read, OpKind::Read, OpKind::Read) => "then reads",
            (OpKind::Read, OpKind::Write, OpKind::Read) => "overwrites it with",
            _ => return None,
        };
        (first.client == last.client && first.value == last.value && self.source(a) != Source::Unknown).then(|| {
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
        let history = self.history;
        let is_causal = self.model != Model::Pram;
        let all = [&self.ops[..], &self.sources[..]].concat();
        let causes = self.causal_order(&all);
        if is_causal && all.iter().any(|op| causes(*op, *op)) {
            let cycle =
                "These reads return writes that depend on the reads themselves, so cause and effect form a cycle.";
            return Some(cycle.to_owned());
        }
        let explain = |read: usize, missed: usize| {
            let source = self.source(read);
            let is_overwritten = match source {
                Source::Initial => true,
                Source::Write(source) => source != missed && causes(source, missed),
                Source::Unknown => false,
            };
            let write = &history.ops[missed];
            (is_overwritten && write.writes() && write.key == history.ops[read].key).then_some(())?;
            let earlier_reads = self.ops.iter().filter(|other| history.in_program_order(**other, read));
            let mut seen = earlier_reads.filter_map(|other| self.source(*other).write());
            let via = seen.find(|via| *via == missed || causes(missed, *via))?;
            let sees = format!("{} sees {}", self.client(read), history.describe(via));
            let is_one_writer = source.write().is_none_or(|source| history.in_program_order(source, missed));
            if is_one_writer && history.in_program_order(missed, via) {
                return Some(format!("{sees} but then misses {write}, which {} wrote first.", self.client(missed)));
            }
            let then = if via == missed {
                format!("and only then {}", history.describe(source.write()?))
            } else {
                format!("but then misses {}", history.describe(missed))
            };
            is_causal.then(|| format!("{sees} {then}, which causally precedes it."))
        };
        self.ops.iter().find_map(|read| all.iter().find_map(|missed| explain(*read, *missed)))
    }

    /// Returns the causal order among at most 32 operations, using only the sources that are certain.
    fn causal_order<'b>(&self, all: &'b [usize]) -> impl Fn(usize, usize) -> bool + use<'b> {
        let direct = |&b: &usize| {
            let source = self.source(b).write();
            let is_cause = |a: usize| self.history.in_program_order(a, b) || source == Some(a);
            all.iter().enumerate().fold(0, |set, (nth, a)| set | u32::from(is_cause(*a)) << nth)
        };
        let mut before: Vec<u32> = all.iter().map(direct).collect();
        for via in 0..all.len() {
            let inherited = before[via];
            before.iter_mut().filter(|set| **set >> via & 1 == 1).for_each(|set| *set |= inherited);
        }
        let place = |op: usize| all.iter().position(|it| *it == op);
        move |a, b| place(a).zip(place(b)).is_some_and(|(a, b)| before[b] >> a & 1 == 1)
    }

    /// Describes two clients, with two operations each, that no single order satisfies.
    fn disagreement(&self) -> Option<String> {
        let ops = match self.ops[..] {
            // Each of two reads may follow the write that the other returns.
            [b, d] => {
                let a = self.source(d).write()?;
                let c = self.source(b).write()?;
                (self.history.in_program_order(a, b) && self.history.in_program_order(c, d)).then_some([a, b, c, d])?
            }
            [a, b, c, d] => [a, b, c, d],
            _ => return None,
        };
        let ([a, b, c, d], Model::Linearizable | Model::Sequential) = (&ops, self.model) else { return None };
        let [p0, p1, q0, q1] = [a, b, c, d].map(|op| &self.history.ops[*op]);
        if p0.client != p1.client || q0.client != q1.client || p0.client == q0.client {
            return None;
        }
        let p = self.client(*a);
        let q = self.client(*c);
        if [p1, q0, q1].iter().all(|op| op.key == p0.key) {
            let first = &p0.value;
            let second = &p1.value;
            return (*first == q1.value && *second == q0.value).then(|| {
                format!(
                    "{p} sees {first} and then {second}, while {q} sees {second} and then {first}. No single order of \
                     the writes explains both."
                )
            });
        }
        let both_miss =
            p0.key == q1.key && p1.key == q0.key && [b, d].iter().all(|op| self.source(**op) == Source::Initial);
        match (both_miss, p0.kind, q0.kind) {
            (true, OpKind::Write, OpKind::Write) => Some(format!(
                "{p} and {q} each write and then miss the other’s write, but in a single order one of the writes comes \
                 first."
            )),
            (true, OpKind::Read, OpKind::Read) => Some(format!(
                "{p} sees the write to {} first, and {q} sees the write to {} first. No single order explains both.",
                p0.key, q0.key
            )),
            _ => None,
        }
    }
}

impl Source {
    fn write(self) -> Option<usize> {
        if let Source::Write(write) = self { Some(write) } else { None }
    }
}

/// Removes the differences that people overlook: letter case, full-width characters, and zeros around a number.
fn fold(text: &str) -> String {
    let narrow = |c: char| if ('！'..='～').contains(&c) { char::from((u32::from(c) - 0xfee0) as u8) } else { c };
    let folded: String = text.trim().chars().map(|c| narrow(c).to_ascii_lowercase()).collect();
    Time::parse(&folded).map_or(folded, |number| number.0.to_string())
}
