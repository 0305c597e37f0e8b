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

use faultline_lab_kit::controls::Controls;
use faultline_lab_kit::frame::PageSlots;
use faultline_lab_kit::layout::{LabLayout, use_layout};
use faultline_lab_kit::page_state::Mode;
use faultline_lab_kit::page_state::cues::use_is_cued;
use faultline_lab_kit::page_state::session::{Session, use_session};
use faultline_lab_kit::rest::{Rest, use_rest};
use faultline_model::statistics::probability::Probability;
use faultline_model::units::tick::Tick;
use faultline_platform::content::ViewOption;
use faultline_ui::memo::memo;
use faultline_ui::widgets::placeholder;
use faultline_viz::description::description;
use faultline_viz::playback::animated;
use yew::prelude::*;

use self::context::{EditorContext, PlayProps};
use self::controls::controls;
use self::editing::{Editing, use_editing};
use self::rest::{AvailabilityRest, REST};
use super::picture::description::describe_scene;
use super::picture::scene::DiagramScene;
use super::picture::sheet::{Sheet, deselect_on_escape};
use super::picture::year_playback::{YearPlayer, use_year_player};
use super::picture::year_strip::year_clock;
use super::run::AvailabilityRun;
use super::settings::AvailabilityConfig;
use super::strings;
use super::tabs::AvailabilityTabProps;

/// The availability lab.
#[component]
pub fn AvailabilityLab() -> Html {
    let session = use_session::<AvailabilityConfig>();
    let layout = use_layout(&session);
    let rest = use_rest(&REST, &layout);

    let run = use_memo(session.config.clone(), AvailabilityRun::new);
    let Editing { context, refusal, summary } = use_editing(&session, &layout, &rest);
    let year = use_year_player(&context, &run);
    let opened_with_mission = use_opened_with_mission(&session);

    let offers_editing = matches!(layout.mode, Mode::Play | Mode::ChallengeList);
    let scene = DiagramScene::new(&session.config, context.is_narrow, offers_editing);
    let sheet = Rc::new(Sheet {
        context: context.clone(),
        run: run.clone(),
        scene,
        refusal,
        edit: summary,
        is_year_requested: year.is_requested,
        has_strip: layout.room.has_strip(false),
    });

    let axis_end_h = use_memo((), |()| Cell::new(0.0));
    let props = PlayProps { context: context.clone(), run: run.clone(), axis: axis_end_h, opened_with_mission };
    let tab_props = AvailabilityTabProps { context, run: run.clone(), layout: layout.clone() };
    let page = AvailabilityPageParts { layout: &layout, rest: &rest, props, sheet, year };

    let mut controls = page.controls();
    let play = page.add_play_parts(&mut controls);
    let slots = PageSlots {
        class: "core availability",
        aria_labels: [strings::DIAGRAM_LABEL, "Beside the diagram"],
        fingerprint: Some(&|| run.fingerprint()),
        picture: html! { <>{ page.description() }{ page.animated(Sheet::picture) }</> },
        caption: page.animated(Sheet::caption_view),
        strip: page.strip(),
        clock: page.clock(),
        playhead: layout.mode.has_view(ViewOption::PlayYear).then(|| page.year.playhead.clone()),
        play,
        controls,
        selection: page.tools(),
        tabs: rest.view(|rest| (rest.tabs)(&tab_props)),
        ..PageSlots::default()
    };
    layout.view(&session, slots)
}

/// Returns whether the scene had a mission at the last cue. An edit does not count, so that no control moves while it is
/// in use.
#[hook]
fn use_opened_with_mission(session: &Session<AvailabilityConfig>) -> bool {
    let had_mission = use_memo((), |()| Cell::new(false));
    let is_cued = use_is_cued(session);
    if is_cued {
        had_mission.set(session.config.mission.is_some());
    }
    had_mission.get()
}

/// What the page's parts are rendered from.
struct AvailabilityPageParts<'a> {
    layout: &'a LabLayout,
    rest: &'a Rest<AvailabilityRest>,
    props: PlayProps,
    sheet: Rc<Sheet>,
    year: YearPlayer,
}

impl AvailabilityPageParts<'_> {
    fn context(&self) -> &EditorContext {
        &self.props.context
    }

    fn config(&self) -> &AvailabilityConfig {
        &self.context().session.config
    }

    /// Returns whether the result may be shown: no question is open, and no step is playing the year that leads to it.
    fn reveals_result(&self) -> bool {
        let YearPlayer { playback, playhead, is_requested, .. } = &self.year;
        let is_step_playing = !is_requested && playback.time_of_year(playhead.at).is_some();
        !self.layout.is_asking() && !is_step_playing
    }

    /// Renders a part of the stage that follows the year frame by frame.
    fn animated(&self, view: fn(&Sheet, Option<Tick>) -> Html) -> Html {
        let sheet = self.sheet.clone();
        let playback = self.year.playback.clone();
        animated(&self.year.playhead, move |at| view(&sheet, playback.time_of_year(at)))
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
        Some(self.animated(Sheet::strip))
    }

    fn clock(&self) -> Option<Html> {
        let has_own_year = self.config().mission.is_none() && !self.layout.mode.is_scripted();
        has_own_year.then(|| year_clock(self.context(), &self.props.run, &self.year))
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

    /// Renders the tools of the selected block, if there is one. Only the guide has them, because they would cover a tab.
    fn tools(&self) -> Option<Html> {
        let context = self.context();
        if context.selection.is_none() || self.layout.room.tab().is_some() {
            return None;
        }

        let rest = self.rest.require();
        Some(html! {
            <div onkeydown={deselect_on_escape(context)}>
                <div class="toolbar-row">{ rest.map_or_else(placeholder, |rest| (rest.toolbar)(context)) }</div>
                { rest.map_or_else(placeholder, |rest| (rest.block_editor)(context)) }
            </div>
        })
    }
}
