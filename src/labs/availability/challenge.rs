//! Challenge conditions of the availability lab: reach an availability with limited components.

use faultline_model::block_diagram::Spec;
use faultline_model::decimal::Decimal;
use faultline_model::maths::probability::Probability;

use super::run::AvailabilityRun;
use super::settings::AvailabilityConfig;
use super::strings;
use crate::lab_kit::challenges::Condition;

/// Evaluates one condition.
pub fn condition(name: &str, value: &str, config: &AvailabilityConfig, run: &AvailabilityRun) -> Option<Condition> {
    let limit = || value.parse::<Decimal>().ok();
    let probability = || Some(Probability::from_spec(&Spec::percent(limit()?).ok()?));
    let (text, is_met) = match name {
        "availability_min" => {
            let goal = probability()?;
            let system = run.exact.as_ref().map_or(Probability::DOWN, |exact| exact.system);
            (strings::goal_availability(value), system.down <= goal.down)
        }
        "components_max" => {
            let max: usize = value.parse().ok()?;
            let n = config.diagram.instances().len();
            (strings::goal_components(max, n), n <= max)
        }
        "component_availability_max" => {
            let best = probability()?;
            let is_met = config
                .diagram
                .specs()
                .values()
                .map(Probability::from_spec)
                .all(|component| component.down >= best.down);
            (strings::goal_component(value), is_met)
        }
        "needs" => {
            let needed: Vec<&str> = value.split(',').map(str::trim).collect();
            (strings::goal_needs(&needed), needed.iter().all(|stem| is_needed(stem, config)))
        }
        "beta_min" => (strings::goal_beta(value), is_at_least(config.beta, limit()?)),
        _ => return None,
    };
    Some(Condition { text, is_met })
}

/// Returns whether there are components with this name prefix, and the system is down when all of them are.
fn is_needed(stem: &str, config: &AvailabilityConfig) -> bool {
    let structure = config.diagram.structure();
    let is_up: Vec<bool> =
        structure.instances.iter().map(|instance| !instance.name.as_str().starts_with(stem)).collect();
    is_up.contains(&false) && !structure.is_up(&is_up)
}

/// Compares two decimals exactly.
fn is_at_least(beta: Decimal, least: Decimal) -> bool {
    u128::from(beta.digits()) * least.unit() >= u128::from(least.digits()) * beta.unit()
}
