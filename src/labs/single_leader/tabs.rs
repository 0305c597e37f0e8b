//! Lazy-loaded chunk of the single-leader lab: the verdicts, the action menu and the tabs below the visualisation.

use faultline_model::history::Command;
use faultline_model::tick::Tick;
use yew::prelude::*;

use super::challenge::condition;
use super::controls::{network, reading, replacing};
use super::failover::failover_panel;
use super::logs::log_panel;
use super::settings::LeaderConfig;
use super::{run, strings};
use crate::lab_kit::sim::counterexample::goal::challenges;
use crate::lab_kit::sim::counterexample::{Quest, breakable_promises, search};
use crate::lab_kit::sim::replay::Scene;
use crate::lab_kit::sim::strings as labels;
use crate::lab_kit::tabs::{Panels, SETTINGS_DRAWER, challenges_drawer, drawer, moving_drawer};
use crate::platform::query_values::ours;
use crate::ui::lazy::later;
use crate::ui::widgets::{nothing, once_running};
use crate::viz::cluster::controls::{Offer, Offers};

type LeaderScene = Scene<LeaderConfig>;

later! { static SEARCH: Quest<LeaderConfig> = single_leader_search::single_leader_search(look); }

/// Renders the verdict summary, with a counterexample search for each guarantee.
pub fn promises(scene: &LeaderScene) -> Html {
    run::judge(&scene.systems[0].experiment);
    breakable_promises(scene, &SEARCH)
}

/// Searches for a counterexample to a guarantee.
fn look(quest: &Quest<LeaderConfig>) -> Html {
    search(quest, run::question(quest.scene.config(), quest.property))
}

static PANELS: Panels<LeaderScene> = Panels {
    drawers: &[
        challenges_drawer(marked),
        moving_drawer("drawer-logs", strings::LOGS, |scene| {
            once_running(|| log_panel(scene.config(), scene.playhead.at))
        }),
        drawer("drawer-costs", strings::COSTS, |scene| once_running(|| costs(scene))),
        drawer(SETTINGS_DRAWER, labels::SETTINGS, settings),
    ],
    report: |scene| strings::report(scene.config(), &scene.systems[0].experiment),
};

pub fn drawers(scene: &LeaderScene) -> Html {
    run::judge(&scene.systems[0].experiment);
    scene.drawers(scene.clone(), &PANELS)
}

/// Renders the less common settings.
fn settings(scene: &LeaderScene) -> Html {
    html! {
        <div class="panels">
            <div class="column">{ reading(&scene.session) }{ network(&scene.session) }</div>
            <div class="column">{ replacing(&scene.session) }</div>
        </div>
    }
}

fn costs(scene: &LeaderScene) -> Html {
    failover_panel(scene.config(), &scene.systems[0].experiment)
}

fn marked(scene: &LeaderScene) -> Html {
    challenges(scene, &SEARCH, |scene, name, value| {
        condition(name, value, scene.config(), &scene.systems[0].experiment)
    })
}

/// Renders the menu of actions on the cluster at the playhead.
pub fn deeds(scene: &LeaderScene) -> Html {
    let key = ours("x");
    let asks = [
        Offer { label: strings::WRITE, key, action: None },
        Offer { label: strings::READ, key, action: Some(Command::Read) },
    ];
    scene.deeds(&Offers { asks: &asks, slow: Tick(20_000), skew_us: None }, scene.frame.room.picture(), nothing())
}
