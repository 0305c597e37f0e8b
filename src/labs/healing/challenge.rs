//! Challenge conditions of the self-healing lab.

use faultline_model::kubernetes::{KubernetesOutcome, Settings};

use super::run::fails_empty_node;
use super::settings::INCIDENTS;
use super::strings;
use crate::lab_kit::guide::challenges::Condition;
use crate::platform::query_values::parse_choice;

/// Evaluates one challenge condition. Returns `None` if its name is unknown or its value is invalid.
pub fn condition(name: &str, value: &str, settings: &Settings, outcome: &KubernetesOutcome) -> Option<Condition> {
    let number = || value.parse::<u32>().ok();
    let within = |after: Option<u32>| Some(after.is_some_and(|after| Some(after) <= number()));
    let (label, is_met) = match name {
        "felt_max" => (
            strings::goal_downtime(number()?, outcome.equivalent_downtime_ms()),
            outcome.equivalent_downtime_ms() <= 1_000 * number()?,
        ),
        "answered_max" => {
            (strings::goal_answered(value, outcome.errors_end_after_s()), within(outcome.errors_end_after_s())?)
        }
        "healed_max" => {
            (strings::goal_healed(value, outcome.converged_after_s()), within(outcome.converged_after_s())?)
        }
        "happens" => {
            let incident = parse_choice(value, INCIDENTS).ok()?;
            (
                strings::goal_incident(incident).into(),
                settings.trouble == incident && !fails_empty_node(settings, outcome),
            )
        }
        "busy_min" => (strings::goal_busy(value).into(), u32::from(settings.busy_permille) >= 10 * number()?),
        "times_min" => (strings::goal_load_factor(value).into(), u32::from(settings.load_times) >= number()?),
        _ => return None,
    };
    Some(Condition::new(label, is_met))
}
