//! Challenge conditions of the rebalancing lab: cluster size, data moved, load balance, duration and routing-table
//! size.

use faultline_lab_kit::goals::values::{scaled, seconds, whole};
use faultline_lab_kit::goals::{Condition, ConditionText, Table};
use faultline_model::partitioning::placement::rebalance::{Cost, Stage, State};
use faultline_model::partitioning::placement::ring::{NODES_MAX, node_label};
use faultline_model::units::tick::Tick;
use faultline_platform::format::{duration_against, fixed_against, format_thousands};

use super::SchemeResult;
use crate::settings::{KINDS, RebalancingConfig, SchemeKind, parse_node};
use crate::strings;

/// Returns the lab's table of goal measures, which apply to the result of the selected scheme.
pub fn measures() -> Table<RebalancingConfig, SchemeResult> {
    let mut table = Table::<RebalancingConfig, SchemeResult>::default();
    add_settings(&mut table);
    add_costs_of_changes(&mut table);
    add_final_state(&mut table);
    table
}

fn add_settings(table: &mut Table<RebalancingConfig, SchemeResult>) {
    table.choice("scheme", "ring", KINDS, |config, _, kind| Condition::new(goal_scheme(kind), config.kind == kind));
    table.bound("mbs_max", "100", whole, |config, _, max| Condition::new(goal_mbs(&max.text), max.admits(config.mbs)));
    table.bound("gb_min", "1000", whole, |config, _, min| Condition::new(goal_gb(&min.text), min.admits(config.gb)));
}

fn goal_scheme(kind: SchemeKind) -> String {
    format!("Scheme: {}{}", strings::scheme(kind), if kind == SchemeKind::Ring { " (a ring)" } else { "" })
}

fn goal_mbs(max: &str) -> String {
    format!("At most {max}\u{a0}MB/s per server")
}

fn goal_gb(min: &str) -> String {
    format!("At least {min}\u{a0}GB at the start")
}

/// Adds the limits that the most costly change must keep.
fn add_costs_of_changes(table: &mut Table<RebalancingConfig, SchemeResult>) {
    table.bound("moved_keys_max", "2", whole, |_, result, max| {
        let moved = worst_stage(result, |stage| stage.n_moved.into());
        Condition::new(goal_moved_keys(&max.text, moved), is_done(result) && max.admits(moved))
    });
    table.bound("moved_max", "10", percent_as_ppm, |_, result, max| {
        let ppm = worst_stage(result, |stage| stage.moved_ppm().into());
        let n_places = if (1..1_000).contains(&ppm) { 3 } else { 1 };
        let now = fixed_against(ppm as f64 / 10_000.0, max.value as f64 / 10_000.0, n_places);
        Condition::new(goal_moved(&max.text, &now), is_done(result) && max.admits(ppm))
    });
    table.bound("seconds_max", "900", seconds, |_, result, max| {
        let longest = Tick(worst_stage(result, |stage| stage.duration.0));
        let now = duration_against(longest, max.value, |time| time.to_string());
        Condition::new(goal_duration(&max.value.to_string(), &now), is_done(result) && max.admits(longest))
    });
}

fn goal_moved_keys(max: &str, now: u64) -> ConditionText {
    ConditionText::now(format!("At most {max} keys move"), format_thousands(now))
}

fn goal_moved(max: &str, now: &str) -> ConditionText {
    let wanted = format!("No change moves more than {max}\u{a0}% of the keys");
    ConditionText::now(wanted, format!("{now}\u{a0}%"))
}

fn goal_duration(max: &str, now: &str) -> ConditionText {
    ConditionText::now(format!("No change takes longer than {max}"), now)
}

fn add_final_state(table: &mut Table<RebalancingConfig, SchemeResult>) {
    table.bound("nodes_min", "5", whole, |_, result, min| {
        let n = result.end().map_or(0, |state| state.nodes.len());
        Condition::new(goal_nodes(&min.text, n), min.admits(n))
    });
    table.bound("keys_max", "6", whole, |_, result, max| {
        let most = result.end().and_then(|state| state.nodes.iter().map(|(_, n)| *n).max()).unwrap_or_default();
        Condition::new(goal_keys(&max.text, most), is_done(result) && max.admits(most))
    });
    table.bound("fullest_max", "1.15", ratio_as_permille, |_, result, max| {
        let permille = result.end().map_or(0, |state| state.balance.max_permille);
        let now = fixed_against(f64::from(permille) / 1_000.0, max.value as f64 / 1_000.0, 2);
        Condition::new(goal_fullest(&max.text, &now), is_done(result) && max.admits(permille.into()))
    });
    table.bound("table_max", "2000", whole::<u32>, |config, result, max| {
        let n = result.end().map_or(u32::MAX, |state| n_table_entries(config, state));
        let text = goal_table(&format_thousands(max.value.into()), &format_thousands(n.into()));
        Condition::new(text, is_done(result) && max.admits(n))
    });
    table.parsed("gone", "n0", parse_possible_node, |_, result, node| {
        let is_gone = result.end().is_some_and(|state| state.nodes.iter().all(|(other, _)| other.id != node));
        Condition::new(goal_gone(node), is_done(result) && is_gone)
    });
}

fn goal_nodes(n: &str, now: usize) -> ConditionText {
    ConditionText::now(format!("At least {n} servers at the end"), now)
}

fn goal_keys(max: &str, now: u32) -> ConditionText {
    ConditionText::now(format!("No server holds more than {max} keys"), format_thousands(now.into()))
}

fn goal_fullest(max: &str, now: &str) -> ConditionText {
    let wanted = format!("At the end, the fullest server has at most {max} × its fair share");
    ConditionText::now(wanted, format!("{now}\u{a0}×"))
}

fn goal_table(max: &str, now: &str) -> ConditionText {
    ConditionText::now(format!("The lookup table has at most {max} entries"), now)
}

fn goal_gone(node: u16) -> String {
    format!("Server {} is gone at the end", node_label(node))
}

/// Returns whether there are changes, and the scheme has carried out all of them.
fn is_done(result: &SchemeResult) -> bool {
    result.outcome.is_ok() && !result.stages().is_empty()
}

fn worst_stage(result: &SchemeResult, cost: fn(&Stage) -> u64) -> u64 {
    result.stages().iter().map(cost).max().unwrap_or_default()
}

fn n_table_entries(config: &RebalancingConfig, state: &State) -> u32 {
    let units = state.nodes.iter().map(|(node, _)| u32::from(node.weight)).sum();
    Cost::for_scheme(config.scheme(config.kind), units, state.n_shards).n_entries
}

fn parse_possible_node(text: &str) -> Result<u16, String> {
    let node = parse_node(text)?;
    if usize::from(node) >= NODES_MAX {
        return Err(format!("expected a server from n0 to n{}", NODES_MAX - 1));
    }
    Ok(node)
}

fn percent_as_ppm(text: &str) -> Result<u64, String> {
    scaled(text, 10_000)
}

fn ratio_as_permille(text: &str) -> Result<u64, String> {
    scaled(text, 1_000)
}
