//! The Raft lab's page: the servers and their logs, the safety rules beside them, and the tabs below.

use yew::prelude::*;

use super::settings::RaftConfig;
use super::snapshot::Moment;
use super::svg::{layout, picture};
use super::tabs;
use super::{run, strings};
use crate::lab_kit::controls::fields;
use crate::lab_kit::layout::Page;
use crate::lab_kit::live;
use crate::lab_kit::session::Session;
use crate::lab_kit::sim::held_at;
use crate::lab_kit::sim::message_styles::RAFT;
use crate::lab_kit::sim::replay::{Scene, System, Visit, use_run, use_scene};
use crate::lab_kit::sim::scenario::Scripted;
use crate::ui::lazy::{later, use_later};
use crate::ui::viewport::Room;
use crate::viz::cluster::controls::Desk;
use crate::viz::cluster::{Cluster, animated};
use crate::viz::playback::controls::caption;

type RaftScene = Scene<RaftConfig>;

later! { static DEEDS: RaftScene = raft_below::raft_deeds(tabs::deeds); }
later! { static PROMISES: RaftScene = raft_below::raft_promises(tabs::promises); }
later! { static TRIALS: RaftScene = raft_below::raft_trials(tabs::trials); }
later! { static DRAWERS: RaftScene = raft_below::raft_drawers(tabs::drawers); }

/// The safety rules shown beside the visualisation. The own-term rule is left out, because it matters only in a case
/// that takes four terms.
const RULES: &[&str] = &["newest", "first", "log", "vote", "match", "majority"];

later! { static LIVING: Session<RaftConfig> = raft_living::raft_living(live::page); }

/// The Raft lab, in replay mode or live mode.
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
        names: [strings::STAGE, strings::RULES],
        stage: stage(&scene, deeds.of(&scene)),
        under: trials.of(&scene),
        controls: html! { <>{ chosen }{ promises.of(&scene) }</> },
        below: drawers.of(&scene),
        ..Page::default()
    })
}

/// Renders the visualisation with its animated messages, click selection and the selection's action menu.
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

/// Renders a scenario as a static visualisation.
pub fn still(config: &RaftConfig, room: Room) -> Html {
    let at = match config.script().at {
        Some(at) => at,
        None => config.shown_at(run::unjudged(config).recording.end()),
    };
    picture(&Moment::at(config, at), room.is_narrow, &Desk::default())
}
