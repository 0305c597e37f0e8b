//! Writes the replication log in its three formats, and applies it on a follower.
//!
//! For the write-ahead log, a page has `SLOTS` slots and a new row takes the first free one. A row is encoded as the
//! storage version, the id, `likes` and `at` (four big-endian bytes each), and the author.

use rand_xoshiro::rand_core::Rng;

use super::execute::{Executor, PinnedValues};
use super::leader::{ExecutedStatement, Execution, Transaction};
use super::table::{Change, OLDER_ID, Row, Table};
use super::{Applied, LogKind, STORAGE_VERSION, Setting, Substitutes};
use crate::units::prng::{SimRng, stream};

/// Rows per page.
const SLOTS: usize = 4;
/// Range of a follower's clock skew. It exceeds the replication lag of up to 40 ms, so that the clocks always differ
/// visibly.
const SKEW_MS: (i32, i32) = (50, 400);

/// Size of the page and slot numbers in a WAL record.
const ADDRESS_BYTES: usize = 4;
/// Size of a row record without its values: the kind of change and the id.
const ROW_HEADER_BYTES: usize = 2;
/// Time by which each further follower lags behind the one before it, if the lag is chosen.
const FURTHER_LAG_MS: i32 = 1_000;

/// A record of the replication log.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct LogLine {
    /// The script line that produced it, counted from 0.
    pub line: usize,
    /// The transaction's number; `None` for an autocommit statement.
    pub transaction: Option<u8>,
    /// Fingerprints in released URLs depend on this text, so it must not change.
    pub text: String,
}

/// The two parts of a write-ahead log record, as text.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct WalText {
    /// The page and the slot.
    pub address: String,
    /// The slot's new bytes in hexadecimal, or `free`.
    pub contents: String,
}

/// What the leader has logged for one statement.
pub(super) struct Logged {
    pub lines: Vec<LogLine>,
    pub wal_records: Vec<WalText>,
    pub n_bytes: u64,
}

/// Writes the log, with one item for each committed statement, in commit order.
pub(super) fn write(execution: &Execution, kind: LogKind) -> Vec<Logged> {
    let mut pages = Pages::of(&Table::with_older_rows(execution.n_older_rows));
    let log = |(transaction, executed): (&Transaction, &ExecutedStatement)| {
        let mut logged = Logged { lines: Vec::new(), wal_records: Vec::new(), n_bytes: 0 };
        let mut add = |text: String, n_bytes: usize, n_records: u32| {
            let text = if n_records > 1 { format!("{text} (and {} more like it)", n_records - 1) } else { text };
            logged.lines.push(LogLine { line: executed.line, transaction: transaction.number, text });
            logged.n_bytes += n_bytes as u64 * u64::from(n_records);
        };
        let changes = executed.changes.iter().map(|change| (change, execution.table.weight(change.id)));
        match kind {
            LogKind::Statement(substitutes) => {
                let pinned = substitutes.logged_values(&executed.used);
                add(executed.statement.format_with(&pinned), executed.statement.sql_with(&pinned).len(), 1);
            }
            LogKind::Row => changes.for_each(|(change, n_rows)| add(row_line(change), row_record_size(change), n_rows)),
            LogKind::WriteAhead => changes.for_each(|(change, n_rows)| {
                let record = pages.write(change);
                let text = record.text(execution.n_older_rows);
                add(format!("{}: {}", text.address, text.contents), ADDRESS_BYTES + record.bytes.len(), n_rows);
                logged.wal_records.push(text);
            }),
        }
        logged
    };
    statements(execution).map(log).collect()
}

/// A follower that has applied the log.
pub(super) struct Follower {
    pub table: Table,
    /// The effect of each committed statement. Empty if the follower cannot read the log.
    pub applied: Vec<Applied>,
}

/// Applies the log on a follower.
pub(super) fn apply(execution: &Execution, setting: &Setting, replica: u8) -> Follower {
    let mut table = Table::with_older_rows(execution.n_older_rows);
    let changes = statements(execution).flat_map(|(_, executed)| &executed.changes);
    match setting.kind {
        LogKind::Statement(substitutes) => {
            return replay(execution, setting.seed, replica, |used| substitutes.logged_values(used));
        }
        LogKind::Row => changes.for_each(|change| table.apply(change)),
        LogKind::WriteAhead if setting.follower_version != STORAGE_VERSION => {
            return Follower { table, applied: Vec::new() };
        }
        LogKind::WriteAhead => {
            let mut leader = Pages::of(&table);
            let mut follower = Pages::of(&table);
            changes.for_each(|change| follower.apply(&leader.write(change)));
            table = follower.decode_into(table.emptied());
        }
    }
    let delay = delay(execution, setting.seed, replica);
    let copy = |(transaction, executed): (&Transaction, &ExecutedStatement)| Applied {
        at: transaction.at.saturating_add(delay),
        changes: executed.changes.clone(),
    };
    Follower { table, applied: statements(execution).map(copy).collect() }
}

/// Re-executes all statements on a follower. `pinned` selects which of the leader's values it reuses.
pub(super) fn replay(
    execution: &Execution,
    seed: u64,
    replica: u8,
    pinned: impl Fn(&PinnedValues) -> PinnedValues,
) -> Follower {
    let delay = delay(execution, seed, replica);
    let mut executor = Executor::new(stream(seed, "statements", &format!("r{replica}")));
    let mut follower = Follower { table: Table::with_older_rows(execution.n_older_rows), applied: Vec::new() };
    for (transaction, executed) in statements(execution) {
        let at = transaction.at.saturating_add(delay);
        let changes = executor.execute(&executed.statement, &follower.table, at, &pinned(&executed.used)).changes;
        changes.iter().for_each(|change| follower.table.apply(change));
        follower.applied.push(Applied { at, changes });
    }
    follower
}

/// Returns the difference between a follower's clock at replay and the leader's at commit, in milliseconds.
fn delay(execution: &Execution, seed: u64, replica: u8) -> i32 {
    match execution.lag_ms {
        Some(lag) => i32::from(lag) + i32::from(replica - 1) * FURTHER_LAG_MS,
        None => clock_offset(&mut stream(seed, "clocks", &format!("r{replica}"))),
    }
}

/// Samples a short replication lag plus a clock skew.
fn clock_offset(rng: &mut SimRng) -> i32 {
    let mut draw = |n: i32| (rng.next_u64() % u64::from(n.unsigned_abs())) as i32;
    let lag = 1 + draw(40);
    let skew = SKEW_MS.0 + 1 + draw(SKEW_MS.1 - SKEW_MS.0);
    if draw(2) == 0 { lag + skew } else { lag - skew }
}

/// Returns the committed statements in log order.
pub(super) fn statements(execution: &Execution) -> impl Iterator<Item = (&Transaction, &ExecutedStatement)> {
    let transactions = execution.committed.iter();
    transactions.flat_map(|transaction| transaction.statements.iter().map(move |executed| (transaction, executed)))
}

fn row_record_size(change: &Change) -> usize {
    ROW_HEADER_BYTES + change.after.map_or(0, |row| 2 * size_of::<i32>() + row.author.as_str().len())
}

fn row_line(change: &Change) -> String {
    match (change.before, change.after) {
        (_, None) => format!("row {} deleted", change.id),
        (None, Some(row)) => format!("row {} new: {row}", change.id),
        (Some(_), Some(row)) => format!("row {} now: {row}", change.id),
    }
}

impl Substitutes {
    /// Returns those of the leader's values that are written into the log.
    pub(super) fn logged_values(self, used: &PinnedValues) -> PinnedValues {
        if self == Substitutes::Nothing {
            return PinnedValues { now: None, random: None, id: None };
        }
        let id = if self == Substitutes::CallsAndIds { used.id } else { None };
        PinnedValues { now: used.now, random: used.random, id }
    }
}

/// A replica's on-disk rows: the bytes of each slot, across all pages.
#[derive(Debug, Default)]
struct Pages(Vec<Vec<u8>>);

/// A WAL record: the new bytes of a slot. Empty bytes free the slot.
struct WalRecord {
    slot: usize,
    bytes: Vec<u8>,
}

impl Pages {
    /// Stores a table. The older rows take one slot here, and as many as they need in a record's address.
    fn of(table: &Table) -> Pages {
        Pages(table.row(OLDER_ID).map(encode).into_iter().collect())
    }

    /// Applies a row change and returns its WAL record.
    fn write(&mut self, change: &Change) -> WalRecord {
        let holds = |bytes: &Vec<u8>| decode(bytes).is_some_and(|row| row.id == change.id);
        let slot = self.0.iter().position(holds).or_else(|| self.0.iter().position(Vec::is_empty));
        let record = WalRecord {
            slot: slot.unwrap_or(self.0.len()),
            bytes: change.after.map(|row| encode(&row)).unwrap_or_default(),
        };
        self.apply(&record);
        record
    }

    /// Applies a WAL record.
    fn apply(&mut self, record: &WalRecord) {
        while self.0.len() <= record.slot {
            self.0.push(Vec::new());
        }
        self.0[record.slot].clone_from(&record.bytes);
    }

    /// Adds the stored rows to `table`.
    fn decode_into(&self, mut table: Table) -> Table {
        for row in self.0.iter().filter_map(|bytes| decode(bytes)) {
            table.apply(&Change { id: row.id, before: None, after: Some(row) });
        }
        table
    }
}

impl WalRecord {
    fn text(&self, n_older_rows: u32) -> WalText {
        let address = self.slot + if self.slot > 0 { n_older_rows.saturating_sub(1) as usize } else { 0 };
        let page = address / SLOTS;
        let slot = address % SLOTS;
        let mut contents = String::new();
        if self.bytes.is_empty() {
            contents.push_str("free");
        }
        for (i, byte) in self.bytes.iter().enumerate() {
            // Separate the fields with spaces.
            let is_start = matches!(i, 1 | 2 | 6 | 10);
            contents.push_str(&format!("{}{byte:02x}", if is_start { " " } else { "" }));
        }
        WalText { address: format!("page {page} slot {slot}"), contents }
    }
}

fn encode(row: &Row) -> Vec<u8> {
    let mut bytes = vec![STORAGE_VERSION, row.id];
    bytes.extend(row.likes.to_be_bytes());
    bytes.extend(row.at.to_be_bytes());
    bytes.extend(row.author.as_str().bytes());
    bytes
}

/// Decodes a slot. Returns `None` if it is free or has another storage version.
fn decode(bytes: &[u8]) -> Option<Row> {
    let (&[stored_version, id], rest) = bytes.split_first_chunk()?;
    let (likes, rest) = rest.split_first_chunk()?;
    let (at, author) = rest.split_first_chunk()?;
    let author = std::str::from_utf8(author).ok()?.parse().ok()?;
    let row = Row { id, author, likes: i32::from_be_bytes(*likes), at: i32::from_be_bytes(*at) };
    (stored_version == STORAGE_VERSION).then_some(row)
}
