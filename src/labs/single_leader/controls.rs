//! Groups the single-leader lab's settings into panels: cluster size, reads, failover and network.

use yew::prelude::*;

use super::settings::LeaderConfig;
use super::strings;
use crate::lab_kit::frame::Controls;
use crate::lab_kit::live::LiveLab;
use crate::lab_kit::page_state::session::Session;
use crate::lab_kit::settings::controls::fields;
use crate::ui::widgets::{dynamic_text, panel};

type LeaderSession = Session<LeaderConfig>;

/// Renders the sliders for the number of followers and of synchronous followers, the kind of replication, and where
/// reads go.
pub fn main_controls(session: &LeaderSession) -> Controls {
    let result = html! { <p class="working">{ dynamic_text(session.config.explain_settings()) }</p> };
    Controls::default().basic_fields(session, &["followers", "acks", "reads"]).with_result(result)
}

/// Renders the settings for replication lag and read routing.
pub fn read_settings(session: &LeaderSession) -> Html {
    panel("reading", strings::READING, vec![fields(session, "", &["ask", "lag"])])
}

/// Renders the settings for failure detection and failover.
pub fn failover_settings(session: &LeaderSession) -> Html {
    let keys = ["failover", "ping", "timeout", "majority", "fencing"];
    panel("replacing", strings::FAILOVER_PANEL, vec![fields(session, "", &keys)])
}

/// Renders the network latency.
pub fn network(session: &LeaderSession) -> Html {
    panel("network", strings::NETWORK, vec![fields(session, "", &["lat"])])
}
