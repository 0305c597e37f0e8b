//! Lazy-loaded chunk of the failure-detector lab: the verdicts, the action menu and the tabs below the visualisation.

use faultline_model::ids::Endpoint;
use faultline_model::scenario::{Action, Links, Wait};
use faultline_model::tick::Tick;
use yew::prelude::*;

use super::challenge::condition;
use super::large_cluster::Crowd;
use super::settings::{MembershipConfig, Way};
use super::strings;
use super::svg::{Moment, layout};
use super::view::MembershipVisit;
use super::view_matrix::square;
use crate::lab_kit::challenges::challenges;
use crate::lab_kit::controls::fields;
use crate::lab_kit::sim::panels;
use crate::lab_kit::sim::replay::Scene;
use crate::lab_kit::sim::scenario::Scripted;
use crate::lab_kit::sim::strings as labels;
use crate::lab_kit::tabs::{Panels, SETTINGS_DRAWER, challenges_drawer, drawer, moving_drawer};
use crate::ui::widgets::{hint, nothing, once_running, panel};
use crate::viz::cluster::controls::{Offers, Selected};
use crate::viz::cluster::place_in;
use crate::viz::cluster::state::ClusterState;
use crate::viz::verdicts::folded_verdicts;

const BELIEFS_DRAWER: &str = "drawer-beliefs";

/// Renders the collapsible verdict summary.
pub fn promises(MembershipVisit { scene, watched }: &MembershipVisit) -> Html {
    let beliefs = watched.beliefs.clone();
    scene.still("promises", move |scene| folded_verdicts(&strings::verdicts(&beliefs), &scene.playhead))
}

static PANELS: Panels<MembershipVisit> = Panels {
    drawers: &[
        moving_drawer(BELIEFS_DRAWER, strings::BELIEFS, beliefs),
        drawer("drawer-crowd", strings::CROWD, |of| {
            once_running(|| html! { <Crowd session={of.scene.session.clone()} /> })
        }),
        challenges_drawer(|of| {
            challenges(super::LAB.id, |name, value| condition(name, value, of.scene.config(), &of.watched))
        }),
        drawer(SETTINGS_DRAWER, labels::SETTINGS, |of| settings(&of.scene)),
    ],
    report: |of| strings::report(of.scene.config(), &of.watched),
};

pub fn drawers(of: &MembershipVisit) -> Html {
    of.scene.drawers(of.clone(), &PANELS)
}

/// Renders the view matrix at the playhead, but only while its tab is open.
fn beliefs(MembershipVisit { scene, watched }: &MembershipVisit) -> Html {
    let (film, at) = (&scene.systems[0].film, scene.playhead.at);
    let beliefs = match scene.frame.has_open(BELIEFS_DRAWER) {
        true => square(&Moment::new(&watched.beliefs, ClusterState::on(film, at), at)),
        false => nothing(),
    };
    html! { <section class="panel">{ beliefs }</section> }
}

/// Renders the less common settings.
fn settings(scene: &Scene<MembershipConfig>) -> Html {
    let (session, config) = (&scene.session, scene.config());
    let own: &[&str] = match config.way {
        Way::Swim => &["way", "every", "answer"],
        _ => &["way", "every"],
    };
    html! {
        <div class="panels">
            { panel("detector", strings::DETECTOR, vec![fields(session, "", own), hint(strings::messages(config))]) }
            { panel("network", strings::NETWORK, vec![fields(session, "", &["lat", "loss", "seed"])]) }
        </div>
    }
}

/// Renders the menu of actions on the cluster at the playhead.
pub fn deeds(MembershipVisit { scene, .. }: &MembershipVisit) -> Html {
    let offers = Offers { asks: &[], slow: Tick(6 * Tick::SECOND.0), skew_us: None };
    let (system, at) = (&scene.systems[0], scene.playhead.at);
    let n = usize::from(scene.config().servers);
    let layout = layout(n, scene.frame.room.is_narrow);
    let hold = match scene.desk(system).selected() {
        Some(Selected::Replica(replica)) if usize::from(replica) < n => hold(scene, replica),
        _ => nothing(),
    };
    scene.deeds_at(&offers, &|chosen| place_in(&layout, &system.film, chosen, at), hold)
}

/// Renders the button that holds or releases all of a node's messages. Holding them simulates a long process pause.
fn hold(scene: &Scene<MembershipConfig>, replica: u8) -> Html {
    let others: Vec<Endpoint> =
        (0..scene.config().servers).filter(|other| *other != replica).map(Endpoint::Replica).collect();
    let me = Endpoint::Replica(replica);
    let is_held = ClusterState::on(&scene.systems[0].film, scene.playhead.at).is_held(others[0], me);
    let links = Wait::Links(Links::Between(vec![vec![me], others]));
    let (name, action) = match is_held {
        false => (strings::HOLD, Action::Hold(links)),
        true => (strings::RELEASE, Action::Release(Some(links))),
    };
    let (session, playhead) = (scene.session.clone(), scene.playhead.clone());
    let onclick = Callback::from(move |_: MouseEvent| {
        let (playhead, action) = (playhead.clone(), action.clone());
        session.change(false, move |config| {
            let script = config.script_mut();
            script.steps = panels::forked(&script.steps, &playhead, action);
            script.at = Some(playhead.at);
        });
    });
    // The button is not keyed by its label, so it keeps the focus when it toggles.
    html! { <div class="deeds"><button type="button" {onclick}>{ name }</button></div> }
}
