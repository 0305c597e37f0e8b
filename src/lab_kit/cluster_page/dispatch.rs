//! Applies a user action (a fault or a setting change) to the live run at the playhead.

use faultline_model::scenario::{Action, STEPS_MAX, Step};
use faultline_model::tick::Tick;

use crate::lab_kit::session::Session;
use crate::lab_kit::sim::live_params::{CHANGES_MAX, SettingChange, config_at};
use crate::lab_kit::sim::scenario::SimConfig;
use crate::ui::text_field::InputValue;

/// The time at which the user acts.
#[derive(Clone, Copy)]
pub struct Moment {
    /// The playhead.
    pub at: Tick,
    /// How far the run has advanced. It is after `at` while the run is rewound.
    pub now: Tick,
}

/// Injects a fault, or repairs one.
pub fn apply_action<C: SimConfig>(session: &Session<C>, moment: Moment, action: Action) {
    apply(session, moment, false, move |config, at| {
        let steps = &mut config.scenario_mut().steps;
        if steps.len() < STEPS_MAX {
            steps.insert(steps.partition_point(|step| step.at <= at), Step::once(at, action));
        }
    });
}

/// Changes a setting. A drag is coalesced into one change.
pub fn apply_setting<C: SimConfig>(session: &Session<C>, moment: Moment, key: &'static str, input: InputValue) {
    let Some(setting) = C::SETTINGS.iter().find(|setting| setting.key == key) else { return };
    apply(session, moment, input.is_gesture, move |config, at| {
        let changes = &mut config.scenario_mut().live.changes;
        changes.pop_if(|last| input.is_gesture && last.key == key);
        let (index, has_room) = (changes.partition_point(|change| change.at <= at), changes.len() < CHANGES_MAX);
        let mut next = config_at(config, at);
        if has_room && setting.value.read(&mut next, &input.text).is_ok() {
            config
                .scenario_mut()
                .live
                .changes
                .insert(index, SettingChange { at, key, value: setting.value.write(&next) });
        }
    });
}

/// Applies `change` at the playhead. If the run is rewound, later actions are discarded and the run forks there.
fn apply<C: SimConfig>(
    session: &Session<C>,
    moment: Moment,
    is_gesture: bool,
    change: impl FnOnce(&mut C, Tick) + 'static,
) {
    let at = next_tenth(moment.at);
    // Record the current time first, so that undo returns to it.
    session.update_view_state(move |config| config.scenario_mut().live.until = Some(moment.now));
    session.change(is_gesture, move |config| {
        let scenario = config.scenario_mut();
        // Otherwise they stay: a goal's solution may have actions that still lie in the future.
        if moment.at < moment.now {
            scenario.steps.retain(|step| step.at < at);
            scenario.live.changes.retain(|change| change.at < at);
        }
        (scenario.live.until, scenario.at) = (Some(at), None);
        change(config, at);
    });
}

/// Rounds up to the next tenth of a millisecond, the resolution of user actions.
pub fn next_tenth(at: Tick) -> Tick {
    Tick((at.0 / 100 + 1) * 100)
}
