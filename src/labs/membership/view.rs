//! The lab's page: who takes whom for dead first, a few settings beside it, everything else below.

use std::rc::Rc;

use faultline_model::protocols::membership::{Beliefs, Death};
use faultline_model::tick::Tick;
use yew::prelude::*;

use super::drawing::{Moment, layout, picture};
use super::run::Watched;
use super::settings::{MembershipConfig, Way};
use super::{below, words};
use crate::experiment::held_at;
use crate::experiment::kinds::MEMBERSHIP;
use crate::experiment::scene::{Scene, System, Visit, use_run, use_scene};
use crate::experiment::script::Scripted;
use crate::kit::fields::fields;
use crate::kit::frame::Page;
use crate::kit::later::{later, use_later};
use crate::kit::session::Session;
use crate::living;
use crate::ui::cluster::{Cluster, animated};
use crate::ui::cluster_state::ClusterState;
use crate::ui::desk::Desk;
use crate::ui::narrow::Room;
use crate::ui::panel::changing;

/// A visit with what came of its run.
#[derive(Clone)]
pub struct MembershipVisit {
    pub scene: Scene<MembershipConfig>,
    pub watched: Watched,
}

later! { static DEEDS: MembershipVisit = membership_below::membership_deeds(below::deeds); }
later! { static PROMISES: MembershipVisit = membership_below::membership_promises(below::promises); }
later! { static DRAWERS: MembershipVisit = membership_below::membership_drawers(below::drawers); }

later! { static LIVING: Session<MembershipConfig> = membership_living::membership_living(living::page); }

/// The lab: a run that ends, or one in which people go on and on.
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
        names: [words::STAGE, words::CONTROLS],
        stage: stage(&shown, deeds.of(&shown)),
        controls: html! { <>{ chosen }{ promises.of(&shown) }</> },
        below: drawers.of(&shown),
        ..Page::default()
    })
}

/// What is chosen most.
fn chosen(way: Way) -> &'static [&'static str] {
    match way {
        Way::Swim => &["servers", "helpers", "patience"],
        Way::TimeOut => &["servers", "silence"],
        Way::Accrual => &["servers", "phi", "assume"],
    }
}

/// The picture, where things can be chosen by click, the menu of what was chosen, and how far the news is.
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

/// How long after the last crash it was suspected, declared, and known to all.
fn stages(beliefs: &Beliefs, at: Tick) -> Html {
    let last = beliefs.deaths.iter().rev().find(|death| death.at <= at);
    let after = |stage: fn(&Death) -> Option<Tick>| {
        let death = last?;
        stage(death).filter(|when| *when <= at).map(|when| when - death.at)
    };
    let stages = [
        (words::FIRST_SUSPECTED, after(|death| death.suspected)),
        (words::FIRST_DECLARED, after(|death| death.declared)),
        (words::ALL_KNOW, after(|death| death.known)),
    ];
    let stage = |(name, after): (&'static str, Option<Tick>)| {
        let shown = after.map_or_else(|| words::NOT_YET.to_owned(), words::seconds);
        html! { <div key={name} class={after.map(|_| "reached")}><dt>{ name }</dt><dd>{ changing(shown) }</dd></div> }
    };
    html! {
        <section class="stages" aria-label={words::STAGES}>
            <p>{ changing(words::since(last)) }</p>
            if !beliefs.deaths.is_empty() { <dl>{ for stages.into_iter().map(stage) }</dl> }
        </section>
    }
}

fn system(config: MembershipConfig, watched: &Watched) -> System {
    let (protocol, setup) = (config.protocol(), config.setup());
    let held = Rc::new(move |at| held_at(&protocol, &setup, at));
    System::with(super::LAB.title, watched.experiment.clone(), MEMBERSHIP, held)
}

/// The picture of a scenario, to look at.
pub fn still(config: &MembershipConfig, room: Room) -> Html {
    let Watched { experiment, beliefs, .. } = Watched::of(config);
    let at = config.shown_at(experiment.recording.end());
    let state = ClusterState::at(&*experiment.recording, at);
    picture(&Moment::new(&beliefs, state, at), room.is_narrow, &Desk::default())
}
