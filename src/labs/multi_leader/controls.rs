//! Groups the multi-leader lab's settings into panels: data centres, replication and network.

use yew::prelude::*;

use super::settings::MultiConfig;
use super::strings;
use crate::lab_kit::controls::{field, fields};
use crate::lab_kit::session::Session;
use crate::ui::widgets::panel;

type Leaders = Session<MultiConfig>;

/// Renders the main controls: the data centres and conflict resolution.
pub fn sizes(session: &Leaders) -> Html {
    html! {
        <>
            { fields(session, "sizes", &["sites", "between"]) }
            { field(session, "conflicts") }
        </>
    }
}

/// Renders the settings for the workload, followers, topology and request routing.
pub fn more(session: &Leaders) -> Html {
    panel("more", strings::MORE, vec![fields(session, "", &["story", "followers", "topology", "ask"])])
}

/// Renders the network settings and the seed.
pub fn network(session: &Leaders) -> Html {
    panel("network", strings::NETWORK, vec![fields(session, "", &["lat", "loss", "dup", "seed"])])
}
