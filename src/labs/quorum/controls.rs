//! The quorum lab's groups of controls: quorum sizes, replication and the network.

use yew::prelude::*;

use super::settings::QuorumConfig;
use super::strings;
use crate::lab_kit::controls::fields;
use crate::lab_kit::session::Session;
use crate::ui::widgets::panel;

type Quorums = Session<QuorumConfig>;

/// Renders the N, W and R sliders.
pub fn sizes(session: &Quorums) -> Html {
    fields(session, "sizes", &["n", "w", "r"])
}

/// Renders the settings for repair, conflict resolution and the timeout.
pub fn replication(session: &Quorums) -> Html {
    let keys = ["repair", "conflicts", "hints", "spares", "sync", "timeout"];
    panel("replication", strings::HOW, vec![fields(session, "", &keys)])
}

/// Renders the network settings and the seed.
pub fn network(session: &Quorums) -> Html {
    panel("network", strings::NETWORK, vec![fields(session, "", &["lat", "loss", "dup", "fifo", "seed"])])
}
