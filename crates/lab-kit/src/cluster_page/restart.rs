//! Applies a changed setting that starts a new live run, which takes over the faults of the old one.

use faultline_model::sim::scenario::Step;
use faultline_model::units::tick::Tick;
use faultline_platform::browser;
use faultline_viz::cluster::actions::UserActionKind;

use super::dispatch::{ActionTime, live_actions, next_tenth, record_time, story_move};
use super::page::Page;
use crate::live::{LiveLab, LiveRun, LiveViewModel, standing_faults};
use crate::page_state::{self, Mode, PageState, Phase};
use crate::sim::live_params::{LiveParams, config_at, phases, set};
use crate::sim::scenario::SimConfig;

/// How far into a new run its first read is looked for.
const FIRST_READ_MAX: Tick = Tick::from_millis(400);

/// A change of one setting by its control.
pub struct NewSetting {
    pub key: &'static str,
    pub value: String,
    /// Whether it continues a drag, and so makes no undo step of its own.
    pub is_gesture: bool,
}

/// Returns whether the user may replace the run. A step or a goal relies on its history, and a host may have locked that.
pub(super) fn may_restart<C: SimConfig>(state: &PageState<C>) -> bool {
    let is_own_run = matches!(state.mode(), Mode::Play | Mode::Story { phase: Phase::TakenOver, .. });
    is_own_run && state.access().can_inject_faults
}

pub fn starts_new_run<C: LiveRun>(state: &PageState<C>, setting: &NewSetting) -> bool {
    may_restart(state) && is_restarting(state, &UserActionKind::Set(setting.key, setting.value.clone()))
}

/// Returns whether an action sets one of the lab's [restarting keys](LiveRun::restarting_keys), other than as a story's move.
fn is_restarting<C: LiveRun>(state: &PageState<C>, kind: &UserActionKind) -> bool {
    let has_key = matches!(kind, UserActionKind::Set(key, _) if state.scene().restarting_keys().contains(key));
    has_key && story_move(state, kind).is_none()
}

/// Like [`live_actions`], but a restarting key changes for the whole of the run, so that no round straddles the change.
pub fn actions_on_run<C: LiveRun>(
    state: &PageState<C>,
    time: ActionTime,
    kind: UserActionKind,
    is_gesture: bool,
) -> Vec<page_state::Action<C>> {
    let is_for_whole_run = is_restarting(state, &kind);
    match kind {
        UserActionKind::Set(key, value) if is_for_whole_run => {
            let change = move |config: &mut C| {
                set(config, key, &value);
            };
            vec![page_state::Action::Edit { is_gesture, change: Box::new(change) }]
        }
        kind => live_actions(state, time, kind, is_gesture),
    }
}

/// Replaces the run on a page by one with the new setting.
pub(super) fn restart<C: LiveLab>(page: &Page<C>, setting: NewSetting) {
    let Some(run) = page.playback.staged.run() else { return };
    let time = page.action_time();
    page.earlier_runs.remember(page.config(), &run.model, time.at);

    for action in restart_actions(&run.model, time, setting) {
        page.session.dispatch(action);
    }
    if browser::prefers_reduced_motion() {
        page.session.update_view_state(advance_to_first_read);
    }
}

/// Returns the actions that start a new run with the faults and the last saved value of `model`.
pub fn restart_actions<C: LiveRun>(
    model: &LiveViewModel,
    time: ActionTime,
    NewSetting { key, value, is_gesture }: NewSetting,
) -> Vec<page_state::Action<C>> {
    let newest = model.panels.first().and_then(|panel| panel.newest.at(time.at)).copied().unwrap_or_default();

    let change = move |config: &mut C| {
        *config = config_at(config, time.at);
        set(config, key, &value);
        let start = config.carry_over(newest);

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

/// Lets a new run advance to the result of its first read, for a user whose runs do not play by themselves.
fn advance_to_first_read<C: LiveRun>(config: &mut C) {
    let Some(start) = config.scenario().live.until else { return };
    let model = C::simulate(&phases(config), start + FIRST_READ_MAX);
    let first_read = model.results.iter().find(|result| result.is_read && result.invoked >= start);
    config.scenario_mut().live.until = Some(first_read.map_or(start, |read| read.returned));
}
