//! Scenes as lab configurations: parsing them, their playhead, and whether a step's text is true of one.

use faultline_model::units::tick::Tick;
use faultline_platform::content::{Exercise, ExerciseScene};
use faultline_platform::query::{encode_query, value_of};
use faultline_platform::query_values::parse_duration_in;

use super::FAULTS_KEY;
use crate::settings::setting::Config;

/// Parses a query from the content files.
pub fn parse<C: Config>(query: &str) -> C {
    C::from_query(&encode_query(query)).0
}

/// Moves the playhead, if the lab has one.
pub fn with_playhead<C: Config>(mut config: C, at: Tick) -> C {
    if let Some(row) = C::SETTINGS.iter().find(|row| row.key == "at") {
        // In a lab without time, `at` means something else and rejects a time.
        let _ = row.value.read(&mut config, &at.compact());
    }
    config
}

/// Returns the playhead, if the lab has one and the configuration places it.
pub fn playhead<C: Config>(config: &C) -> Option<Tick> {
    parse_time(&value(config, "at"))
}

/// Returns the time at which a scene's playback stops, or `None` for the end of the run.
pub fn end_time(scene: &ExerciseScene) -> Option<Tick> {
    let time_of = |key| parse_time(value_of(&scene.query, key)?);
    scene.until_ms.map(Tick::from_millis).or_else(|| time_of("at")).or_else(|| time_of("live"))
}

/// Returns how far a live run has advanced, or `None` for any other run.
pub fn live_until<C: Config>(config: &C) -> Option<Tick> {
    parse_time(&value(config, "live"))
}

/// Returns whether both configurations give the same run, up to the same time if it is live.
pub fn is_same<C: Config>(one: &C, other: &C) -> bool {
    differs_only_in(one, other, "")
}

/// Returns whether `config` is the live run `whole`, stopped earlier.
pub fn is_prefix_of<C: Config>(config: &C, whole: &C) -> bool {
    live_until(config).is_some_and(|until| Some(until) <= live_until(whole))
        && config.is_same_run(whole, "")
        && value(config, "set") == value(whole, "set")
}

/// Returns whether `whole` is the run of `config`, or that run with further presses.
pub fn leads_to<C: Config>(config: &C, whole: &C) -> bool {
    let made = value(config, FAULTS_KEY);
    let all = value(whole, FAULTS_KEY);
    let is_prefix = all.strip_prefix(&made).is_some_and(|rest| rest.is_empty() || rest.starts_with(';'));
    (is_prefix || made.is_empty()) && differs_only_in(config, whole, FAULTS_KEY)
}

/// Returns the scene that a step's presses make, if it is a task that asks for presses.
pub fn pressed_solution<C: Config>(step: &Exercise) -> Option<C> {
    let [outcome] = step.outcomes.as_slice() else { return None };
    (step.is_task() && outcome.change.is_empty()).then(|| parse(&outcome.shown.scene.query))
}

/// Returns whether `config` has some of the presses that a step's task asks for, but not all.
pub fn is_part_way<C: Config>(config: &C, step: &Exercise) -> bool {
    let Some(solution) = pressed_solution::<C>(step) else { return false };
    let is_before = |earlier: &C, later: &C| leads_to(earlier, later) && !is_same(earlier, later);
    is_before(&parse(&step.scene.query), config) && is_before(config, &solution)
}

/// Returns whether a step's text is true of `config`: it is the step's run, or differs only in the step's control, in a
/// way that the text allows. A step that states no outcome or sets a goal allows any value, and a free goal any
/// scene.
pub fn fits<C: Config>(config: &C, step: &Exercise) -> bool {
    if step.is_free_goal() {
        return true;
    }
    let values: Vec<String> = step.controls.iter().map(|key| value(config, key)).collect();
    let states_no_outcome = step.takeaway.is_empty() && step.other_values.is_empty() && step.outcomes.is_empty();
    let allows_any = step.is_goal() || states_no_outcome;
    let is_allowed = allows_any || step.other_values.contains(&values.join(" "));
    let free_keys = if is_allowed { step.controls.join(" ") } else { String::new() };
    differs_only_in(config, &parse(&step.scene.query), &free_keys)
}

fn differs_only_in<C: Config>(one: &C, other: &C, keys: &str) -> bool {
    // A live run's length and timed changes have no control, so `is_same_run` ignores them.
    one.is_same_run(other, keys) && ["live", "set"].iter().all(|key| value(one, key) == value(other, key))
}

/// Returns a setting's value in its URL form, or nothing if the lab has no such setting.
pub(super) fn value<C: Config>(config: &C, key: &str) -> String {
    C::SETTINGS.iter().find(|row| row.key == key).map(|row| row.value.write(config)).unwrap_or_default()
}

fn parse_time(text: &str) -> Option<Tick> {
    parse_duration_in(text, Tick::ZERO, Tick(u64::MAX)).ok()
}
