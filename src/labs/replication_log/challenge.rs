//! Challenge conditions of the replication log lab: whether the tables agree, and what the log holds and costs.

use super::scripts::Example;
use super::settings::{LogConfig, VERSIONS};
use super::{run, strings};
use crate::lab_kit::guide::challenges::{Condition, ConditionText};
use crate::platform::query_values::parse_choice;

/// Evaluates one challenge condition. Returns `None` if its name is unknown or its value is invalid.
pub fn condition(name: &str, value: &str, config: &LogConfig) -> Option<Condition> {
    let run = run::replication(config);
    let (is_read, is_equal) = (!run.outcome.is_unreadable, run.outcome.differences.is_empty());
    let (text, is_met) = match (name, value) {
        ("diverge", "yes") => ("A follower applies the log and gets different rows".into(), is_read && !is_equal),
        ("equal", "yes") => ("Every follower has the same table as A".into(), is_read && is_equal),
        ("statements", "yes") => ("The log holds statements".into(), config.format.has_statements()),
        ("log_bytes_max", _) => {
            let (max, size) = (value.parse().ok()?, run.n_bytes());
            (
                ConditionText::now(format!("The log takes at most {}", strings::bytes(max)), strings::bytes(size)),
                size <= max,
            )
        }
        ("script", _) => {
            let example = Example::find(value)?;
            (format!("The script is “{}”", example.name).into(), example.is_loaded(config))
        }
        ("version", _) => {
            let is_upgraded = parse_choice(value, VERSIONS).ok()?;
            let format = if is_upgraded { "a newer storage format than A" } else { "the same storage format as A" };
            (format!("B has {format}").into(), config.is_upgraded == is_upgraded)
        }
        ("rejected", "yes") => ("B cannot read the log".into(), !is_read),
        _ => return None,
    };
    Some(Condition::new(text, is_met))
}
