//! Signatures of the formulas that answer numeric cards: name, parameters and result dimension.
//!
//! The app implements the formulas (`src/study/practice/`) and tests that both lists agree. The signatures are here so
//! that a typo in a content file can be reported with its line.

use crate::types::Unit;

/// The dimension of a formula's result.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Dimension {
    /// A duration.
    Time,
    /// A probability or fraction.
    Share,
    /// A count, not necessarily an integer.
    Count,
}

/// A formula's signature.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct Signature {
    /// The value of a card's `model` key.
    pub name: &'static str,
    /// The variables that a card must draw.
    pub parameters: &'static [&'static str],
    /// The dimension of the result.
    pub dimension: Dimension,
}

const fn of(name: &'static str, parameters: &'static [&'static str], dimension: Dimension) -> Signature {
    Signature { name, parameters, dimension }
}

/// All formulas, grouped by subject.
pub const MODELS: &[Signature] = {
    use Dimension::{Count, Share, Time};
    &[
        // Availability and repair.
        of("downtime", &["availability", "period"], Time),
        of("availability_of_downtime", &["downtime", "period"], Share),
        of("availability_of_repair", &["mtbf", "mttr"], Share),
        of("mtbf_needed", &["availability", "mttr"], Time),
        of("outages", &["availability", "mttr"], Count),
        of("reliability", &["mtbf", "time"], Share),
        of("series", &["availability", "n"], Share),
        of("parallel", &["availability", "n"], Share),
        of("k_of_n", &["availability", "k", "n"], Share),
        of("failures_allowed", &["availability", "requests"], Count),
        // Quorums.
        of("crashes_survived", &["n", "quorum"], Count),
        of("overlap", &["n", "r", "w"], Count),
        of("smallest_quorum", &["n", "other"], Count),
        of("majority", &["n"], Count),
        of("byzantine", &["faults"], Count),
        of("stale", &["n", "r", "w"], Share),
        // Placement.
        of("mod_moved", &["before", "after"], Share),
        of("ring_moved", &["before", "after"], Share),
        of("ring_unevenness", &["nodes", "tokens"], Share),
        // Throughput and latency.
        of("speedup", &["n", "writes"], Count),
        of("in_flight", &["rate", "time"], Count),
        of("response_time", &["service", "utilisation"], Time),
        of("slowest_of", &["chance", "n"], Share),
        of("cached_time", &["hits", "hit", "miss"], Time),
        of("drain_time", &["backlog", "arriving", "served"], Time),
        // Retries and limits.
        of("retries_in_layers", &["attempts", "layers"], Count),
        of("backoff", &["first", "retries"], Time),
        of("admitted", &["rate", "burst", "time"], Count),
        // Durability and membership.
        of("storage_overhead", &["data", "parity"], Count),
        of("checkpoint_interval", &["cost", "mtbf"], Time),
        of("gossip_rounds", &["n"], Count),
    ]
};

impl Unit {
    /// Returns the unit's dimension.
    pub fn dimension(self) -> Dimension {
        match self {
            Unit::Duration | Unit::Ms => Dimension::Time,
            Unit::Percent | Unit::Share => Dimension::Share,
            Unit::Count => Dimension::Count,
        }
    }
}
