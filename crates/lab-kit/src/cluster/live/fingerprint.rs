//! The fingerprints of live runs.

use faultline_model::units::tick::Tick;

use crate::cluster::ClusterLab;
use crate::scenario::live_params::phases;

/// Returns the fingerprint for a live run's permalink. It covers the run up to a fixed time after `until`, which must
/// not change because old permalinks depend on it.
pub fn fingerprint<C: ClusterLab>(config: &C) -> String {
    let until = config.scenario().live.until.unwrap_or_default();
    let step = 1_000_000 * config.strings().time_scale;
    C::hash_traces(&C::simulate(&phases(config), Tick((until.0 / step + 1) * step + step / 2)).traces)
}
