//! Challenge conditions of the self-healing lab.

use faultline_model::kubernetes::INCIDENT_S;

use super::run::Run;
use super::settings::INCIDENTS;
use super::strings;
use crate::lab_kit::guide::challenges::Condition;
use crate::platform::query_values::parse_choice;

/// Evaluates one challenge condition. Returns `None` if its name is unknown or its value is invalid.
pub fn condition(name: &str, value: &str, run: &Run) -> Option<Condition> {
    let (settings, outcome) = (&run.settings, run.outcome());
    let number = || value.parse::<u32>().ok();
    let within = |actual: Option<u32>| Some(actual.is_some_and(|actual| Some(actual) <= number()));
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
        "survivor_load_max" => {
            let load = load_without_fullest_node(run);
            (strings::goal_survivor_load(value, load), within(load)?)
        }
        "busy_min" => (strings::goal_busy(value).into(), u32::from(settings.busy_permille) >= 10 * number()?),
        "times_min" => (strings::goal_load_factor(value).into(), u32::from(settings.load_times) >= number()?),
        _ => return None,
    };
    Some(Condition::new(label, is_met))
}

/// Returns the load on the other pods if the fullest node fails, in per cent of their capacity and rounded up, or `None`
/// if that node holds every pod. The run itself fails the last node, which is the emptiest.
fn load_without_fullest_node(run: &Run) -> Option<u32> {
    let before = run.moment(INCIDENT_S as usize - 1).snapshot;
    let n_on = |node| before.pods.iter().filter(|pod| pod.node == node).count();
    let n_left = before.pods.len() - (0..run.settings.n_nodes).map(n_on).max()?;
    let capacity = n_left as u32 * u32::from(run.settings.limit.max(1));
    (capacity > 0).then(|| before.asked.div_ceil(10 * capacity))
}
