//! Runs the replication-log model and fingerprints its result.

use faultline_model::topics::replication_log::{Column, ReplayOutcome, Replication, Row, Table, replicate};
use faultline_model::units::prng::{Fnv1a, base32_id};

use super::settings::LogConfig;

/// Returns the leader's log, each entry's effects, and the resulting table of every replica.
pub fn replication(config: &LogConfig) -> Replication {
    replicate(&config.statements, &config.setting())
}

/// Counts the rows in which a follower differs from the leader. B is follower 1.
///
/// A row that has another id on each replica counts once.
pub fn n_differing_rows(outcome: &ReplayOutcome, follower: u8) -> u64 {
    let differences = outcome.differences.iter().filter(|difference| difference.replica == follower);
    let ids: Vec<u8> = differences.map(|difference| difference.row).collect();
    let n_held = |table: &Table| {
        let held = table.rows().iter().filter(|row| ids.contains(&row.id));
        held.map(|row| u64::from(outcome.leader.weight(row.id))).sum::<u64>()
    };
    n_held(&outcome.leader).max(n_held(&outcome.followers[usize::from(follower) - 1]))
}

/// Returns a short hash of the log and of every cell in every table.
pub fn fingerprint(outcome: &ReplayOutcome) -> String {
    let mut hash = Fnv1a::default();
    let mut line = |text: &str| {
        hash.bytes(text.as_bytes());
        hash.bytes(b"\n");
    };
    outcome.log.iter().for_each(|entry| line(&entry.text));
    for table in std::iter::once(&outcome.leader).chain(&outcome.followers) {
        line("");
        table.rows().iter().for_each(|row| line(&cells(row)));
    }
    base32_id(hash.value())
}

fn cells(row: &Row) -> String {
    Column::ALL.map(|column| row.cell(column).to_string()).join(" ")
}
