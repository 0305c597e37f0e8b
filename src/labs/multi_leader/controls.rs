//! Which settings stand together: the data centres, how their leaders exchange writes, the network.

use yew::prelude::*;

use super::settings::MultiConfig;
use super::strings;
use crate::lab_kit::controls::{field, fields};
use crate::lab_kit::session::Session;
use crate::ui::widgets::panel;

type Leaders = Session<MultiConfig>;

/// The data centres and what becomes of conflicts.
pub fn sizes(session: &Leaders) -> Html {
    html! {
        <>
            { fields(session, "sizes", &["sites", "between"]) }
            { field(session, "conflicts") }
        </>
    }
}

/// What is written, and who sends it where.
pub fn more(session: &Leaders) -> Html {
    panel("more", strings::MORE, vec![fields(session, "", &["story", "followers", "topology", "ask"])])
}

/// The network and its luck.
pub fn network(session: &Leaders) -> Html {
    panel("network", strings::NETWORK, vec![fields(session, "", &["lat", "loss", "dup", "seed"])])
}
