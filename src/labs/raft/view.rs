//! The lab's page: the servers with their logs first, the rules beside them, everything else below.

use yew::prelude::*;

use super::below;
use super::drawing::{layout, picture};
use super::moment::Moment;
use super::settings::RaftConfig;
use super::{run, words};
use crate::experiment::held_at;
use crate::experiment::kinds::RAFT;
use crate::experiment::scene::{Scene, System, Visit, use_run, use_scene};
use crate::experiment::script::Scripted;
use crate::kit::fields::fields;
use crate::kit::frame::Page;
use crate::kit::later::{later, use_later};
use crate::kit::session::Session;
use crate::living;
use crate::ui::cluster::{Cluster, animated};
use crate::ui::desk::Desk;
use crate::ui::narrow::Room;
use crate::ui::timeline::caption;

type RaftScene = Scene<RaftConfig>;

later! { static DEEDS: RaftScene = raft_below::raft_deeds(below::deeds); }
later! { static PROMISES: RaftScene = raft_below::raft_promises(below::promises); }
later! { static TRIALS: RaftScene = raft_below::raft_trials(below::trials); }
later! { static DRAWERS: RaftScene = raft_below::raft_drawers(below::drawers); }

/// The rules beside the picture. The last one only matters in a case that takes four terms.
const RULES: &[&str] = &["newest", "first", "log", "vote", "match", "majority"];

later! { static LIVING: Session<RaftConfig> = raft_living::raft_living(living::page); }

/// The lab: a run that ends, or one in which people go on and on.
#[component]
pub fn RaftLab() -> Html {
    use_run(&LIVING, |session| html! { <Staged {session} /> })
}

#[component]
fn Staged(Visit { session }: &Visit<RaftConfig>) -> Html {
    let config = &session.config;
    let systems = use_memo((config.protocol(), config.setup()), {
        let config = config.clone();
        move |_| vec![system(config)]
    });
    let scene = use_scene(session, systems);
    let (deeds, promises) = (use_later(&DEEDS), use_later(&PROMISES));
    let (trials, drawers) = (use_later(&TRIALS), use_later(&DRAWERS));
    let chosen = scene.still("beside", |scene| fields(&scene.session, "rules", RULES));
    scene.view(Page {
        class: "simulated raft",
        names: [words::STAGE, words::RULES],
        stage: stage(&scene, deeds.of(&scene)),
        under: trials.of(&scene),
        controls: html! { <>{ chosen }{ promises.of(&scene) }</> },
        below: drawers.of(&scene),
        ..Page::default()
    })
}

/// The picture with its messages, where things can be chosen by click, and the menu of what was chosen.
fn stage(scene: &RaftScene, menu: Html) -> Html {
    let (playhead, system) = (&scene.playhead, &scene.systems[0]);
    let (desk, is_tall) = (scene.desk(system), scene.frame.room.is_narrow);
    let moment = Moment::at(scene.config(), playhead.at);
    let layout = layout(&moment, is_tall);
    let System { film, kinds, sites, name, .. } = system;
    let cluster = Cluster { film, kinds, holdings: &[], size: layout.size, wrong: &[], sites: *sites, label: name };
    html! {
        <>
            <div class="with-menu">
                { animated(&cluster, &layout, playhead, &desk, picture(&moment, is_tall, &desk)) }
                { menu }
            </div>
            { caption(playhead, film) }
        </>
    }
}

fn system(config: RaftConfig) -> System {
    let experiment = run::unjudged(&config);
    let (protocol, setup) = (config.protocol(), config.setup());
    System::with(super::LAB.title, experiment, RAFT, std::rc::Rc::new(move |at| held_at(&protocol, &setup, at)))
}

/// The picture of a scenario, to look at.
pub fn still(config: &RaftConfig, room: Room) -> Html {
    let at = match config.script().at {
        Some(at) => at,
        None => config.shown_at(run::unjudged(config).recording.end()),
    };
    picture(&Moment::at(config, at), room.is_narrow, &Desk::default())
}
