//! The quorum lab's groups of controls: quorum sizes, replication and the network.

use yew::prelude::*;

use super::settings::QuorumConfig;
use super::strings;
use crate::lab_kit::controls::fields;
use crate::lab_kit::session::Session;
use crate::ui::widgets::panel;

type QuorumSession = Session<QuorumConfig>;

/// Renders the N, W and R sliders.
pub fn sizes(session: &QuorumSession) -> Html {
    fields(session, "sizes", &["n", "w", "r"])
}

/// Renders the settings for repair, conflict resolution and the timeout.
pub fn replication(session: &QuorumSession) -> Html {
    let keys = ["repair", "conflicts", "hints", "spares", "sync", "timeout"];
    panel("replication", strings::REPLICATION, vec![fields(session, "", &keys)])
}

/// Renders the network settings and the seed.
pub fn network(session: &QuorumSession) -> Html {
    panel("network", strings::NETWORK, vec![fields(session, "", &["lat", "loss", "dup", "fifo", "seed"])])
}
