//! Challenge conditions of the failure-detector lab.

use faultline_model::protocols::membership::Death;
use faultline_model::scenario::{Action, Step};
use faultline_model::tick::Tick;

use super::run::Watched;
use super::settings::MembershipConfig;
use super::strings;
use crate::lab_kit::challenges::Condition;
use crate::lab_kit::setting::Config;
use crate::lab_kit::sim::strings as labels;

/// Evaluates one challenge condition. Returns `None` if its name is unknown or its value is invalid.
pub fn condition(name: &str, value: &str, config: &MembershipConfig, watched: &Watched) -> Option<Condition> {
    if let Some(row) = MembershipConfig::SETTINGS.iter().find(|row| row.key == name) {
        let now = row.value.write(config);
        return Some(Condition { words: labels::goal(row.label, "", value, &now), is_met: now == value });
    }
    let (subject, is_max) = match name.strip_suffix("_max") {
        Some(subject) => (subject, true),
        None => (name.strip_suffix("_min")?, false),
    };
    let beliefs = &watched.beliefs;
    let count = |n: usize| (Some(n as u64), n.to_string());
    let (label, (now, shown)) = match subject {
        "wrong" => (strings::GOAL_WRONG, count(beliefs.alarms.len())),
        "crashes" => (strings::GOAL_CRASHES, count(beliefs.deaths.len())),
        "known_ms" => (strings::GOAL_KNOWN, lasting(slowest(&beliefs.deaths))),
        "stuck_ms" => {
            let longest = longest_hold(&config.script.steps, watched.experiment.recording.end());
            (strings::GOAL_STUCK, lasting(Some(longest)))
        }
        _ => return None,
    };
    let goal: u64 = value.parse().ok()?;
    let relation = if is_max { labels::AT_MOST } else { labels::AT_LEAST };
    let is_met = now.is_some_and(|now| if is_max { now <= goal } else { now >= goal });
    Some(Condition { words: labels::goal(label, relation, value, &shown), is_met })
}

/// Returns a duration in milliseconds, rounded up, as a number and as text.
fn lasting(time: Option<Tick>) -> (Option<u64>, String) {
    let ms = time.map(|time| time.0.div_ceil(1_000));
    (ms, ms.map_or_else(|| strings::NOT_YET.to_owned(), |ms| ms.to_string()))
}

/// Returns the longest time until all nodes knew of a crash. `None` if a crash is still undetected or there was none.
fn slowest(deaths: &[Death]) -> Option<Tick> {
    let took = deaths.iter().map(|death| Some(death.known? - death.at));
    took.collect::<Option<Vec<Tick>>>()?.into_iter().max()
}

/// Returns the longest time from a `hold` step to the next `release`, or to the end of the run.
fn longest_hold(steps: &[Step], end: Tick) -> Tick {
    let holds = steps.iter().filter(|step| matches!(step.deed, Action::Hold(_)));
    let lasts = |hold: &Step| {
        let is_end = |step: &&Step| matches!(step.deed, Action::Release(_)) && step.at >= hold.at;
        Tick(steps.iter().find(is_end).map_or(end, |step| step.at).0.saturating_sub(hold.at.0))
    };
    holds.map(lasts).max().unwrap_or_default()
}
