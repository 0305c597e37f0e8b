//! Lazy-loaded chunk of the replication strategies lab: the property checks, the action menu and the tabs below the
//! visualisation.

use std::rc::Rc;

use faultline_model::history::Command;
use faultline_model::tick::Tick;
use yew::prelude::*;

use super::challenge::condition;
use super::panels::{compared, in_their_labs, peers, settings, throughput, why};
use super::run::{FAMILIES, FamiliesRun};
use super::settings::FamiliesConfig;
use super::strings;
use super::svg::layout;
use super::view::is_small;
use crate::lab_kit::challenges::challenges;
use crate::lab_kit::last_result::Newest;
use crate::lab_kit::session::Session;
use crate::lab_kit::sim::comparison::{Named, healing, promises, seen};
use crate::lab_kit::sim::replay::Scene;
use crate::lab_kit::sim::strings as labels;
use crate::lab_kit::tabs::{Panels, SETTINGS_DRAWER, challenges_drawer, drawer};
use crate::platform::query_values::ours;
use crate::ui::widgets::{hint, nothing};
use crate::viz::cluster::controls::{Offer, Offers};
use crate::viz::cluster::place_in;
use crate::viz::playback::Playhead;

/// Props of the lazy-loaded tabs.
#[derive(Clone)]
pub struct FamiliesVisit {
    pub scene: Scene<FamiliesConfig>,
    pub run: Rc<FamiliesRun>,
}

impl FamiliesVisit {
    fn of(scene: &Scene<FamiliesConfig>) -> FamiliesVisit {
        let run = RUN.with(|newest| newest.of(&scene.config().scenario(), FamiliesRun::of));
        FamiliesVisit { scene: scene.clone(), run }
    }

    pub fn session(&self) -> &Session<FamiliesConfig> {
        &self.scene.session
    }

    pub fn playhead(&self) -> &Playhead {
        &self.scene.playhead
    }

    pub fn named(&self) -> Vec<Named<'_>> {
        FAMILIES.iter().zip(&self.run.sides).map(|(family, side)| (strings::family(*family), side)).collect()
    }
}

thread_local! {
    static RUN: Newest<FamiliesConfig, FamiliesRun> = const { Newest::none() };
}

/// Runs the property checks, so that the visualisation can mark lost writes. Renders nothing.
pub fn judged(scene: &Scene<FamiliesConfig>) -> Html {
    for system in scene.systems.iter() {
        system.experiment.verdicts();
    }
    nothing()
}

static PANELS: Panels<FamiliesVisit> = Panels {
    drawers: &[
        challenges_drawer(marked),
        drawer("drawer-compared", strings::COMPARED, results),
        drawer("drawer-seen", labels::SEEN, answers),
        drawer("drawer-why", strings::WHY, reasons),
        drawer(SETTINGS_DRAWER, labels::SETTINGS, settings),
    ],
    report: |of| strings::report(of.scene.config(), &of.run),
};

pub fn drawers(scene: &Scene<FamiliesConfig>) -> Html {
    scene.drawers(FamiliesVisit::of(scene), &PANELS)
}

fn results(shown: &FamiliesVisit) -> Html {
    html! { <div class="results-of-sides">{ compared(shown) }{ healing(&shown.named()) }</div> }
}

fn answers(shown: &FamiliesVisit) -> Html {
    let named = shown.named();
    html! { <div class="panels">{ seen(&named, shown.playhead()) }{ promises(&named, shown.playhead()) }</div> }
}

fn reasons(shown: &FamiliesVisit) -> Html {
    html! { <div class="panels">{ why(shown) }{ throughput(shown) }{ peers() }{ in_their_labs() }</div> }
}

fn marked(shown: &FamiliesVisit) -> Html {
    challenges(super::LAB.id, |name, value| condition(name, value, &shown.session().config, &shown.run))
}

/// Renders the menu of actions, which apply to all strategies at the playhead.
pub fn deeds(scene: &Scene<FamiliesConfig>) -> Html {
    let asks = [
        Offer { label: strings::WRITE_X, key: ours("x"), action: None },
        Offer { label: strings::READ_X, key: ours("x"), action: Some(Command::Read) },
        Offer { label: strings::ADD_TEA, key: ours("cart"), action: Some(Command::Add(ours("tea"))) },
    ];
    let offers = Offers { asks: &asks, slow: Tick(200_000), skew_us: Some(-200_000) };
    let Some(first) = scene.systems.first() else { return nothing() };
    let layout = layout(first.film.recording().n_clients(), is_small(scene.frame.room));
    let place = |chosen| place_in(&layout, &first.film, chosen, scene.playhead.at);
    scene.deeds_at(&offers, &place, hint(strings::FORK_HINT))
}
