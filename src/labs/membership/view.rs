//! Page component of the failure-detector lab, and its picture on the page, in a lesson and on a card.

use std::rc::Rc;

use faultline_model::tick::Tick;
use yew::prelude::*;

use super::controls::{controls, controls_with_text_field};
use super::faults::Faults;
use super::finite::finite_run;
use super::focus::Focus;
use super::monitor::Monitor;
use super::picture::{Inputs, Style, beliefs_picture, monitor_description, monitor_picture};
use super::record::ClusterRecord;
use super::settings::MembershipConfig;
use super::{captions, tabs};
use crate::content::{ViewOption, strip_terms};
use crate::lab_kit::clip::RunClip;
use crate::lab_kit::cluster_page::{ClusterRest, ClusterSpec, SharedRest};
use crate::lab_kit::descriptor::StaticViewProps;
use crate::lab_kit::editing::presses::Presses;
use crate::lab_kit::live::{DrawPicture, LiveLab, Panel, PictureHost, user_actions};
use crate::lab_kit::rest::lazy_rest;
use crate::lab_kit::settings::setting::Config;
use crate::lab_kit::sim::live_params::phases;
use crate::lab_kit::sim::scenario::SimConfig;
use crate::ui::lazy::lazy_view;
use crate::viz::cluster::actions::UserAction;
use crate::viz::cluster::canvas::Canvas;
use crate::viz::cluster::instant::Instant;

pub static PAGE: ClusterSpec<MembershipConfig> =
    ClusterSpec { class: "simulated membership", controls: controls, rest: &REST };

lazy_rest! {
    static REST: ClusterRest<MembershipConfig> = membership_rest(ClusterRest {
        controls: controls_with_text_field,
        finite: finite_run,
        action_menu: tabs::action_menu,
        tabs: tabs::render_tabs,
        why: None,
        shared: SharedRest::NEW,
    });
}

/// Returns what draws the picture on the lab's page.
pub fn page_picture(host: &PictureHost<MembershipConfig>) -> DrawPicture {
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
pub fn still_picture(host: &PictureHost<MembershipConfig>) -> Option<Html> {
    let config = &host.session.config;
    let at = config.scenario.at.filter(|_| config.scenario.live.until.is_none())?;
    let (record, _) = ClusterRecord::from_scenario(config);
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
    let finite = finite_run(&MembershipConfig::from_query(&props.query).0, true);
    let stops = finite.stops();
    let drawn = finite.run.clone();
    let frame = move |at| image(&drawn.model.panels[0], &drawn.actions, at, Style::new(true));
    RunClip {
        stops,
        frame: Rc::new(frame),
        caption: Rc::new(move |at| strip_terms(&(finite.caption)(&Instant::at(&finite.run, at, false)))),
        result: Rc::new(|_| None),
    }
}
