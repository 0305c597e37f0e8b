//! Which settings stand together: the sizes, reading, replacing the leader, the network.

use yew::prelude::*;

use super::settings::LeaderConfig;
use super::strings;
use crate::lab_kit::controls::fields;
use crate::lab_kit::session::Session;
use crate::ui::widgets::panel;

type Leaders = Session<LeaderConfig>;

/// The two sliders.
pub fn sizes(session: &Leaders) -> Html {
    fields(session, "sizes", &["followers", "acks"])
}

/// How far followers lag, and who answers reads.
pub fn reading(session: &Leaders) -> Html {
    panel("reading", strings::READING, vec![fields(session, "", &["reads", "ask", "lag", "apply"])])
}

/// How a leader is found to be gone, and replaced.
pub fn replacing(session: &Leaders) -> Html {
    let keys = ["failover", "ping", "timeout", "majority", "fencing", "standby", "service"];
    panel("replacing", strings::REPLACING, vec![fields(session, "", &keys)])
}

/// The network and its luck.
pub fn network(session: &Leaders) -> Html {
    panel("network", strings::NETWORK, vec![fields(session, "", &["lat", "loss", "dup", "seed"])])
}
