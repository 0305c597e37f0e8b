//! Evaluates the conditions of the lab's challenges. Conditions on loads and requests apply to the selected strategy.

use super::example;
use super::run::{Measure, PlacementRun, QueryKind};
use super::settings::{ACCESSES, PlacementConfig, SOURCES};
use super::strings;
use crate::lab_kit::guide::challenges::Condition;
use crate::platform::query_values::{choice_name, parse_choice};

/// Evaluates one condition. Returns `None` if its name or value is invalid. A condition on the example is never met
/// beside a large run, nor the reverse.
pub fn condition(name: &str, value: &str, config: &PlacementConfig, run: &PlacementRun) -> Option<Condition> {
    let (condition, needs_example) = match example::challenge::condition(name, value, &config.example) {
        Some(condition) => (condition, true),
        None => (large_run_condition(name, value, config, run)?, false),
    };
    Some(match needs_example == config.example.is_shown {
        true => condition,
        false => Condition::new(strings::goal_in_other_picture(&condition.text.wanted, needs_example), false),
    })
}

fn large_run_condition(name: &str, value: &str, config: &PlacementConfig, run: &PlacementRun) -> Option<Condition> {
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
        "data" => (strings::goal_source(value).into(), choice_name(config.source, SOURCES) == value),
        "access" => {
            let wanted = parse_choice(value, ACCESSES).ok()?;
            (strings::goal_access(wanted).into(), config.access == wanted)
        }
        "percent_min" => (strings::goal_percent(value).into(), u32::from(config.percent) >= number()?),
        "nodes_min" => (strings::goal_nodes(value).into(), u32::from(config.n_nodes) >= number()?),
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
    Some(Condition::new(label, is_met))
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::lab_kit::page_state::scene;

    #[test]
    fn a_condition_is_met_only_by_the_run_in_the_picture() {
        let is_met = |query: &str, name, value| {
            let config: PlacementConfig = scene::parse(query);
            condition(name, value, &config, &PlacementRun::new(&config)).expect("it is known").is_met
        };
        assert!(is_met("n=100", "nodes_min", "6") && !is_met("n=100&example=names", "nodes_min", "6"));
        assert!(
            is_met("n=100&example=names", "server_writes_max", "60") && !is_met("n=100", "server_writes_max", "60")
        );
    }
}
