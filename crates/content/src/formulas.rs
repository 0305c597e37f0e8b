//! Signatures of the formulas that answer numeric cards: name, parameters and result dimension.
//!
//! The app implements the formulas (`crates/study/src/practice/`) and tests that both lists agree. The signatures are here so
//! that a typo in a content file can be reported with its line.

use crate::types::Unit;

/// The dimension of a formula's result.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Dimension {
    /// A duration.
    Time,
    /// A probability or fraction.
    Fraction,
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

const fn formula(name: &'static str, parameters: &'static [&'static str], dimension: Dimension) -> Signature {
    Signature { name, parameters, dimension }
}

/// All formulas, grouped by subject.
pub const FORMULAS: &[Signature] = {
    use Dimension::{Count, Fraction, Time};
    &[
        // Availability and repair.
        formula("downtime", &["availability", "period"], Time),
        formula("availability_of_downtime", &["downtime", "period"], Fraction),
        formula("availability_of_repair", &["mtbf", "mttr"], Fraction),
        formula("mtbf_needed", &["availability", "mttr"], Time),
        formula("outages", &["availability", "mttr"], Count),
        formula("reliability", &["mtbf", "time"], Fraction),
        formula("series", &["availability", "n"], Fraction),
        formula("parallel", &["availability", "n"], Fraction),
        formula("k_of_n", &["availability", "k", "n"], Fraction),
        formula("failures_allowed", &["availability", "requests"], Count),
        // Quorums.
        formula("crashes_survived", &["n", "quorum"], Count),
        formula("overlap", &["n", "r", "w"], Count),
        formula("smallest_quorum", &["n", "other"], Count),
        formula("majority", &["n"], Count),
        formula("byzantine", &["faults"], Count),
        formula("stale", &["n", "r", "w"], Fraction),
        // Placement.
        formula("mod_moved", &["before", "after"], Fraction),
        formula("ring_moved", &["before", "after"], Fraction),
        formula("ring_unevenness", &["nodes", "tokens"], Fraction),
        // Throughput and latency.
        formula("speedup", &["n", "writes"], Count),
        formula("in_flight", &["rate", "time"], Count),
        formula("response_time", &["service", "utilisation"], Time),
        formula("slowest_of", &["chance", "n"], Fraction),
        formula("cached_time", &["hits", "hit", "miss"], Time),
        formula("drain_time", &["backlog", "arriving", "served"], Time),
        // Retries and limits.
        formula("retries_in_layers", &["attempts", "layers"], Count),
        formula("backoff", &["first", "retries"], Time),
        formula("admitted", &["rate", "burst", "time"], Count),
        // Durability and membership.
        formula("storage_overhead", &["data", "parity"], Count),
        formula("checkpoint_interval", &["cost", "mtbf"], Time),
        formula("gossip_rounds", &["n"], Count),
    ]
};

impl Unit {
    /// Returns the unit's dimension.
    pub fn dimension(self) -> Dimension {
        match self {
            Unit::Duration | Unit::Ms => Dimension::Time,
            Unit::Percent | Unit::Share => Dimension::Fraction,
            Unit::Count => Dimension::Count,
        }
    }
}
