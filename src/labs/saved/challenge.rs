//! Goals that the page marks: what a power cut may do, with which steps, and how fast.

use faultline_model::maths::saving::saved_per_second;
use faultline_model::storage::power_cut::{Cut, Force, Step};

use super::settings::SavedConfig;
use super::words;
use crate::ui::challenges::Condition;

/// Marks one condition; none that this lab does not know.
pub fn condition(name: &str, value: &str, config: &SavedConfig, cuts: &[Cut]) -> Option<Condition> {
    let steps = &config.order.steps;
    let [whole, kept] = words::promises(&config.plan(), cuts).map(|(_, broken)| broken.is_none() && !cuts.is_empty());
    let does = || steps.iter().any(|step| words::step(*step) == value);
    let (words, is_met) = match name {
        "whole" => (words::WHOLE.to_owned(), whole),
        "kept" => (words::KEPT.to_owned(), kept && steps.contains(&Step::Tell)),
        "gone" => (words::GOAL_LOST.to_owned(), !kept && !cuts.is_empty()),
        "forced" => {
            let log = steps.iter().position(|step| *step == Step::ForceLog);
            let tell_at = steps.iter().position(|step| *step == Step::Tell);
            let is_forced = log.zip(tell_at).is_some_and(|(log, tell_at)| log < tell_at);
            (words::GOAL_FORCED.to_owned(), is_forced && config.force == Force::Works)
        }
        "takes" => (words::goal_takes(value), config.takes.compact() == value),
        "does" => (words::goal_does(value), does()),
        "leaves_out" => (words::goal_leaves_out(value), !does()),
        "forces_max" => {
            let max = value.parse().ok()?;
            let forces = steps.iter().filter(|step| matches!(step, Step::ForceLog | Step::ForcePages));
            (words::goal_forces(max), forces.count() <= max as usize)
        }
        "per_second" => {
            let min = value.parse().ok()?;
            let is_fast =
                |n_forces| saved_per_second(config.together, config.takes, n_forces).is_none_or(|saved| saved >= min);
            (words::goal_per_second(min), config.order.n_forces_before_told().is_some_and(is_fast))
        }
        _ => return None,
    };
    Some(Condition { words, is_met })
}
