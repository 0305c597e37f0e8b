//! Page component of the multi-leader lab: the data centres, with the main controls beside them and the tabs below.

use std::rc::Rc;

use faultline_model::protocol::Holding;
use faultline_model::protocols::multi_leader::Conflicts;
use faultline_model::tick::Tick;
use yew::prelude::*;

use super::controls::sizes;
use super::run::MultiLeaderRun;
use super::settings::MultiConfig;
use super::strings;
use super::tabs;
use crate::lab_kit::layout::Page;
use crate::lab_kit::live;
use crate::lab_kit::session::Session;
use crate::lab_kit::sim::Experiment;
use crate::lab_kit::sim::message_styles::MULTI_LEADER;
use crate::lab_kit::sim::replay::{Scene, System, Visit, use_run, use_scene};
use crate::lab_kit::sim::scenario::Scripted;
use crate::ui::lazy::{later, use_later};
use crate::viz::cluster::layout::Size;
use crate::viz::cluster::{Cluster, still_cluster};

type MultiScene = Scene<MultiConfig>;

later! { static DEEDS: MultiScene = multi_leader_below::multi_leader_deeds(tabs::deeds); }
later! { static PROMISES: MultiScene = multi_leader_below::multi_leader_promises(tabs::promises); }
later! { static DRAWERS: MultiScene = multi_leader_below::multi_leader_drawers(tabs::drawers); }

later! { static LIVING: Session<MultiConfig> = multi_leader_living::multi_leader_living(live::page); }

/// The lab's root component. Chooses between replay mode and live mode.
#[component]
pub fn MultiLeaderLab() -> Html {
    use_run(&LIVING, |session| html! { <Staged {session} /> })
}

#[component]
fn Staged(Visit { session }: &Visit<MultiConfig>) -> Html {
    let systems = use_memo(session.config.scenario(), |config| vec![system(config)]);
    let scene = use_scene(session, systems);
    let (deeds, promises, drawers) = (use_later(&DEEDS), use_later(&PROMISES), use_later(&DRAWERS));
    let held = cards(scene.config(), scene.playhead.at);
    // Run the checks first, because the visualisation marks the violations they find.
    let promises = promises.of(&scene);
    let picture = scene.picture(&scene.systems[0], &held, scene.frame.room.picture(), deeds.of(&scene));
    let chosen = scene.still("beside", |scene| sizes(&scene.session));
    scene.view(Page {
        class: "simulated leaders",
        names: [strings::STAGE, strings::SIZES],
        stage: picture,
        controls: html! { <>{ chosen }{ promises }</> },
        below: drawers.of(&scene),
        ..Page::default()
    })
}

/// Runs the scenario and returns the system to visualise.
fn system(config: &MultiConfig) -> System {
    let experiment = Experiment::of(&config.protocol(), &config.setup(), config.n_replicas());
    let experiment = experiment.united(config.conflicts == Conflicts::Merge);
    let (sites, config) = (config.places(), config.clone());
    let held_at = Rc::new(move |at| MultiLeaderRun::held_at(&config, at));
    System::with(super::LAB.title, experiment, MULTI_LEADER, held_at).at_sites(sites)
}

/// Returns the lines on each replica's card: one per key, listing all its values.
fn cards(config: &MultiConfig, at: Tick) -> Vec<Vec<String>> {
    // Merged writes show one value. Siblings show one each, even if they are equal.
    let is_merged = config.conflicts == Conflicts::Merge;
    let card = |(holdings, _): (Vec<Holding>, bool)| {
        let mut lines: Vec<String> = Vec::new();
        for (nth, Holding { key, value, .. }) in holdings.iter().enumerate() {
            let before = &holdings[..nth];
            match before.last().filter(|last| last.key == *key) {
                None => lines.push(format!("{key}={value}")),
                Some(_) if is_merged && before.iter().any(|other| other.key == *key && other.value == *value) => {}
                Some(_) => {
                    if let Some(line) = lines.last_mut() {
                        line.push_str(", ");
                        line.push_str(&value.to_string());
                    }
                }
            }
        }
        lines
    };
    MultiLeaderRun::held_at(config, at).into_iter().map(card).collect()
}

/// Renders the static visualisation for a configuration.
pub fn picture(config: &MultiConfig, size: Size) -> Html {
    let system = system(config);
    system.experiment.verdicts();
    let at = config.shown_at(system.film.end());
    let (held, film) = (cards(config, at), &system.film);
    let wrong = system.experiment.wrong();
    let System { kinds, sites, name: label, .. } = system;
    let picture = Cluster { film, kinds, holdings: &held, size, wrong: &wrong, sites, label };
    still_cluster(&picture, at)
}
