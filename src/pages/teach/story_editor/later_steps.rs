//! Carries a changed setting into a step and those after it, and flags the steps whose outcome changes.
//!
//! A live run is replayed, and its outcome is what the clients get. Any other run is a result of its settings as a
//! whole, so each step that takes the setting is flagged. A later step's own value for the setting stays.

use faultline_lab_kit::layout::run_handle::{LiveRequest, Replay};
use faultline_model::units::tick::{Tick, parse_duration};
use faultline_platform::query::{encode_query, is_live, value_of, with_value};
use faultline_study::own::story_file::StoryStep;
use faultline_study::own::story_step::{self, StepKind, kind, scene, starts_new_run};

use super::capture::{REPLIES_FIRST, decoded, end_of, proposed_sentence, without_fingerprint};
use super::happened::start_of;
use crate::pages::teach::own_work::lockable;

/// The query key of a live run's timed changes, such as `70.6ms r=2;80ms w=3`.
const CHANGES: &str = "set";

/// A setting's new value, or `None` for its default.
#[derive(Debug, PartialEq)]
pub struct SettingEdit {
    key: String,
    value: Option<String>,
}

/// Returns the settings that the author has changed to get from the scene `before` to `shown`.
pub fn changed_settings(lab: &str, before: &str, shown: &str) -> Vec<SettingEdit> {
    let edit = |key: &str, value: Option<&str>| SettingEdit { key: key.to_owned(), value: value.map(str::to_owned) };
    match (is_live(before), is_live(shown)) {
        (true, true) => {
            let added = changes(shown).filter(|change| changes(before).all(|known| known != *change));
            added.filter_map(parse_change).map(|(_, key, value)| edit(key, Some(value))).collect()
        }
        (false, false) => {
            let keys = lockable(lab, shown).into_iter().map(|(key, _)| key);
            let changed = keys.filter(|key| value_of(shown, key) != value_of(before, key));
            changed.map(|key| edit(key, value_of(shown, key))).collect()
        }
        _ => Vec::new(),
    }
}

/// Returns the steps with `edits` in force from the start of the step at `first`. Only a live run has a `replay`.
///
/// # Errors
/// Names a step that cannot run with them.
pub fn with_settings(
    steps: &[StoryStep],
    first: usize,
    edits: &[SettingEdit],
    replay: Option<Replay>,
) -> Result<Vec<StoryStep>, String> {
    let origin = scene(&steps[first]);
    let continued_step =
        steps[..first].last().filter(|before| is_live(scene(before)) && !starts_new_run(before, &steps[first]));
    // In a live scene, an edit takes effect at `from` and replaces that setting's changes up to `until`.
    let mut from = continued_step.map_or(Tick::ZERO, |before| end_of(scene(before)));
    let mut until = end_of(origin);

    let mut edited = steps.to_vec();
    for (index, step) in edited.iter_mut().enumerate().skip(first) {
        let can_take_edits = kind(step) != StepKind::Scripted && is_live(scene(step)) == is_live(origin);
        if !can_take_edits {
            // The author is asked to check this step.
            step.changed = true;
            continue;
        }

        if index > first && starts_new_run(&steps[index - 1], step) {
            from = Tick::ZERO;
            until = Tick::ZERO;
        }
        for scene in [&mut step.scenario, &mut step.common.scenario].into_iter().flatten() {
            edit_scene(scene, edits, origin, from, until);
        }

        match replay {
            Some(replay) => replay_step(step, &steps[index], replay).map_err(|why| cannot_run(index, &why))?,
            None => step.changed |= *step != steps[index],
        }
    }
    Ok(edited)
}

/// Applies the edits to a scene. One that is not live takes only those settings that it shares with `origin`.
fn edit_scene(scene: &mut String, edits: &[SettingEdit], origin: &str, from: Tick, until: Tick) {
    for edit in edits {
        if is_live(scene) {
            *scene = with_live_setting(scene, edit, from, until);
        } else if value_of(scene, &edit.key) == value_of(origin, &edit.key) {
            *scene = with_value(&without_fingerprint(scene), &edit.key, edit.value.as_deref());
        }
    }
}

fn cannot_run(index: usize, why: &str) -> String {
    format!("Step {} cannot run with this setting ({why}). Change that step first, or choose another value.", index + 1)
}

fn changes(scene: &str) -> impl Iterator<Item = &str> {
    value_of(scene, CHANGES).unwrap_or_default().split(';').filter(|change| !change.is_empty())
}

/// Splits a timed change into its time, key and value.
fn parse_change(change: &str) -> Option<(Tick, &str, &str)> {
    let (at, setting) = change.trim().split_once(' ')?;
    let (key, value) = setting.split_once('=')?;
    Some((parse_duration(at).ok()?, key, value))
}

/// Returns a live scene in which `edit` takes effect at `from`, in place of the setting's changes up to `until`.
fn with_live_setting(scene: &str, edit: &SettingEdit, from: Tick, until: Tick) -> String {
    let is_replaced =
        |change: &str| parse_change(change).is_some_and(|(at, key, _)| key == edit.key && (from..=until).contains(&at));
    let mut kept: Vec<String> = changes(scene).filter(|change| !is_replaced(change)).map(str::to_owned).collect();
    let mut scene = without_fingerprint(scene);
    match &edit.value {
        Some(value) if from > Tick::ZERO => kept.push(format!("{} {}={value}", from.compact(), edit.key)),
        value => scene = with_value(&scene, &edit.key, value.as_deref()),
    }
    with_value(&scene, CHANGES, (!kept.is_empty()).then(|| kept.join(";")).as_deref())
}

/// Runs an edited step, flags it if its outcome is not the one from `before`, and renews a proposed sentence.
fn replay_step(step: &mut StoryStep, before: &StoryStep, replay: Replay) -> Result<(), String> {
    let run = |scene: &str| replay(&encode_query(&without_fingerprint(scene)), start_of(before));
    let is_goal = kind(step) == StepKind::Goal;
    // Whether a goal can still be reached depends on what students do.
    step.changed |= is_goal;

    let mut last_request = None;
    let scenes = [(&mut step.scenario, &before.scenario), (&mut step.common.scenario, &before.common.scenario)];
    for pair in scenes {
        let (Some(scene), Some(former)) = pair else { continue };
        let mut replayed = run(scene)?;
        step.changed |= !run(former).is_ok_and(|former| has_same_results(&former.requests, &replayed.requests));

        let permalink = decoded(&replayed.permalink)?;
        let had_fingerprint = without_fingerprint(former) != *former;
        *scene = if had_fingerprint { permalink } else { without_fingerprint(&permalink) };
        last_request = replayed.requests.pop();
    }

    if !is_goal && let Some(request) = last_request {
        let proposed = proposed_sentence(Some(&request));
        // Another replica may reply first now.
        step.changed |= step.ask.contains(REPLIES_FIRST) && proposed != step.proposed;
        story_step::propose(step, proposed);
    }
    Ok(())
}

fn has_same_results(before: &[LiveRequest], after: &[LiveRequest]) -> bool {
    let result = |request: &LiveRequest| (request.is_read, request.status, request.value);
    before.iter().map(result).eq(after.iter().map(result))
}

#[cfg(test)]
mod tests {
    use faultline_study::own::draft_tab::Document;
    use faultline_study::own::story_file::Story;

    use super::*;

    /// Applies a setting to a story in which B crashes in step 2, R becomes 2 in step 3, and step 4 is a goal.
    fn applied(first: usize, setting: &str) -> Result<Vec<StoryStep>, String> {
        let steps = Story::parse(include_str!("../../../../tests/saved/story-1.toml")).unwrap().steps;
        let edits = changed_settings("quorum", scene(&steps[first]), &format!("live=200ms&set=150ms {setting}"));
        with_settings(&steps, first, &edits, lab_quorum::ENTRY.descriptor.replay)
    }

    fn flags(steps: &[StoryStep]) -> Vec<bool> {
        steps.iter().map(|step| step.changed).collect()
    }

    #[test]
    fn a_setting_of_the_first_step_holds_from_the_start_of_every_run() {
        let steps = applied(0, "n=5").unwrap();
        assert!(steps.iter().all(|step| value_of(scene(step), "n") == Some("5")));
        assert!(steps.windows(2).all(|pair| !starts_new_run(&pair[0], &pair[1])));
        assert_eq!(flags(&steps), [false, false, false, true]);
    }

    #[test]
    fn a_setting_of_a_later_step_starts_with_it_and_flags_the_writes_that_now_fail() {
        let steps = applied(1, "w=3").unwrap();
        assert_eq!(value_of(scene(&steps[2]), CHANGES), Some("35.374ms w=3;70.6ms r=2"));
        assert!(steps.windows(2).all(|pair| !starts_new_run(&pair[0], &pair[1])));
        assert_eq!(flags(&steps), [false, true, true, true]);
    }

    #[test]
    fn a_setting_with_which_a_step_cannot_run_is_refused() {
        assert!(applied(0, "n=1").is_err_and(|error| error.contains("cannot run with this setting")));
    }

    #[test]
    fn a_later_step_keeps_its_own_value() {
        let steps =
            ["n=4", "n=4&r=1", "n=7"].map(|it| StoryStep { scenario: Some(it.to_owned()), ..StoryStep::default() });
        let steps = with_settings(&steps, 0, &changed_settings("quorum", "n=4", "n=5"), None).unwrap();
        assert_eq!(steps.iter().map(scene).collect::<Vec<_>>(), ["n=5", "r=1&n=5", "n=7"]);
        assert_eq!(flags(&steps), [true, true, false]);
    }
}
