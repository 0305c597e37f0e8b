//! Evaluates the conditions of the lab's challenges. Conditions on loads and requests apply to the selected strategy.

use faultline_lab_kit::goals::values::whole;
use faultline_lab_kit::goals::{Condition, ConditionText, Table};
use faultline_platform::query_values::choice_name;

use super::{Measure, PlacementRun, QueryKind, example_challenge};
use crate::settings::{ACCESSES, PlacementConfig, SOURCES};
use crate::strings;

/// The limits on the busiest server's load, in hundredths of its fair share.
const LOADS: [(&str, Measure); 3] = [
    ("data_hundredths_max", Measure::Data),
    ("reads_hundredths_max", Measure::Reads),
    ("writes_hundredths_max", Measure::Writes),
];

/// Returns the lab's table of goal measures.
pub fn measures() -> Table<PlacementConfig, PlacementRun> {
    let mut table = Table::<PlacementConfig, PlacementRun>::default();

    table.choice("data", "posts", SOURCES, |config, _, source| {
        in_large_run(config, strings::goal_source(choice_name(source, SOURCES)), config.source == source)
    });
    table.choice("access", "celebrity", ACCESSES, |config, _, access| {
        in_large_run(config, strings::goal_access(access), config.access == access)
    });
    table.bound("percent_min", "30", whole, |config, _, min| {
        in_large_run(config, strings::goal_percent(&min.text), min.admits(u32::from(config.percent)))
    });
    table.bound("nodes_min", "6", whole, |config, _, min| {
        in_large_run(config, strings::goal_nodes(&min.text), min.admits(u32::from(config.n_nodes)))
    });
    table.bound("sub_keys_max", "20", whole, |config, _, max| {
        let n = u32::from(config.n_hot) * u32::from(config.salts);
        in_large_run(config, strings::goal_sub_keys(&max.text, n), max.admits(n))
    });

    for (name, measure) in LOADS {
        table.bound(name, "120", whole::<u32>, move |config, run, max| {
            let limit_permille = max.value.saturating_mul(10);
            let (_, permille) = strings::busiest_node(run, run.outcome(config.strategy), measure);
            in_large_run(config, strings::goal_max_load(measure, limit_permille, permille), permille <= limit_permille)
        });
    }
    for (name, query) in [("next_nodes_max", QueryKind::Next), ("group_nodes_max", QueryKind::Group)] {
        table.bound(name, "1", whole, move |config, run, max| {
            let n = run.n_nodes_queried(run.outcome(config.strategy), query) as u32;
            in_large_run(config, strings::goal_fan_out(run, query, max.value, n), max.admits(n))
        });
    }

    example_challenge::add_measures(&mut table);
    table
}

/// Returns a condition that is never met beside the example.
fn in_large_run(config: &PlacementConfig, text: impl Into<ConditionText>, is_met: bool) -> Condition {
    if config.example.is_shown {
        let needs_example = false;
        return Condition::new(strings::goal_in_other_picture(&text.into().wanted, needs_example), false);
    }
    Condition::new(text, is_met)
}

#[cfg(test)]
mod tests {
    use faultline_lab_kit::page_state::scene;

    use super::*;

    #[test]
    fn a_condition_is_met_only_by_the_run_in_the_picture() {
        let is_met = |query: &str, name, value| {
            let config: PlacementConfig = scene::parse(query);
            measures().evaluate(name, value, &config, &PlacementRun::new(&config)).expect("it is known").is_met
        };
        assert!(is_met("n=100", "nodes_min", "6") && !is_met("n=100&example=names", "nodes_min", "6"));
        assert!(
            is_met("n=100&example=names", "server_writes_max", "60") && !is_met("n=100", "server_writes_max", "60")
        );
    }
}
