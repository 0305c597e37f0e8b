//! The main results as numbers, for `faultline report --json`.

use faultline_lab_kit::descriptor::Numbers;
use faultline_model::units::tick::{Period, Tick};

use super::AvailabilityRun;
use crate::settings::AvailabilityConfig;

/// Returns the exact results, or none if the diagram cannot be evaluated.
pub fn numbers(config: &AvailabilityConfig) -> Numbers {
    let run = AvailabilityRun::new(config);
    let Some(system) = run.system() else { return Numbers::new() };
    if let Some(mission) = &run.mission {
        let numbers = [("reliability", system.up), ("unreliability", system.down)].into_iter();
        return numbers
            .chain(mission.mttf.map(|mttf| ("mttf_hours", mttf)))
            .map(|(key, value)| (key.to_owned(), value))
            .collect();
    }
    let seconds = |period| system.downtime_in(period, config.calendar).0 as f64 / Tick::SECOND.0 as f64;
    let numbers = [
        ("availability", system.up),
        ("unavailability", system.down),
        ("nines", system.nines()),
        ("downtime_seconds_per_year", seconds(Period::Year)),
        ("downtime_seconds_per_month", seconds(Period::Month)),
    ];
    numbers.map(|(key, value)| (key.to_owned(), value)).into()
}
