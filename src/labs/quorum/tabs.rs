//! The quorum lab's lazily loaded parts: the action menu, the verdicts and the tabs.

use std::rc::Rc;

use faultline_model::history::Command;
use faultline_model::maths::wars::Evaluated;
use faultline_model::tick::Tick;
use yew::prelude::*;

use super::challenge::{State, condition};
use super::controls::{network, replication};
use super::metrics::{availability, latencies, staleness};
use super::overlap::overlap;
use super::run::{self, Exact};
use super::sampling::use_samples;
use super::settings::QuorumConfig;
use super::strings;
use crate::lab_kit::sim::counterexample::goal::challenges;
use crate::lab_kit::sim::counterexample::{Quest, breakable_promises, search};
use crate::lab_kit::sim::replay::Scene;
use crate::lab_kit::sim::strings as labels;
use crate::lab_kit::tabs::{Panels, SETTINGS_DRAWER, challenges_drawer, drawer};
use crate::platform::query_values::ours;
use crate::ui::lazy::later;
use crate::ui::widgets::{nothing, panel};
use crate::viz::cluster::controls::{Offer, Offers};

later! { static SEARCH: Quest<QuorumConfig> = quorum_search::quorum_search(look); }

/// Renders the collapsible verdicts, with counterexample search.
pub fn promises(scene: &Scene<QuorumConfig>) -> Html {
    breakable_promises(scene, &SEARCH)
}

/// Searches for a run that violates the requested property.
fn look(quest: &Quest<QuorumConfig>) -> Html {
    search(quest, run::question(quest.scene.config(), quest.property))
}

static PANELS: Panels<Figures> = Panels {
    drawers: &[
        challenges_drawer(marked),
        drawer("drawer-figures", strings::STALENESS, panels),
        drawer(SETTINGS_DRAWER, labels::SETTINGS, settings),
    ],
    report: |Figures { scene, exact, .. }| {
        strings::report(scene.config(), exact, &scene.systems[0].experiment, run::sampled(scene.config()).as_ref())
    },
};

/// Renders the tabs.
pub fn drawers(scene: &Scene<QuorumConfig>) -> Html {
    html! { <Drawers scene={scene.clone()} /> }
}

#[derive(Properties)]
struct DrawersProps {
    scene: Scene<QuorumConfig>,
}

/// Never equal, because the tabs follow the playhead.
impl PartialEq for DrawersProps {
    fn eq(&self, _: &Self) -> bool {
        false
    }
}

/// Inputs of the tabs.
#[derive(Clone)]
struct Figures {
    scene: Scene<QuorumConfig>,
    exact: Rc<Exact>,
    sampled: Option<Rc<Evaluated>>,
}

/// The tabs. They keep their old memoisation key until the new samples are evaluated, so metrics from different
/// settings never appear together.
#[component]
fn Drawers(DrawersProps { scene }: &DrawersProps) -> Html {
    let sampled = use_samples(scene.config(), scene.frame.open.is_some());
    let stamp = use_mut_ref(String::new);
    if sampled.is_settled || stamp.borrow().is_empty() {
        *stamp.borrow_mut() = format!("{} {}", scene.session.stamp(), sampled.evaluated.is_some());
    }
    let stamp = stamp.borrow().clone();
    let exact = Rc::new(Exact::of(scene.config()));
    let figures = Figures { scene: scene.clone(), exact, sampled: sampled.evaluated };
    scene.drawers_of(figures, &PANELS, &stamp)
}

fn panels(Figures { scene, exact, sampled }: &Figures) -> Html {
    let (session, sampled) = (&scene.session, sampled.as_deref());
    html! {
        <div class="panels">
            <div class="column">{ staleness(session, exact, sampled, scene.frame.room.is_narrow) }</div>
            <div class="column">
                { panel("overlaps", strings::OVERLAP, vec![overlap(&session.config, exact)]) }
                { latencies(sampled) }
                { availability(session, exact) }
            </div>
        </div>
    }
}

fn settings(Figures { scene, .. }: &Figures) -> Html {
    html! { <div class="panels">{ replication(&scene.session) }{ network(&scene.session) }</div> }
}

fn marked(Figures { scene, exact, sampled }: &Figures) -> Html {
    let (exact, sampled) = (exact.clone(), sampled.clone());
    challenges(scene, &SEARCH, move |scene, name, value| {
        let experiment = &scene.systems[0].experiment;
        let state = State { config: scene.config(), exact: &exact, experiment, sampled: sampled.as_deref() };
        condition(name, value, &state)
    })
}

/// Renders the action menu for the playhead.
pub fn deeds(scene: &Scene<QuorumConfig>) -> Html {
    let key = ours("x");
    let asks = [
        Offer { label: strings::WRITE, key, action: None },
        Offer { label: strings::READ, key, action: Some(Command::Read) },
    ];
    scene.deeds(
        &Offers { asks: &asks, slow: Tick(20_000), skew_us: Some(-50_000) },
        scene.frame.room.picture(),
        nothing(),
    )
}
