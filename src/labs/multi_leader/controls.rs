//! Groups the multi-leader lab's settings into panels: data centres, replication and network.

use yew::prelude::*;

use super::settings::MultiConfig;
use super::strings;
use crate::lab_kit::controls::{field, fields};
use crate::lab_kit::session::Session;
use crate::ui::widgets::panel;

type MultiLeaderSession = Session<MultiConfig>;

/// Renders the main controls: the data centres and conflict resolution.
pub fn main_controls(session: &MultiLeaderSession) -> Html {
    html! {
        <>
            { fields(session, "sizes", &["sites", "between"]) }
            { field(session, "conflicts") }
        </>
    }
}

/// Renders the settings for the workload, followers, topology and request routing.
pub fn more(session: &MultiLeaderSession) -> Html {
    panel("more", strings::MORE, vec![fields(session, "", &["story", "followers", "topology", "ask"])])
}

/// Renders the network settings and the seed.
pub fn network(session: &MultiLeaderSession) -> Html {
    panel("network", strings::NETWORK, vec![fields(session, "", &["lat", "loss", "dup", "seed"])])
}
