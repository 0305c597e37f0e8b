//! Challenge conditions of the replication log lab: whether the tables agree, and what the log holds and costs.

use faultline_lab_kit::goals::values::whole;
use faultline_lab_kit::goals::{Condition, ConditionText, Table};

use super::scripts::EXAMPLES;
use super::settings::{LogConfig, VERSIONS};
use super::{run, strings};

/// Returns the lab's table of goal measures.
pub fn measures() -> Table<LogConfig> {
    let mut table = Table::<LogConfig>::default();

    table.flag("diverge", "yes", |config, _| {
        let outcome = &run::replication(config).outcome;
        let is_met = !outcome.is_unreadable && !outcome.differences.is_empty();
        Condition::new("A follower applies the log and gets different rows", is_met)
    });
    table.flag("equal", "yes", |config, _| {
        let outcome = &run::replication(config).outcome;
        Condition::new(
            "Every follower has the same table as A",
            !outcome.is_unreadable && outcome.differences.is_empty(),
        )
    });
    table.flag("rejected", "yes", |config, _| {
        Condition::new("B cannot read the log", run::replication(config).outcome.is_unreadable)
    });
    table.bound("log_bytes_max", "1000", whole, |config, _, max| {
        let size = run::replication(config).n_bytes();
        let wanted = format!("The log takes at most {}", strings::bytes(max.value));
        Condition::new(ConditionText::now(wanted, strings::bytes(size)), max.admits(size))
    });

    table.flag("statements", "yes", |config, _| {
        Condition::new("The log holds statements", config.format.has_statements())
    });
    table.choice("script", "four", &EXAMPLES.each_ref().map(|example| (example.id, example)), |config, _, example| {
        Condition::new(format!("The script is “{}”", example.name), example.is_loaded(config))
    });
    table.choice("version", "newer", VERSIONS, |config, _, is_upgraded| {
        let format = if is_upgraded { "a newer storage format than A" } else { "the same storage format as A" };
        Condition::new(format!("B has {format}"), config.is_upgraded == is_upgraded)
    });
    table
}
