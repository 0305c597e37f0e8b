//! What a file says about its operations, before any assumption is made.

use faultline_model::analysis::consistency::{
    Completion, History, OPS_MAX, OpKind, ParseError, Record, Time, resolve_nil_spellings,
};

use super::{Assumptions, NIL, keyword};

/// The number of unused columns, fields or rows that a note names.
const NAMES_MAX: usize = 40;

/// A parsed file.
pub struct Recording {
    /// The name of the file's format.
    pub format: &'static str,
    /// The text, if it is in the notation. It then has no entries.
    pub notation: Option<String>,
    /// The operations that may have had an effect or have returned something.
    pub entries: Vec<Entry>,
    /// The number of other operations.
    pub n_left_out: usize,
    /// Whether the format says that a CAS which failed without a reason compared its value.
    pub compares_failed_cas: bool,
    /// Whether the times contradict the order of the file and, if so, whether they are the more credible.
    pub prefers_times: Option<bool>,
    /// Sentences about what was ignored or looks wrong.
    pub notes: Vec<String>,
}

/// A recorded operation.
pub struct Entry {
    pub record: Record,
    /// Its start and end by the clock, if `record` has its positions in the file instead.
    pub times: Option<[Time; 2]>,
    /// Whether the file says that it is a CAS which failed because of its comparison.
    pub is_mismatch: bool,
}

impl Entry {
    pub fn is_nil_read(&self) -> bool {
        self.record.op.kind == OpKind::Read && self.record.op.value == NIL
    }

    /// Returns whether it is a CAS that failed without a reason.
    pub fn is_unexplained_failure(&self) -> bool {
        self.record.op.completion == Completion::Failed && !self.is_mismatch
    }

    /// Returns the operation as it is read under some assumptions, or `None` if they leave it out.
    fn record_under(&self, assumptions: &Assumptions) -> Option<Record> {
        if self.is_nil_read() && assumptions.ignores_nil_reads {
            return None;
        }
        if self.is_unexplained_failure() && !assumptions.compares_failed_cas {
            return None;
        }

        match self.times {
            Some([start, end]) if assumptions.orders_by_time => Some(Record { start, end, ..self.record.clone() }),
            _ => Some(self.record.clone()),
        }
    }
}

impl Recording {
    pub fn new(format: &'static str) -> Recording {
        Recording {
            format,
            notation: None,
            entries: Vec::new(),
            n_left_out: 0,
            compares_failed_cas: false,
            prefers_times: None,
            notes: Vec::new(),
        }
    }

    pub fn of_notation(text: String) -> Recording {
        Recording { notation: Some(text), ..Recording::new("text") }
    }

    /// Adds an operation, or counts it as left out if it had no effect and returned nothing. `reason` is what the file
    /// says about a failure.
    pub fn add(&mut self, record: Record, times: Option<[Time; 2]>, reason: Option<&str>) -> Result<(), ParseError> {
        let is_mismatch = reason.is_some_and(is_mismatch);
        let says_something = match (record.op.kind, record.op.completion) {
            (_, Completion::Ok) => true,
            (OpKind::Read, _) | (OpKind::Write, Completion::Failed) => false,
            (OpKind::Cas, Completion::Failed) => is_mismatch || reason.is_none(),
            (_, Completion::TimedOut) => true,
        };
        if !says_something {
            self.n_left_out += 1;
        } else if self.entries.len() == OPS_MAX {
            return Err(ParseError::too_long(record.op.line));
        } else {
            self.entries.push(Entry { record, times, is_mismatch });
        }
        Ok(())
    }

    /// Spells nil in one way. Call it once all operations have been added.
    pub fn resolve_nil(&mut self) {
        let mut records: Vec<Record> = self.entries.iter().map(|entry| entry.record.clone()).collect();
        resolve_nil_spellings(&mut records, NIL);
        self.entries.iter_mut().zip(records).for_each(|(entry, record)| entry.record = record);
    }

    /// Adds a note that names the columns, fields or rows that were not used, if there are any.
    pub fn note_unused(&mut self, what: &str, mut names: Vec<String>) {
        if let Some(n_more @ 1..) = names.len().checked_sub(NAMES_MAX) {
            names.truncate(NAMES_MAX);
            names.push(format!("and {n_more} more"));
        }
        self.notes.extend((!names.is_empty()).then(|| format!("{what} not used: {}.", names.join(", "))));
    }

    /// Builds the history that the file describes under some assumptions.
    pub fn history(&self, assumptions: &Assumptions) -> Result<History, ParseError> {
        if let Some(text) = &self.notation {
            return History::parse_with_initial(text, Some(&assumptions.initial));
        }

        let records: Vec<Record> = self.entries.iter().filter_map(|entry| entry.record_under(assumptions)).collect();
        let mut history = History::from_records(&[], &records, &assumptions.initial)?;
        // Positions in a log are one tick apart, which leaves a bar no room for its label.
        if !history.is_long() && history.ops.iter().any(|op| op.end == op.start + 1) {
            history.compact();
        }
        Ok(history)
    }
}

/// Returns whether the reason for a failure is that the register held another value than the expected one.
fn is_mismatch(reason: &str) -> bool {
    let words: String = keyword(reason).chars().filter(char::is_ascii_alphabetic).collect();
    [
        "comparefail",
        "comparisonfail",
        "casmismatch",
        "valuemismatch",
        "preconditionfail",
        "conditionalcheckfail",
        "wrongvalue",
    ]
    .iter()
    .any(|phrase| words.contains(phrase))
        || ["mismatch", "casfail", "casfailed", "precondition"].contains(&words.as_str())
}
