//! Applies a changed setting that starts a new live run, which takes over the faults of the old one.

use faultline_model::scenario::Step;
use faultline_model::tick::Tick;

use super::dispatch::{ActionTime, live_actions, next_tenth, record_time, story_move};
use crate::lab_kit::live::{LiveRun, LiveViewModel, standing_faults};
use crate::lab_kit::page_state::{self, Mode, PageState, Phase};
use crate::lab_kit::sim::live_params::{LiveParams, config_at, phases};
use crate::lab_kit::sim::scenario::SimConfig;
use crate::viz::cluster::actions::UserActionKind;

/// How far into a new run its first read is looked for.
const FIRST_READ_MAX: Tick = Tick::from_millis(400);

/// Like [`live_actions`], but one of the lab's [restarting keys](LiveRun::restarting_keys) ends the run of `model`.
pub fn actions_on_run<C: LiveRun>(
    state: &PageState<C>,
    model: &LiveViewModel,
    time: ActionTime,
    kind: UserActionKind,
    is_gesture: bool,
) -> Vec<page_state::Action<C>> {
    if let UserActionKind::Set(key, value) = &kind
        && state.scene().restarting_keys().contains(key)
        && story_move(state, &kind).is_none()
    {
        let newest = model.panels.first().and_then(|panel| panel.newest.at(time.at)).copied().unwrap_or_default();
        return restart_actions(state, time, NewRun { key, value: value.clone(), newest }, is_gesture);
    }
    live_actions(state, time, kind, is_gesture)
}

/// A changed setting that starts a new run.
struct NewRun {
    key: &'static str,
    value: String,
    /// The last value that the old run has saved.
    newest: i64,
}

/// Returns whether the user may replace the run. A step or a goal relies on its history, and a host may have locked that.
pub fn may_restart<C: SimConfig>(state: &PageState<C>) -> bool {
    let is_own_run = matches!(state.mode(), Mode::Play | Mode::Story { phase: Phase::TakenOver, .. });
    is_own_run && state.access().can_inject_faults
}

/// Returns the actions that start a new run with the faults of the old one. Where the user may not, the setting changes for
/// the whole of the old run.
fn restart_actions<C: LiveRun>(
    state: &PageState<C>,
    time: ActionTime,
    new_run: NewRun,
    is_gesture: bool,
) -> Vec<page_state::Action<C>> {
    if !may_restart(state) {
        let change = move |config: &mut C| set(config, new_run.key, &new_run.value);
        return vec![page_state::Action::Edit { is_gesture, change: Box::new(change) }];
    }

    let change = move |config: &mut C| {
        *config = config_at(config, time.at);
        set(config, new_run.key, &new_run.value);
        let start = config.carry_over(new_run.newest);

        // A fault that was pressed while the run was paused lies just after the playhead.
        let faults = standing_faults(&config.scenario().steps, next_tenth(time.at).max(start), config.n_replicas());
        let scenario = config.scenario_mut();
        scenario.steps = faults.into_iter().map(|fault| Step::once(start, fault)).collect();
        scenario.live = LiveParams { until: Some(start), changes: Vec::new() };
        scenario.at = None;
    };
    vec![
        // Record the current time first, so that undo returns to it.
        page_state::Action::UpdateView(Box::new(move |config| record_time(config, time))),
        page_state::Action::Rerun { is_gesture, change: Box::new(change) },
    ]
}

fn set<C: SimConfig>(config: &mut C, key: &str, value: &str) {
    if let Some(setting) = C::SETTINGS.iter().find(|setting| setting.key == key) {
        // The control has already validated the text.
        let _ = setting.value.read(config, value);
    }
}

/// Lets a new run advance to the result of its first read, for a user whose runs do not play by themselves.
pub fn advance_to_first_read<C: LiveRun>(config: &mut C) {
    let Some(start) = config.scenario().live.until else { return };
    let model = C::simulate(&phases(config), start + FIRST_READ_MAX);
    let first_read = model.results.iter().find(|result| result.is_read && result.invoked >= start);
    config.scenario_mut().live.until = Some(first_read.map_or(start, |read| read.returned));
}
