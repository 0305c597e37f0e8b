//! [`ClusterPageState`]: the state of a simulator lab's page in one render, and its handlers for presses and sliders.

use std::ops::Range;
use std::rc::Rc;

use faultline_model::units::tick::Tick;
use faultline_ui::lazy::RenderFn;
use faultline_viz::cluster::actions::UserActionKind;
use faultline_viz::cluster::canvas::{Canvas, CanvasInput, Press, StepFraming};
use faultline_viz::cluster::history_chart::EarlierRun;
use faultline_viz::cluster::layout::ClusterLayout;
use faultline_viz::cluster::view_model::{ClusterRun, Participant};
use faultline_viz::fault_menu::{ControlsState, Selection};
use yew::prelude::*;

use super::history_strip::StripProps;
use super::playback::Playback;
use super::spec::ClusterRest;
use crate::cluster::tabs::props::ClusterTabProps;
use crate::cluster::{ClusterLab, PictureHost};
use crate::frame::PageSlots;
use crate::layout::LabLayout;
use crate::page_state::session::Session;
use crate::rest::Rest;
use crate::scenario::live_params::config_at;
use crate::why::Why;

/// The page's state, as of the current render.
#[derive(Clone)]
pub struct ClusterPageState<C: ClusterLab> {
    pub(super) session: Session<C>,
    pub(super) layout: LabLayout,
    pub(super) rest: Rest<ClusterRest<C>>,
    pub(super) playback: Playback,
    /// The action that the story's main button would take.
    pub(super) suggested: Option<UserActionKind>,
    /// The part of the run whose caption says that it was replayed from the start.
    pub(super) notice_span: Range<Tick>,
    pub(super) earlier_run: Option<Rc<EarlierRun>>,
    pub(super) selection: UseStateHandle<ControlsState>,
    /// Whether routine messages such as pings are shown in the timeline and the log.
    pub(super) shows_routine: UseStateHandle<bool>,
    pub(super) why: Why,
}

impl<C: ClusterLab> ClusterPageState<C> {
    pub(super) fn handler<T: 'static>(&self, handle: fn(&Self, T)) -> Callback<T> {
        let page = self.clone();
        Callback::from(move |value| handle(&page, value))
    }

    /// Returns the session that the controls get. They show and change the settings at the playhead.
    pub(super) fn session_at_playhead(&self) -> Session<C> {
        let playhead = &self.playback.playhead;
        let current =
            if self.config().is_live() { config_at(self.config(), playhead.at) } else { self.config().clone() };
        self.session.at_playhead(current, Some(playhead.clone()))
    }

    /// Handles a press in the picture.
    pub(super) fn press(&self, press: Press) {
        let shown_run = &self.playback.shown_run;
        let pressed = match press {
            Press::Menu(Participant::Server(server)) => Some(Selection::Replica(server)),
            Press::Menu(Participant::Client(client)) => Some(Selection::Client(client)),
            Press::Act(action) => {
                self.session_at_playhead().inject(action);
                None
            }
        };

        // A second press closes the menu.
        let before = self.selection.selected;
        let selected = if pressed == before { None } else { pressed };
        if selected != before {
            shown_run.focus_after_selecting(selected);
        }
        self.selection.set(ControlsState { selected, ..*self.selection });
    }

    pub(super) fn config(&self) -> &C {
        &self.session.config
    }

    /// Returns whether a press in the picture injects a fault.
    pub(super) fn takes_faults(&self) -> bool {
        self.layout.access.can_inject_faults && self.why.held_at.is_none() && !self.playback.shown_run.is_menu_hidden()
    }

    pub(super) fn picture_host(&self) -> PictureHost<'_, C> {
        let is_narrow = self.layout.viewport.is_narrow;
        PictureHost { session: &self.session, playhead: &self.playback.playhead, is_narrow }
    }

    pub(super) fn canvas(
        &self,
        run: ClusterRun,
        layouts: Vec<Rc<ClusterLayout>>,
        on_press: &Callback<Press>,
    ) -> Canvas {
        let mode = &self.layout.mode;
        let framing = match mode.shown() {
            Some(step) if mode.is_story() => StepFraming { heading: step.title.clone(), ..C::framing(step) },
            _ => StepFraming::default(),
        };

        let suggested =
            if let Some(UserActionKind::Step(action)) = &self.suggested { Some(action.clone()) } else { None };
        let input = self.takes_faults().then(|| CanvasInput { on_press: on_press.clone(), suggested });

        Canvas {
            run,
            layouts,
            label: self.config().strings().label,
            overlay: C::overlay,
            input,
            is_asking: self.layout.is_asking(),
            framing,
            spotlight: self.why.spotlight.clone(),
            handles: Html::default(),
        }
    }

    /// Returns what renders the history chart. A run that the text describes has none.
    pub(super) fn history(&self) -> Option<RenderFn<StripProps>> {
        if self.layout.mode.is_scripted() {
            return None;
        }
        self.rest.get().map(|rest| rest.shared.history)
    }

    /// Returns the stage while the code for the run loads.
    pub(super) fn loading_slots(&self) -> PageSlots<'static> {
        // A run at rest would give away the answer to a question.
        let still = if self.layout.is_asking() { None } else { C::still_picture(&self.picture_host()) };

        let picture = html! { <div class="squared unfinished">{ for still }{ self.rest.message() }</div> };
        PageSlots { picture, ..PageSlots::default() }
    }

    /// Returns the page as its tabs and its menu see it, once it has a run. `current` is the session at the playhead.
    pub(super) fn for_tabs(&self, current: Session<C>) -> Option<ClusterTabProps<C>> {
        Some(ClusterTabProps {
            run: self.playback.shown_run.page_run(self)?,
            playhead: self.playback.playhead.clone(),
            layout: self.layout.with_controls_of(&current),
            selection: self.selection.clone(),
            shows_routine: self.shows_routine.clone(),
            session: current,
        })
    }
}
