//! Goals that the page marks.

use faultline_model::platform::{PlatformOutcome, Settings};

use super::settings::TROUBLES;
use super::words;
use crate::ui::challenges::Condition;
use crate::values::parse_choice;

/// Marks one condition; none that this lab does not know.
pub fn condition(name: &str, value: &str, settings: &Settings, outcome: &PlatformOutcome) -> Option<Condition> {
    let number = || value.parse::<u32>().ok();
    let within = |after: Option<u32>| Some(after.is_some_and(|after| Some(after) <= number()));
    let (words, is_met) = match name {
        "felt_max" => (words::goal_felt(value, outcome.felt_ms()), outcome.felt_ms() <= 1_000 * number()?),
        "answered_max" => {
            (words::goal_answered(value, outcome.answered_after_s()), within(outcome.answered_after_s())?)
        }
        "healed_max" => (words::goal_healed(value, outcome.whole_after_s()), within(outcome.whole_after_s())?),
        "happens" => {
            let trouble = parse_choice(value, TROUBLES).ok()?;
            (words::goal_trouble(trouble), settings.trouble == trouble)
        }
        "busy_min" => (words::goal_busy(value), u32::from(settings.busy_permille) >= 10 * number()?),
        "times_min" => (words::goal_times(value), u32::from(settings.load_times) >= number()?),
        _ => return None,
    };
    Some(Condition { words, is_met })
}
