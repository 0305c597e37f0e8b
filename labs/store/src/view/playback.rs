//! Runs the scene of the lab's page, and moves the playhead through it.

use std::rc::Rc;

use faultline_lab_kit::page_state::autoplay::use_autoplay;
use faultline_lab_kit::page_state::cues::use_has_moved;
use faultline_lab_kit::page_state::session::Session;
use faultline_lab_kit::page_state::{Mode, scene};
use faultline_model::partitioning::store::{Client, Scenario};
use faultline_model::units::tick::Tick;
use faultline_viz::playback::{AfterJump, Place, PlaySegment, Playhead, use_timeline};
use yew::prelude::*;

use super::exhibit::Exhibit;
use crate::run::playable::Playable;
use crate::settings::StoreConfig;
use crate::settings::query::TIME_MAX;

/// Returns the time at which the text stops the run, if it does.
fn scripted_end(session: &Session<StoreConfig>) -> Option<Tick> {
    match session.mode() {
        mode if mode.is_scripted() => scene::end_time(&mode.shown()?.scene),
        mode => mode.is_asking().then(|| session.config.last_event()),
    }
}

fn first_result(scenario: &Scenario, client: Client) -> Tick {
    Playable::new(scenario, Tick::SECOND).next_result(client, Tick::ZERO)
}

/// Returns how far to simulate an open-ended run: to a whole second, more than one second ahead of the playhead.
fn simulated_until(reached: Tick) -> Tick {
    Tick::from_secs(reached.0 / Tick::SECOND.0 + 2).min(TIME_MAX)
}

/// Returns the run of the exhibit or else of the scene, and the playhead.
#[hook]
pub fn use_playback(session: &Session<StoreConfig>, exhibit: &Option<Rc<Exhibit>>) -> (Rc<Playable>, Playhead) {
    let config = &session.config;
    let scenario = exhibit.as_ref().map_or(&config.scenario, |exhibit| &exhibit.scenario);
    let configured_time = config.now();
    let summary_scenario = matches!(session.mode(), Mode::Summary).then(|| scenario.clone());
    // An exhibit, the summary and the text each end the run at a set time, in this order of precedence.
    let fixed_end = *use_memo(
        (exhibit.clone(), summary_scenario, scripted_end(session)),
        |(exhibit, summary_scenario, scripted_end)| {
            if let Some(exhibit) = exhibit {
                return Some(exhibit.witness.map_or(Tick::ZERO, |client| first_result(scenario, client)));
            }
            if let Some(scenario) = summary_scenario {
                return Some(first_result(scenario, Client::Reader).max(configured_time));
            }
            *scripted_end
        },
    );

    // Undo, navigation and every press move the run to the time in its configuration.
    let has_moved = use_has_moved(session, (scenario.clone(), config.at, fixed_end));
    let previous = use_mut_ref(|| None::<Playhead>);
    let reached =
        if has_moved { configured_time } else { previous.borrow().as_ref().map_or(configured_time, Playhead::now) };
    let end = fixed_end.unwrap_or(simulated_until(reached));
    let playable = use_memo((scenario.clone(), end), |(scenario, end)| Playable::new(scenario, *end));

    let on_rest = {
        // Only a run without a set end records its playhead.
        let session = fixed_end.is_none().then(|| session.clone());
        Callback::from(move |Place { at, .. }| {
            if let Some(session) = &session {
                session.update_view_state(move |config| config.at = Some(at));
            }
        })
    };
    let playhead_at = fixed_end.unwrap_or(configured_time);
    let playhead = use_timeline(playable.clone(), playhead_at, &on_rest);
    let playhead = if !has_moved {
        playhead
    } else if exhibit.is_some() {
        playhead.playing(PlaySegment { from: Some(Tick::ZERO), until: None, lasts_ms: None })
    } else {
        let is_paused = config.at.is_some();
        let then = if fixed_end.is_none() && !is_paused { AfterJump::Play } else { AfterJump::Pause };
        playhead.jumped(playhead_at, then)
    };

    let playhead = use_autoplay(session, playhead);
    previous.replace(Some(playhead.clone()));
    (playable, playhead)
}
