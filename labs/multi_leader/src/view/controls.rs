//! Groups the multi-leader lab's settings into panels: data centres, replication and network.

use faultline_lab_kit::cluster::page::timed_controls;
use faultline_lab_kit::controls::{Controls, fields};
use faultline_lab_kit::page_state::scene;
use faultline_lab_kit::page_state::session::Session;
use faultline_lab_kit::scenario::SimConfig;
use faultline_lab_kit::settings::setting::Config;
use faultline_platform::content::exercises;
use faultline_ui::widgets::{button, hint, panel};
use yew::prelude::*;

use crate::settings::MultiConfig;
use crate::strings;

type MultiLeaderSession = Session<MultiConfig>;

/// Renders the main controls: the timing of a live run's writes or a finite scenario's data centres, and conflict
/// resolution.
pub fn main_controls(session: &MultiLeaderSession) -> Controls {
    let mut controls = match session.config.scenario().live.until {
        Some(_) => timed_controls(session),
        None => {
            // With two data centres, all topologies are the same.
            let [third, fourth] =
                if session.config.sites > 2 { ["topology", "between"] } else { ["between", "topology"] };
            Controls::default().fields(session, &["conflicts", "sites", third, fourth])
        }
    };

    // The working itself loads with the tabs.
    controls.opens_working = session.config.compares_own_vectors();
    controls.working = controls.opens_working.then(Html::default);
    controls
}

const FINITE_ONLY: &str = "The live run always has two leaders and one number. A scenario can have carts, counters, \
    followers and more data centres.";
const AS_SCENARIO: &str = "Open the shopping cart";

/// Renders the settings for the workload, followers and request routing.
pub fn more(session: &MultiLeaderSession) -> Html {
    let parts = match session.config.scenario().live.until {
        Some(_) => {
            let session = session.clone();
            let on_open = Callback::from(move |_| {
                let cart: MultiConfig = scene::parse(&exercises(MultiConfig::LAB).play.scene.query);
                session.play_in_view(MultiConfig { conflicts: session.config.conflicts, ..cart });
            });
            vec![hint(FINITE_ONLY), html! { <p class="actions">{ button(AS_SCENARIO, on_open) }</p> }]
        }
        None => vec![fields(session, "", &["story", "followers", "ask"])],
    };
    panel("more", strings::MORE, parts)
}

/// Renders the network latency.
pub fn network(session: &MultiLeaderSession) -> Html {
    panel("network", strings::NETWORK, vec![fields(session, "", &["lat"])])
}
