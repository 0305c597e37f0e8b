//! Runs the scene of a simulator lab's page, and moves the playhead through it.

use faultline_model::units::tick::Tick;
use faultline_platform::browser;
use faultline_viz::cluster::view_model::ClusterRun;
use faultline_viz::playback::{AfterJump, Place, PlaySegment, Playhead, Rewind, use_timeline};
use yew::prelude::*;

use super::shown_run::{ShownRun, use_shown_run};
use super::spec::ClusterRest;
use crate::cluster::ClusterLab;
use crate::layout::LabLayout;
use crate::page_state::autoplay::use_autoplay;
use crate::page_state::cues::{use_has_moved, use_on_cue};
use crate::page_state::session::Session;
use crate::page_state::{Action, Mode, Move};
use crate::rest::Rest;
use crate::scenario::actions::n_user_actions;

/// A run and the place in it.
#[derive(Clone)]
pub struct Playback {
    pub shown_run: ShownRun,
    pub playhead: Playhead,
}

impl Playback {
    /// Returns where the run had got to before the user rewound it, or zero.
    pub fn rewound_from(&self) -> Tick {
        self.playhead.rewind().from
    }
}

/// Returns the run of the scene, and its playhead.
#[hook]
pub fn use_playback<C: ClusterLab>(session: &Session<C>, layout: &LabLayout, rest: &Rest<ClusterRest<C>>) -> Playback {
    let config = &session.config;
    let live_until = config.scenario().live.until;
    let paused_at = live_until.and(config.scenario().at);

    // Undo, navigation and every user action move a live run to the time in its configuration.
    let has_moved = use_has_moved(session, (live_until, paused_at, n_user_actions(config)));
    let previous_playhead = use_mut_ref(|| None::<Playhead>);
    let played_until = if has_moved { None } else { previous_playhead.borrow().as_ref().map(Playhead::now) };
    let shown_run = use_shown_run(session, layout, rest, played_until.max(live_until).unwrap_or_default());

    let timeline = shown_run.timeline(config);
    let first_rest = timeline.rest_after(Tick::ZERO);
    let at = paused_at.or(live_until).unwrap_or_else(|| config.initial_playhead(timeline.end()));
    let mut playhead = use_timeline(timeline, at, &pause_handler(session, layout));
    if has_moved {
        // A paused run may have got further than its playhead.
        let from = paused_at.and(live_until).unwrap_or_default();
        // A replayed result stays selected when the pause at its end is recorded.
        let selected = if from == playhead.rewind().from { playhead.rewind().selected } else { None };
        playhead.set_rewind(Rewind { from, selected });
    }
    if has_moved && playhead.is_open_ended() {
        let then = if paused_at.is_none() && layout.mode.runs_on() { AfterJump::Play } else { AfterJump::Pause };
        playhead = playhead.jumped(at, then);
    }

    let playhead = use_autoplay(session, playhead);
    let playhead = use_first_act(session, playhead, first_rest);
    previous_playhead.replace(Some(playhead.clone()));
    use_pause_at_goal(session, &playhead);
    use_first_read(session, shown_run.run());

    Playback { shown_run, playhead }
}

/// Plays the first act of a run that has acts, when Play opens it without a place for the playhead.
#[hook]
fn use_first_act<C: ClusterLab>(session: &Session<C>, playhead: Playhead, first_rest: Option<Tick>) -> Playhead {
    // The run may arrive after the cue, with the lab's rest.
    let has_opened = use_has_moved(session, first_rest.is_some());
    let is_unplaced = *session.mode() == Mode::Play && session.config.scenario().at.is_none();
    if !(has_opened && is_unplaced && first_rest.is_some()) {
        return playhead;
    }
    playhead.playing(PlaySegment { from: Some(Tick::ZERO), until: first_rest, lasts_ms: None })
}

/// Returns the handler that records where the playhead has come to rest.
fn pause_handler<C: ClusterLab>(session: &Session<C>, layout: &LabLayout) -> Callback<Place> {
    // A text or the story editor decides where its live run stops.
    let is_own_run = layout.mode.runs_on() && !layout.mode.is_scripted() && !layout.is_editing();
    if session.config.is_live() && !is_own_run {
        return Callback::noop();
    }

    let session = session.clone();
    Callback::from(move |place| session.dispatch(Action::Pause(place)))
}

/// Returns the handler of moves. One that leaves Play first records how far its live run has got.
pub fn moves_that_keep_progress<C: ClusterLab>(session: &Session<C>, playhead: &Playhead) -> Callback<Move> {
    let session = session.clone();
    let playhead = playhead.clone();
    session.on_move().reform(move |pressed| {
        if *session.mode() == Mode::Play && matches!(pressed, Move::ListChallenges | Move::ResumeStory) {
            let place = playhead.place();
            let is_playing = playhead.latest().is_playing;
            session.dispatch(if is_playing { Action::Advance(place.at) } else { Action::Pause(place) });
        }
        pressed
    })
}

/// Pauses a live run at the moment that reaches the goal, so that the picture stays with the takeaway.
#[hook]
fn use_pause_at_goal<C: ClusterLab>(session: &Session<C>, playhead: &Playhead) {
    let session = session.clone();
    let at = playhead.at;
    use_effect_with(session.mode().is_goal_reached() && playhead.is_open_ended(), move |is_reached| {
        if *is_reached {
            session.dispatch(Action::Pause(Place::latest(at)));
        }
    });
}

/// Advances a new run to the result of its first read, for a user whose runs do not play by themselves.
#[hook]
fn use_first_read<C: ClusterLab>(session: &Session<C>, run: Option<&ClusterRun>) {
    let start = session.state.end_of_replaced_run().and(session.config.scenario().live.until);
    let results = start.and(run).into_iter().flat_map(|run| &run.model.results);
    let first_read = results.filter(|result| result.is_read).find(|read| Some(read.invoked) >= start);
    let returned = first_read.map(|read| read.returned);

    let advanced = session.clone();
    use_on_cue(session, move || {
        if let Some(returned) = returned
            && browser::prefers_reduced_motion()
        {
            advanced.dispatch(Action::Advance(returned));
        }
    });
}
