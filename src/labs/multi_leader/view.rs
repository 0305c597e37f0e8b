//! Page component of the multi-leader lab, and its picture on the page, in a lesson and on a card.

use std::rc::Rc;

use faultline_model::tick::Tick;
use yew::prelude::*;

use super::controls::main_controls;
use super::finite::finite_run;
use super::picture::{Inputs, Scene};
use super::record::RunRecord;
use super::settings::MultiConfig;
use super::{captions, tabs};
use crate::content::strip_terms;
use crate::lab_kit::clip::RunClip;
use crate::lab_kit::cluster_page::{ClusterRest, ClusterSpec, SharedRest};
use crate::lab_kit::descriptor::StaticViewProps;
use crate::lab_kit::editing::presses::Presses;
use crate::lab_kit::live::{DrawPicture, LiveLab, PictureHost, user_actions};
use crate::lab_kit::rest::lazy_rest;
use crate::lab_kit::settings::setting::Config;
use crate::lab_kit::sim::live_params::phases;
use crate::lab_kit::sim::scenario::SimConfig;
use crate::lab_kit::why::render_why;
use crate::ui::lazy::lazy_view;
use crate::viz::cluster::canvas::Canvas;
use crate::viz::cluster::instant::{Instant, RunKind};
use crate::viz::cluster::view_model::{ClusterRun, NEVER};

pub static PAGE: ClusterSpec<MultiConfig> =
    ClusterSpec { class: "simulated leaders", controls: main_controls, rest: &REST };

lazy_rest! {
    static REST: ClusterRest<MultiConfig> = multi_leader_rest(ClusterRest {
        controls: main_controls,
        finite: finite_run,
        action_menu: tabs::action_menu,
        tabs: tabs::render_tabs,
        why: Some(render_why),
        shared: SharedRest::NEW,
    });
}

/// Returns what draws the picture on the lab's page.
pub fn page_picture(host: &PictureHost<MultiConfig>) -> DrawPicture {
    let presses = Presses::new(host.session, Some(host.playhead));
    let has_cart = host.session.config.has_cart();
    let has_menus = !host.session.mode().is_story();
    let is_narrow = host.is_narrow;
    Rc::new(move |canvas: &Canvas, at| {
        let on_press = canvas.input.as_ref().map(|input| input.on_press.clone());
        let presses = if on_press.is_some() { presses.clone() } else { Presses::default() };
        let scene = Scene {
            inputs: Inputs { presses, on_press, has_menus },
            spotlight: canvas.spotlight.as_ref().map(|lighting| lighting.spotlight()),
            ..scene(&canvas.instant(at), has_cart, is_narrow)
        };
        html! { <div class="squared">{ scene.view(canvas.label.to_owned()) }</div> }
    })
}

/// Draws a finite scenario where its link has put the playhead, without the code that plays it.
pub fn still_picture(host: &PictureHost<MultiConfig>) -> Option<Html> {
    let config = &host.session.config;
    let at = config.scenario.at.filter(|_| config.scenario.live.until.is_none())?;
    let record = RunRecord::from_scenario(config);
    let actions = user_actions(config);
    Some(Scene::new(&record, &actions, at, config.has_cart(), host.is_narrow).view(config.strings().label.to_owned()))
}

/// Draws a live run or a finite scenario at its playhead, for lesson figures and previews.
pub fn static_picture(config: &MultiConfig, is_narrow: bool) -> Html {
    let (run, at) = match config.scenario.live.until {
        Some(until) => {
            let model = Rc::new(MultiConfig::simulate(&phases(config), until));
            let kind = RunKind::Live { time_scale: config.strings().time_scale };
            let run = ClusterRun { model, actions: Rc::new(user_actions(config)), stale_from: NEVER, kind };
            (run, config.scenario.at.unwrap_or(until).min(until))
        }
        None => {
            let finite = finite_run(config, is_narrow);
            (finite.run, config.initial_playhead(finite.timeline.end()))
        }
    };
    scene(&Instant::at(&run, at, false), config.has_cart(), is_narrow).image()
}

/// Describes the picture in plain sentences.
pub fn describe(canvas: &Canvas, at: Tick, has_cart: bool) -> String {
    let spotlight = canvas.spotlight.as_ref().map(|lighting| lighting.spotlight());
    Scene { spotlight, ..scene(&canvas.instant(at), has_cart, false) }.description()
}

fn record_of(run: &ClusterRun) -> &RunRecord {
    run.model.panels[0].lab_data.get::<Rc<RunRecord>>().expect("each of the lab's runs has a record")
}

fn scene<'a>(instant: &Instant<'a>, has_cart: bool, is_narrow: bool) -> Scene<'a> {
    let run = instant.run;
    let is_live = run.kind != RunKind::Finite;
    Scene {
        is_asking: instant.is_asking(),
        utterances: is_live.then(|| instant.utterances(&run.model.panels[0], Vec::new())),
        ..Scene::new(record_of(run), &run.actions, instant.at, has_cart, is_narrow)
    }
}

lazy_view! { pub static CLIP: StaticViewProps => RunClip = multi_leader_static::multi_leader_clip(clip); }

/// Runs a scenario for a card to play. A card's picture is about square, so it has the narrow layout.
fn clip(props: &StaticViewProps) -> RunClip {
    let config = MultiConfig::from_query(&props.query).0;
    let has_cart = config.has_cart();
    let finite = finite_run(&config, true);
    let stops = finite.stops();
    let [drawn, captioned, answered] = [(); 3].map(|()| finite.run.clone());
    let caption = finite.caption;
    RunClip {
        stops,
        frame: Rc::new(move |at| scene(&Instant::at(&drawn, at, false), has_cart, true).image()),
        caption: Rc::new(move |at| strip_terms(&caption(&Instant::at(&captioned, at, false)))),
        result: Rc::new(move |at| captions::latest_answer(record_of(&answered), at)),
    }
}
