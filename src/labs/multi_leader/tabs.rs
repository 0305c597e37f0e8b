//! Lazy-loaded chunk of the multi-leader lab: the verdicts, the action menu and the tabs below the visualisation.

use std::rc::Rc;

use faultline_model::history::{Command, Value};
use faultline_model::tick::Tick;
use yew::prelude::*;

use super::challenge::condition;
use super::controls::{more, network};
use super::panels::{conflicts, far, topologies};
use super::run::{MultiLeaderRun, question};
use super::settings::MultiConfig;
use super::settings::Story;
use super::strings;
use super::version_vectors::comparing;
use crate::lab_kit::last_result::Newest;
use crate::lab_kit::sim::counterexample::goal::challenges;
use crate::lab_kit::sim::counterexample::{Quest, breakable_promises, search};
use crate::lab_kit::sim::replay::Scene;
use crate::lab_kit::sim::strings as labels;
use crate::lab_kit::tabs::{Panels, SETTINGS_DRAWER, challenges_drawer, drawer};
use crate::platform::query_values::ours;
use crate::ui::lazy::later;
use crate::ui::widgets::{nothing, once_running};
use crate::viz::cluster::controls::{Offer, Offers};

thread_local! {
    static RUN: Newest<MultiConfig, MultiLeaderRun> = const { Newest::none() };
}

/// Returns the fully analysed run, cached by scenario.
fn whole(scene: &Scene<MultiConfig>) -> Rc<MultiLeaderRun> {
    RUN.with(|newest| newest.of(&scene.config().scenario(), MultiLeaderRun::of))
}

later! { static SEARCH: Quest<MultiConfig> = multi_leader_search::multi_leader_search(look); }

/// Renders the verdict summary, with a counterexample search for each guarantee.
pub fn promises(scene: &Scene<MultiConfig>) -> Html {
    breakable_promises(scene, &SEARCH)
}

/// Searches for a counterexample to a guarantee.
fn look(quest: &Quest<MultiConfig>) -> Html {
    search(quest, question(quest.scene.config(), quest.property))
}

static PANELS: Panels<Scene<MultiConfig>> = Panels {
    drawers: &[
        challenges_drawer(marked),
        drawer("drawer-conflicts", strings::CONFLICTS_PANEL, clashes),
        drawer("drawer-compare", strings::COMPARE, comparisons),
        drawer(
            SETTINGS_DRAWER,
            labels::SETTINGS,
            |of| html! { <div class="panels">{ more(&of.session) }{ network(&of.session) }</div> },
        ),
    ],
    report: |scene| strings::report(scene.config(), &whole(scene)),
};

pub fn drawers(scene: &Scene<MultiConfig>) -> Html {
    scene.drawers(scene.clone(), &PANELS)
}

fn clashes(scene: &Scene<MultiConfig>) -> Html {
    let (config, run) = (scene.config(), whole(scene));
    html! { <div class="panels">{ conflicts(config, &run) }{ once_running(|| far(config, &run)) }</div> }
}

fn comparisons(scene: &Scene<MultiConfig>) -> Html {
    html! { <div class="panels">{ comparing(&scene.session) }{ once_running(|| topologies(scene.config())) }</div> }
}

fn marked(scene: &Scene<MultiConfig>) -> Html {
    challenges(scene, &SEARCH, |scene, name, value| condition(name, value, scene.config(), &whole(scene)))
}

/// Renders the menu of actions at the playhead.
pub fn deeds(scene: &Scene<MultiConfig>) -> Html {
    let asks = asks(scene.config().story);
    scene.deeds(
        &Offers { asks: &asks, slow: Tick(40_000), skew_us: Some(-50_000) },
        scene.frame.room.picture(),
        nothing(),
    )
}

/// Returns the client operations that the user can trigger for a workload.
fn asks(story: Story) -> Vec<Offer> {
    let offer = |label, key, action| Offer { label, key: ours(key), action };
    let (label, key) = strings::read(story);
    let read = offer(label, key, Some(Command::Read));
    let call = |label, title| offer(label, key, Some(Command::Write(Value::Word(ours(title)))));
    match story {
        Story::Register => vec![offer(strings::WRITE, key, None), read],
        Story::Cart => {
            let add = |label, item| offer(label, key, Some(Command::Add(ours(item))));
            vec![add(strings::ADD_TEA, "tea"), add(strings::ADD_JAM, "jam"), read]
        }
        Story::Likes => vec![offer(strings::LIKE, key, Some(Command::Increment(1))), read],
        Story::Text => vec![call(strings::CALL_NOON, "noon"), call(strings::CALL_NIGHT, "night"), read],
    }
}
