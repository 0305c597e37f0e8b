//! Page component of the single-leader lab: the cluster, with the main controls beside it and the tabs below.

use yew::prelude::*;

use super::controls::sizes;
use super::settings::LeaderConfig;
use super::tabs;
use super::{run, strings};
use crate::lab_kit::layout::Page;
use crate::lab_kit::live;
use crate::lab_kit::session::Session;
use crate::lab_kit::sim::held_at;
use crate::lab_kit::sim::message_styles::SINGLE_LEADER;
use crate::lab_kit::sim::panels::held_lines;
use crate::lab_kit::sim::replay::{Scene, System, Visit, use_run, use_scene};
use crate::lab_kit::sim::scenario::Scripted;
use crate::ui::lazy::{later, use_later};
use crate::ui::widgets::hint;
use crate::viz::cluster::layout::Size;
use crate::viz::cluster::{Cluster, still_cluster};
use crate::viz::playback::trace_index::Film;

type LeaderScene = Scene<LeaderConfig>;

later! { static DEEDS: LeaderScene = single_leader_below::single_leader_deeds(tabs::deeds); }
later! { static PROMISES: LeaderScene = single_leader_below::single_leader_promises(tabs::promises); }
later! { static DRAWERS: LeaderScene = single_leader_below::single_leader_drawers(tabs::drawers); }

later! { static LIVING: Session<LeaderConfig> = single_leader_living::single_leader_living(live::page); }

/// The lab's root component. Chooses between replay mode and live mode.
#[component]
pub fn SingleLeaderLab() -> Html {
    use_run(&LIVING, |session| html! { <Staged {session} /> })
}

#[component]
fn Staged(Visit { session }: &Visit<LeaderConfig>) -> Html {
    let config = &session.config;
    let systems = use_memo((config.protocol(), config.setup()), {
        let config = config.clone();
        move |_| vec![system(config)]
    });
    let scene = use_scene(session, systems);
    let (deeds, promises, drawers) = (use_later(&DEEDS), use_later(&PROMISES), use_later(&DRAWERS));
    let held = held_lines(&(scene.systems[0].held_at)(scene.playhead.at));
    // Run the checks first, because the visualisation marks the violations they find.
    let promises = promises.of(&scene);
    let picture = scene.picture(&scene.systems[0], &held, scene.frame.room.picture(), deeds.of(&scene));
    let chosen = scene.still("beside", chosen);
    scene.view(Page {
        class: "simulated single-leader",
        names: [strings::STAGE, strings::SIZES],
        stage: picture,
        controls: html! { <>{ chosen }{ promises }</> },
        below: drawers.of(&scene),
        ..Page::default()
    })
}

/// Renders the main controls and the guarantee that they imply.
fn chosen(scene: &LeaderScene) -> Html {
    html! {
        <>
            { sizes(&scene.session) }
            { hint(strings::acknowledged(scene.config())) }
        </>
    }
}

fn system(config: LeaderConfig) -> System {
    let experiment = run::unjudged(&config);
    let (protocol, setup) = (config.protocol(), config.setup());
    System::with(
        super::LAB.title,
        experiment,
        SINGLE_LEADER,
        std::rc::Rc::new(move |at| held_at(&protocol, &setup, at)),
    )
}

/// Renders the static visualisation for a configuration.
pub fn picture(config: &LeaderConfig, size: Size) -> Html {
    let experiment = run::experiment(config);
    experiment.verdicts();
    let film = Film::of(experiment.recording.clone());
    let at = config.shown_at(film.end());
    let held = held_lines(&held_at(&config.protocol(), &config.setup(), at));
    let picture = Cluster {
        film: &film,
        kinds: SINGLE_LEADER,
        holdings: &held,
        size,
        wrong: &experiment.wrong(),
        sites: None,
        label: super::LAB.title,
    };
    still_cluster(&picture, at)
}
