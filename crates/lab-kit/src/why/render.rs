//! The entry point of the lazily loaded part of "Why?", which shows either the notice or the open inquiry.

use std::rc::Rc;

use faultline_model::analysis::explain::RunFacts;
use faultline_model::units::ids::OpId;
use faultline_model::units::tick::Tick;
use faultline_platform::embed;
use faultline_viz::playback::{AfterJump, Playhead};
use faultline_viz::wording::Narrate;
use yew::Callback;

use super::inquiry::Subject;
use super::inquiry_view::{ask_handler, show_inquiry};
use super::lab::Explained;
use super::notice_view::{pause_switch, show_notice};
use super::open_inquiry::{InquiryView, run_identity};
use super::page::{Why, WhyContext};
use super::state::WhyState;
use crate::layout::LabLayout;
use crate::page_state::{Cause, Mode};

/// Returns whether the page explains its run. It must never answer an open question or goal.
fn is_offered(layout: &LabLayout) -> bool {
    layout.mode == Mode::Play
        && !layout.is_editing()
        && !layout.is_presented
        && embed::goal_text().is_none()
        && !embed::hides("beside")
}

/// Returns what "Why?" adds to a page in this render.
pub fn render_why<C: Explained>(context: &WhyContext<C>) -> Why {
    let WhyContext { session, layout, playhead, run, .. } = context;
    let state = WhyState::of(context);
    let paused_run = state.paused_run.take();
    if !is_offered(layout) || run.systems.is_empty() {
        state.open.take();
        return Why { narrate: Some(Narrate::FULL), ..Why::default() };
    }

    let identity = || run_identity(&session.config.to_query());
    let on_ask = ask_handler(context, &state);
    let mut reached = run.reached;
    let mut why = match state.inquiry_about(identity) {
        Some((open, view)) => {
            // An inquiry remembers how far its run had got. A rerun that is being watched is another run.
            if !matches!(view, InquiryView::Watch(_)) {
                reached = open.reached;
            }
            show_inquiry(context, &state, &open, view)
        }
        None => show_notice(context, &state, &on_ask),
    };

    // A live run that has paused at an anomaly goes on when a setting changes, as it does after a fault.
    if session.state.cause == Cause::Edit && paused_run.is_some_and(|paused_run| paused_run != identity()) {
        why.after_render = Some(resume_handler(playhead.clone()));
    }

    state.on_mark.replace(mark_handler(run.systems.clone(), reached, playhead, &on_ask));
    Why {
        narrate: Some(Narrate::FULL),
        switch: session.config.start_of_act(playhead.at).is_none().then(|| pause_switch(playhead)),
        on_ask: Some(state.on_mark_proxy.clone()),
        ..why
    }
}

fn resume_handler(playhead: Playhead) -> Callback<()> {
    Callback::from(move |()| {
        if !playhead.latest().is_playing {
            playhead.jump(playhead.now(), AfterJump::Play);
        }
    })
}

/// Returns the handler that asks about a mark's operation, with the anomaly that it is known to have.
fn mark_handler(
    systems: Vec<Rc<RunFacts>>,
    reached: Tick,
    playhead: &Playhead,
    on_ask: &Callback<Subject>,
) -> Callback<(usize, OpId)> {
    let playhead = playhead.clone();
    on_ask.reform(move |(system, op): (usize, OpId)| {
        let facts = systems[system].clone();
        Subject { system, anomaly: facts.anomaly_of(op, reached.max(playhead.now())).copied(), facts, op }
    })
}
