//! Challenge conditions of the failure-detector lab.

use faultline_lab_kit::goals::values::whole;
use faultline_lab_kit::goals::{Bound, Condition, ConditionText, Table};
use faultline_model::protocols::membership::CrashDetection;
use faultline_model::sim::scenario::{Action, Step};
use faultline_model::units::tick::Tick;

use super::MembershipRun;
use crate::settings::MembershipConfig;
use crate::strings;

/// Returns the lab's table of goal measures.
pub fn measures() -> Table<MembershipConfig, MembershipRun> {
    let mut table = Table::<MembershipConfig, MembershipRun>::default();

    table.bound("wrong_*", "1", whole, |_, run, bound| {
        limit(Measure::FalsePositives, &bound, count(run.record.views.false_positives.len()))
    });
    table.bound("crashes_*", "1", whole, |_, run, bound| {
        limit(Measure::Crashes, &bound, count(run.record.views.crashes.len()))
    });
    table.bound("known_ms_*", "5000", whole, |_, run, bound| {
        limit(Measure::DetectionMs, &bound, millis(slowest_detection(&run.record.views.crashes)))
    });
    table.bound("stuck_ms_*", "4000", whole, |config, run, bound| {
        limit(Measure::DelayMs, &bound, millis(Some(longest_hold(&config.scenario.steps, run.record.end))))
    });

    table.setting("do", "2000 crash r3");
    table.other_settings();
    table
}

/// Evaluates a bound on a quantity, given as a number and as text. Without a number, the bound is not met.
fn limit(measure: Measure, bound: &Bound<u64>, (actual, text): (Option<u64>, String)) -> Condition {
    let is_met = actual.is_some_and(|actual| bound.admits(actual));
    Condition::new(ConditionText::this_run(goal_text(measure, bound), text), is_met)
}

/// Words a goal's upper or lower limit.
fn goal_text(measure: Measure, bound: &Bound<u64>) -> String {
    let relation = bound.relation();
    let limit = bound.value;
    match (measure, bound.is_max, limit) {
        (Measure::FalsePositives, true, 0) => "No running server is declared dead".to_owned(),
        (Measure::FalsePositives, false, 1) => "A running server is declared dead".to_owned(),
        (Measure::FalsePositives, ..) => format!("Running servers declared dead: {relation} {limit}"),
        (Measure::Crashes, true, 0) => "No server crashes".to_owned(),
        (Measure::Crashes, false, 1) => "A server crashes".to_owned(),
        (Measure::Crashes, ..) => format!("Crashes: {relation} {limit}"),
        (Measure::DetectionMs, ..) => format!("All servers learn of each crash in {relation} {limit}\u{a0}ms"),
        (Measure::DelayMs, ..) => format!("Messages are delayed for {relation} {limit}\u{a0}ms"),
    }
}

fn count(n: usize) -> (Option<u64>, String) {
    (Some(n as u64), n.to_string())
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
    let holds = steps.iter().filter(|step| matches!(step.action, Action::Hold(_)));
    let duration = |hold: &Step| {
        let is_end = |step: &&Step| matches!(step.action, Action::Release(_)) && step.at >= hold.at;
        Tick(steps.iter().find(is_end).map_or(end, |step| step.at).0.saturating_sub(hold.at.0))
    };
    holds.map(duration).max().unwrap_or_default()
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::run::observations::detection;

    #[test]
    fn a_goal_and_the_history_give_the_same_detection_time() {
        let time = Tick(6_240_300);
        assert_eq!(detection(Tick::ZERO, time, String::new()).0.values[0], Some(6_240));
        assert_eq!(millis(Some(time)), (Some(6_240), "6240\u{a0}ms".to_owned()));
    }
}
