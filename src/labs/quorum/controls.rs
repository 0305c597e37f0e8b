//! Which settings stand together: N, R and W, how it replicates, the network.

use yew::prelude::*;

use super::settings::QuorumConfig;
use super::strings;
use crate::lab_kit::controls::fields;
use crate::lab_kit::session::Session;
use crate::ui::widgets::panel;

type Quorums = Session<QuorumConfig>;

/// The three sliders.
pub fn sizes(session: &Quorums) -> Html {
    fields(session, "sizes", &["n", "w", "r"])
}

/// How replicas that miss something catch up, and how long anybody waits.
pub fn replication(session: &Quorums) -> Html {
    let keys = ["repair", "conflicts", "hints", "spares", "sync", "timeout"];
    panel("replication", strings::HOW, vec![fields(session, "", &keys)])
}

/// The network and its luck.
pub fn network(session: &Quorums) -> Html {
    panel("network", strings::NETWORK, vec![fields(session, "", &["lat", "loss", "dup", "fifo", "seed"])])
}
