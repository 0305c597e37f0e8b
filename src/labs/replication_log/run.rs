//! Runs the replication-log model and fingerprints its result.

use faultline_model::prng::{Fnv1a, base32_id};
use faultline_model::replication_log::{Column, ReplayOutcome, Row, run};

use super::settings::LogConfig;

/// Returns the leader's log and the resulting table of every replica.
pub fn outcome(config: &LogConfig) -> ReplayOutcome {
    run(&config.statements, &config.setting())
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
