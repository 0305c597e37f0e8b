//! Groups the single-leader lab's settings into panels: cluster size, reads, failover and network.

use yew::prelude::*;

use super::settings::LeaderConfig;
use super::strings;
use crate::lab_kit::controls::fields;
use crate::lab_kit::session::Session;
use crate::ui::widgets::panel;

type Leaders = Session<LeaderConfig>;

/// Renders the sliders for the number of followers and of synchronous followers.
pub fn sizes(session: &Leaders) -> Html {
    fields(session, "sizes", &["followers", "acks"])
}

/// Renders the settings for replication lag and read routing.
pub fn reading(session: &Leaders) -> Html {
    panel("reading", strings::READING, vec![fields(session, "", &["reads", "ask", "lag", "apply"])])
}

/// Renders the settings for failure detection and failover.
pub fn replacing(session: &Leaders) -> Html {
    let keys = ["failover", "ping", "timeout", "majority", "fencing", "standby", "service"];
    panel("replacing", strings::REPLACING, vec![fields(session, "", &keys)])
}

/// Renders the network settings and the seed.
pub fn network(session: &Leaders) -> Html {
    panel("network", strings::NETWORK, vec![fields(session, "", &["lat", "loss", "dup", "seed"])])
}
