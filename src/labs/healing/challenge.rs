//! Challenge conditions of the self-healing lab.

use super::run::Run;
use super::settings::INCIDENTS;
use super::strings;
use crate::lab_kit::guide::challenges::Condition;
use crate::platform::query_values::parse_choice;

/// Evaluates one challenge condition. Returns `None` if its name is unknown or its value is invalid.
pub fn condition(name: &str, value: &str, run: &Run) -> Option<Condition> {
    let (settings, outcome) = (&run.settings, run.outcome());
    let number = || value.parse::<u32>().ok();
    let within = |after: Option<u32>| Some(after.is_some_and(|after| Some(after) <= number()));
    let (label, is_met) = match name {
        "felt_max" => (
            strings::goal_downtime(number()?, outcome.equivalent_downtime_ms()),
            outcome.equivalent_downtime_ms() <= 1_000 * number()?,
        ),
        "answered_max" => {
            (strings::goal_answered(value, run.result.errors_end_after_s()), within(run.result.errors_end_after_s())?)
        }
        "healed_max" => {
            (strings::goal_healed(value, run.result.converged_after_s()), within(run.result.converged_after_s())?)
        }
        "happens" => {
            let incident = parse_choice(value, INCIDENTS).ok()??;
            (strings::goal_incident(incident).into(), run.sole_incident() == Some(incident) && !run.fails_empty_node())
        }
        "busy_min" => (strings::goal_busy(value).into(), u32::from(settings.busy_permille) >= 10 * number()?),
        "times_min" => (strings::goal_load_factor(value).into(), u32::from(settings.load_times) >= number()?),
        _ => return None,
    };
    Some(Condition::new(label, is_met))
}
