//! The lab's page: the cluster first, the sliders beside it, everything else below.

use faultline_model::tick::Tick;
use yew::prelude::*;

use super::below;
use super::controls::sizes;
use super::run::{self, Exact};
use super::settings::QuorumConfig;
use super::words;
use crate::experiment::held_at;
use crate::experiment::kinds::LEADERLESS;
use crate::experiment::scene::{Scene, System, Visit, use_run, use_scene};
use crate::experiment::script::Scripted;
use crate::experiment::stage::held_lines;
use crate::kit::frame::Page;
use crate::kit::later::{later, use_later};
use crate::kit::session::Session;
use crate::living;
use crate::ui::cluster::{Cluster, still_cluster};
use crate::ui::cluster_layout::Size;
use crate::ui::film::Film;
use crate::ui::panel::hint;

later! { static DEEDS: Scene<QuorumConfig> = quorum_below::quorum_deeds(below::deeds); }
later! { static PROMISES: Scene<QuorumConfig> = quorum_below::quorum_promises(below::promises); }
later! { static DRAWERS: Scene<QuorumConfig> = quorum_below::quorum_drawers(below::drawers); }

later! { static LIVING: Session<QuorumConfig> = quorum_living::quorum_living(living::page); }

/// The lab: a run that ends, or one in which people go on and on.
#[component]
pub fn QuorumLab() -> Html {
    use_run(&LIVING, |session| html! { <Staged {session} /> })
}

#[component]
fn Staged(Visit { session }: &Visit<QuorumConfig>) -> Html {
    let config = &session.config;
    let systems = use_memo((config.protocol(), config.setup()), |(protocol, setup)| {
        vec![System::of(super::LAB.title, protocol.clone(), setup.clone(), protocol.n, LEADERLESS)]
    });
    let scene = use_scene(session, systems.clone());
    let (deeds, promises, drawers) = (use_later(&DEEDS), use_later(&PROMISES), use_later(&DRAWERS));
    let held = cards(config, scene.playhead.at);
    // First: the picture marks what they find.
    let promises = promises.of(&scene);
    let picture = scene.picture(&scene.systems[0], &held, scene.frame.room.picture(), deeds.of(&scene));
    let chosen = scene.still("beside", chosen);
    scene.view(Page {
        class: "simulated quorum",
        names: [words::STAGE, words::SIZES],
        stage: picture,
        controls: html! { <>{ chosen }{ promises }</> },
        below: drawers.of(&scene),
        ..Page::default()
    })
}

/// The sizes and what follows from them.
fn chosen(scene: &Scene<QuorumConfig>) -> Html {
    html! {
        <>
            { sizes(&scene.session) }
            { hint(words::overlap_label(scene.config(), &Exact::of(scene.config()))) }
        </>
    }
}

/// What stands on each replica's card: what it holds, and whether it only stands in for others.
fn cards(config: &QuorumConfig, at: Tick) -> Vec<Vec<String>> {
    let mut held = held_lines(&held_at(&config.protocol(), &config.setup(), at));
    for spare in held.iter_mut().skip(config.n.into()) {
        spare.insert(0, words::SPARE.to_owned());
    }
    held
}

/// The picture of a scenario, to look at.
pub fn picture(config: &QuorumConfig, size: Size) -> Html {
    let experiment = run::experiment(config);
    experiment.verdicts();
    let film = Film::of(experiment.recording.clone());
    let at = config.shown_at(film.end());
    let held = cards(config, at);
    let picture = Cluster {
        film: &film,
        kinds: LEADERLESS,
        holdings: &held,
        size,
        wrong: &experiment.wrong(),
        sites: None,
        label: super::LAB.title,
    };
    still_cluster(&picture, at)
}
