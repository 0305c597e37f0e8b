//! Tells the user when a changed setting has rewritten the past of a live run, instead of applying from now on.

use std::ops::Range;

use faultline_model::units::tick::Tick;
use faultline_viz::playback::Playhead;
use yew::prelude::*;

use crate::cluster::ClusterLab;
use crate::page_state::Cause;
use crate::page_state::session::Session;
use crate::scenario::actions::n_user_actions;

/// Precedes the caption after such a change.
pub const NOTICE: &str = "Replayed from the start. ";
/// How long the notice stays while the run plays at normal speed, in seconds.
const NOTICE_S: u64 = 4;

/// Returns the part of the run whose caption has the notice. A run without user actions has no past worth one.
#[hook]
pub fn use_replay_notice<C: ClusterLab>(session: &Session<C>, playhead: &Playhead) -> Range<Tick> {
    let config = &session.config;
    let state = use_mut_ref(|| (config.clone(), Range::default()));
    let mut state = state.borrow_mut();
    let (before, span) = &mut *state;
    if before != config {
        let n_actions = n_user_actions(config);
        let is_own_edit = session.state.cause == Cause::Edit && !session.mode().is_scripted();
        let is_new_run = config.scenario().live.until != before.scenario().live.until;
        if !is_own_edit || is_new_run || n_actions == 0 || n_actions != n_user_actions(before) {
            *span = Range::default();
        } else if !config.is_same_run(before, "do") {
            *span = playhead.at..playhead.at + Tick(NOTICE_S * playhead.normal_speed());
        }
        before.clone_from(config);
    }
    span.clone()
}
