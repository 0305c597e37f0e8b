//! Challenge conditions of the failure-detector lab.

use faultline_model::protocols::membership::CrashDetection;
use faultline_model::scenario::{Action, Step};
use faultline_model::tick::Tick;

use super::run::MembershipRun;
use super::settings::MembershipConfig;
use super::strings;
use crate::lab_kit::guide::challenges::{Condition, ConditionText};
use crate::lab_kit::settings::setting::Config;
use crate::lab_kit::sim::strings as labels;

/// Evaluates one challenge condition. Returns `None` if its name is unknown or its value is invalid.
pub fn condition(name: &str, value: &str, config: &MembershipConfig, run: &MembershipRun) -> Option<Condition> {
    if let Some(row) = MembershipConfig::SETTINGS.iter().find(|row| row.key == name) {
        let actual = row.value.write(config);
        return Some(Condition::new(labels::goal(row.label, "", value, &actual), actual == value));
    }
    let (subject, is_max) = match name.strip_suffix("_max") {
        Some(subject) => (subject, true),
        None => (name.strip_suffix("_min")?, false),
    };
    let views = &run.record.views;
    let count = |n: usize| (Some(n as u64), n.to_string());
    let (measure, (actual, text)) = match subject {
        "wrong" => (Measure::FalsePositives, count(views.alarms.len())),
        "crashes" => (Measure::Crashes, count(views.deaths.len())),
        "known_ms" => (Measure::DetectionMs, millis(slowest_detection(&views.deaths))),
        "stuck_ms" => (Measure::DelayMs, millis(Some(longest_hold(&config.scenario.steps, run.record.end)))),
        _ => return None,
    };
    let goal: u64 = value.parse().ok()?;
    let is_met = actual.is_some_and(|actual| if is_max { actual <= goal } else { actual >= goal });
    Some(Condition::new(ConditionText::this_run(strings::goal(measure, is_max, goal), text), is_met))
}

/// What a condition limits.
#[derive(Clone, Copy)]
pub enum Measure {
    FalsePositives,
    Crashes,
    DetectionMs,
    DelayMs,
}

/// Returns a duration in whole milliseconds, rounded down as in the history chart, as a number and as text.
fn millis(time: Option<Tick>) -> (Option<u64>, String) {
    let ms = time.map(|time| time.0 / 1_000);
    (ms, ms.map_or_else(|| strings::NOT_YET.to_owned(), |ms| format!("{ms}\u{a0}ms")))
}

/// Returns the longest time until all nodes knew of a crash. `None` if a crash is still undetected or there was none.
fn slowest_detection(crashes: &[CrashDetection]) -> Option<Tick> {
    let durations = crashes.iter().map(|crash| Some(crash.known? - crash.at));
    durations.collect::<Option<Vec<Tick>>>()?.into_iter().max()
}

/// Returns the longest time from a `hold` step to the next `release`, or to the end of the run.
fn longest_hold(steps: &[Step], end: Tick) -> Tick {
    let holds = steps.iter().filter(|step| matches!(step.deed, Action::Hold(_)));
    let duration = |hold: &Step| {
        let is_end = |step: &&Step| matches!(step.deed, Action::Release(_)) && step.at >= hold.at;
        Tick(steps.iter().find(is_end).map_or(end, |step| step.at).0.saturating_sub(hold.at.0))
    };
    holds.map(duration).max().unwrap_or_default()
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::labs::membership::observations::detection;

    #[test]
    fn a_goal_and_the_history_give_the_same_detection_time() {
        let time = Tick(6_240_300);
        assert_eq!(detection(Tick::ZERO, time, String::new()).0.values[0], Some(6_240));
        assert_eq!(millis(Some(time)), (Some(6_240), "6240\u{a0}ms".to_owned()));
    }
}
