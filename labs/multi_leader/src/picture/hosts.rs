//! The lab's picture on the page, in a lesson and on a card.

use std::rc::Rc;

use faultline_lab_kit::clip::RunClip;
use faultline_lab_kit::cluster::{
    Bubble, ClientSlot, ClusterLab, ClusterLayout, ClusterPicture, DrawPicture, Participant, PictureHost, Rect,
    RunViewModel,
};
use faultline_lab_kit::descriptor::StaticViewProps;
use faultline_lab_kit::editing::presses::Presses;
use faultline_lab_kit::scenario::SimConfig;
use faultline_lab_kit::scenario::actions::user_actions;
use faultline_lab_kit::scenario::live_params::phases;
use faultline_lab_kit::settings::setting::Config;
use faultline_model::sim::scenario::{Action, Step};
use faultline_model::units::tick::Tick;
use faultline_platform::content::strip_terms;
use faultline_ui::lazy_view;
use faultline_viz::cluster::canvas::Canvas;
use faultline_viz::cluster::instant::{Instant, RunKind};
use faultline_viz::cluster::view_model::{ClusterRun, NEVER};
use yew::prelude::*;

use super::{CityScene, Inputs, captions};
use crate::run::finite::finite_run;
use crate::run::record::RunRecord;
use crate::settings::MultiConfig;

impl ClusterPicture for MultiConfig {
    fn layout(&self, _: &RunViewModel, _: usize, _: Tick, _: bool) -> ClusterLayout {
        participants()
    }

    fn picture(host: &PictureHost<Self>) -> DrawPicture {
        page_picture(host)
    }

    fn still_picture(host: &PictureHost<Self>) -> Option<Html> {
        still_picture(host)
    }

    fn is_built_by_presses(&self) -> bool {
        self.has_cart()
    }

    fn menu_actions(&self, server: u8, steps: &[Step]) -> Vec<(&'static str, Action)> {
        let skew = steps.iter().rev().find_map(|step| match step.action {
            Action::Skew(skewed, by) if skewed == server => Some(by),
            _ => None,
        });
        let is_down = steps.iter().rev().find_map(|step| match step.action {
            Action::Crash(crashed) if crashed == server => Some(true),
            Action::Restart(restarted) if restarted == server => Some(false),
            _ => None,
        });
        let power = match is_down {
            Some(true) => ("Restart", Action::Restart(server)),
            _ => ("Crash", Action::Crash(server)),
        };
        match skew.unwrap_or_default() {
            0 => vec![
                power,
                ("Clock 5 s ahead", Action::Skew(server, 5_000_000)),
                ("Clock 5 s behind", Action::Skew(server, -5_000_000)),
            ],
            _ => vec![power, ("Correct the clock", Action::Skew(server, 0))],
        }
    }

    fn describe(&self, canvas: &Canvas, at: Tick) -> String {
        describe(canvas, at, self.has_cart())
    }
}

/// Lists who takes part, for the lanes of the timeline. The lab's own picture decides where they stand.
fn participants() -> ClusterLayout {
    let origin = (0.0, 0.0);
    let client = ClientSlot { at: origin, scale: 1.0, bubble: Bubble::new(origin, origin, 0.0, origin) };
    let servers = vec![Rect::new(origin, origin); 2];
    let mut layout = ClusterLayout { clients: vec![Some(client); 3], servers, ..ClusterLayout::default() };
    layout.add_link(Participant::Server(0), Participant::Server(1), [origin; 4], true);
    layout
}

/// Returns what draws the picture on the lab's page.
fn page_picture(host: &PictureHost<MultiConfig>) -> DrawPicture {
    let presses = Presses::new(host.session, Some(host.playhead));
    let has_cart = host.session.config.has_cart();
    let has_menus = !host.session.mode().is_story();
    let is_narrow = host.is_narrow;
    Rc::new(move |canvas: &Canvas, at| {
        let on_press = canvas.input.as_ref().map(|input| input.on_press.clone());
        let presses = if on_press.is_some() { presses.clone() } else { Presses::default() };
        let scene = CityScene {
            inputs: Inputs { presses, on_press, has_menus },
            spotlight: canvas.spotlight.as_deref(),
            ..scene(&canvas.instant(at), has_cart, is_narrow)
        };
        html! { <div class="squared">{ scene.view(canvas.label.to_owned()) }</div> }
    })
}

/// Draws a finite scenario where its link has put the playhead, without the code that plays it.
fn still_picture(host: &PictureHost<MultiConfig>) -> Option<Html> {
    let config = &host.session.config;
    if config.scenario.live.until.is_some() {
        return None;
    }

    let at = config.scenario.at?;
    let record = RunRecord::from_scenario(config);
    let actions = user_actions(config);
    Some(
        CityScene::new(&record, &actions, at, config.has_cart(), host.is_narrow)
            .view(config.strings().label.to_owned()),
    )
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
    let is_asking = false;
    scene(&Instant::at(&run, at, is_asking), config.has_cart(), is_narrow).image()
}

/// Describes the picture in plain sentences.
pub fn describe(canvas: &Canvas, at: Tick, has_cart: bool) -> String {
    let spotlight = canvas.spotlight.as_deref();
    let is_narrow = false;
    CityScene { spotlight, ..scene(&canvas.instant(at), has_cart, is_narrow) }.description()
}

fn record_of(run: &ClusterRun) -> &RunRecord {
    run.model.panels[0].lab_data.get::<Rc<RunRecord>>().expect("each of the lab's runs has a record")
}

fn scene<'a>(instant: &Instant<'a>, has_cart: bool, is_narrow: bool) -> CityScene<'a> {
    let run = instant.run;
    let is_live = run.kind != RunKind::Finite;
    CityScene {
        is_asking: instant.is_asking(),
        speeches: is_live.then(|| instant.speeches(&run.model.panels[0])),
        ..CityScene::new(record_of(run), &run.actions, instant.at, has_cart, is_narrow)
    }
}

lazy_view! { pub static CLIP: StaticViewProps => RunClip = multi_leader_static::multi_leader_clip(clip); }

/// Runs a scenario for a card to play. A card's picture is about square, so it has the narrow layout.
fn clip(props: &StaticViewProps) -> RunClip {
    let config = MultiConfig::from_query(&props.query).0;
    let has_cart = config.has_cart();
    let is_narrow = true;
    let finite = finite_run(&config, is_narrow);
    let stops = finite.stops();
    let [drawn, captioned, answered] = [(); 3].map(|()| finite.run.clone());
    let caption = finite.caption;
    let is_asking = false;
    RunClip {
        stops,
        frame: Rc::new(move |at| scene(&Instant::at(&drawn, at, is_asking), has_cart, is_narrow).image()),
        caption: Rc::new(move |at| strip_terms(&caption(&Instant::at(&captioned, at, is_asking)))),
        result: Rc::new(move |at| captions::latest_answer(record_of(&answered), at)),
    }
}
