//! Runs the scene of the lab's page, and moves the playhead through it.

use std::rc::Rc;

use faultline_lab_kit::page_state::autoplay::use_autoplay;
use faultline_lab_kit::page_state::cues::use_has_moved;
use faultline_lab_kit::page_state::session::Session;
use faultline_model::units::tick::Tick;
use faultline_viz::playback::{AfterJump, Place, Playhead, Rewind, Timeline, use_timeline};
use yew::prelude::*;

use crate::run::comparison::{Comparison, horizon};
use crate::settings::FamiliesConfig;

/// Returns the three runs of the scene, and the playhead.
#[hook]
pub fn use_playback(session: &Session<FamiliesConfig>) -> (Rc<Comparison>, Playhead) {
    let scenario = &session.config.scenario;
    let until = scenario.live.until;
    let is_live = until.is_some();
    let configured_at = scenario.at.or(scenario.live.until);

    // Undo, navigation and every user action move a live run to the time in its configuration.
    let position = (until, scenario.at, scenario.steps.len(), scenario.live.changes.len());
    let has_moved = use_has_moved(session, position);
    let previous = use_mut_ref(|| None::<Playhead>);
    let played_to = if has_moved { None } else { previous.borrow().as_ref().map(Playhead::now) };
    let reached = if is_live { played_to.max(configured_at).max(until).unwrap_or_default() } else { Tick::ZERO };
    // The horizon is part of the key, so that a live run is simulated further as the playhead advances.
    let comparison = use_memo((session.config.run_key(), horizon(reached)), |(run, _)| Comparison::new(run, reached));

    let end = comparison.end();
    let at = configured_at.unwrap_or(end);
    let on_rest = {
        let session = session.clone();
        Callback::from(move |Place { at, .. }| session.update_view_state(move |config| rest_at(config, at, end)))
    };
    let playhead = use_timeline(comparison.clone(), at, &on_rest);
    playhead.set_rewind(Rewind { from: until.unwrap_or_default(), selected: None });
    let playhead = if has_moved && is_live {
        let then = if scenario.at.is_none() && session.mode().runs_on() { AfterJump::Play } else { AfterJump::Pause };
        playhead.jumped(at, then)
    } else {
        playhead
    };

    let playhead = use_autoplay(session, playhead);
    previous.replace(Some(playhead.clone()));
    (comparison, playhead)
}

/// Records the playhead. A finished run has none, so that it stays finished when a setting makes it longer.
pub fn rest_at(config: &mut FamiliesConfig, at: Tick, end: Tick) {
    let scenario = &mut config.scenario;
    scenario.live.until = scenario.live.until.map(|until| until.max(at));
    scenario.at = (at < end).then_some(at);
}
