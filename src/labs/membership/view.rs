//! Page component of the failure-detector lab: the ring of nodes, with the main controls beside it and the tabs below.

use std::rc::Rc;

use faultline_model::protocols::membership::{Beliefs, Death};
use faultline_model::tick::Tick;
use yew::prelude::*;

use super::run::Watched;
use super::settings::{MembershipConfig, Way};
use super::svg::{Moment, layout, picture};
use super::{strings, tabs};
use crate::lab_kit::controls::fields;
use crate::lab_kit::layout::Page;
use crate::lab_kit::live;
use crate::lab_kit::session::Session;
use crate::lab_kit::sim::held_at;
use crate::lab_kit::sim::message_styles::MEMBERSHIP;
use crate::lab_kit::sim::replay::{Scene, System, Visit, use_run, use_scene};
use crate::lab_kit::sim::scenario::Scripted;
use crate::ui::lazy::{later, use_later};
use crate::ui::viewport::Room;
use crate::ui::widgets::changing;
use crate::viz::cluster::controls::Desk;
use crate::viz::cluster::state::ClusterState;
use crate::viz::cluster::{Cluster, animated};

/// Props of the lazy-loaded views: the page and its run.
#[derive(Clone)]
pub struct MembershipVisit {
    pub scene: Scene<MembershipConfig>,
    pub watched: Watched,
}

later! { static DEEDS: MembershipVisit = membership_below::membership_deeds(tabs::deeds); }
later! { static PROMISES: MembershipVisit = membership_below::membership_promises(tabs::promises); }
later! { static DRAWERS: MembershipVisit = membership_below::membership_drawers(tabs::drawers); }

later! { static LIVING: Session<MembershipConfig> = membership_living::membership_living(live::page); }

/// The lab's root component. Chooses between replay mode and live mode.
#[component]
pub fn MembershipLab() -> Html {
    use_run(&LIVING, |session| html! { <Staged {session} /> })
}

#[component]
fn Staged(Visit { session }: &Visit<MembershipConfig>) -> Html {
    let config = &session.config;
    let run = use_memo((config.protocol(), config.setup()), {
        let config = config.clone();
        move |_| {
            let watched = Watched::of(&config);
            (Rc::new(vec![system(config, &watched)]), watched)
        }
    });
    let scene = use_scene(session, run.0.clone());
    let shown = MembershipVisit { scene, watched: run.1.clone() };
    let (deeds, promises, drawers) = (use_later(&DEEDS), use_later(&PROMISES), use_later(&DRAWERS));
    let scene = &shown.scene;
    let chosen = scene.still("beside", |scene| fields(&scene.session, "sizes", chosen(scene.config().way)));
    scene.view(Page {
        class: "simulated membership",
        names: [strings::STAGE, strings::CONTROLS],
        stage: stage(&shown, deeds.of(&shown)),
        controls: html! { <>{ chosen }{ promises.of(&shown) }</> },
        below: drawers.of(&shown),
        ..Page::default()
    })
}

/// Returns the keys of the main controls for a detector.
fn chosen(way: Way) -> &'static [&'static str] {
    match way {
        Way::Swim => &["servers", "helpers", "patience"],
        Way::TimeOut => &["servers", "silence"],
        Way::Accrual => &["servers", "phi", "assume"],
    }
}

/// Renders the interactive visualisation, the action menu of the selected element and the detection times.
fn stage(shown: &MembershipVisit, menu: Html) -> Html {
    let MembershipVisit { scene, watched } = shown;
    let (playhead, system) = (&scene.playhead, &scene.systems[0]);
    let (desk, is_tall) = (scene.desk(system), scene.frame.room.is_narrow);
    let moment = Moment::new(&watched.beliefs, ClusterState::on(&system.film, playhead.at), playhead.at);
    let layout = layout(moment.n, is_tall);
    let System { film, kinds, sites, name, .. } = system;
    let cluster = Cluster { film, kinds, holdings: &[], size: layout.size, wrong: &[], sites: *sites, label: name };
    html! {
        <>
            <div class="with-menu">
                { animated(&cluster, &layout, playhead, &desk, picture(&moment, is_tall, &desk)) }
                { menu }
            </div>
            { stages(&watched.beliefs, playhead.at) }
        </>
    }
}

/// Renders the times from the latest crash until it was first suspected, first declared and known to all.
fn stages(beliefs: &Beliefs, at: Tick) -> Html {
    let last = beliefs.deaths.iter().rev().find(|death| death.at <= at);
    let after = |stage: fn(&Death) -> Option<Tick>| {
        let death = last?;
        stage(death).filter(|when| *when <= at).map(|when| when - death.at)
    };
    let stages = [
        (strings::FIRST_SUSPECTED, after(|death| death.suspected)),
        (strings::FIRST_DECLARED, after(|death| death.declared)),
        (strings::ALL_KNOW, after(|death| death.known)),
    ];
    let stage = |(name, after): (&'static str, Option<Tick>)| {
        let shown = after.map_or_else(|| strings::NOT_YET.to_owned(), strings::seconds);
        html! { <div key={name} class={after.map(|_| "reached")}><dt>{ name }</dt><dd>{ changing(shown) }</dd></div> }
    };
    html! {
        <section class="stages" aria-label={strings::STAGES}>
            <p>{ changing(strings::since(last)) }</p>
            if !beliefs.deaths.is_empty() { <dl>{ for stages.into_iter().map(stage) }</dl> }
        </section>
    }
}

fn system(config: MembershipConfig, watched: &Watched) -> System {
    let (protocol, setup) = (config.protocol(), config.setup());
    let held = Rc::new(move |at| held_at(&protocol, &setup, at));
    System::with(super::LAB.title, watched.experiment.clone(), MEMBERSHIP, held)
}

/// Renders the static visualisation for a configuration.
pub fn still(config: &MembershipConfig, room: Room) -> Html {
    let Watched { experiment, beliefs, .. } = Watched::of(config);
    let at = config.shown_at(experiment.recording.end());
    let state = ClusterState::at(&*experiment.recording, at);
    picture(&Moment::new(&beliefs, state, at), room.is_narrow, &Desk::default())
}
