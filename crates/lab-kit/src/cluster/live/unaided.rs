//! What a live run does if nobody touches it. A goal that it reaches leaves the student nothing to do.

use faultline_model::units::tick::Tick;

use crate::cluster::{ClusterLab, GoalContext};
use crate::layout::run_handle::Counts;
use crate::scenario::actions::user_actions;
use crate::scenario::live_params::phases;

/// How far the run is played on: five minutes on screen, for a time scale of 1.
const HORIZON: Tick = Tick::from_secs(3);

/// Returns the highest value that each counter reaches from the end of `config`'s run on.
pub fn unaided_counts<C: ClusterLab>(config: &C) -> Counts {
    let since = config.scenario().live.until.unwrap_or_default();
    let until = since + Tick(HORIZON.0 * config.strings().time_scale);
    let model = C::simulate(&phases(config), until);
    let actions = user_actions(config);
    // A streak can end again, so the counters are read after each result.
    let times = || model.results.iter().map(|result| result.returned).filter(|at| *at > since).chain([until]);
    let highest = |count: fn(&GoalContext) -> u32| {
        times().map(|now| count(&GoalContext { model: &model, actions: &actions, since, now })).max()
    };
    C::COUNTERS.iter().map(|counter| (counter.name, highest(counter.count).unwrap_or_default())).collect()
}
