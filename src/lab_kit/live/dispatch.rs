//! Applies a user action (a fault or a setting change) to the live run at the playhead.

use faultline_model::scenario::STEPS_MAX;
use faultline_model::tick::Tick;

use super::clock::LiveClock;
use super::lab::LiveLab;
use crate::lab_kit::session::Session;
use crate::lab_kit::setting::SettingValue;
use crate::lab_kit::sim::live_params::{SettingChange, config_at};
use crate::ui::text_field::InputValue;

/// Applies `change` at the playhead. If the clock is rewound, later actions are discarded and the run forks there.
pub fn apply_action<C: LiveLab>(session: &Session<C>, clock: &LiveClock, change: impl FnOnce(&mut C, Tick) + 'static) {
    let LiveClock { now, at, is_past, .. } = clock.latest();
    let at = next_tenth(at);
    // Record the current time first, so that undo returns to it.
    session.update_view_state(move |config| config.scenario_mut().live.until = Some(now));
    session.change(false, move |config| {
        let scenario = config.scenario_mut();
        if scenario.steps.len() >= STEPS_MAX {
            return;
        }
        if is_past {
            scenario.steps.retain(|step| step.at < at);
            scenario.live.changes.retain(|change| change.at < at);
        }
        (scenario.live.until, scenario.at) = (Some(at), None);
        change(config, at);
        // A goal's solution may have actions that still lie in the future.
        let scenario = config.scenario_mut();
        scenario.steps.sort_by_key(|step| step.at);
        scenario.live.changes.sort_by_key(|change| change.at);
    });
    clock.set(at);
    clock.resume();
}

/// Rounds up to the next tenth of a millisecond, the resolution of user actions.
fn next_tenth(at: Tick) -> Tick {
    Tick((at.0 / 100 + 1) * 100)
}

/// Changes a setting at the playhead. A drag is coalesced into one change.
pub fn apply_setting<C: LiveLab>(
    session: &Session<C>,
    clock: &LiveClock,
    key: &'static str,
    value: &'static dyn SettingValue<C>,
    input: InputValue,
) {
    let InputValue { text, is_gesture } = input;
    let write = move |config: &mut C, at: Tick| {
        let mut next = config_at(config, at);
        if value.read(&mut next, &text).is_ok() {
            config.scenario_mut().live.changes.push(SettingChange { at, key, value: value.write(&next) });
        }
    };
    if !is_gesture {
        return apply_action(session, clock, write);
    }
    let at = next_tenth(clock.latest().at);
    session.change(true, move |config| {
        let scenario = config.scenario_mut();
        if scenario.live.changes.last().is_some_and(|last| last.key == key) {
            scenario.live.changes.pop();
        }
        scenario.live.until = Some(at);
        write(config, at);
    });
}
