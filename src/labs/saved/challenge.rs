//! Challenge conditions of the crash recovery lab: atomicity, durability, the steps used and throughput.

use faultline_model::maths::durability::saved_per_second;
use faultline_model::storage::power_cut::{Cut, Force, Step};

use super::settings::SavedConfig;
use super::strings;
use crate::lab_kit::challenges::Condition;

/// Evaluates one challenge condition. Returns `None` if its name is unknown or its value is invalid.
pub fn condition(name: &str, value: &str, config: &SavedConfig, cuts: &[Cut]) -> Option<Condition> {
    let steps = &config.order.steps;
    let [whole, kept] = strings::promises(&config.plan(), cuts).map(|(_, broken)| broken.is_none() && !cuts.is_empty());
    let does = || steps.iter().any(|step| strings::step(*step) == value);
    let (words, is_met) = match name {
        "whole" => (strings::WHOLE.to_owned(), whole),
        "kept" => (strings::KEPT.to_owned(), kept && steps.contains(&Step::Tell)),
        "gone" => (strings::GOAL_LOST.to_owned(), !kept && !cuts.is_empty()),
        "forced" => {
            let log = steps.iter().position(|step| *step == Step::ForceLog);
            let tell_at = steps.iter().position(|step| *step == Step::Tell);
            let is_forced = log.zip(tell_at).is_some_and(|(log, tell_at)| log < tell_at);
            (strings::GOAL_FORCED.to_owned(), is_forced && config.force == Force::Works)
        }
        "takes" => (strings::goal_takes(value), config.takes.compact() == value),
        "does" => (strings::goal_does(value), does()),
        "leaves_out" => (strings::goal_leaves_out(value), !does()),
        "forces_max" => {
            let max = value.parse().ok()?;
            let forces = steps.iter().filter(|step| matches!(step, Step::ForceLog | Step::ForcePages));
            (strings::goal_forces(max), forces.count() <= max as usize)
        }
        "per_second" => {
            let min = value.parse().ok()?;
            let is_fast =
                |n_forces| saved_per_second(config.together, config.takes, n_forces).is_none_or(|saved| saved >= min);
            (strings::goal_per_second(min), config.order.n_forces_before_told().is_some_and(is_fast))
        }
        _ => return None,
    };
    Some(Condition { words, is_met })
}
