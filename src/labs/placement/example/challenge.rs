//! Evaluates the conditions of the goals that are set in the example.

use super::settings::ExampleConfig;
use crate::lab_kit::guide::challenges::Condition;
use crate::ui::format::pluralise;

/// Evaluates one condition. Returns `None` if its name or value is invalid.
pub fn condition(name: &str, value: &str, config: &ExampleConfig) -> Option<Condition> {
    let outcome = config.run();
    let number = || value.parse::<usize>().ok();
    let (text, is_met) = match name {
        "server_writes_max" => {
            let (limit, now) = (number()?, outcome.servers[outcome.busiest()].writes as usize);
            (format!("No server takes more than {limit} writes a second (now {now})"), now <= limit)
        }
        "query" => {
            let (first, last) = value.split_once(' ')?;
            let is_met = config.queried().is_some_and(|ends| ends.map(|key| config.key(key)) == [first, last]);
            (format!("Ana queries the keys from {first} to {last}"), is_met)
        }
        "query_servers_max" => {
            let (limit, now) = (number()?, outcome.n_queried());
            let state = if now == 0 { "now there is no query".to_owned() } else { format!("now {now}") };
            (format!("The query asks at most {} ({state})", pluralise(limit, "server")), (1..=limit).contains(&now))
        }
        "hot_key" => (format!("The hot key is {value}"), config.hot().is_some_and(|key| config.key(key) == value)),
        "lookups_max" => {
            let (limit, now) = (number()?, usize::from(config.n_sub_keys));
            (format!("A read needs at most {} (now {now})", pluralise(limit, "lookup")), now <= limit)
        }
        _ => return None,
    };
    Some(Condition { text, is_met })
}
