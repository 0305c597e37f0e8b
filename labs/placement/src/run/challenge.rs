//! Evaluates the conditions of the lab's challenges. Conditions on loads and requests apply to the selected strategy.

use faultline_lab_kit::goals::values::whole;
use faultline_lab_kit::goals::{Condition, ConditionText, Table};
use faultline_platform::format::{fixed_against, pluralise_large};
use faultline_platform::query_values::choice_name;

use super::{Measure, PlacementRun, QueryKind, example_challenge};
use crate::settings::{ACCESSES, AccessKind, PlacementConfig, SOURCES};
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
        in_large_run(config, goal_source(choice_name(source, SOURCES)), config.source == source)
    });
    table.choice("access", "celebrity", ACCESSES, |config, _, access| {
        in_large_run(config, goal_access(access), config.access == access)
    });
    table.bound("percent_min", "30", whole, |config, _, min| {
        in_large_run(config, goal_percent(&min.text), min.admits(u32::from(config.percent)))
    });
    table.bound("nodes_min", "6", whole, |config, _, min| {
        in_large_run(config, goal_nodes(&min.text), min.admits(u32::from(config.n_nodes)))
    });
    table.bound("sub_keys_max", "20", whole, |config, _, max| {
        let n = u32::from(config.n_hot) * u32::from(config.salts);
        in_large_run(config, goal_sub_keys(&max.text, n), max.admits(n))
    });

    for (name, measure) in LOADS {
        table.bound(name, "120", whole::<u32>, move |config, run, max| {
            let limit_permille = max.value.saturating_mul(10);
            let (_, permille) = strings::busiest_node(run, run.outcome(config.strategy), measure);
            in_large_run(config, goal_max_load(measure, limit_permille, permille), permille <= limit_permille)
        });
    }
    for (name, query) in [("next_nodes_max", QueryKind::Next), ("group_nodes_max", QueryKind::Group)] {
        table.bound(name, "1", whole, move |config, run, max| {
            let n = run.n_nodes_queried(run.outcome(config.strategy), query) as u32;
            in_large_run(config, goal_fan_out(run, query, max.value, n), max.admits(n))
        });
    }

    example_challenge::add_measures(&mut table);
    table
}

/// Describes the challenge goal for the key source.
fn goal_source(value: &str) -> String {
    format!("The data set is “{value}”")
}

/// Describes the challenge goal for the access distribution.
fn goal_access(kind: AccessKind) -> String {
    format!("Popularity of the keys: “{}”", strings::access(kind))
}

/// Describes the challenge goal for the celebrity's share.
fn goal_percent(percent: &str) -> String {
    format!("The celebrity gets at least {percent}\u{a0}% of all requests")
}

/// Describes the challenge goal for the number of nodes.
fn goal_nodes(n: &str) -> String {
    format!("At least {n} servers")
}

/// Describes the challenge goal for the number of sub-keys, with the current value.
fn goal_sub_keys(max: &str, n: u32) -> ConditionText {
    ConditionText::now(format!("At most {max} sub-keys in total"), n)
}

/// Describes the challenge goal for the maximum load, with the selected strategy's current value.
fn goal_max_load(which: Measure, limit: u32, now: u32) -> ConditionText {
    let measure_name = strings::measure(which).to_lowercase();
    let wanted = format!("No server has more than {} its fair share of the {measure_name}", strings::times(limit));
    let share = fixed_against(f64::from(now) / 1_000.0, f64::from(limit) / 1_000.0, 2);
    ConditionText::now(wanted, format!("{share}\u{a0}×"))
}

/// Describes the challenge goal for fan-out, with the selected strategy's current value.
fn goal_fan_out(run: &PlacementRun, kind: QueryKind, limit: u32, now: u32) -> ConditionText {
    let request = strings::request_name(run, kind).to_lowercase();
    let nodes = pluralise_large(limit.into(), "server");
    ConditionText::now(format!("A query for {request} needs at most {nodes}"), now)
}

/// Returns a condition that is never met beside the example.
fn in_large_run(config: &PlacementConfig, text: impl Into<ConditionText>, is_met: bool) -> Condition {
    if config.example.is_shown {
        return Condition::new(format!("{}, in a large run (see Settings)", text.into().wanted), false);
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
