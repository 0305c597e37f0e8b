//! Settles what a file leaves open, and finds out which of those assumptions decide its verdict.

use std::collections::BTreeSet;
use std::rc::Rc;

use faultline_model::analysis::consistency::{
    Assessment, Completion, FULL_BUDGET, History, LongCheck, Model, Op, OpKind, ParseError, assess_short,
};
use faultline_model::job::Job;

use super::recording::{Entry, Recording};
use super::{NIL, error, keyword};
use crate::format::{format_thousands, pluralise};
use crate::query::truncate;

const ZERO: &str = "0";

/// The assumptions that the user has made. The others get a default that suits the file.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct Choices {
    pub initial: Option<String>,
    pub ignores_nil_reads: bool,
    pub compares_failed_cas: Option<bool>,
    pub orders_by_time: Option<bool>,
}

/// One way to read a file.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Assumptions {
    /// The value with which every key starts.
    pub initial: String,
    /// Whether a successful read of nil says nothing, as in Knossos.
    pub ignores_nil_reads: bool,
    /// Whether a CAS that failed without a reason found another value, as in Porcupine. Otherwise it never happened.
    pub compares_failed_cas: bool,
    /// Whether the entries' times order them, rather than their positions in the file.
    pub orders_by_time: bool,
}

/// A new value for one of the [`Assumptions`].
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum Change {
    Initial(String),
    IgnoresNilReads(bool),
    ComparesFailedCas(bool),
    OrdersByTime(bool),
}

/// An assumption that decides the verdict.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Dependency {
    /// The change that reverses the verdict.
    pub change: Change,
    pub sentence: String,
}

/// A history from a file.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct ImportedHistory {
    pub history: Rc<History>,
    pub assumptions: Assumptions,
    /// What was read, what was left out and what looks wrong, in sentences.
    pub summary: Vec<String>,
    /// The changes that would alter the history, apart from those of the initial value.
    pub options: Vec<Change>,
    pub dependencies: Vec<Dependency>,
}

impl Choices {
    pub fn apply(&mut self, change: Change) {
        match change {
            Change::Initial(value) => self.initial = Some(value),
            Change::IgnoresNilReads(is_on) => self.ignores_nil_reads = is_on,
            Change::ComparesFailedCas(is_on) => self.compares_failed_cas = Some(is_on),
            Change::OrdersByTime(is_on) => self.orders_by_time = Some(is_on),
        }
    }
}

impl Change {
    fn applied_to(&self, assumptions: &Assumptions) -> Assumptions {
        let mut changed = assumptions.clone();
        match *self {
            Change::Initial(ref value) => changed.initial.clone_from(value),
            Change::IgnoresNilReads(is_on) => changed.ignores_nil_reads = is_on,
            Change::ComparesFailedCas(is_on) => changed.compares_failed_cas = is_on,
            Change::OrdersByTime(is_on) => changed.orders_by_time = is_on,
        }
        changed
    }

    /// Says that this change would reverse the verdict.
    fn sentence(&self, would_be_allowed: bool) -> String {
        let (subject, condition) = match self {
            Change::Initial(value) => ("the initial value", format!("keys start as {}", truncate(value))),
            Change::IgnoresNilReads(is_on) => {
                ("how nil is read", format!("reads of nil {}", if *is_on { "are ignored" } else { "count" }))
            }
            Change::ComparesFailedCas(is_on) => {
                let meaning = if *is_on { "found another value" } else { "never happened" };
                ("why a CAS failed", format!("each CAS that failed without a reason {meaning}"))
            }
            Change::OrdersByTime(is_on) => {
                let order = if *is_on { "are ordered by their times" } else { "keep the file’s order" };
                ("the order of the entries", format!("they {order}"))
            }
        };
        let not = if would_be_allowed { "" } else { "not " };
        format!("The verdict depends on {subject}: if {condition}, the history is {not}linearizable.")
    }
}

/// The result of checking one reading for linearizability.
#[derive(Clone, Copy)]
struct Finding {
    is_allowed: Option<bool>,
    /// The tick up to which the history is not known to be wrong.
    valid_until: u32,
}

impl Finding {
    fn new(history: &History, assessment: &Assessment) -> Finding {
        let valid_until = assessment.conflict().map_or(u32::MAX, |conflict| history.ops[conflict.culprit].end);
        Finding { is_allowed: assessment.verdict(Model::Linearizable).is_allowed(), valid_until }
    }
}

/// The job that checks a file under each assumption that could matter. A file that leaves nothing open takes no search.
pub struct Interpretation {
    recording: Recording,
    /// The reading with the user's choices and the format's defaults, and its history.
    first: (Assumptions, Rc<History>),
    /// Whether the keys may start as 0 instead, if that explains more.
    may_infer_initial: bool,
    findings: Vec<(Assumptions, Finding)>,
    running: Option<(Assumptions, Rc<History>, LongCheck)>,
}

impl Interpretation {
    pub(super) fn new(recording: Recording, choices: Choices) -> Result<Interpretation, ParseError> {
        let stated = recording.notation.as_deref().map(str::parse::<History>).transpose().map_err(name_formats)?;
        let chosen =
            choices.initial.map(|value| if matches!(&*keyword(&value), NIL | "null") { NIL.into() } else { value });
        let initial = chosen.or(stated.map(|history| history.initial));
        let may_infer_initial = initial.is_none();

        let assumptions = Assumptions {
            initial: initial.unwrap_or_else(|| NIL.to_owned()),
            ignores_nil_reads: choices.ignores_nil_reads,
            compares_failed_cas: choices.compares_failed_cas.unwrap_or(recording.compares_failed_cas),
            orders_by_time: recording.prefers_times.is_some_and(|prefers| choices.orders_by_time.unwrap_or(prefers)),
        };

        let history = recording.history(&assumptions)?;
        if history.ops.is_empty() {
            let message = if recording.entries.is_empty() && recording.n_left_out == 0 {
                "the file has no operations; write one such as `A: W(x)1@0..3`"
            } else {
                "there is nothing to check, because every operation failed or returned nothing"
            };
            return Err(error(0, message));
        }

        let first = (assumptions, history.into());
        Ok(Interpretation { recording, first, may_infer_initial, findings: Vec::new(), running: None })
    }

    /// Returns the result, or the next reading that must be checked first.
    fn conclude(&self) -> Result<ImportedHistory, Assumptions> {
        let (mut assumptions, mut history) = self.first.clone();
        let mut initials = plausible_initials(&history);

        let starts_as_zero = self.may_infer_initial && self.zero_explains_more(&initials)?;
        if starts_as_zero {
            assumptions.initial = ZERO.to_owned();
            initials.push(NIL);
        }

        let other_initials: BTreeSet<&str> = initials.into_iter().filter(|it| *it != assumptions.initial).collect();
        let options = self.options(&assumptions);
        let mut changes: Vec<Change> = other_initials.into_iter().map(|it| Change::Initial(it.into())).collect();
        changes.extend(options.clone());
        let dependencies = self.dependencies(&assumptions, changes)?;

        if starts_as_zero {
            Rc::make_mut(&mut history).initial.clone_from(&assumptions.initial);
        }
        let summary = self.summary(&history, &assumptions);
        Ok(ImportedHistory { history, assumptions, summary, options, dependencies })
    }

    /// Returns the finding for a reading, or the reading itself if it has not been checked yet.
    fn finding(&self, reading: &Assumptions) -> Result<Finding, Assumptions> {
        let known = self.findings.iter().find(|(known, _)| known == reading);
        known.map(|(_, finding)| *finding).ok_or_else(|| reading.clone())
    }

    /// Returns whether the history stays valid for longer if the keys start as 0. `initials` are the plausible values.
    fn zero_explains_more(&self, initials: &[&str]) -> Result<bool, Assumptions> {
        if !initials.contains(&ZERO) {
            return Ok(false);
        }

        let (assumptions, history) = &self.first;
        let valid_until = self.finding(assumptions)?.valid_until;
        if valid_until == u32::MAX {
            return Ok(false);
        }

        let with_zero = self.finding(&Change::Initial(ZERO.to_owned()).applied_to(assumptions))?;
        // A 0 that nobody wrote is most likely the initial value, unless nil is read too.
        let wins_ties = !initials.contains(&NIL) && !history.ops.iter().any(|op| op.writes() && op.value == ZERO);
        Ok(valid_until < with_zero.valid_until.saturating_add(wins_ties.into()))
    }

    /// Returns those of the `changes` that reverse the verdict.
    fn dependencies(&self, assumptions: &Assumptions, changes: Vec<Change>) -> Result<Vec<Dependency>, Assumptions> {
        let mut dependencies = Vec::new();
        for change in changes {
            // Inside the loop, so that a file without alternatives takes no search.
            let Some(is_allowed) = self.finding(assumptions)?.is_allowed else { break };
            if self.finding(&change.applied_to(assumptions))?.is_allowed == Some(!is_allowed) {
                dependencies.push(Dependency { sentence: change.sentence(!is_allowed), change });
            }
        }
        Ok(dependencies)
    }

    fn options(&self, assumptions: &Assumptions) -> Vec<Change> {
        let Recording { entries, prefers_times, .. } = &self.recording;
        let options = [
            (entries.iter().any(Entry::is_nil_read), Change::IgnoresNilReads(!assumptions.ignores_nil_reads)),
            (
                entries.iter().any(Entry::is_unexplained_failure),
                Change::ComparesFailedCas(!assumptions.compares_failed_cas),
            ),
            (prefers_times.is_some(), Change::OrdersByTime(!assumptions.orders_by_time)),
        ];
        options.into_iter().filter_map(|(applies, change)| applies.then_some(change)).collect()
    }

    fn summary(&self, History { ops, clients, initial, .. }: &History, assumptions: &Assumptions) -> Vec<String> {
        let Recording { format, entries, n_left_out, notes, prefers_times, .. } = &self.recording;
        let n_ops = pluralise(ops.len(), "operation");
        let n_clients = pluralise(clients.len(), "client");
        let n_keys = pluralise(ops.iter().map(|op| op.key.as_str()).collect::<BTreeSet<_>>().len(), "key");
        let mut lines = vec![format!("Read {n_ops} of {n_clients} on {n_keys} as {format}. Keys start as {initial}.")];

        let count = |is_counted: fn(&Entry) -> bool| entries.iter().filter(|it| is_counted(it)).count();
        let n_failed_cas = if assumptions.compares_failed_cas { 0 } else { count(Entry::is_unexplained_failure) };
        let n_nil_reads = if assumptions.ignores_nil_reads { count(Entry::is_nil_read) } else { 0 };
        for (n, what) in [(n_left_out + n_failed_cas, "failed or returned nothing"), (n_nil_reads, "read nil")] {
            if n > 0 {
                lines.push(format!("Left out {} that {what}.", format_thousands(n as u64)));
            }
        }

        lines.extend(notes.iter().cloned());
        if prefers_times.is_some() {
            let order = if assumptions.orders_by_time {
                "The entries were ordered by their times, which assumes one clock."
            } else {
                "The entries were taken in the file’s order."
            };
            lines.push(order.to_owned());
        }
        lines
    }
}

impl Job for Interpretation {
    type Output = ImportedHistory;

    fn advance(&mut self, units: u32) -> Option<Self::Output> {
        if let Some((reading, history, check)) = &mut self.running {
            let finding = Finding::new(history, &check.advance(units)?);
            self.findings.push((reading.clone(), finding));
            self.running = None;
        }
        let reading = match self.conclude() {
            Ok(imported) => return Some(imported),
            Err(reading) => reading,
        };
        match self.recording.history(&reading).map(Rc::new) {
            Ok(history) if history.is_long() => {
                self.running = Some((reading, history.clone(), LongCheck::new(history)))
            }
            Ok(history) => {
                let finding = Finding::new(&history, &assess_short(&history, Model::Linearizable, FULL_BUDGET));
                self.findings.push((reading, finding));
            }
            // The operations that this reading adds overlap others, so it is no alternative.
            Err(_) => self.findings.push((reading, Finding { is_allowed: None, valid_until: 0 })),
        }
        None
    }

    fn done_permille(&self) -> u16 {
        (self.findings.len() * 1_000 / (self.findings.len() + 1)) as u16
    }
}

/// Lists the initial values worth trying: nil and 0 if they are seen, and the first other that is seen but not written.
fn plausible_initials(history: &History) -> Vec<&str> {
    fn seen(op: &Op) -> &str {
        if op.kind == OpKind::Cas { &op.expected } else { &op.value }
    }
    let readers = || history.ops.iter().filter(|op| op.reads() && op.completion != Completion::Failed);
    let written: BTreeSet<(&str, &str)> =
        history.ops.iter().filter(|op| op.writes()).map(|op| (&*op.key, &*op.value)).collect();
    let is_unexplained = |op: &&Op| ![NIL, ZERO].contains(&seen(op)) && !written.contains(&(&*op.key, seen(op)));
    let usual = [NIL, ZERO].into_iter().filter(|value| readers().any(|op| seen(op) == *value));
    usual.chain(readers().filter(is_unexplained).min_by_key(|op| op.end).map(seen)).collect()
}

/// Adds the other formats to the error for a file that is not in the text notation either.
fn name_formats(mut error: ParseError) -> ParseError {
    if error.message.contains("needs a client") {
        error.message += "; a table needs a header with `client`, `op`, `value`, `start` and `end`";
    }
    error
}
