//! The availability lab's page: the picture with its caption and simulated year, the controls and the tabs.

pub mod context;
mod controls;
mod editing;
mod editor;
pub mod mission_controls;
mod play_bar;
mod rest;
pub mod toolbar;

use std::cell::Cell;
use std::rc::Rc;

use faultline_model::maths::probability::Probability;
use faultline_model::tick::Tick;
use yew::prelude::*;

use self::context::{EditorContext, PlayProps};
use self::controls::controls;
use self::editing::{Editing, use_editing};
use self::rest::{AvailabilityRest, REST};
use super::picture::description::describe_scene;
use super::picture::scene::DiagramScene;
use super::picture::sheet::{Sheet, deselect_on_escape};
use super::picture::year_playback::{YearPlayback, use_year_playback};
use super::picture::year_strip::{year_clock, year_strip};
use super::run::AvailabilityRun;
use super::settings::AvailabilityConfig;
use super::strings;
use super::tabs::AvailabilityTabProps;
use crate::content::ViewOption;
use crate::lab_kit::controls::Controls;
use crate::lab_kit::frame::PageSlots;
use crate::lab_kit::layout::{LabLayout, use_layout};
use crate::lab_kit::page_state::Mode;
use crate::lab_kit::page_state::session::use_session;
use crate::lab_kit::rest::{Rest, use_rest};
use crate::ui::memo::memo;
use crate::ui::widgets::placeholder;
use crate::viz::description::description;
use crate::viz::playback::{Playhead, animated};

/// The availability lab.
#[component]
pub fn AvailabilityLab() -> Html {
    let session = use_session::<AvailabilityConfig>();
    let layout = use_layout(&session);
    let rest = use_rest(&REST, &layout);

    let run = use_memo(session.config.clone(), AvailabilityRun::new);
    let Editing { context, refusal, summary } = use_editing(&session, &layout, &rest);
    let (year, playhead) = use_year_playback(&session, &run);

    let offers_editing = matches!(layout.mode, Mode::Play | Mode::ChallengeList);
    let scene = DiagramScene::new(&session.config, context.is_narrow, offers_editing);
    let sheet = Rc::new(Sheet { context: context.clone(), run: run.clone(), scene, refusal, edit: summary });

    let axis_end_h = use_memo((), |()| Cell::new(0.0));
    let props = PlayProps { context: context.clone(), run: run.clone(), axis: axis_end_h };
    let tab_props = AvailabilityTabProps { context, run: run.clone(), layout: layout.clone() };
    let page = Page { layout: &layout, rest: &rest, props, sheet, year, playhead };

    let mut controls = page.controls();
    let play = page.add_play_parts(&mut controls);
    let slots = PageSlots {
        class: "core availability",
        aria_labels: [strings::DIAGRAM_LABEL, strings::SIDE_PANEL],
        fingerprint: Some(&|| run.fingerprint()),
        picture: html! { <>{ page.description() }{ page.animated(Sheet::picture) }</> },
        caption: page.animated(Sheet::caption_view),
        strip: page.strip(),
        clock: page.clock(),
        playhead: layout.mode.has_view(ViewOption::PlayYear).then(|| page.playhead.clone()),
        play,
        controls,
        selection: page.tools(),
        tabs: rest.view(|rest| (rest.tabs)(&tab_props)),
        ..PageSlots::default()
    };
    layout.view(&session, slots)
}

/// What the page's parts are rendered from.
struct Page<'a> {
    layout: &'a LabLayout,
    rest: &'a Rest<AvailabilityRest>,
    props: PlayProps,
    sheet: Rc<Sheet>,
    year: Rc<YearPlayback>,
    playhead: Playhead,
}

impl Page<'_> {
    fn context(&self) -> &EditorContext {
        &self.props.context
    }

    fn config(&self) -> &AvailabilityConfig {
        &self.context().session.config
    }

    /// Returns whether the result may be shown: no question is open, and no year is being played.
    fn reveals_result(&self) -> bool {
        !self.layout.is_asking() && self.year.time_of_year(self.playhead.at).is_none()
    }

    /// Renders a part of the stage that follows the year frame by frame.
    fn animated(&self, view: fn(&Sheet, Option<Tick>) -> Html) -> Html {
        let sheet = self.sheet.clone();
        let year = self.year.clone();
        animated(&self.playhead, move |at| view(&sheet, year.time_of_year(at)))
    }

    fn description(&self) -> Html {
        let result = if self.reveals_result() { self.props.run.system() } else { None };
        memo((self.config().clone(), result), |(config, result)| description(describe_scene(config, *result)))
    }

    /// Renders the year, or a mission's reliability over time.
    fn strip(&self) -> Option<Html> {
        if self.config().mission.is_some() {
            let has_curve = self.config().depends_on_time();
            return has_curve.then(|| self.rest.require().map_or_else(placeholder, |rest| (rest.curve)(&self.props)));
        }
        if self.sheet.draws_year() || self.layout.mode.has_view(ViewOption::NoYear) {
            return None;
        }
        Some(year_strip(self.context(), &self.props.run, None))
    }

    fn clock(&self) -> Option<Html> {
        let has_own_year = self.config().mission.is_none() && !self.layout.mode.is_scripted();
        has_own_year.then(|| year_clock(self.context(), &self.props.run))
    }

    fn controls(&self) -> Controls {
        let all = if self.config().mission.is_some() {
            self.rest.require().map(|rest| (rest.mission_controls)(&self.props)).unwrap_or_default()
        } else {
            controls(self.context(), self.shown_availability(), self.sheet.edit.is_some())
        };

        let mode = &self.layout.mode;
        let is_crowded = self.layout.viewport.is_medium && mode.is_scripted();
        let n_main = if is_crowded || mode.has_view(ViewOption::ResultsOnly) { 0 } else { 3 };
        all.with_n_main(n_main)
    }

    fn shown_availability(&self) -> Option<Probability> {
        let exact = self.props.run.exact.as_ref().ok()?;
        self.reveals_result().then_some(exact.system)
    }

    /// Adds Play's own controls, and returns the text that follows the lab's sentence there.
    fn add_play_parts(&self, controls: &mut Controls) -> Html {
        if !self.context().is_play() {
            return Html::default();
        }
        self.rest.require().map(|rest| (rest.add_play_parts)(&self.props, controls)).unwrap_or_default()
    }

    /// Renders the tools of the selected block, if there is one.
    fn tools(&self) -> Option<Html> {
        let context = self.context();
        context.selection.as_ref()?;

        let rest = self.rest.require();
        Some(html! {
            <div onkeydown={deselect_on_escape(context)}>
                <div class="toolbar-row">{ rest.map_or_else(placeholder, |rest| (rest.toolbar)(context)) }</div>
                { rest.map_or_else(placeholder, |rest| (rest.block_editor)(context)) }
            </div>
        })
    }
}
