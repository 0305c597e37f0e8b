//! The lab's picture on the page, in a lesson and on a card.

use std::rc::Rc;

use faultline_lab_kit::clip::RunClip;
use faultline_lab_kit::cluster::{
    ClusterLab, ClusterLayout, ClusterPicture, DrawPicture, Panel, Participant, PictureHost, Rect, RunViewModel,
};
use faultline_lab_kit::descriptor::StaticViewProps;
use faultline_lab_kit::editing::presses::Presses;
use faultline_lab_kit::scenario::SimConfig;
use faultline_lab_kit::scenario::actions::user_actions;
use faultline_lab_kit::scenario::live_params::phases;
use faultline_lab_kit::settings::setting::Config;
use faultline_model::sim::scenario::{Action, HoldTarget, Links, Step};
use faultline_model::units::ids::Endpoint;
use faultline_model::units::tick::Tick;
use faultline_platform::content::{ViewOption, strip_terms};
use faultline_ui::lazy_view;
use faultline_viz::cluster::actions::UserAction;
use faultline_viz::cluster::canvas::Canvas;
use faultline_viz::cluster::instant::Instant;
use yew::prelude::*;

use super::focus::Focus;
use super::{Inputs, Style, beliefs_picture, captions, monitor_description, monitor_picture};
use crate::run::faults::Faults;
use crate::run::finite::finite_run;
use crate::run::monitor::{MONITOR, Monitor};
use crate::run::record::ClusterRecord;
use crate::settings::MembershipConfig;

impl ClusterPicture for MembershipConfig {
    /// Lists the servers and the links that can be cut. The lab draws its own picture, so they need no positions.
    fn layout(&self, model: &RunViewModel, _: usize, _: Tick, _: bool) -> ClusterLayout {
        let n = model.panels[0].servers.len() as u8;
        let origin = (0.0, 0.0);
        let mut layout =
            ClusterLayout { servers: vec![Rect::new(origin, origin); n.into()], ..ClusterLayout::default() };
        for other in (0..n).filter(|other| !self.has_monitor() || *other == MONITOR) {
            for one in 0..other {
                layout.add_link(Participant::Server(one), Participant::Server(other), [origin; 4], true);
            }
        }
        layout
    }

    fn picture(host: &PictureHost<Self>) -> DrawPicture {
        page_picture(host)
    }

    fn still_picture(host: &PictureHost<Self>) -> Option<Html> {
        still_picture(host)
    }

    fn is_built_by_presses(&self) -> bool {
        true
    }

    fn menu_actions(&self, server: u8, steps: &[Step]) -> Vec<(&'static str, Action)> {
        let links = Links::Between(vec![vec![Endpoint::Replica(server)], vec![Endpoint::Replica(MONITOR)]]);
        let target = HoldTarget::Links(links);
        let is_watched = self.has_monitor() && server != MONITOR;
        let is_delayed = steps.iter().rev().find_map(|step| match &step.action {
            Action::Hold(held) if is_watched && *held == target => Some(true),
            Action::Release(held) if is_watched && held.as_ref().is_none_or(|held| *held == target) => Some(false),
            Action::Slow(slow, by) if !is_watched && *slow == server => Some(*by > Tick::ZERO),
            _ => None,
        });
        vec![match (is_watched, is_delayed.unwrap_or(false)) {
            (true, true) => ("Deliver its heartbeats", Action::Release(Some(target))),
            (true, false) => ("Delay its heartbeats", Action::Hold(target)),
            (false, true) => ("Back to normal speed", Action::Slow(server, Tick::ZERO)),
            (false, false) => ("Delay messages to it by 500 ms", Action::Slow(server, Tick::from_millis(500))),
        }]
    }

    fn describe(&self, canvas: &Canvas, at: Tick) -> String {
        describe(&canvas.run.model.panels[0], &canvas.run.actions, at)
    }
}

/// Returns what draws the picture on the lab's page.
fn page_picture(host: &PictureHost<MembershipConfig>) -> DrawPicture {
    let mode = host.session.mode();
    let has_view = |option| mode.shown().is_some_and(|shown| mode.is_story() && shown.has_view(option));
    let style = Style {
        is_narrow: host.is_narrow,
        shows_gaps: !has_view(ViewOption::NoTradeOff),
        shows_incarnations: has_view(ViewOption::Incarnations),
    };
    let is_finite = host.session.config.scenario.live.until.is_none();
    let presses = is_finite.then(|| Presses::new(host.session, Some(host.playhead)));
    let has_menus = !mode.is_story();
    Rc::new(move |canvas: &Canvas, at| {
        let inputs = Inputs { canvas: canvas.input.clone(), presses: presses.clone(), has_menus };
        let picture =
            draw(&canvas.run.model.panels[0], &canvas.run.actions, at, style, &inputs, canvas.label.to_owned());
        html! { <div class="squared">{ picture }</div> }
    })
}

/// Draws a finite scenario where its link has put the playhead, without the code that plays it.
fn still_picture(host: &PictureHost<MembershipConfig>) -> Option<Html> {
    let config = &host.session.config;
    if config.scenario.live.until.is_some() {
        return None;
    }

    let at = config.scenario.at?;
    let record = ClusterRecord::from_scenario(config);
    let actions = user_actions(config);
    let label = config.strings().label.to_owned();
    Some(beliefs_picture(Focus::new(&record, &actions, at), Style::new(host.is_narrow), &Inputs::default(), label))
}

/// Draws a live run or a finite scenario at its playhead, for lesson figures and previews.
pub fn static_picture(config: &MembershipConfig, is_narrow: bool) -> Html {
    let style = Style::new(is_narrow);
    let Some(until) = config.scenario.live.until else {
        let finite = finite_run(config, is_narrow);
        let at = config.initial_playhead(finite.timeline.end());
        return image(&finite.run.model.panels[0], &finite.run.actions, at, style);
    };
    let model = MembershipConfig::simulate(&phases(config), until);
    let at = config.scenario.at.unwrap_or(until).min(until);
    image(&model.panels[0], &user_actions(config), at, style)
}

/// Draws a picture in which nothing can be pressed, with its description as its name.
fn image(panel: &Panel, actions: &[UserAction], at: Tick, style: Style) -> Html {
    draw(panel, actions, at, style, &Inputs::default(), describe(panel, actions, at))
}

fn draw(panel: &Panel, actions: &[UserAction], at: Tick, style: Style, inputs: &Inputs, label: String) -> Html {
    match panel.lab_data.get::<Monitor>() {
        Some(monitor) => monitor_picture(monitor, panel, Faults { actions, at }, style, inputs, label),
        None => beliefs_picture(Focus::new(record_of(panel), actions, at), style, inputs, label),
    }
}

/// Describes the picture at `at` in plain sentences.
pub fn describe(panel: &Panel, actions: &[UserAction], at: Tick) -> String {
    match panel.lab_data.get::<Monitor>() {
        Some(monitor) => monitor_description(monitor, Faults { actions, at }),
        None => captions::description(Focus::new(record_of(panel), actions, at)),
    }
}

fn record_of(panel: &Panel) -> &ClusterRecord {
    panel.lab_data.get::<Rc<ClusterRecord>>().expect("a run without a monitor has a record")
}

lazy_view! { pub static CLIP: StaticViewProps => RunClip = membership_static::membership_clip(clip); }

/// Runs a scenario for a card to play. A card's picture is about square, so it has the narrow layout.
fn clip(props: &StaticViewProps) -> RunClip {
    let is_narrow = true;
    let finite = finite_run(&MembershipConfig::from_query(&props.query).0, is_narrow);
    let stops = finite.stops();
    let drawn = finite.run.clone();
    let frame = move |at| image(&drawn.model.panels[0], &drawn.actions, at, Style::new(is_narrow));
    let is_asking = false;
    RunClip {
        stops,
        frame: Rc::new(frame),
        caption: Rc::new(move |at| strip_terms(&(finite.caption)(&Instant::at(&finite.run, at, is_asking)))),
        result: Rc::new(|_| None),
    }
}
