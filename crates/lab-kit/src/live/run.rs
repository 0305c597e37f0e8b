//! [`LiveRun`]: how a lab simulates its live run, and what can be measured in it.

use std::rc::Rc;

use faultline_model::sim::trace::Recording;
use faultline_model::units::tick::Tick;
use faultline_viz::cluster::view_model::LiveViewModel;

use super::counters::Counter;
use crate::sim::scenario::SimConfig;

/// A guarantee that must be met eventually, so that a run which goes on cannot violate it.
pub struct Liveness {
    pub name: &'static str,
    /// A sentence about what has yet to happen, if anything has.
    pub awaited: Option<String>,
}

/// The simulation of a live run. The initial configuration is [`SimConfig::LIVE_QUERY`].
pub trait LiveRun: SimConfig {
    /// What the lab's goals can count.
    const COUNTERS: &'static [Counter];

    /// Simulates the run up to `until`. Each phase is a configuration with the time from which it applies.
    fn simulate(phases: &[(Tick, Self)], until: Tick) -> LiveViewModel;

    /// Returns the fingerprint of the traces that [`Self::simulate`] put in its view model.
    fn hash_traces(traces: &[Rc<dyn Recording>]) -> String {
        traces[0].fingerprint()
    }

    /// Returns the state at `at` of a guarantee that must be met eventually, if the lab has one.
    fn liveness(_model: &LiveViewModel, _at: Tick) -> Option<Liveness> {
        None
    }
}
