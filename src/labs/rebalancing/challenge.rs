//! Challenge conditions of the rebalancing lab: cluster size, data moved, load balance, duration and routing-table
//! size.

use faultline_model::decimal::Decimal;
use faultline_model::placement::rebalance::{Cost, Stage, State};
use faultline_model::tick::Tick;

use super::run::RebalancingRun;
use super::settings::{KINDS, RebalancingConfig, parse_node};
use super::strings;
use crate::lab_kit::guide::challenges::Condition;
use crate::platform::query_values::parse_choice;
use crate::ui::format::{duration_against, fixed_against, format_thousands};

/// Evaluates one challenge condition for the selected scheme. Returns `None` if its name is unknown or its value is
/// invalid.
pub fn condition(name: &str, value: &str, config: &RebalancingConfig, run: &RebalancingRun) -> Option<Condition> {
    let result = run.result(config.kind);
    let (stages, end) = (result.stages(), result.end());
    let is_done = result.outcome.is_ok() && !stages.is_empty();
    let max_of = |metric: fn(&Stage) -> u64| stages.iter().map(metric).max().unwrap_or_default();
    let (label, is_met) = match name {
        "scheme" => {
            let kind = parse_choice(value, KINDS).ok()?;
            (strings::goal_scheme(kind).into(), config.kind == kind)
        }
        "keys_max" => {
            let most = end.and_then(|state| state.nodes.iter().map(|(_, n)| *n).max()).unwrap_or_default();
            (strings::goal_keys(value, most), is_done && most <= value.parse().ok()?)
        }
        "moved_keys_max" => {
            let moved = max_of(|stage| stage.n_moved.into());
            (strings::goal_moved_keys(value, moved), is_done && moved <= value.parse().ok()?)
        }
        "nodes_min" => {
            let n = end.map_or(0, |state| state.nodes.len());
            (strings::goal_nodes(value, n), n >= value.parse().ok()?)
        }
        "moved_max" => {
            let moved = max_of(|stage| stage.moved_ppm().into());
            let limit = scaled(value, 10_000)?;
            let now = fixed_against(
                moved as f64 / 10_000.0,
                limit as f64 / 10_000.0,
                if (1..1_000).contains(&moved) { 3 } else { 1 },
            );
            (strings::goal_moved(value, &now), is_done && moved <= limit)
        }
        "fullest_max" => {
            let fullest = end.map_or(0, |state| state.evenness.max_permille);
            let limit = scaled(value, 1_000)?;
            let now = fixed_against(f64::from(fullest) / 1_000.0, limit as f64 / 1_000.0, 2);
            (strings::goal_fullest(value, &now), is_done && u64::from(fullest) <= limit)
        }
        "seconds_max" => {
            let longest = Tick(max_of(|stage| stage.duration.0));
            let limit = Tick(scaled(value, 1_000_000)?);
            let now = duration_against(longest, limit, |time| time.to_string());
            (strings::goal_duration(&limit.to_string(), &now), is_done && longest <= limit)
        }
        "table_max" => {
            let units = |state: &State| state.nodes.iter().map(|(node, _)| u32::from(node.weight)).sum();
            let cost =
                end.map(|state| Cost::for_scheme(config.scheme(config.kind), units(state), state.n_shards).n_entries);
            let n = cost.unwrap_or(u32::MAX);
            let max: u32 = value.parse().ok()?;
            (strings::goal_table(&format_thousands(max.into()), &format_thousands(n.into())), is_done && n <= max)
        }
        "gone" => {
            let node = parse_node(value).ok()?;
            let is_gone = |state: &&State| state.nodes.iter().all(|(other, _)| other.id != node);
            (strings::goal_gone(node).into(), is_done && end.as_ref().is_some_and(is_gone))
        }
        "mbs_max" => (strings::goal_mbs(value).into(), config.mbs <= value.parse().ok()?),
        "gb_min" => (strings::goal_gb(value).into(), config.gb >= value.parse().ok()?),
        _ => return None,
    };
    Some(Condition::new(label, is_met))
}

/// Parses a decimal as a whole number of units of 1/`parts`.
fn scaled(text: &str, parts: u64) -> Option<u64> {
    let number: Decimal = text.parse().ok()?;
    Some((u128::from(number.digits()) * u128::from(parts) / number.unit()) as u64)
}
