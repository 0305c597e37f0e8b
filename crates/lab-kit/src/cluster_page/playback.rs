//! Runs the scene of a simulator lab's page, and moves the playhead through it.

use std::cell::Cell;
use std::rc::Rc;

use faultline_model::units::tick::Tick;
use faultline_viz::playback::{Playhead, use_timeline};
use yew::prelude::*;

use super::dispatch::{ActionTime, record_pause, record_progress};
use super::spec::ClusterRest;
use super::stage::Rewind;
use super::staged::{Staged, use_staged};
use crate::layout::LabLayout;
use crate::live::{LiveLab, n_user_actions};
use crate::page_state::autoplay::use_autoplay;
use crate::page_state::cues::use_has_moved;
use crate::page_state::session::Session;
use crate::page_state::{Mode, Move};
use crate::rest::Rest;

/// A run and the place in it.
#[derive(Clone)]
pub struct Playback {
    pub staged: Staged,
    pub playhead: Playhead,
    pub rewind: Rc<Cell<Rewind>>,
}

impl Playback {
    /// Returns where the run had got to before the user rewound it, or zero.
    pub fn rewound_from(&self) -> Tick {
        self.rewind.get().from
    }
}

/// Returns the run of the scene, and its playhead.
#[hook]
pub fn use_playback<C: LiveLab>(session: &Session<C>, layout: &LabLayout, rest: &Rest<ClusterRest<C>>) -> Playback {
    let config = &session.config;
    let live_until = config.scenario().live.until;
    let is_live = live_until.is_some();
    let paused_at = if is_live { config.scenario().at } else { None };

    // Undo, navigation and every user action move a live run to the time in its configuration.
    let has_moved = use_has_moved(session, (live_until, paused_at, n_user_actions(config)));
    let rewind = use_memo((), |()| Cell::new(Rewind::default()));
    if has_moved {
        // A paused run may have got further than its playhead.
        let from = paused_at.and(live_until).unwrap_or_default();
        // A replayed result stays selected when the pause at its end is recorded.
        let selected = if from == rewind.get().from { rewind.get().selected } else { None };
        rewind.set(Rewind { from, selected });
    }

    let previous_playhead = use_mut_ref(|| None::<Playhead>);
    let played_until = if has_moved { None } else { previous_playhead.borrow().as_ref().map(Playhead::now) };
    let staged = use_staged(session, layout, rest, played_until.max(live_until).unwrap_or_default());

    let timeline = staged.timeline(config);
    let at = paused_at.or(live_until).unwrap_or_else(|| config.initial_playhead(timeline.end()));
    let mut playhead = use_timeline(timeline, at, &pause_handler(session, layout, &rewind));
    if has_moved && playhead.is_open_ended() {
        let plays = paused_at.is_none() && layout.mode.runs_on();
        playhead = playhead.jumped(at, plays);
    }

    let playhead = use_autoplay(session, playhead);
    previous_playhead.replace(Some(playhead.clone()));
    use_pause_at_goal(session, &playhead);

    Playback { staged, playhead, rewind }
}

/// Returns the handler that records where the playhead has come to rest.
fn pause_handler<C: LiveLab>(session: &Session<C>, layout: &LabLayout, rewind: &Rc<Cell<Rewind>>) -> Callback<Tick> {
    let session = session.clone();
    let rewind = rewind.clone();
    // A text or the story editor decides where its live run stops.
    let is_own_run = layout.mode.runs_on() && !layout.mode.is_scripted() && !layout.is_editing();

    Callback::from(move |at| {
        let time = ActionTime { at, now: rewind.get().from.max(at) };
        session.update_view_state(move |config| {
            if is_own_run || config.scenario().live.until.is_none() {
                record_pause(config, time);
            }
        });
    })
}

/// Returns the handler of moves. One that leaves Play first records how far its live run has got.
pub fn moves_that_keep_progress<C: LiveLab>(session: &Session<C>, playhead: &Playhead) -> Callback<Move> {
    let session = session.clone();
    let playhead = playhead.clone();
    session.on_move().reform(move |pressed| {
        if *session.mode() == Mode::Play && matches!(pressed, Move::ListChallenges | Move::ResumeStory) {
            let Playhead { at, is_playing, .. } = playhead.latest();
            session.update_view_state(move |config| record_progress(config, at, is_playing));
        }
        pressed
    })
}

/// Pauses a live run at the moment that reaches the goal, so that the picture stays with the takeaway.
#[hook]
fn use_pause_at_goal<C: LiveLab>(session: &Session<C>, playhead: &Playhead) {
    let session = session.clone();
    let at = playhead.at;
    use_effect_with(session.mode().is_goal_reached() && playhead.is_open_ended(), move |is_reached| {
        if *is_reached {
            session.update_view_state(move |config| record_pause(config, ActionTime { at, now: at }));
        }
    });
}
