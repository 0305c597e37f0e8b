//! Page host for the queueing labs: an animated visualisation, its result, and a few settings in the sidebar.

use std::rc::Rc;

use faultline_model::queueing::Setup;
use faultline_model::tick::Tick;
use web_sys::Node;
use yew::prelude::*;

use super::controls::{fields, session_tools};
use super::layout::{Frame, Page, unfinished, use_first_picture, use_frame};
use super::service_inputs::chosen;
use super::session::{Session, use_session};
use super::setting::Config;
use super::story::use_story;
use super::tabs::CHALLENGES_DRAWER;
use crate::ui::lazy::{Coming, Later, use_later};
use crate::ui::widgets::{changing, once_running, panel};
use crate::viz::playback::player::Played;
use crate::viz::playback::{Playhead, use_playhead};
use crate::viz::queue::layout::end_of;

/// The stage of such a lab, whose runs are `R`.
pub struct QueueStage<C: Config, R: 'static> {
    pub session: Session<C>,
    pub frame: Frame,
    /// The page without a run.
    page: Page<'static>,
    first: Option<Node>,
    playhead: Playhead,
    promises: Coming<QueueVisit<C, R>>,
    drawers: Coming<QueueVisit<C, R>>,
}

/// Props of the lazily loaded guarantees and tabs.
#[derive(Clone)]
pub struct QueueVisit<C: Config, R> {
    pub session: Session<C>,
    pub frame: Frame,
    pub run: Rc<R>,
    pub playhead: Playhead,
}

/// A run as shown on the stage.
pub struct QueuePicture<'a, R> {
    pub run: Rc<R>,
    /// The setup that is drawn, and a name that no other run's picture has.
    pub setup: &'a Setup,
    pub name: usize,
    /// Names all else that the picture shows.
    pub look: String,
    /// The moment at which it stands.
    pub at: Tick,
    pub draw: Callback<Tick, Html>,
    /// The result of the run: the figure, and the rest of the sentence.
    pub outcome: [String; 2],
    pub fingerprint: &'a dyn Fn() -> String,
    /// Whether it is the run of the present settings, and how far that one is.
    pub is_settled: bool,
    pub bar: Html,
    /// The keys of the settings beside the picture.
    pub chosen: &'static [&'static str],
    /// Content directly under the visualisation.
    pub under: Html,
}

/// Creates the page host. `names` are the ARIA labels in [`PageSlots`]. The lazy views load after the first render.
#[hook]
pub fn use_stage<C: Config, R: 'static>(
    names: [&'static str; 2],
    promises: &'static Later<QueueVisit<C, R>>,
    drawers: &'static Later<QueueVisit<C, R>>,
) -> QueueStage<C, R> {
    let (session, frame) = (use_session::<C>(), use_frame(C::LAB));
    let story = use_story(&session).view(&session, None, frame.opening(CHALLENGES_DRAWER));
    let (promises, drawers, first) = (use_later(promises), use_later(drawers), use_first_picture());
    // The guarantees link to no point in time, so this playhead never moves.
    let playhead = use_playhead(&[], Tick::ZERO, &Callback::noop());
    let page = Page { class: "queues", names, story, ..Page::default() };
    QueueStage { session, frame, page, first, playhead, promises, drawers }
}

impl<C: Config, R> QueueStage<C, R> {
    /// The page before there is any run. `bar` says how far that is.
    pub fn waiting(self, bar: Html) -> Html {
        self.frame.view(&self.session, Page { stage: unfinished(self.first, bar), ..self.page })
    }

    /// The page.
    pub fn view(self, picture: QueuePicture<R>) -> Html {
        let QueuePicture { run, setup, name, look, at, draw, outcome: [figure, rest], .. } = picture;
        let visit = QueueVisit { session: self.session, frame: self.frame, run, playhead: self.playhead };
        let stage = html! {
            <>
                <Played run={name} {look} {at} end={end_of(setup)} drag={visit.session.drag.clone()} {draw} />
                <p class="outcome" role="status"><strong>{ changing(figure) }</strong>{ " " }{ changing(rest) }</p>
                { picture.bar }
            </>
        };
        let page = Page {
            fingerprint: Some(picture.fingerprint),
            is_behind: !picture.is_settled,
            stage,
            controls: html! { <>{ chosen(&visit.session, picture.chosen) }{ self.promises.of(&visit) }</> },
            under: picture.under,
            below: self.drawers.of(&visit),
            ..self.page
        };
        visit.frame.view(&visit.session, page)
    }
}

impl<C: Config, R> QueueVisit<C, R> {
    /// Names the settings and the run.
    pub fn stamp(&self) -> String {
        format!("{} {}", self.session.stamp(), Rc::as_ptr(&self.run) as usize)
    }

    /// The settings with these keys under a heading, and the button back to the defaults.
    pub fn settings(&self, heading: &'static str, keys: &[&str], reset: &'static str) -> Html {
        let tools = html! { <div class="tools">{ session_tools(&self.session, reset) }</div> };
        once_running(|| panel("more", heading, vec![fields(&self.session, "", keys), tools]))
    }
}
