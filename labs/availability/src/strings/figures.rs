//! A system's availability and downtime as text. Both are rounded, but never onto a target that the system misses.

use faultline_model::statistics::probability::Probability;
use faultline_model::units::calendar::Calendar;
use faultline_model::units::tick::{Period, Tick};
use faultline_platform::digits::{as_fraction, precise_number, to_digits};
use faultline_platform::format::{
    duration_against, fixed_rounded_down, seconds, significant, two_unit_duration, with_percent_sign,
};

use crate::run::stages::TOLERANCE;
use crate::settings::AvailabilityConfig;
use crate::strings::{self, is_met, target};

/// A shorter downtime would be rounded to nothing.
const DOWNTIME_MIN: Tick = Tick::from_millis(50);

/// Formats the system's result in percent.
pub fn percent(config: &AvailabilityConfig, system: Probability) -> String {
    with_percent_sign(percent_number(config, system))
}

/// Formats the end of an equation, with the digits of [`percent`]: `= 0.9801`, or `≈ 0.99` if that is rounded.
pub fn equals(config: &AvailabilityConfig, system: Probability) -> String {
    let fraction = as_fraction(&percent_number(config, system));
    let is_exact = fraction.parse().is_ok_and(|shown: f64| (shown - system.up).abs() < 4.0 * f64::EPSILON);
    format!("{} {fraction}", if is_exact { '=' } else { '≈' })
}

fn percent_number(config: &AvailabilityConfig, system: Probability) -> String {
    let usual = if config.mission.is_some() { precise_number(system) } else { system.percent() };
    let limit: f64 = config.target_or_default().to_string().parse().unwrap_or_default();
    let looks_met = |number: &String| number.parse().is_ok_and(|number: f64| number >= limit);
    if is_met(system, config) || !looks_met(&usual) {
        return usual;
    }

    let mut longer = (5..=15).map(|n_digits| system.percent_with_digits(n_digits));
    longer.find(|number| !looks_met(number)).unwrap_or(usual)
}

/// Formats the unavailability to four significant digits, or to as many as show a miss.
pub fn unavailability(config: &AvailabilityConfig, system: Probability) -> String {
    let limit = significant(target(config).down);
    if is_met(system, config) || significant(system.down) != limit {
        return significant(system.down);
    }
    let mut longer = (5..=9).map(|n_digits| to_digits(system.down, n_digits));
    longer
        .find(|number| number.parse().is_ok_and(|down| !Probability::from_down(down).reaches(target(config))))
        .unwrap_or(limit)
}

/// Formats the number of nines. A miss is rounded down where it would look like the target.
pub fn nines(config: &AvailabilityConfig, system: Probability) -> String {
    let usual = strings::nines(system);
    let looks_met = !is_met(system, config) && usual == strings::nines(target(config));
    if looks_met { fixed_rounded_down(target(config).nines() - 0.005, 2) } else { usual }
}

/// Formats the downtime in a period in full.
pub fn downtime_per(config: &AvailabilityConfig, system: Probability, period: Period) -> String {
    let [span, limit] = [system, target(config)].map(|it| it.downtime_in(period, config.calendar));
    if is_met(system, config) { span.to_string() } else { duration_against(span, limit, |span| span.to_string()) }
}

/// Names the period of the lab's downtimes: a month if months have 30 days, and otherwise a year.
pub fn period(config: &AvailabilityConfig) -> &'static str {
    if config.calendar == Calendar::Average { "a year" } else { "in 30 days" }
}

fn span(config: &AvailabilityConfig, down: f64) -> Tick {
    let period = if config.calendar == Calendar::Average { Period::Year } else { Period::Month };
    Probability::from_down(down).downtime_in(period, config.calendar)
}

/// Formats an unavailability as a downtime in at most two units: `17 h 31 min`.
pub fn rounded_downtime(config: &AvailabilityConfig, down: f64) -> String {
    match span(config, down) {
        _ if down <= 0.0 => "none".to_owned(),
        span if span < DOWNTIME_MIN => "under 0.1 s".to_owned(),
        span if span < Tick::SECOND => seconds(span, 1),
        span => two_unit_duration(span),
    }
}

/// Formats a system's downtime. Whole nines read as in the table of nines, and a system near the target has the digits
/// that tell the two apart.
pub fn downtime(config: &AvailabilityConfig, system: Probability) -> String {
    let target = target(config);
    let rounded = rounded_downtime(config, system.down);
    let is_whole_nines = (system.nines() - system.nines().round()).abs() < TOLERANCE && system.up > 0.0;
    let in_full = |span: Tick| span.to_string().replace(".0 s", " s");

    if system.down > 0.0 && rounded == rounded_downtime(config, target.down) {
        duration_against(span(config, system.down), span(config, target.down), in_full)
    } else if is_whole_nines && span(config, system.down) >= Tick::SECOND {
        in_full(span(config, system.down))
    } else {
        rounded
    }
}

#[cfg(test)]
mod tests {
    use faultline_lab_kit::page_state::scene;

    use super::*;

    fn shown(query: &str, down: f64) -> [String; 2] {
        let (config, system) = (scene::parse(query), Probability::from_down(down));
        [percent_number(&config, system), downtime(&config, system)]
    }

    #[test]
    fn durations_are_rounded() {
        assert_eq!(shown("", 0.010_099), ["98.99", "3 d 17 h"]);
        assert_eq!(shown("", 3_599.7 / 31_556_952.0)[1], "1 h 0 min");
    }

    #[test]
    fn whole_nines_read_as_in_the_table_of_nines() {
        assert_eq!(shown("", 1e-3), ["99.9", "8 h 45 min 57 s"]);
        assert_eq!(shown("", 1e-4), ["99.99", "52 min 35.7 s"]);
    }

    #[test]
    fn a_near_miss_is_never_shown_as_the_target() {
        assert_eq!(shown("target=99.99", 1.0001e-4), ["99.989999", "52 min 36 s"]);
        assert_eq!(shown("target=99.99", 1.000_000_1e-4), ["99.989999999", "52 min 35.695516 s"]);
        assert_eq!(shown("target=99", 0.010_001), ["98.9999", "3 d 15 h 40 min"]);
        assert_eq!(shown("target=95&t=1h", 0.050_000_1)[0], "94.99999");
        assert_eq!(shown("target=40", 0.600_001)[0], "39.9999");
    }
}
