//! The availability lab's page: the builder with its caption and simulated year, the board, the controls and the tabs.

mod board;
pub mod builder;
mod caption;
mod change;
pub mod context;
mod controls;
mod fields;
pub mod mission_controls;
mod play_bar;
mod rest;
mod ruler;
mod stage;
mod trail;

use std::cell::Cell;
use std::rc::Rc;

use faultline_lab_kit::controls::Controls;
use faultline_lab_kit::controls::list::ControlItem;
use faultline_lab_kit::frame::PageSlots;
use faultline_lab_kit::layout::{LabLayout, Tab, use_layout};
use faultline_lab_kit::page_state::cues::use_is_cued;
use faultline_lab_kit::page_state::session::{Session, use_session};
use faultline_lab_kit::rest::{Rest, use_rest};
use faultline_model::units::tick::Tick;
use faultline_platform::content::ViewOption;
use faultline_platform::embed;
use faultline_platform::query_values::parse_availability;
use faultline_ui::memo::memo;
use faultline_ui::widgets::placeholder;
use faultline_viz::description::description;
use faultline_viz::playback::animated;
use yew::prelude::*;

use self::board::{lead, result_figures};
use self::builder::{Offer, on_escape};
use self::context::{EditorContext, PlayProps, use_editor_context};
use self::controls::{dials, target_verdict};
use self::rest::{AvailabilityRest, REST};
use self::ruler::ruler;
use self::stage::{Stage, offer};
use self::trail::use_trail;
use crate::picture::description::describe_scene;
use crate::picture::year_playback::{YearPlayer, use_year_player};
use crate::picture::year_strip::{STRIP_WIDTH, year_clock, year_strip};
use crate::run::AvailabilityRun;
use crate::run::gain::Standing;
use crate::run::stages::Stages;
use crate::settings::AvailabilityConfig;
use crate::strings;
use crate::tabs::AvailabilityTabProps;

/// The availability lab.
#[component]
pub fn AvailabilityLab() -> Html {
    let session = use_session::<AvailabilityConfig>();
    let layout = use_layout(&session);
    let rest = use_rest(&REST, &layout);

    let run = use_memo(session.config.clone(), AvailabilityRun::new);
    let stages = use_memo(session.config.clone(), |config| run.system().map(|it| Rc::new(Stages::new(config, it))));
    let standing = run.system().map(|system| Standing::new(&session.config, system));
    let context = use_editor_context(&session, &layout);
    let year = use_year_player(&context, &run);
    let opened_with_mission = use_opened_with_mission(&session);
    let strip_width = use_state_eq(|| STRIP_WIDTH);

    let stage = Rc::new(Stage {
        context: context.clone(),
        config: with_goal_as_target(&session),
        run: run.clone(),
        stages: (*stages).clone(),
        standing,
        trail: use_trail(&session, standing),
        offer: offer(&context),
        is_year_requested: year.is_requested,
        is_authored: layout.is_editing(),
        viewport: layout.viewport,
    });

    let axis_end_h = use_memo((), |()| Cell::new(0.0));
    let props = PlayProps { context: context.clone(), run: run.clone(), axis: axis_end_h, opened_with_mission };
    let tab_props = AvailabilityTabProps { context, run: run.clone(), layout: layout.clone() };
    let page = AvailabilityPageParts { layout: &layout, rest: &rest, props, stage, year, strip_width };

    let has_goal_in_guide = embed::goal_text().is_some() && !embed::hides("beside");
    let lead = if has_goal_in_guide { Some(placeholder()) } else { page.lead() };
    let mut controls = page.controls();
    let note = page.add_play_parts(&mut controls);
    let slots = PageSlots {
        class: "core availability",
        aria_labels: [strings::DIAGRAM_LABEL, "Beside the diagram"],
        fingerprint: Some(&|| run.fingerprint()),
        picture: html! { <>{ page.description() }{ page.animated(Stage::picture) }</> },
        caption: page.animated(Stage::caption_view),
        strip: page.strip(),
        clock: page.clock(),
        playhead: layout.mode.has_view(ViewOption::PlayYear).then(|| page.year.playhead.clone()),
        play_prompt: lead.as_ref().map(|_| ""),
        play: html! { <><>{ for lead }</>{ note }</> },
        has_goal_in_guide,
        controls,
        selection: page.fields(),
        tabs: rest.view(|rest| (rest.tabs)(&tab_props)),
        ..PageSlots::default()
    };
    layout.view(&session, slots)
}

/// Returns the scene with the availability that the open goal or an embed's host asks for as its target.
fn with_goal_as_target(session: &Session<AvailabilityConfig>) -> AvailabilityConfig {
    let host_goal = embed::goal();
    let requirements = session.mode().goal().or(host_goal.as_ref()).into_iter().flat_map(|goal| goal.requirements());
    let mut asked = requirements.filter(|requirement| requirement.name == "availability_min");

    let config = &session.config;
    let target = asked.find_map(|it| parse_availability(&it.value).ok()).filter(|_| config.mission.is_none());
    AvailabilityConfig { target: target.or(config.target), ..config.clone() }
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
    stage: Rc<Stage>,
    year: YearPlayer,
    strip_width: UseStateHandle<f64>,
}

impl AvailabilityPageParts<'_> {
    fn context(&self) -> &EditorContext {
        &self.props.context
    }

    fn config(&self) -> &AvailabilityConfig {
        &self.stage.config
    }

    /// Returns the result, unless a question is open or a step is playing the year that leads to it.
    fn revealed(&self) -> Option<Standing> {
        let YearPlayer { playback, playhead, is_requested, .. } = &self.year;
        let is_step_playing = !is_requested && playback.time_of_year(playhead.at).is_some();
        self.stage.standing.filter(|_| !self.layout.is_asking() && !is_step_playing)
    }

    /// Renders a part of the page that follows the year frame by frame.
    fn animated(&self, view: impl Fn(&Stage, Option<Tick>) -> Html + 'static) -> Html {
        let stage = self.stage.clone();
        let playback = self.year.playback.clone();
        animated(&self.year.playhead, move |at| view(&stage, playback.time_of_year(at)))
    }

    fn description(&self) -> Html {
        let stages = self.revealed().and(self.stage.stages.clone());
        memo((self.config().clone(), stages), |(config, stages)| description(describe_scene(config, stages.as_deref())))
    }

    /// Renders the year where it fits, or a mission's reliability over time.
    fn strip(&self) -> Option<Html> {
        if self.config().mission.is_some() {
            let has_curve = self.config().depends_on_time();
            return has_curve.then(|| self.rest.require().map_or_else(placeholder, |rest| (rest.curve)(&self.props)));
        }

        let is_picture_tall = false;
        let has_year = self.layout.room.has_strip(is_picture_tall) && !self.layout.mode.has_view(ViewOption::NoYear);
        let width = self.strip_width.clone();
        has_year.then(|| self.animated(move |stage, at| year_strip(&stage.context, &stage.run, at, &width)))
    }

    fn clock(&self) -> Option<Html> {
        let has_own_year = self.config().mission.is_none() && !self.layout.mode.is_scripted();
        let year = self.year.clone();
        has_own_year.then(|| self.animated(move |stage, at| year_clock(&stage.context, &stage.run, &year, at)))
    }

    /// Renders what replaces the lab's sentence in Play. That sentence is left for a mission that can be edited.
    fn lead(&self) -> Option<Html> {
        if self.stage.offer != Offer::Editing {
            return Some(placeholder());
        }
        self.config().mission.is_none().then(|| lead(&self.stage)).flatten()
    }

    fn controls(&self) -> Controls {
        let mode = &self.layout.mode;
        let mut all = if self.config().mission.is_some() {
            self.rest.require().map(|rest| (rest.mission_controls)(&self.props)).unwrap_or_default()
        } else {
            self.with_board(dials(self.context(), &self.props.run))
        };
        if !self.context().is_play() {
            all.lacks = &[Tab::Working];
        }

        let is_crowded = self.layout.viewport.is_medium && mode.is_scripted();
        let needs_beta = self.context().is_play() || self.config().beta.digits() > 0 || self.config().mission.is_some();
        let n_main = if needs_beta { 3 } else { 1 };
        all.with_n_main(if is_crowded || mode.has_view(ViewOption::ResultsOnly) { 0 } else { n_main })
    }

    /// Adds the result: on the board in the guide, and otherwise under the open tab.
    fn with_board(&self, controls: Controls) -> Controls {
        let LabLayout { mode, room, access, .. } = self.layout;
        let now = self.revealed();
        let before = self.stage.trail.earlier.first().copied();
        let figures = result_figures(self.config(), now, before);
        if room.tab().is_some() || self.layout.is_editing() {
            let verdict = target_verdict(self.config(), now.map(|now| now.system));
            return controls.with_result(html! { <>{ figures }{ for verdict }</> });
        }
        if !access.shown.results || !(access.shown.controls || mode.is_prediction()) {
            return controls;
        }

        let has_ruler = (self.context().is_play() && !self.shows_fields()) || mode.has_view(ViewOption::Nines);
        let ruler = now.filter(|_| has_ruler).map(|now| ruler(&self.stage, now));
        let view = html! {
            <div class={classes!("hero", ruler.as_ref().map(|_| "with-ruler"))}>
                <div data-announce="verdict">{ figures }</div>
                { for ruler }
            </div>
        };
        Controls { board: Some(ControlItem { keys: "", view, is_unused: false }), ..controls }
    }

    /// Adds Play's own controls, and returns the note that follows the lab's sentence there.
    fn add_play_parts(&self, controls: &mut Controls) -> Html {
        if !self.context().is_play() {
            return Html::default();
        }
        self.rest.require().map(|rest| (rest.add_play_parts)(&self.props, controls)).unwrap_or_default()
    }

    fn shows_fields(&self) -> bool {
        let editor = &self.context().editor;
        let is_open = editor.state.shows_fields && editor.selected().is_some();
        is_open && self.stage.offer == Offer::Editing && self.layout.room.tab().is_none()
    }

    /// Renders the fields of the selected block, if they are open.
    fn fields(&self) -> Option<Html> {
        let context = self.context();
        self.shows_fields().then(|| {
            let fields = self.rest.require().map_or_else(placeholder, |rest| (rest.block_fields)(context));
            html! { <div onkeydown={on_escape(&context.editor)}>{ fields }</div> }
        })
    }
}
