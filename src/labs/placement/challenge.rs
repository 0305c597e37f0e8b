//! Evaluates the conditions of the lab's challenges. Conditions on loads and requests apply to the selected strategy.

use super::run::{Measure, PlacementRun, QueryKind};
use super::settings::{ACCESSES, PlacementConfig, SOURCES};
use super::strings;
use crate::lab_kit::challenges::Condition;
use crate::platform::query_values::choice_name;

/// Evaluates one condition. Returns `None` if its name or value is invalid.
pub fn condition(name: &str, value: &str, config: &PlacementConfig, run: &PlacementRun) -> Option<Condition> {
    let outcome = run.outcome(config.strategy);
    let number = || value.parse::<u32>().ok();
    let at_most = |measure: Measure| {
        let (limit, times) = (number()? * 10, strings::busiest_node(run, outcome, measure).1);
        Some((strings::goal_max_load(measure, limit, times), times <= limit))
    };
    let fan_out_at_most = |fan_out_at_most: QueryKind| {
        let (limit, n) = (number()?, run.n_nodes_queried(outcome, fan_out_at_most) as u32);
        Some((strings::goal_fan_out(run, fan_out_at_most, limit, n), n <= limit))
    };
    let (label, is_met) = match name {
        "data" => (strings::goal_source(value), choice_name(config.source, SOURCES) == value),
        "access" => (strings::goal_access(value), choice_name(config.access, ACCESSES) == value),
        "percent_min" => (strings::goal_percent(value), u32::from(config.percent) >= number()?),
        "nodes_min" => (strings::goal_nodes(value), u32::from(config.n_nodes) >= number()?),
        "sub_keys_max" => {
            let n = u32::from(config.n_hot) * u32::from(config.salts);
            (strings::goal_sub_keys(value, n), n <= number()?)
        }
        "data_hundredths_max" => at_most(Measure::Data)?,
        "reads_hundredths_max" => at_most(Measure::Reads)?,
        "writes_hundredths_max" => at_most(Measure::Writes)?,
        "next_nodes_max" => fan_out_at_most(QueryKind::Next)?,
        "group_nodes_max" => fan_out_at_most(QueryKind::Group)?,
        _ => return None,
    };
    Some(Condition { text: label, is_met })
}
