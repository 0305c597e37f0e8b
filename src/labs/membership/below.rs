//! What is fetched once the picture stands: the promises, what can be done to a server, and all that the lab offers
//! below.

use faultline_model::ids::Endpoint;
use faultline_model::step::{Action, Links, Wait};
use faultline_model::tick::Tick;
use yew::prelude::*;

use super::challenge::condition;
use super::crowd::Crowd;
use super::drawing::{Moment, layout};
use super::settings::{MembershipConfig, Way};
use super::square::square;
use super::view::MembershipVisit;
use super::words;
use crate::experiment::scene::Scene;
use crate::experiment::script::Scripted;
use crate::experiment::stage;
use crate::experiment::words as labels;
use crate::kit::drawers::{Panels, SETTINGS_DRAWER, challenges_drawer, drawer, moving_drawer};
use crate::kit::fields::fields;
use crate::ui::challenges::challenges;
use crate::ui::cluster::place_in;
use crate::ui::cluster_state::ClusterState;
use crate::ui::desk::{Offers, Selected};
use crate::ui::panel::{hint, nothing, once_running, panel};
use crate::ui::verdicts::folded_verdicts;

const BELIEFS_DRAWER: &str = "drawer-beliefs";

/// The promises in a line.
pub fn promises(MembershipVisit { scene, watched }: &MembershipVisit) -> Html {
    let beliefs = watched.beliefs.clone();
    scene.still("promises", move |scene| folded_verdicts(&words::verdicts(&beliefs), &scene.playhead))
}

static PANELS: Panels<MembershipVisit> = Panels {
    drawers: &[
        moving_drawer(BELIEFS_DRAWER, words::BELIEFS, beliefs),
        drawer("drawer-crowd", words::CROWD, |of| {
            once_running(|| html! { <Crowd session={of.scene.session.clone()} /> })
        }),
        challenges_drawer(|of| {
            challenges(super::LAB.id, |name, value| condition(name, value, of.scene.config(), &of.watched))
        }),
        drawer(SETTINGS_DRAWER, labels::SETTINGS, |of| settings(&of.scene)),
    ],
    report: |of| words::report(of.scene.config(), &of.watched),
};

/// All that the lab offers.
pub fn drawers(of: &MembershipVisit) -> Html {
    of.scene.drawers(of.clone(), &PANELS)
}

/// Who takes whom for dead at the playhead, once somebody looks.
fn beliefs(MembershipVisit { scene, watched }: &MembershipVisit) -> Html {
    let (film, at) = (&scene.systems[0].film, scene.playhead.at);
    let beliefs = match scene.frame.has_open(BELIEFS_DRAWER) {
        true => square(&Moment::new(&watched.beliefs, ClusterState::on(film, at), at)),
        false => nothing(),
    };
    html! { <section class="panel">{ beliefs }</section> }
}

/// What is chosen less often.
fn settings(scene: &Scene<MembershipConfig>) -> Html {
    let (session, config) = (&scene.session, scene.config());
    let own: &[&str] = match config.way {
        Way::Swim => &["way", "every", "answer"],
        _ => &["way", "every"],
    };
    html! {
        <div class="panels">
            { panel("detector", words::DETECTOR, vec![fields(session, "", own), hint(words::messages(config))]) }
            { panel("network", words::NETWORK, vec![fields(session, "", &["lat", "loss", "seed"])]) }
        </div>
    }
}

/// What can be done to the cluster at the playhead.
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

/// Holds up all messages from and to a server, as a long pause does, or lets them through.
fn hold(scene: &Scene<MembershipConfig>, replica: u8) -> Html {
    let others: Vec<Endpoint> =
        (0..scene.config().servers).filter(|other| *other != replica).map(Endpoint::Replica).collect();
    let me = Endpoint::Replica(replica);
    let is_held = ClusterState::on(&scene.systems[0].film, scene.playhead.at).is_held(others[0], me);
    let links = Wait::Links(Links::Between(vec![vec![me], others]));
    let (name, action) = match is_held {
        false => (words::HOLD, Action::Hold(links)),
        true => (words::RELEASE, Action::Release(Some(links))),
    };
    let (session, playhead) = (scene.session.clone(), scene.playhead.clone());
    let onclick = Callback::from(move |_: MouseEvent| {
        let (playhead, action) = (playhead.clone(), action.clone());
        session.change(false, move |config| {
            let script = config.script_mut();
            script.steps = stage::forked(&script.steps, &playhead, action);
            script.at = Some(playhead.at);
        });
    });
    // Not by its name: a button that turns into its opposite keeps the focus.
    html! { <div class="deeds"><button type="button" {onclick}>{ name }</button></div> }
}
