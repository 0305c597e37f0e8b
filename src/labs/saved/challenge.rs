//! Challenge conditions of the crash recovery lab: atomicity, durability, the steps used and throughput.

use faultline_model::maths::durability::saved_per_second;
use faultline_model::storage::power_cut::{CrashPoint, FsyncMode, Step};

use super::settings::SavedConfig;
use super::step_order::STEPS;
use super::{report, strings};
use crate::lab_kit::guide::challenges::Condition;

/// Evaluates one challenge condition. Returns `None` if its name is unknown or its value is invalid.
pub fn condition(name: &str, value: &str, config: &SavedConfig, cuts: &[CrashPoint]) -> Option<Condition> {
    let steps = &config.order.steps;
    let [is_atomic, is_durable] =
        strings::guarantees(&config.plan(), cuts).map(|(_, violation)| violation.is_none() && !cuts.is_empty());
    let named_step = || STEPS.iter().map(|(_, step)| *step).find(|step| report::step(*step) == value);
    let (label, is_met) = match name {
        "whole" => (strings::ATOMICITY.into(), is_atomic),
        "kept" => (strings::DURABILITY.into(), is_durable && steps.contains(&Step::Tell)),
        "gone" => (strings::GOAL_LOST.into(), !is_durable && !cuts.is_empty()),
        "forced" => {
            let log = steps.iter().position(|step| *step == Step::ForceLog);
            let ack_at = steps.iter().position(|step| *step == Step::Tell);
            let is_forced = log.zip(ack_at).is_some_and(|(log, ack_at)| log < ack_at);
            (strings::GOAL_FORCED.into(), is_forced && config.force == FsyncMode::Works)
        }
        "takes" => (strings::goal_force_time(value).into(), config.force_time.compact() == value),
        "does" => {
            named_step().map(|step| (strings::goal_has_step(strings::step(step)).into(), steps.contains(&step)))?
        }
        "leaves_out" => {
            named_step().map(|step| (strings::goal_omits_step(strings::step(step)).into(), !steps.contains(&step)))?
        }
        "forces_max" => {
            let max = value.parse().ok()?;
            let forces = steps.iter().filter(|step| matches!(step, Step::ForceLog | Step::ForcePages));
            let n = forces.count();
            (strings::goal_forces(max, n), n <= max as usize)
        }
        "per_second" => {
            let min = value.parse().ok()?;
            let is_fast = |n_forces| {
                n_forces > 0
                    && saved_per_second(config.group_size, config.force_time, n_forces).is_none_or(|saved| saved >= min)
            };
            (strings::goal_per_second(min).into(), config.order.n_forces_before_ack().is_some_and(is_fast))
        }
        _ => return None,
    };
    Some(Condition::new(label, is_met))
}
