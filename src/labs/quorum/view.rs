//! The quorum lab's page: the cluster view, the sliders next to it, and the tabs below.

use faultline_model::tick::Tick;
use yew::prelude::*;

use super::controls::sizes;
use super::run::{self, Exact};
use super::settings::QuorumConfig;
use super::strings;
use super::tabs;
use crate::lab_kit::layout::Page;
use crate::lab_kit::live;
use crate::lab_kit::session::Session;
use crate::lab_kit::sim::held_at;
use crate::lab_kit::sim::message_styles::LEADERLESS;
use crate::lab_kit::sim::panels::held_lines;
use crate::lab_kit::sim::replay::{Scene, System, Visit, use_run, use_scene};
use crate::lab_kit::sim::scenario::Scripted;
use crate::ui::lazy::{later, use_later};
use crate::ui::widgets::hint;
use crate::viz::cluster::layout::Size;
use crate::viz::cluster::{Cluster, still_cluster};
use crate::viz::playback::trace_index::Film;

later! { static DEEDS: Scene<QuorumConfig> = quorum_below::quorum_deeds(tabs::deeds); }
later! { static PROMISES: Scene<QuorumConfig> = quorum_below::quorum_promises(tabs::promises); }
later! { static DRAWERS: Scene<QuorumConfig> = quorum_below::quorum_drawers(tabs::drawers); }

later! { static LIVING: Session<QuorumConfig> = quorum_living::quorum_living(live::page); }

/// The quorum lab, in replay or live mode.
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
    // Render the verdicts first, so that the cluster view can mark their violations.
    let promises = promises.of(&scene);
    let picture = scene.picture(&scene.systems[0], &held, scene.frame.room.picture(), deeds.of(&scene));
    let chosen = scene.still("beside", chosen);
    scene.view(Page {
        class: "simulated quorum",
        names: [strings::STAGE, strings::SIZES],
        stage: picture,
        controls: html! { <>{ chosen }{ promises }</> },
        below: drawers.of(&scene),
        ..Page::default()
    })
}

/// Renders the N, W and R sliders and what they imply.
fn chosen(scene: &Scene<QuorumConfig>) -> Html {
    html! {
        <>
            { sizes(&scene.session) }
            { hint(strings::overlap_label(scene.config(), &Exact::of(scene.config()))) }
        </>
    }
}

/// Returns the lines on each replica's card: its values, and a label if it is a spare.
fn cards(config: &QuorumConfig, at: Tick) -> Vec<Vec<String>> {
    let mut held = held_lines(&held_at(&config.protocol(), &config.setup(), at));
    for spare in held.iter_mut().skip(config.n.into()) {
        spare.insert(0, strings::SPARE.to_owned());
    }
    held
}

/// Renders a scenario without interaction.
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
