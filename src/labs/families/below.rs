//! What is fetched once the pictures stand: what can be done to a server, and all that the lab offers below.

use std::rc::Rc;

use faultline_model::history::Command;
use faultline_model::tick::Tick;
use yew::prelude::*;

use super::challenge::condition;
use super::drawing::layout;
use super::panels::{compared, in_their_labs, peers, settings, throughput, why};
use super::run::{FAMILIES, Run};
use super::settings::FamiliesConfig;
use super::view::is_small;
use super::words;
use crate::experiment::scene::Scene;
use crate::experiment::seen::{Named, healing, promises, seen};
use crate::experiment::words as said;
use crate::kit::drawers::drawer;
use crate::kit::newest::Newest;
use crate::kit::session::Session;
use crate::ui::challenges::{CHALLENGES, challenges};
use crate::ui::cluster::place_in;
use crate::ui::desk::{Offer, Offers};
use crate::ui::panel::{hint, nothing};
use crate::ui::play::Playhead;
use crate::values::ours;

/// What the parts below share.
#[derive(Clone)]
pub struct Shown {
    pub scene: Scene<FamiliesConfig>,
    pub run: Rc<Run>,
}

impl Shown {
    fn of(scene: &Scene<FamiliesConfig>) -> Shown {
        let run = RUN.with(|newest| newest.of(&scene.config().scenario(), Run::of));
        Shown { scene: scene.clone(), run }
    }

    pub fn session(&self) -> &Session<FamiliesConfig> {
        &self.scene.session
    }

    pub fn playhead(&self) -> &Playhead {
        &self.scene.playhead
    }

    pub fn named(&self) -> Vec<Named<'_>> {
        FAMILIES.iter().zip(&self.run.sides).map(|(family, side)| (words::family(*family), side)).collect()
    }

    /// A part that depends on the runs and not on the playhead.
    fn still(&self, name: &str, view: fn(&Shown) -> Html) -> Html {
        let shown = self.clone();
        self.scene.still(name, move |scene| view(&Shown { scene: scene.clone(), ..shown.clone() }))
    }
}

thread_local! {
    static RUN: Newest<FamiliesConfig, Run> = const { Newest::none() };
}

/// Judges the runs: the pictures mark what was lost.
pub fn judged(scene: &Scene<FamiliesConfig>) -> Html {
    for system in scene.systems.iter() {
        system.experiment.verdicts();
    }
    nothing()
}

/// All that the lab offers.
pub fn drawers(scene: &Scene<FamiliesConfig>) -> Html {
    let shown = &Shown::of(scene);
    let own = vec![
        drawer("drawer-challenges", CHALLENGES, shown.still("challenges", marked)),
        drawer("drawer-compared", words::COMPARED, shown.still("results", results)),
        drawer("drawer-seen", said::SEEN, shown.still("seen", answers)),
        drawer("drawer-why", words::WHY, shown.still("why", reasons)),
    ];
    shown.scene.drawers(own, shown.still("settings", settings), take_along(shown))
}

fn take_along(shown: &Shown) -> Html {
    let (config, run) = (shown.session().config.clone(), shown.run.clone());
    shown.scene.take(move || words::report(&config, &run))
}

fn results(shown: &Shown) -> Html {
    html! { <div class="results-of-sides">{ compared(shown) }{ healing(&shown.named()) }</div> }
}

fn answers(shown: &Shown) -> Html {
    let named = shown.named();
    html! { <div class="panels">{ seen(&named, shown.playhead()) }{ promises(&named, shown.playhead()) }</div> }
}

fn reasons(shown: &Shown) -> Html {
    html! { <div class="panels">{ why(shown) }{ throughput(shown) }{ peers() }{ in_their_labs() }</div> }
}

fn marked(shown: &Shown) -> Html {
    challenges(super::LAB.id, |name, value| condition(name, value, &shown.session().config, &shown.run))
}

/// What can be done to all systems at the playhead.
pub fn deeds(scene: &Scene<FamiliesConfig>) -> Html {
    let asks = [
        Offer { label: words::WRITE_X, key: ours("x"), action: None },
        Offer { label: words::READ_X, key: ours("x"), action: Some(Command::Read) },
        Offer { label: words::ADD_TEA, key: ours("cart"), action: Some(Command::Add(ours("tea"))) },
    ];
    let offers = Offers { asks: &asks, slow: Tick(200_000), skew_us: Some(-200_000) };
    let Some(first) = scene.systems.first() else { return nothing() };
    let layout = layout(first.film.told().n_clients(), is_small(scene.room));
    let place = |chosen| place_in(&layout, &first.film, chosen, scene.playhead.at);
    scene.deeds_at(&offers, &place, hint(words::FORK_HINT))
}
