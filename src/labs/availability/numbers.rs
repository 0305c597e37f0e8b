//! The main results as numbers, for `faultline report --json`.

use faultline_model::tick::{Period, Tick};

use super::run::AvailabilityRun;
use super::settings::AvailabilityConfig;
use crate::lab_kit::descriptor::Numbers;

/// Returns the exact results, or none if the diagram cannot be evaluated.
pub fn numbers(config: &AvailabilityConfig) -> Numbers {
    let Ok(system) = AvailabilityRun::new(config).exact.map(|exact| exact.system) else { return Numbers::new() };
    let seconds = |period| system.downtime(period).0 as f64 / Tick::SECOND.0 as f64;
    let numbers = [
        ("availability", system.up),
        ("unavailability", system.down),
        ("nines", system.nines()),
        ("downtime_seconds_per_year", seconds(Period::Year)),
        ("downtime_seconds_per_month", seconds(Period::Month)),
    ];
    numbers.map(|(key, value)| (key.to_owned(), value)).into()
}
