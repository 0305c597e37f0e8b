//! Writes the replication log in its three formats, and applies it on a follower.
//!
//! For the write-ahead log, a page has `SLOTS` slots and a new row takes the first free one. A row is encoded as the
//! storage version, the id, `likes` and `at` (four big-endian bytes each), and the author.

use rand_xoshiro::rand_core::Rng;

use super::execute::{Executor, PinnedValues};
use super::leader::Transaction;
use super::table::{Change, Row, Table};
use super::{LogKind, STORAGE_VERSION, Setting, Substitutes};
use crate::prng::{SimRng, stream};

/// Rows per page.
const SLOTS: usize = 4;
/// Range of a follower's clock skew. It exceeds the replication lag of up to 40 ms, so that the clocks always differ
/// visibly.
const SKEW_MS: (i32, i32) = (50, 400);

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

/// Formats the log of the committed transactions, in commit order.
pub(super) fn write(committed: &[Transaction], kind: LogKind) -> Vec<LogLine> {
    let mut pages = Pages::default();
    let mut lines = Vec::new();
    for transaction in committed {
        for executed in &transaction.statements {
            let mut add = |text| lines.push(LogLine { line: executed.line, transaction: transaction.number, text });
            match kind {
                LogKind::Statement(substitutes) => {
                    add(executed.statement.format_with(&substitutes.logged_values(&executed.used)))
                }
                LogKind::Row => executed.changes.iter().for_each(|change| add(row_line(change))),
                LogKind::WriteAhead => {
                    for change in &executed.changes {
                        let record = pages.write(change);
                        add(record.text());
                    }
                }
            }
        }
    }
    lines
}

/// Returns a follower's table after it has applied the log.
pub(super) fn apply(committed: &[Transaction], setting: &Setting, replica: u8) -> Table {
    match setting.kind {
        LogKind::Statement(substitutes) => {
            replay(committed, setting.seed, replica, |used| substitutes.logged_values(used))
        }
        LogKind::Row => {
            let mut table = Table::default();
            all_changes(committed).for_each(|change| table.apply(change));
            table
        }
        LogKind::WriteAhead => {
            let (mut leader, mut follower) = (Pages::default(), Pages::default());
            for change in all_changes(committed) {
                follower.apply(&leader.write(change));
            }
            follower.table(setting.follower_version)
        }
    }
}

/// Re-executes all statements on a follower. `pinned` selects which of the leader's values it reuses.
pub(super) fn replay(
    committed: &[Transaction],
    seed: u64,
    replica: u8,
    pinned: impl Fn(&PinnedValues) -> PinnedValues,
) -> Table {
    let name = format!("r{replica}");
    let offset = clock_offset(&mut stream(seed, "clocks", &name));
    let mut executor = Executor::new(stream(seed, "statements", &name));
    let mut table = Table::default();
    for transaction in committed {
        for executed in &transaction.statements {
            let now = transaction.at.saturating_add(offset);
            let effect = executor.execute(&executed.statement, &table, now, &pinned(&executed.used));
            effect.changes.iter().for_each(|change| table.apply(change));
        }
    }
    table
}

/// Samples the difference between a follower's clock at replay and the leader's at commit: replication lag plus clock
/// skew.
fn clock_offset(rng: &mut SimRng) -> i32 {
    let mut draw = |n: i32| (rng.next_u64() % u64::from(n.unsigned_abs())) as i32;
    let lag = 1 + draw(40);
    let skew = SKEW_MS.0 + 1 + draw(SKEW_MS.1 - SKEW_MS.0);
    if draw(2) == 0 { lag + skew } else { lag - skew }
}

fn all_changes(committed: &[Transaction]) -> impl Iterator<Item = &Change> {
    committed.iter().flat_map(|transaction| &transaction.statements).flat_map(|executed| &executed.changes)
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
        let is_any = self != Substitutes::Nothing;
        PinnedValues {
            now: used.now.filter(|_| is_any),
            random: used.random.filter(|_| is_any),
            id: used.id.filter(|_| self == Substitutes::CallsAndIds),
        }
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
    /// Applies a row change and returns its WAL record.
    fn write(&mut self, change: &Change) -> WalRecord {
        let holds = |bytes: &Vec<u8>| decode(bytes, STORAGE_VERSION).is_some_and(|row| row.id == change.id);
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

    /// Decodes the rows as a replica with this storage version would.
    fn table(&self, version: u8) -> Table {
        let mut table = Table::default();
        for row in self.0.iter().filter_map(|bytes| decode(bytes, version)) {
            table.apply(&Change { id: row.id, before: None, after: Some(row) });
        }
        table
    }
}

impl WalRecord {
    fn text(&self) -> String {
        let (page, slot) = (self.slot / SLOTS, self.slot % SLOTS);
        let mut text = format!("page {page} slot {slot}:");
        if self.bytes.is_empty() {
            text.push_str(" free");
        }
        for (i, byte) in self.bytes.iter().enumerate() {
            // Separate the fields with spaces.
            let is_start = matches!(i, 0 | 1 | 2 | 6 | 10);
            text.push_str(&format!("{}{byte:02x}", if is_start { " " } else { "" }));
        }
        text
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
fn decode(bytes: &[u8], version: u8) -> Option<Row> {
    let (&[stored_version, id], rest) = bytes.split_first_chunk()?;
    let (likes, rest) = rest.split_first_chunk()?;
    let (at, author) = rest.split_first_chunk()?;
    let author = std::str::from_utf8(author).ok()?.parse().ok()?;
    let row = Row { id, author, likes: i32::from_be_bytes(*likes), at: i32::from_be_bytes(*at) };
    (stored_version == version).then_some(row)
}
