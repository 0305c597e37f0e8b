//! The CAP lab's lazily loaded parts: the action menu, the scores and the tabs.

use std::rc::Rc;

use faultline_model::history::Command;
use faultline_model::tick::Tick;
use yew::prelude::*;

use super::challenge::condition;
use super::panels::{ca, definitions, delay, known_systems, levels, pacelc, settings};
use super::run::{All, CapRun, SideRun, question};
use super::settings::{CapConfig, Side, Story};
use super::strings;
use crate::lab_kit::last_result::Newest;
use crate::lab_kit::session::Session;
use crate::lab_kit::sim::comparison::{Named, healing, promises_with, seen};
use crate::lab_kit::sim::counterexample::goal::challenges;
use crate::lab_kit::sim::counterexample::{Quest, breakable, search};
use crate::lab_kit::sim::replay::Scene;
use crate::lab_kit::sim::strings as labels;
use crate::lab_kit::tabs::{Panels, SETTINGS_DRAWER, challenges_drawer, drawer};
use crate::platform::query_values::ours;
use crate::ui::lazy::later;
use crate::ui::widgets::{hint, nothing};
use crate::viz::cluster::controls::{Offer, Offers};
use crate::viz::playback::Playhead;

later! { static SEARCH: Quest<CapConfig> = cap_search::cap_search(look); }

/// Searches for a run in which the requested system violates the property.
fn look(quest: &Quest<CapConfig>) -> Html {
    let config = quest.scene.config();
    match config.show.sides()[quest.system] {
        Side::Cp | Side::Strong => search(quest, question(config.consensus(), config, quest.property)),
        side => search(quest, question(config.leaderless(side), config, quest.property)),
    }
}

/// Inputs of the tabs.
#[derive(Clone)]
pub struct CapVisit {
    pub scene: Scene<CapConfig>,
    pub run: Rc<CapRun>,
}

impl CapVisit {
    fn of(scene: &Scene<CapConfig>) -> CapVisit {
        let shown = CapConfig { show: scene.config().show, ..scene.config().scenario() };
        CapVisit { scene: scene.clone(), run: SHOWN.with(|newest| newest.of(&shown, CapRun::of)) }
    }

    /// Returns the runs of all systems. Only the tabs need them, so they are computed on demand and never delay a
    /// control.
    pub fn all(&self) -> Rc<All> {
        ALL.with(|newest| newest.of(&self.scene.config().scenario(), All::of))
    }

    pub fn session(&self) -> &Session<CapConfig> {
        &self.scene.session
    }

    pub fn playhead(&self) -> &Playhead {
        &self.scene.playhead
    }

    fn named(&self) -> Vec<Named<'_>> {
        self.run.sides.iter().map(|side| (strings::side(side.side), &side.account)).collect()
    }
}

thread_local! {
    static SHOWN: Newest<CapConfig, CapRun> = const { Newest::none() };
    static ALL: Newest<CapConfig, All> = const { Newest::none() };
}

/// Renders a one-line summary below each system, except during the story.
pub fn scores(scene: &Scene<CapConfig>) -> Html {
    // Compute the verdicts, so that the cluster views can mark violations.
    for system in scene.systems.iter() {
        system.experiment.verdicts();
    }
    if scene.is_told() {
        return nothing();
    }
    let shown = CapVisit::of(scene);
    let score = |side: &SideRun| html! { <p class="score">{ strings::score(scene.config(), side) }</p> };
    html! { <div class={format!("systems n{}", shown.run.sides.len())}>{ for shown.run.sides.iter().map(score) }</div> }
}

static PANELS: Panels<CapVisit> = Panels {
    drawers: &[
        challenges_drawer(marked),
        drawer("drawer-seen", labels::SEEN, results),
        drawer("drawer-promises", labels::VERDICTS, promises),
        drawer("drawer-levels", strings::LEVELS, compared),
        drawer("drawer-delay", strings::DELAY, waiting),
        drawer("drawer-definitions", strings::DEFINITIONS, meant),
        drawer(SETTINGS_DRAWER, labels::SETTINGS, settings),
    ],
    report: |of| strings::report(of.scene.config(), &of.run),
};

/// Renders the tabs.
pub fn drawers(scene: &Scene<CapConfig>) -> Html {
    scene.drawers(CapVisit::of(scene), &PANELS)
}

fn results(shown: &CapVisit) -> Html {
    html! { <div class="results-of-sides">{ seen(&shown.named(), shown.playhead()) }{ healing(&shown.named()) }</div> }
}

/// Renders each system's verdicts, with counterexample search.
fn promises(shown: &CapVisit) -> Html {
    let shown = shown.clone();
    breakable(&shown.scene.clone(), &SEARCH, move |scene, breaking| {
        html! { <div class="panels">{ promises_with(&shown.named(), &scene.playhead, breaking) }</div> }
    })
}

fn compared(shown: &CapVisit) -> Html {
    html! { <div class="panels">{ levels(shown) }</div> }
}

fn waiting(shown: &CapVisit) -> Html {
    html! { <div class="panels">{ delay(shown) }{ pacelc(shown) }</div> }
}

fn meant(shown: &CapVisit) -> Html {
    html! { <div class="panels">{ definitions(shown) }{ ca(shown) }{ known_systems() }</div> }
}

fn marked(shown: &CapVisit) -> Html {
    let all = shown.all();
    challenges(&shown.scene, &SEARCH, move |scene, name, value| condition(name, value, scene.config(), &all))
}

/// Renders the action menu. An action applies to all systems at the playhead.
pub fn deeds(scene: &Scene<CapConfig>) -> Html {
    let asks = asks(scene.config().story);
    let offers = Offers { asks: &asks, slow: Tick(60_000), skew_us: None };
    scene.deeds(&offers, scene.frame.room.picture_beside(scene.config().nodes), hint(strings::FORK_HINT))
}

/// Returns the client operations that the menu offers in each story.
fn asks(story: Story) -> Vec<Offer> {
    let offer = |label, key, action| Offer { label, key: ours(key), action };
    match story {
        Story::Register => {
            vec![offer(strings::WRITE, "x", None), offer(strings::READ, "x", Some(Command::Read))]
        }
        Story::Bank => vec![
            offer(strings::WITHDRAW, "balance", Some(Command::Withdraw(80))),
            offer(strings::READ_BALANCE, "balance", Some(Command::Read)),
        ],
        Story::Cart => vec![
            offer(strings::ADD_TEA, "cart", Some(Command::Add(ours("tea")))),
            offer(strings::ADD_JAM, "cart", Some(Command::Add(ours("jam")))),
            offer(strings::READ_CART, "cart", Some(Command::Read)),
        ],
    }
}
