//! Evaluates the conditions of the goals that are set in the example.

use faultline_lab_kit::goals::values::{one_of, whole};
use faultline_lab_kit::goals::{Condition, ConditionText, Table};
use faultline_model::partitioning::placement::example::KeySet;
use faultline_platform::format::pluralise;

use super::super::run::PlacementRun;
use super::super::settings::PlacementConfig;

const KEY_SETS: [KeySet; 2] = [KeySet::Names, KeySet::Timestamps];

/// Adds the example's rows to the lab's table.
pub fn add_measures(table: &mut Table<PlacementConfig, PlacementRun>) {
    table.bound("server_writes_max", "50", whole, |config, _, max| {
        let outcome = config.example.run();
        let now = outcome.servers[outcome.busiest()].writes as usize;
        let wanted = format!("No server takes more than {} writes a second", max.value);
        in_example(config, ConditionText::now(wanted, now), max.admits(now))
    });
    table.parsed("query", "cleo gus", parse_range, |config, _, [first, last]| {
        let queried = config.example.queried().map(|ends| ends.map(|key| config.example.key(key)));
        in_example(config, format!("Ana queries the keys from {first} to {last}"), queried == Some([first, last]))
    });
    table.bound("query_servers_max", "1", whole, |config, _, max| {
        let now = config.example.run().n_queried();
        let state = if now == 0 { "there is no query".to_owned() } else { now.to_string() };
        let wanted = format!("The query asks at most {}", pluralise(max.value, "server"));
        in_example(config, ConditionText::now(wanted, state), now > 0 && max.admits(now))
    });
    table.parsed("hot_key", "ben", parse_key, |config, _, key| {
        let hot = config.example.hot().map(|index| config.example.key(index));
        in_example(config, format!("The hot key is {key}"), hot == Some(key))
    });
    table.bound("lookups_max", "3", whole, |config, _, max| {
        let now = usize::from(config.example.n_sub_keys);
        let wanted = format!("A read needs at most {}", pluralise(max.value, "lookup"));
        in_example(config, ConditionText::now(wanted, now), max.admits(now))
    });
}

/// Returns a condition that is never met beside a large run.
fn in_example(config: &PlacementConfig, text: impl Into<ConditionText>, is_met: bool) -> Condition {
    if !config.example.is_shown {
        return Condition::new(
            format!("{}, in the example with twelve keys (see Settings)", text.into().wanted),
            false,
        );
    }
    Condition::new(text, is_met)
}

fn parse_key(text: &str) -> Result<&'static str, String> {
    let keys: Vec<_> = KEY_SETS.into_iter().flat_map(KeySet::keys).map(|key| (key, key)).collect();
    one_of(text, &keys)
}

/// Parses the first and last key of a range query.
fn parse_range(text: &str) -> Result<[&'static str; 2], String> {
    let (first, last) = text.split_once(' ').unwrap_or_default();
    for keys in KEY_SETS.map(KeySet::keys) {
        let from = keys.iter().position(|key| *key == first);
        let to = keys.iter().position(|key| *key == last);
        if let Some((from, to)) = from.zip(to).filter(|(from, to)| from <= to) {
            return Ok([keys[from], keys[to]]);
        }
    }
    Err("expected two of the example’s keys, in sorted order".to_owned())
}
