//! Challenge conditions of the quorum lab.

use std::rc::Rc;

use faultline_lab_kit::cluster::finite::experiment::Experiment;
use faultline_lab_kit::cluster::tabs::counterexample::goal;
use faultline_lab_kit::goals::values::{decimal, percent, whole};
use faultline_lab_kit::goals::{Condition, Table};
use faultline_model::analysis::checks::Property;
use faultline_model::protocols::leaderless::wars::Evaluated;
use faultline_model::units::decimal::Decimal;
use faultline_platform::query_values::parse_latency;

use super::{ClosedForm, P99_PER_MILLE, report};
use crate::settings::QuorumConfig;

/// The guarantees that a goal can require, each with its condition's name and its wording.
const GUARANTEES: [(&str, &str, Property); 3] = [
    ("no_stale_read", report::GOAL_NO_STALE, Property::NoStaleRead),
    ("no_lost_write", report::GOAL_NO_LOST, Property::NoAckedWriteLost),
    ("linearizable", report::GOAL_LINEARIZABLE, Property::Linearizable),
];

/// The results that a condition is checked against.
pub struct QuorumResults {
    pub exact: Rc<ClosedForm>,
    /// `None` in a live run.
    pub experiment: Option<Experiment>,
    /// `None` until all trials have been sampled.
    pub sampled: Option<Rc<Evaluated>>,
}

impl QuorumResults {
    fn keeps(&self, property: Property) -> bool {
        self.experiment.as_ref().is_some_and(|experiment| !experiment.violates(property))
    }
}

/// Returns the lab's table of goal measures.
pub fn measures() -> Table<QuorumConfig, QuorumResults> {
    let mut table = Table::<QuorumConfig, QuorumResults>::default();

    let replicas = table.bound("n_max", "4", whole, |config, _, max| {
        let text = report::goal_n(&max.text);
        Condition::new(text, max.admits(config.n))
    });
    replicas.also_live();
    let reads = table.bound("reads_survive", "2", whole, |_, results, min| {
        let (survived_by_reads, _) = results.exact.crashes;
        Condition::new(report::goal_reads_survive(&min.text), min.admits(survived_by_reads))
    });
    reads.also_live();
    let writes = table.bound("writes_survive", "1", whole, |_, results, min| {
        let (_, survived_by_writes) = results.exact.crashes;
        Condition::new(report::goal_writes_survive(&min.text), min.admits(survived_by_writes))
    });
    writes.also_live();

    table.bound("read_p99_ms_max", "0.6", float_ms, |_, results, max| {
        let ms = results.sampled.as_ref().map(|sampled| sampled.read_ms(P99_PER_MILLE).value_ms);
        let is_met = ms.is_some_and(|ms| max.admits(report::displayed_ms(ms)));
        Condition::new(report::goal_read_ms(&max.text, ms), is_met)
    });
    table.bound("write_p99_ms_max", "7", float_ms, |_, results, max| {
        let ms = results.sampled.as_ref().map(|sampled| sampled.write_ms(P99_PER_MILLE).value_ms);
        let is_met = ms.is_some_and(|ms| max.admits(report::displayed_ms(ms)));
        Condition::new(report::goal_write_ms(&max.text, ms), is_met)
    });
    table.bound("current_at_once_min", "100", float_percent, |_, results, min| {
        let share = results.sampled.as_ref().map(|sampled| sampled.consistent_at(0.0).value());
        let is_met = share.is_some_and(|share| min.admits(report::displayed_percent(share)));
        Condition::new(report::goal_current(&min.text, share), is_met)
    });
    table.parsed("latency", "lnkd-disk", parse_latency, |config, _, latency| {
        let latency = latency.to_string();
        let is_met = !config.has_own_latencies() && config.latency.to_string() == latency;
        Condition::new(report::goal_latency(&latency), is_met)
    });

    for (name, text, property) in GUARANTEES {
        table.flag(name, "kept", move |_, results| Condition::new(text, results.keeps(property)));
    }
    goal::add_breaks(&mut table, "linearizable", &[], |results| results.experiment.as_ref());
    goal::add_fixed_settings(&mut table, "r=2&w=2");
    table
}

fn float_ms(text: &str) -> Result<f64, String> {
    decimal(text).map(to_float)
}

fn float_percent(text: &str) -> Result<f64, String> {
    percent(text).map(to_float)
}

fn to_float(number: Decimal) -> f64 {
    number.digits() as f64 / number.unit() as f64
}
