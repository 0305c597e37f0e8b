//! The fingerprints of live runs.
//!
//! A view model keeps its traces as `dyn Any`, and only [`super::LiveRun::hash_traces`] knows their types. That keeps the code
//! that describes and hashes every event out of a lab's first chunk.

use std::any::Any;

use faultline_model::sim::protocol::Protocol;
use faultline_model::sim::trace::{Recording, Trace};
use faultline_model::units::prng::{Fnv1a, base32_id};
use faultline_model::units::tick::Tick;

use super::LiveLab;
use crate::sim::live_params::phases;

/// Returns the fingerprint for a live run's permalink. It covers the run up to a fixed time after `until`, which must
/// not change because old permalinks depend on it.
pub fn fingerprint<C: LiveLab>(config: &C) -> String {
    let until = config.scenario().live.until.unwrap_or_default();
    let step = 1_000_000 * config.strings().time_scale;
    C::hash_traces(&C::simulate(&phases(config), Tick((until.0 / step + 1) * step + step / 2)).traces)
}

/// Returns the fingerprint of a trace of the protocol `P`.
///
/// # Panics
/// If `trace` is something else.
pub fn trace_fingerprint<P: Protocol + 'static>(trace: &dyn Any) -> String {
    trace.downcast_ref::<Trace<P>>().expect("a lab knows the types of its traces").fingerprint()
}

/// Combines the fingerprints of several runs into one.
pub fn combined_fingerprint(fingerprints: impl IntoIterator<Item = String>) -> String {
    let mut hash = Fnv1a::default();
    fingerprints.into_iter().for_each(|fingerprint| hash.bytes(fingerprint.as_bytes()));
    base32_id(hash.finalize())
}
