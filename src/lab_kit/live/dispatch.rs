//! What a reader does becomes a part of the run, at the moment that he sees.

use faultline_model::scenario::STEPS_MAX;
use faultline_model::tick::Tick;

use super::clock::Clock;
use super::lab::Living;
use crate::lab_kit::session::Session;
use crate::lab_kit::setting::Value;
use crate::lab_kit::sim::live_params::{Change, settled};
use crate::ui::text_field::Given;

/// Does something at the moment that is shown. In a past moment, a new run begins there.
pub fn act<C: Living>(session: &Session<C>, clock: &Clock, change: impl FnOnce(&mut C, Tick) + 'static) {
    let Clock { now, at, is_past, .. } = clock.latest();
    let at = next_tenth(at);
    // Whoever takes it back is where he was.
    session.note(move |config| config.script_mut().live.until = Some(now));
    session.change(false, move |config| {
        let script = config.script_mut();
        if script.steps.len() >= STEPS_MAX {
            return;
        }
        if is_past {
            script.steps.retain(|step| step.at < at);
            script.live.changes.retain(|change| change.at < at);
        }
        (script.live.until, script.at) = (Some(at), None);
        change(config, at);
        // What is shown of a solution may still be to come.
        let script = config.script_mut();
        script.steps.sort_by_key(|step| step.at);
        script.live.changes.sort_by_key(|change| change.at);
    });
    clock.set(at);
    clock.go_on();
}

/// The next time of a deed: a tenth of a millisecond.
fn next_tenth(at: Tick) -> Tick {
    Tick((at.0 / 100 + 1) * 100)
}

/// Moves a setting. A drag is one change.
pub fn set<C: Living>(
    session: &Session<C>,
    clock: &Clock,
    key: &'static str,
    value: &'static dyn Value<C>,
    given: Given,
) {
    let Given { text, is_gesture } = given;
    let write = move |config: &mut C, at: Tick| {
        let mut next = settled(config, at);
        if value.read(&mut next, &text).is_ok() {
            config.script_mut().live.changes.push(Change { at, key, value: value.write(&next) });
        }
    };
    if !is_gesture {
        return act(session, clock, write);
    }
    let at = next_tenth(clock.latest().at);
    session.change(true, move |config| {
        let script = config.script_mut();
        if script.live.changes.last().is_some_and(|last| last.key == key) {
            script.live.changes.pop();
        }
        script.live.until = Some(at);
        write(config, at);
    });
}
