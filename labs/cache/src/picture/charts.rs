//! The charts of large runs, which are lazy-loaded: the cold start, and the hit ratios of all policies.

use std::rc::Rc;

use faultline_model::units::tick::Tick;
use yew::prelude::*;

use super::{caption, cold_start, policies};
use crate::run::{CacheRun, FinishedRun};
use crate::settings::CacheConfig;
use crate::strings;

/// Props of a chart.
pub struct ChartProps {
    pub config: CacheConfig,
    pub finished: Rc<FinishedRun>,
    /// Whether `finished` is the complete run of the current settings.
    pub is_settled: bool,
    pub at: Tick,
    pub is_narrow: bool,
    pub is_playing: bool,
    pub is_asking: bool,
}

const PRELIMINARY: &str =
    "These figures cover only the first requests. Some policies are still warming up, so the order may change.";

/// Returns the chart of a large run with its caption, or `None` for a run that is drawn as slots.
pub fn chart(props: &ChartProps) -> Option<(Html, String)> {
    let ChartProps { ref config, at, is_narrow, is_playing, is_asking, .. } = *props;
    match &props.finished.run {
        CacheRun::ColdStart(run) => {
            let second = (at.0 / Tick::SECOND.0) as u32;
            Some((cold_start::render(config, run, at, is_narrow, is_playing), caption::cold_start(config, run, second)))
        }
        CacheRun::Policies(counts) => {
            let caption = if is_asking {
                strings::ASKING.to_owned()
            } else if props.is_settled {
                caption::policies(counts, config.policy)
            } else {
                PRELIMINARY.to_owned()
            };
            Some((policies::render(counts, config.policy, is_narrow, is_asking), caption))
        }
        CacheRun::Slots(_) => None,
    }
}
