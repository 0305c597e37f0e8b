//! The limits at which a run takes no more presses, because a link could not hold them.

use faultline_model::sim::scenario::{AT_MAX, STEPS_MAX};
use faultline_model::units::tick::Tick;
use faultline_platform::query::QUERY_MAX;

use super::live_params::CHANGES_MAX;
use crate::settings::setting::Config;

/// The length at which a run's query is full, in bytes. It leaves room for one press, a playhead and a fingerprint.
pub const FULL_QUERY: usize = QUERY_MAX - 1_000;

/// A limit that a run has reached.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Limit {
    Time,
    Steps,
    Changes,
    Length,
}

impl Limit {
    /// Returns the limit that a playhead has reached.
    pub fn of_time(at: Tick) -> Option<Limit> {
        (at >= AT_MAX).then_some(Limit::Time)
    }

    /// Returns the limit that a run's steps and settings have reached.
    pub fn of_size<C: Config>(config: &C) -> Option<Limit> {
        let scenario = config.as_scenario()?;
        if scenario.steps.len() >= STEPS_MAX {
            return Some(Limit::Steps);
        }
        if scenario.live.changes.len() >= CHANGES_MAX {
            return Some(Limit::Changes);
        }
        (config.to_query().len() >= FULL_QUERY).then_some(Limit::Length)
    }

    /// Returns the caption, which names the limit and the way on.
    pub fn caption(self) -> String {
        let limit = match self {
            Limit::Time => format!("its time limit of {} simulated seconds", AT_MAX.0 / Tick::SECOND.0),
            Limit::Steps => format!("its limit of {STEPS_MAX} steps"),
            Limit::Changes => format!("its limit of {CHANGES_MAX} setting changes"),
            Limit::Length => "the size limit of a link".to_owned(),
        };
        format!("This run has reached {limit}. Press “Start again” for a new run.")
    }
}
