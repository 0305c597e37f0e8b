//! The page of every lab that runs the simulator.
//!
//! A control sends a plain [`Action`](crate::page_state::Action), and the reducer changes the scene. [`ClusterPage`] then
//! renders again:
//!
//! - `shown_run` runs the scene, and chooses the stage of a live run or of a finite scenario
//! - `playback` moves the playhead through that run
//! - `stage` draws the run at the playhead
//!
//! Most stories are live runs, so the code for finite scenarios is part of a lab's [rest](crate::rest).

mod earlier_run;
pub mod events;
mod history_strip;
mod leader_button;
mod playback;
mod replay_notice;
mod shown_run;
mod spec;
mod stage;
mod state;
mod timed_controls;
mod timeline;

use std::rc::Rc;

use faultline_ui::memo::{MemoKey, use_stable_callback};
use faultline_ui::widgets::placeholder;
use faultline_viz::cluster::actions::UserActionKind;
use faultline_viz::fault_menu::ControlsState;
use yew::prelude::*;

use self::earlier_run::use_earlier_run;
use self::leader_button::RunningLeader;
pub use self::leader_button::leader_button;
use self::playback::{moves_that_keep_progress, use_playback};
use self::replay_notice::use_replay_notice;
pub use self::spec::{ClusterRest, ClusterSpec, SharedRest};
pub use self::stage::StageView;
pub use self::state::ClusterPageState;
pub use self::timed_controls::timed_controls;
use super::ClusterLab;
use crate::controls::Controls;
use crate::controls::lockable::lockable;
use crate::frame::PageSlots;
use crate::layout::use_layout;
use crate::page_state::session::{Session, use_session};
use crate::page_state::{FAULTS_KEY, Mode};
use crate::rest::use_rest;
use crate::why::use_why;

#[derive(Properties)]
pub struct ClusterPageProps<C: ClusterLab> {
    pub spec: &'static ClusterSpec<C>,
}

/// Always equal, because a lab has only one spec.
impl<C: ClusterLab> PartialEq for ClusterPageProps<C> {
    fn eq(&self, _: &Self) -> bool {
        true
    }
}

/// The page of a simulator lab.
#[component]
pub fn ClusterPage<C: ClusterLab>(&ClusterPageProps { spec }: &ClusterPageProps<C>) -> Html {
    let page = use_page(spec);
    let shown_run = &page.playback.shown_run;

    // Memoised controls and parts of the picture keep their handlers.
    let on_press = use_stable_callback(page.handler(ClusterPageState::press));
    let session_at_playhead = page.session_at_playhead();

    let mut stage = shown_run.stage(&page, &session_at_playhead.config, &on_press);
    let mut controls = use_controls(spec, &page, &session_at_playhead);
    if let (Some(stage), Some(extend)) = (&mut stage, page.rest.get().and_then(|rest| rest.extend_stage)) {
        extend(&session_at_playhead, &page.layout, stage);
        controls.board = stage.board.take();
    }
    let stage_slots =
        stage.map_or_else(|| page.loading_slots(), |stage| stage.slots(&page, &session_at_playhead.config));

    let tab_props = page.for_tabs(session_at_playhead);
    let menu = shown_run.menu(&page, tab_props.as_ref(), on_press);
    let tabs = tab_props.map_or_else(placeholder, |tab_props| page.rest.view(|rest| (rest.tabs)(&tab_props)));
    let fingerprint = shown_run::use_fingerprint(&page);

    let slots = PageSlots {
        class: spec.class,
        aria_labels: ["The system", "Guide and controls"],
        fingerprint: fingerprint.as_deref(),
        is_picture_tall: C::IS_TALL && !page.layout.viewport.is_narrow,
        is_stale: shown_run.run().is_none(),
        playhead: Some(page.playback.playhead.clone()),
        play_prompt: controls.prompt.or_else(|| shown_run.play_prompt(&page)),
        controls,
        selection: menu.map(|menu| lockable(FAULTS_KEY, menu)),
        tabs,
        ..stage_slots
    };
    let leader = shown_run.run().and_then(|run| run.model.panels.first()?.running_leader(page.playback.playhead.at));
    html! {
        <ContextProvider<RunningLeader> context={RunningLeader(leader)}>
            { page.layout.view(&page.session, page.why.fill(slots)) }
        </ContextProvider<RunningLeader>>
    }
}

/// Gathers the page's state, and runs its scene.
#[hook]
fn use_page<C: ClusterLab>(spec: &'static ClusterSpec<C>) -> ClusterPageState<C> {
    let mut session = use_session::<C>();
    let suggested = session.state.suggestion();
    if let Some(UserActionKind::Set(key, _)) = suggested {
        session.highlight(key);
    }

    let mut layout = use_layout(&session);
    let rest = use_rest(spec.rest, &layout);
    let playback = use_playback(&session, &layout, &rest);
    layout.on_move = moves_that_keep_progress(&session, &playback.playhead);

    let notice_span = use_replay_notice(&session, &playback.playhead);
    let earlier_run = use_earlier_run(&session, playback.shown_run.run());
    let selection = use_selection(&layout.mode);
    let shows_routine = use_state(|| false);

    // Play has the history chart and "Why?" on screen.
    let loaded = if layout.mode == Mode::Play { rest.require() } else { rest.get() };
    let on_screen = playback.shown_run.on_screen(&session, &playback);
    let why = use_why(loaded.and_then(|rest| rest.why), &session, &layout, &playback.playhead, on_screen);

    ClusterPageState {
        session,
        layout,
        rest,
        playback,
        suggested,
        notice_span,
        earlier_run,
        selection,
        shows_routine,
        why,
    }
}

/// Returns the part of the picture that is selected. A challenge opens without the menu of the scene before.
#[hook]
fn use_selection(mode: &Mode) -> UseStateHandle<ControlsState> {
    let selection = use_state_eq(ControlsState::default);

    let challenge = if let Mode::Challenge { exercise, .. } = mode { Some(exercise.id.clone()) } else { None };
    let setter = selection.setter();
    use_effect_with(challenge, move |challenge| {
        if challenge.is_some() {
            setter.set(ControlsState::default());
        }
    });

    selection
}

/// Returns the lab's controls for the session at the playhead. Playback does not render them again.
#[hook]
fn use_controls<C: ClusterLab>(
    spec: &'static ClusterSpec<C>,
    page: &ClusterPageState<C>,
    current: &Session<C>,
) -> Controls {
    let rest = page.rest.get();
    let controls = rest.map_or(spec.controls, |rest| rest.controls);

    let memo_key = MemoKey::new((current.memo_key(), current.actions_so_far().len(), rest.is_some()));
    let memoised = use_memo(memo_key, |memo_key| controls(current).memoised(memo_key));
    Rc::unwrap_or_clone(memoised)
}
