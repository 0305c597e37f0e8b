//! Challenge conditions of the self-healing lab.

use faultline_model::kubernetes::{PlatformOutcome, Settings};

use super::settings::TROUBLES;
use super::strings;
use crate::lab_kit::challenges::Condition;
use crate::platform::query_values::parse_choice;

/// Evaluates one challenge condition. Returns `None` if its name is unknown or its value is invalid.
pub fn condition(name: &str, value: &str, settings: &Settings, outcome: &PlatformOutcome) -> Option<Condition> {
    let number = || value.parse::<u32>().ok();
    let within = |after: Option<u32>| Some(after.is_some_and(|after| Some(after) <= number()));
    let (words, is_met) = match name {
        "felt_max" => (strings::goal_felt(value, outcome.felt_ms()), outcome.felt_ms() <= 1_000 * number()?),
        "answered_max" => {
            (strings::goal_answered(value, outcome.answered_after_s()), within(outcome.answered_after_s())?)
        }
        "healed_max" => (strings::goal_healed(value, outcome.whole_after_s()), within(outcome.whole_after_s())?),
        "happens" => {
            let trouble = parse_choice(value, TROUBLES).ok()?;
            (strings::goal_trouble(trouble), settings.trouble == trouble)
        }
        "busy_min" => (strings::goal_busy(value), u32::from(settings.busy_permille) >= 10 * number()?),
        "times_min" => (strings::goal_times(value), u32::from(settings.load_times) >= number()?),
        _ => return None,
    };
    Some(Condition { words, is_met })
}
