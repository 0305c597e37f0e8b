//! The model's version, and what each version changed.
//!
//! A change that alters a run alters the result of every shared URL with that scenario. The fingerprints in
//! `tests/fingerprints.rs` catch such changes.

/// Model version. It increases if and only if a change alters the run of some scenario. URLs carry it, and
/// `tests/links/` records URLs with their results in this version.
pub const VERSION: u32 = 4;

/// User-facing description of how each version's runs differ from the previous version's, oldest first. Each text
/// completes a sentence such as "since version 2 …": "a crash also loses what was not yet synced".
pub const CHANGES: &[(u32, &str)] = &[
    // A confirmed write counts as lost if the others go on without it, and without a later write that had seen it.
    (2, "clients skip unreachable replicas, and more lost writes are found"),
    // A client never stands in for a replica, only concurrent writes are siblings, and repairs cause no timeouts. Only
    // the settings beside the picture change midway. A storm is over once requests are answered again.
    (3, "hints, siblings, repairs, live setting changes and storm recovery are corrected"),
    // A controller elects any in-sync replica, and the lab's default maximum lag is 15 ms. Evictions stop while most
    // nodes are not ready, and scaling down takes from the fullest nodes.
    (4, "Kafka’s failover and maximum lag are corrected, as is pod deletion"),
];
