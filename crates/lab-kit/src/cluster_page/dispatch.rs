//! Applies a user action (a fault or a setting change) to the live run at the playhead.

use faultline_model::sim::scenario::{Action, STEPS_MAX, Step, parse_steps};
use faultline_model::units::tick::Tick;
use faultline_viz::cluster::actions::UserActionKind;

use crate::live::user_actions;
use crate::page_state::{self, Move, PageState, scene};
use crate::sim::limit::Limit;
use crate::sim::live_params::{CHANGES_MAX, SettingChange, config_at};
use crate::sim::scenario::SimConfig;

/// The time at which the user acts.
#[derive(Clone, Copy)]
pub struct ActionTime {
    /// The playhead.
    pub at: Tick,
    /// How far the run has advanced. It is after `at` while the run is rewound.
    pub now: Tick,
}

/// Returns the action that the story's main button would take.
pub fn suggestion<C: SimConfig>(state: &PageState<C>) -> Option<UserActionKind> {
    let (_, next) = state.next_step()?;
    if let Some(step) = parse_steps(&format!("0 {}", next.opened_by)).0.pop() {
        return Some(UserActionKind::Step(step.action));
    }

    let next_actions = user_actions(&scene::parse::<C>(&next.scene.query));
    let n_done = user_actions(state.scene()).len();
    next_actions.into_iter().nth(n_done).map(|action| action.kind)
}

/// Returns what a fault, a repair or a changed setting does to the page. Doing what the story suggests counts as
/// pressing its main button. If the run is rewound, later actions are discarded and the run forks there. A run that
/// has reached a [`Limit`] stays as it is.
pub fn live_actions<C: SimConfig>(
    state: &PageState<C>,
    time: ActionTime,
    kind: UserActionKind,
    is_gesture: bool,
) -> Vec<page_state::Action<C>> {
    if let Some(story_move) = story_move(state, &kind) {
        return vec![page_state::Action::Move(story_move)];
    }

    let at = next_tenth(time.at);
    let mut forked = state.scene().clone();
    fork(&mut forked, time, at);
    if Limit::of_time(time.at).is_some() || Limit::of_size(&forked).is_some() {
        return Vec::new();
    }

    // Try a change on a copy first, because the open goal may have locked the setting.
    if let UserActionKind::Set(key, value) = &kind {
        let mut changed = state.scene().clone();
        add_change(&mut changed, at, key, value, is_gesture);
        if state.mode().forbids(&config_at(state.scene(), at), &config_at(&changed, at)) {
            return Vec::new();
        }
    }

    let change = move |config: &mut C| {
        fork(config, time, at);
        match kind {
            UserActionKind::Step(action) => add_step(config, at, action),
            UserActionKind::Set(key, value) => add_change(config, at, key, &value, is_gesture),
        }
    };
    vec![
        // Record the current time first, so that undo returns to it.
        page_state::Action::UpdateView(Box::new(move |config| record_time(config, time))),
        page_state::Action::Edit { is_gesture, change: Box::new(change) },
    ]
}

/// Returns the move that an action counts as, if the story suggests it or a task awaits it.
pub(super) fn story_move<C: SimConfig>(state: &PageState<C>, kind: &UserActionKind) -> Option<Move> {
    if let Some((next, _)) = state.next_step()
        && suggestion(state).as_ref() == Some(kind)
    {
        return Some(Move::OpenStep(next));
    }

    let UserActionKind::Set(key, value) = kind else { return None };
    state.mode().attempt(key, value)
}

/// Records how far the run has advanced, and forgets a pause that is not at the playhead.
pub(super) fn record_time<C: SimConfig>(config: &mut C, time: ActionTime) {
    let scenario = config.scenario_mut();
    scenario.live.until = Some(time.now);
    scenario.at = scenario.at.filter(|paused| *paused == time.at);
}

/// Makes the run go on from `at`. A rewound run loses its later actions.
fn fork<C: SimConfig>(config: &mut C, time: ActionTime, at: Tick) {
    let scenario = config.scenario_mut();

    // Otherwise they stay: a goal's solution may have actions that still lie in the future.
    let is_rewound = time.at < time.now;
    if is_rewound {
        scenario.steps.retain(|step| step.at < at);
        scenario.live.changes.retain(|change| change.at < at);
    }

    scenario.live.until = Some(at);
    scenario.at = None;
}

/// Records where the playhead rests and how far a live run has advanced, so that the URL opens paused there.
pub fn record_pause<C: SimConfig>(config: &mut C, time: ActionTime) {
    let is_playing = false;
    record_progress(config, time.now, is_playing);
    config.scenario_mut().at = Some(time.at);
}

/// Lets a live run grow to `at`, if that lies beyond its end. Unless it `is_playing`, it will open paused.
pub fn record_progress<C: SimConfig>(config: &mut C, at: Tick, is_playing: bool) {
    let scenario = config.scenario_mut();
    if scenario.live.until.is_some_and(|until| at > until) {
        scenario.live.until = Some(at);
        scenario.at = (!is_playing).then_some(at);
        config.clear_fingerprint();
    }
}

fn add_step<C: SimConfig>(config: &mut C, at: Tick, action: Action) {
    let steps = &mut config.scenario_mut().steps;
    if steps.len() < STEPS_MAX {
        steps.insert(steps.partition_point(|step| step.at <= at), Step::once(at, action));
    }
}

/// Changes a setting from `at` on. A drag is coalesced into one change.
fn add_change<C: SimConfig>(config: &mut C, at: Tick, key: &'static str, value: &str, is_gesture: bool) {
    let Some(setting) = C::SETTINGS.iter().find(|setting| setting.key == key) else { return };

    let changes = &mut config.scenario_mut().live.changes;
    changes.pop_if(|last| is_gesture && last.key == key);
    let index = changes.partition_point(|change| change.at <= at);
    let has_room = changes.len() < CHANGES_MAX;

    let mut next = config_at(config, at);
    if has_room && setting.value.read(&mut next, value).is_ok() {
        config.scenario_mut().live.changes.insert(index, SettingChange { at, key, value: setting.value.write(&next) });
    }
}

/// Rounds up to the next tenth of a millisecond, the resolution of user actions.
pub fn next_tenth(at: Tick) -> Tick {
    Tick((at.0 / 100 + 1) * 100)
}
