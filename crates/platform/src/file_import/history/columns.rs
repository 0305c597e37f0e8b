//! The columns of a table of operations, and the names that people give them.

use faultline_model::analysis::consistency::Completion;

use super::{keyword, parse_kind};
use crate::query::truncate;

#[derive(Clone, Copy, PartialEq)]
pub enum Column {
    Client,
    Op,
    Value,
    Start,
    End,
    Key,
    Expected,
    Outcome,
    /// What a read returned, if `Value` has only what is written.
    Output,
    /// The reason for a failure.
    Reason,
}

/// For each [`Column`], its own names, and those that it takes only from a column that nothing else claims.
const NAMES: [(&[&str], &[&str]); 10] = [
    (&["client", "process"], &["clientid", "processid", "thread", "worker", "session"]),
    (&["op", "operation"], &["f", "action", "method", "command", "optype", "kind", "type"]),
    (&["value"], &["val", "input", "newvalue", "new"]),
    (&["start", "invoke"], &["starttime", "started", "invoked", "begin", "call", "calltime"]),
    (&["end", "complete"], &["endtime", "ended", "completed", "finish", "return", "returntime"]),
    (&["key"], &["register", "variable", "object", "k"]),
    (&["expected"], &["expect", "oldvalue", "old"]),
    (&["outcome", "status", "result"], &["type", "success", "ok"]),
    (&[], &["output", "returned", "returnvalue", "readvalue", "observed"]),
    (&[], &["error", "reason"]),
];

impl Column {
    /// The columns that a table must have.
    pub const REQUIRED: [Column; 5] = [Column::Client, Column::Op, Column::Value, Column::Start, Column::End];

    pub fn name(self) -> &'static str {
        let (own, others) = NAMES[self as usize];
        own.first().unwrap_or(&others[0])
    }
}

/// Reduces a name to its letters and digits, without a unit such as `(ms)` or `_ms`.
fn plain(name: &str) -> String {
    let name = keyword(name.split(['(', '[']).next().unwrap_or_default());
    let name = ["_ns", "_us", "_ms", "_s"].iter().find_map(|unit| name.strip_suffix(unit)).unwrap_or(&name);
    name.chars().filter(|c| c.is_alphanumeric()).collect()
}

pub fn is_known(name: &str) -> bool {
    let name = plain(name);
    NAMES.iter().any(|(own, others)| own.contains(&&*name) || others.contains(&&*name))
}

/// The position of each [`Column`] among a table's names.
pub struct Places([Option<usize>; NAMES.len()]);

impl Places {
    /// Finds the columns. `all_cells` tells whether every cell at a position passes a test.
    ///
    /// # Errors
    /// Fails if two columns have the same meaning.
    pub fn new(names: &[String], all_cells: impl Fn(usize, fn(&str) -> bool) -> bool) -> Result<Places, String> {
        let names: Vec<String> = names.iter().map(|name| plain(name)).collect();
        let mut places = [None; NAMES.len()];

        for (place, name) in names.iter().enumerate() {
            let Some(column) = NAMES.iter().position(|(own, _)| own.contains(&name.as_str())) else { continue };
            if places[column].is_some() {
                return Err(format!("two columns mean `{}`; rename one", NAMES[column].0[0]));
            }
            places[column] = Some(place);
        }

        for (column, (_, others)) in NAMES.iter().enumerate() {
            let fits = |place: usize, name: &str| {
                let is_free = names[place] == name && !places.contains(&Some(place));
                is_free && cell_test(column, name).is_none_or(|test| all_cells(place, test))
            };
            let other = others.iter().find_map(|name| (0..names.len()).find(|place| fits(*place, name)));
            places[column] = places[column].or(other);
        }
        Ok(Places(places))
    }

    pub fn of(&self, column: Column) -> Option<usize> {
        self.0[column as usize]
    }

    pub fn is_used(&self, place: usize) -> bool {
        self.0.contains(&Some(place))
    }
}

/// Parses an outcome, which is `None` in an empty cell. The flag tells that the operation was turned away unseen.
pub fn parse_outcome(cell: &str) -> Result<Option<(Completion, bool)>, String> {
    Ok(Some(match keyword(cell).replace(['-', '_', ' '], "").as_str() {
        "" => return Ok(None),
        "ok" | "success" | "succeeded" | "true" => (Completion::Ok, false),
        "failed" | "fail" | "failure" | "false" => (Completion::Failed, false),
        "refused" | "rejected" => (Completion::Failed, true),
        "timeout" | "timedout" | "info" | "unknown" => (Completion::TimedOut, false),
        _ => return Err(format!("`{}` is not an outcome; use `ok`, `failed` or `timeout`", truncate(cell))),
    }))
}

/// Returns the test that all cells under `name` must pass for the [`Column`] with this index to take them. A name such
/// as `type` can mean several things, so its cells decide.
fn cell_test(column: usize, name: &str) -> Option<fn(&str) -> bool> {
    if column == Column::Outcome as usize {
        Some(|cell| parse_outcome(cell).is_ok())
    } else if matches!(name, "type" | "kind") {
        Some(|cell| parse_kind(cell).is_ok())
    } else {
        None
    }
}
