//! Challenge conditions of the error-codes lab: which codes miss, detect or correct the errors, and how many bits are
//! flipped.

use faultline_model::error_codes::{CheckOutcome, Code};

use super::run::decode;
use super::settings::FlipsConfig;
use super::strings;
use crate::lab_kit::guide::challenges::Condition;

/// Evaluates one challenge condition. Returns `None` if its name is unknown or its value is invalid.
pub fn condition(name: &str, value: &str, config: &FlipsConfig) -> Option<Condition> {
    let n_flips = config.arriving_flips().count_ones();
    let all = |predicate: fn(CheckOutcome) -> bool, describe: fn(&[Code]) -> String| {
        let codes = strings::parse_codes(value)?;
        let is_met = codes.iter().all(|code| predicate(decode(config, *code).0));
        Some((describe(&codes), is_met))
    };
    let (label, is_met) = match name {
        "fooled" => all(CheckOutcome::is_silent_corruption, strings::goal_fooled)?,
        "repaired" => all(|outcome| outcome == CheckOutcome::Repaired, strings::goal_repaired)?,
        "noticed" => all(|outcome| outcome == CheckOutcome::Noticed, strings::goal_detected)?,
        "flips_min" => value.parse().ok().map(|n| (strings::goal_min_flips(n), n_flips >= n))?,
        "flips_max" => value.parse().ok().map(|n| (strings::goal_max_flips(n), n_flips <= n))?,
        _ => return None,
    };
    Some(Condition::new(label, is_met && !config.is_long()))
}
