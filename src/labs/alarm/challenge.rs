//! Challenge conditions of the alerting lab.

use faultline_model::alerting::Settings;
use faultline_model::tick::Tick;

use super::run::AlertMetrics;
use super::strings;
use crate::lab_kit::guide::challenges::Condition;
use crate::platform::query_values::{millionths, parse_percent};

/// Evaluates one challenge condition. Returns `None` if its name is unknown or its value is invalid.
pub fn condition(name: &str, value: &str, settings: &Settings, metrics: &AlertMetrics) -> Option<Condition> {
    let number = || value.parse::<u64>().ok();
    let minutes = || number().map(|n| Tick(n * Tick::MINUTE.0));
    let (label, is_met) = match name {
        "woken_max" => {
            let max = minutes()?;
            (
                strings::goal_detection_time(value, max, metrics.detection_time),
                metrics.detection_time.is_some_and(|after| after <= max),
            )
        }
        "rings_on_max" => {
            // An alert has no reset time if it stopped early, but also if the errors never stop.
            let is_met = metrics.has_ended
                && !metrics.is_reset_pending
                && metrics.detection_time.is_some()
                && metrics.reset_time.unwrap_or_default() <= minutes()?;
            (strings::goal_reset_time(value, minutes()?, metrics), is_met)
        }
        "nothing_max" => {
            (strings::goal_false_alerts(value, metrics.n_false_alerts), metrics.n_false_alerts as u64 <= number()?)
        }
        "calls_max" => (strings::goal_pages(value, metrics.pages.len()), metrics.pages.len() as u64 <= number()?),
        "used_min" => (strings::goal_used(value, metrics.used_permille), metrics.used_permille >= 10 * number()?),
        "load_max" => (strings::goal_load(value).into(), u64::from(settings.per_hour) <= number()?),
        "objective_min" => {
            let allowed_ppm = 1_000_000 - millionths(parse_percent(value).ok()?);
            (strings::goal_objective(value).into(), settings.allowed_ppm <= allowed_ppm)
        }
        "outage_min" => {
            let min = minutes()?;
            (strings::goal_outage(value).into(), metrics.incident.is_some_and(|[from, until]| until - from >= min))
        }
        _ => return None,
    };
    Some(Condition::new(label, is_met))
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::content::exercises;
    use crate::lab_kit::settings::setting::{Config, Control};
    use crate::labs::alarm::run::{metrics, outcome};
    use crate::labs::alarm::settings::AlarmConfig;
    use crate::platform::query;

    /// Returns whether the user can enter `text` through `control`.
    fn is_offered(control: Control, text: &str) -> bool {
        match control {
            Control::Choice(choices) => choices.iter().any(|(word, _)| *word == text),
            Control::Checkbox { off, on } => [off, on].contains(&text),
            Control::Examples { examples, .. } => examples.iter().any(|(example, _)| *example == text),
            Control::Slider { min, max, .. } => text.parse().is_ok_and(|n| (min..=max).contains(&n)),
            _ => false,
        }
    }

    #[test]
    fn an_alert_that_never_stops_has_not_reset() {
        for scene in ["errors=10m 100%", "errors=10m 100%; 20m 0%&run=30m"] {
            let config = AlarmConfig::from_query(&query::encode_query(scene)).0;
            let metrics = metrics(&config.run, &outcome(&config.run));
            assert!(metrics.detection_time.is_some());
            assert_eq!(condition("rings_on_max", "10", &config.run, &metrics).map(|it| it.is_met), Some(false));
        }
    }

    #[test]
    fn every_challenge_is_solvable_with_the_page_controls() {
        let table: &[(&str, &[(&str, &str)])] = &[
            ("alarm-let-her-sleep", &[("least", "3")]),
            // The six-hour rule has a short window of 30 minutes.
            ("alarm-quiet-after-ten-minutes", &[("short", "on"), ("six", "off")]),
            // Choosing a curve also resets the run length, which would be too short here.
            ("alarm-under-the-radar", &[("errors", "10m 0.5%"), ("run", "5d")]),
        ];
        assert_eq!(table.len(), exercises(AlarmConfig::LAB).goals().count());
        for challenge in exercises(AlarmConfig::LAB).goals() {
            let (_, changes) = table.iter().find(|(id, _)| *id == challenge.id).expect("a solution");
            let mut config = AlarmConfig::from_query(&query::encode_query(&challenge.scene.query)).0;
            for (key, text) in *changes {
                let row = AlarmConfig::SETTINGS.iter().find(|row| row.key == *key).expect("a setting");
                assert!(is_offered(row.value.control(&config), text), "{key}: {text}");
                row.value.read(&mut config, text).expect("the control offers it");
            }
            let metrics = metrics(&config.run, &outcome(&config.run));
            for crate::content::Requirement { name, value, .. } in challenge.requirements() {
                let condition = condition(name, value, &config.run, &metrics).expect("a condition of this lab");
                assert!(condition.is_met, "{}: {}", challenge.id, condition.text);
            }
        }
    }

    #[test]
    fn a_minor_incident_without_a_page_tests_no_detection() {
        let config = AlarmConfig::from_query(&query::encode_query("errors=10m 100%; 620s 0%&load=10&least=5")).0;
        let lines = strings::verdicts(&metrics(&config.run, &outcome(&config.run)));
        assert_eq!(lines[0].status, crate::viz::verdicts::VerdictStatus::NotTested, "{}", lines[0].sentence);
        assert!(lines[0].sentence.contains("is serious above"), "{}", lines[0].sentence);
    }
}
