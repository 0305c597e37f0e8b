//! Challenge conditions of the alerting lab.

use faultline_lab_kit::goals::values::whole;
use faultline_lab_kit::goals::{Condition, ConditionText, Table};
use faultline_model::topics::alerting::Settings;
use faultline_model::units::tick::Tick;
use faultline_platform::format::{duration_against, percent_from_permille, pluralise, short_duration};
use faultline_platform::query_values::{millionths, parse_availability};

use super::run::AlertMetrics;
use super::strings;

/// Returns the lab's table of goal measures.
pub fn measures() -> Table<Settings, AlertMetrics> {
    let mut table = Table::<Settings, AlertMetrics>::default();

    table.bound("woken_max", "2", minutes, |_, metrics, max| {
        let text = goal_detection_time(&max.text, max.value, metrics.detection_time);
        Condition::new(text, metrics.detection_time.is_some_and(|after| max.admits(after)))
    });
    table.bound("rings_on_max", "10", minutes, |_, metrics, max| {
        // An alert has no reset time if it stopped early, but also if the errors never stop.
        let has_reset = metrics.has_ended && !metrics.is_reset_pending && metrics.detection_time.is_some();
        let is_met = has_reset && max.admits(metrics.reset_time.unwrap_or_default());
        Condition::new(goal_reset_time(&max.text, max.value, metrics), is_met)
    });
    table.bound("nothing_max", "0", whole, |_, metrics, max| {
        Condition::new(
            goal_false_alerts(&max.text, metrics.false_alerts().len()),
            max.admits(metrics.false_alerts().len()),
        )
    });
    table.bound("calls_max", "0", whole, |_, metrics, max| {
        Condition::new(goal_pages(&max.text, metrics.pages.len()), max.admits(metrics.pages.len()))
    });
    table.bound("used_min", "50", whole, |_, metrics, min| {
        Condition::new(goal_used(&min.text, metrics.used_permille), min.admits(metrics.used_permille / 10))
    });

    table.bound("load_max", "10", whole, |settings, _, max| {
        Condition::new(goal_load(&max.text), max.admits(u64::from(settings.per_hour)))
    });
    table.bound("objective_min", "99.9", parse_availability, |settings, _, min| {
        let allowed_ppm = 1_000_000 - millionths(min.value);
        Condition::new(goal_objective(&min.text), settings.allowed_ppm <= allowed_ppm)
    });
    table.bound("outage_min", "10", minutes, |_, metrics, min| {
        let is_met = metrics.incident.is_some_and(|[from, until]| min.admits(until - from));
        Condition::new(goal_outage(&min.text), is_met)
    });
    table
}

fn goal_detection_time(max: &str, limit: Tick, now: Option<Tick>) -> ConditionText {
    let now = now.map_or_else(
        || "no page".to_owned(),
        |after| format!("after {}", duration_against(after, limit, short_duration)),
    );
    ConditionText::now_state(format!("Ana is paged within {max} minutes"), now)
}

fn goal_reset_time(max: &str, limit: Tick, now: &AlertMetrics) -> ConditionText {
    let now = match now.reset_time {
        Some(_) if now.is_reset_pending => "still firing".to_owned(),
        Some(after) => duration_against(after, limit, short_duration),
        None => strings::reset_time(now),
    };
    let wanted = format!("The alert keeps firing for at most {max} minutes after the errors stop");
    ConditionText::now_state(wanted, now)
}

fn goal_false_alerts(max: &str, now: usize) -> ConditionText {
    match max {
        "0" => ConditionText::now("There is no false alarm".to_owned(), now),
        _ => ConditionText::now(format!("There are at most {max} false alarms"), now),
    }
}

fn goal_pages(max: &str, now: usize) -> ConditionText {
    match max {
        "0" => ConditionText::now("Ana is never paged".to_owned(), pluralise(now, "page")),
        _ => ConditionText::now(format!("Ana is paged at most {max} times"), now),
    }
}

fn goal_used(min: &str, now: u64) -> ConditionText {
    let wanted = format!("The errors spend at least {min} % of the error budget");
    ConditionText::now(wanted, percent_from_permille(now, 1))
}

fn goal_load(max: &str) -> String {
    format!("At most {max} requests per hour")
}

fn goal_objective(min: &str) -> String {
    format!("The SLO is at least {min} %")
}

fn goal_outage(min: &str) -> String {
    format!("The error rate exceeds the SLO limit for at least {min} minutes")
}

fn minutes(text: &str) -> Result<Tick, String> {
    whole::<u32>(text).map(|n| Tick::from_mins(u64::from(n)))
}

#[cfg(test)]
mod tests {
    use faultline_lab_kit::settings::setting::{Config, Control};
    use faultline_platform::content::exercises;
    use faultline_platform::query;

    use super::*;
    use crate::run::{metrics, outcome};
    use crate::settings::AlarmConfig;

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
            assert_eq!(
                measures().evaluate("rings_on_max", "10", &config.run, &metrics).map(|it| it.is_met),
                Some(false)
            );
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
            for faultline_platform::content::Requirement { name, value, .. } in challenge.requirements() {
                let condition =
                    measures().evaluate(name, value, &config.run, &metrics).expect("a condition of this lab");
                assert!(condition.is_met, "{}: {}", challenge.id, condition.text);
            }
        }
    }

    #[test]
    fn a_minor_incident_without_a_page_tests_no_detection() {
        let config = AlarmConfig::from_query(&query::encode_query("errors=10m 100%; 620s 0%&load=10&least=5")).0;
        let lines = strings::verdicts(&metrics(&config.run, &outcome(&config.run)));
        assert_eq!(lines[0].status, faultline_viz::verdicts::VerdictStatus::NotTested, "{}", lines[0].sentence);
        assert!(lines[0].sentence.contains("is serious above"), "{}", lines[0].sentence);
    }
}
