//! The lazy-loaded parts of the Raft lab: guarantees, fault-injection trials, the action menu and the tabs.

use faultline_model::history::Command;
use faultline_model::scenario::Action;
use faultline_model::tick::Tick;
use yew::prelude::*;

use super::challenge::condition;
use super::settings::RaftConfig;
use super::snapshot::{Moment, Server};
use super::svg::layout;
use super::trials::Runs;
use super::{run, strings};
use crate::lab_kit::challenges::challenges;
use crate::lab_kit::controls::fields;
use crate::lab_kit::sim::counterexample::{Quest, breakable_promises, search};
use crate::lab_kit::sim::panels;
use crate::lab_kit::sim::replay::Scene;
use crate::lab_kit::sim::scenario::Scripted;
use crate::lab_kit::sim::strings as labels;
use crate::lab_kit::tabs::{Panels, SETTINGS_DRAWER, challenges_drawer, drawer};
use crate::platform::query_values::ours;
use crate::ui::lazy::later;
use crate::ui::widgets::{button, hint, nothing, once_running, panel};
use crate::viz::cluster::controls::{Offer, Offers, Selected};
use crate::viz::cluster::place_in;

type RaftScene = Scene<RaftConfig>;

later! { static SEARCH: Quest<RaftConfig> = raft_search::raft_search(look); }

/// Renders the guarantees, each with a button that searches for a counterexample.
pub fn promises(scene: &RaftScene) -> Html {
    run::judge(&scene.systems[0].experiment);
    breakable_promises(scene, &SEARCH)
}

/// Renders the counterexample search.
fn look(quest: &Quest<RaftConfig>) -> Html {
    search(quest, run::question(quest.scene.config(), quest.property))
}

/// Renders the fault-injection trials.
pub fn trials(scene: &RaftScene) -> Html {
    let session = scene.session.clone();
    once_running(|| html! { <Runs {session} /> })
}

static PANELS: Panels<RaftScene> = Panels {
    drawers: &[challenges_drawer(marked), drawer(SETTINGS_DRAWER, labels::SETTINGS, settings)],
    report: |scene| strings::report(scene.config(), &scene.systems[0].experiment),
};

/// Renders the lab's tabs.
pub fn drawers(scene: &RaftScene) -> Html {
    run::judge(&scene.systems[0].experiment);
    scene.drawers(scene.clone(), &PANELS)
}

/// Renders the tab of advanced settings.
fn settings(scene: &RaftScene) -> Html {
    let session = &scene.session;
    let elections = fields(session, "", &["wait", "spread", "beat", "prevote", "never", "own"]);
    html! {
        <div class="panels">
            { panel("elections", strings::ELECTIONS, vec![elections, hint(strings::first_try(scene.config()))]) }
            { panel("network", strings::NETWORK, vec![
                fields(session, "", &["servers", "lat", "loss", "seed"]), hint(strings::commit_takes(scene.config())),
            ]) }
        </div>
    }
}

fn marked(scene: &RaftScene) -> Html {
    let (config, experiment) = (scene.config(), &scene.systems[0].experiment);
    challenges(super::LAB.id, |name, value| condition(name, value, config, experiment))
}

/// Renders the menu of actions on the selection at the playhead.
pub fn deeds(scene: &RaftScene) -> Html {
    let key = ours("x");
    let asks = [
        Offer { label: strings::WRITE, key, action: None },
        Offer { label: strings::READ, key, action: Some(Command::Read) },
    ];
    let offers = Offers { asks: &asks, slow: Tick(20_000), skew_us: None };
    let (system, at) = (&scene.systems[0], scene.playhead.at);
    let chosen = scene.desk(system).selected();
    if chosen.is_none() && scene.desk(system).cut().is_none() {
        return nothing();
    }
    let moment = Moment::at(scene.config(), at);
    let layout = layout(&moment, scene.frame.room.is_narrow);
    let may_stand = |replica: u8| moment.servers.get(usize::from(replica)).is_some_and(Server::may_stand);
    let stand = match chosen {
        Some(Selected::Replica(replica)) if may_stand(replica) => stand(scene, replica),
        _ => nothing(),
    };
    scene.deeds_at(&offers, &|chosen| place_in(&layout, &system.film, chosen, at), stand)
}

/// Renders the button that fires a server's election timer.
fn stand(scene: &RaftScene, replica: u8) -> Html {
    let (session, playhead) = (scene.session.clone(), scene.playhead.clone());
    let onclick = Callback::from(move |_| {
        let playhead = playhead.clone();
        session.change(false, move |config| {
            let script = config.script_mut();
            script.steps = panels::forked(&script.steps, &playhead, Action::Stand(replica));
            script.at = Some(playhead.at);
        });
    });
    html! { <div class="deeds">{ button(strings::STAND, onclick) }</div> }
}
