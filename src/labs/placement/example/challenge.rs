//! Evaluates the conditions of the goals that are set in the example.

use super::settings::ExampleConfig;
use crate::lab_kit::guide::challenges::{Condition, ConditionText};
use crate::ui::format::pluralise;

/// Evaluates one condition. Returns `None` if its name or value is invalid.
pub fn condition(name: &str, value: &str, config: &ExampleConfig) -> Option<Condition> {
    let outcome = config.run();
    let number = || value.parse::<usize>().ok();
    let (text, is_met) = match name {
        "server_writes_max" => {
            let (limit, now) = (number()?, outcome.servers[outcome.busiest()].writes as usize);
            (ConditionText::now(format!("No server takes more than {limit} writes a second"), now), now <= limit)
        }
        "query" => {
            let (first, last) = value.split_once(' ')?;
            let is_met = config.queried().is_some_and(|ends| ends.map(|key| config.key(key)) == [first, last]);
            (format!("Ana queries the keys from {first} to {last}").into(), is_met)
        }
        "query_servers_max" => {
            let (limit, now) = (number()?, outcome.n_queried());
            let state = if now == 0 { "there is no query".to_owned() } else { now.to_string() };
            (
                ConditionText::now(format!("The query asks at most {}", pluralise(limit, "server")), state),
                (1..=limit).contains(&now),
            )
        }
        "hot_key" => {
            (format!("The hot key is {value}").into(), config.hot().is_some_and(|key| config.key(key) == value))
        }
        "lookups_max" => {
            let (limit, now) = (number()?, usize::from(config.n_sub_keys));
            (ConditionText::now(format!("A read needs at most {}", pluralise(limit, "lookup")), now), now <= limit)
        }
        _ => return None,
    };
    Some(Condition::new(text, is_met))
}
