//! Groups the single-leader lab's settings into panels: cluster size, reads, failover and network.

use yew::prelude::*;

use super::settings::LeaderConfig;
use super::strings;
use crate::lab_kit::controls::Controls;
use crate::lab_kit::controls::fields;
use crate::lab_kit::live::LiveWords;
use crate::lab_kit::page_state::session::Session;
use crate::platform::navigation::Link;
use crate::platform::query::encode_query;
use crate::platform::route::Route;
use crate::ui::widgets::{dynamic_text, hint, panel};

/// A scenario in which the settings for reads decide what Ben gets.
const FOLLOWER_READS: &str = "failover=off&do=0 write c1 x=1;8 read c1 x&at=10ms";

type LeaderSession = Session<LeaderConfig>;

/// Renders the sliders for the number of followers and of synchronous followers, the kind of replication, and where
/// reads go.
pub fn main_controls(session: &LeaderSession) -> Controls {
    let result = html! { <p class="working">{ dynamic_text(session.config.explain_settings()) }</p> };
    let mut keys = vec!["followers"];
    // An in-sync set takes the place of a fixed number of synchronous followers.
    keys.extend(session.config.kafka.is_none().then_some("acks"));
    keys.extend((!is_live(session)).then_some("reads"));
    Controls {
        lacks_working: session.config.kafka.is_none(),
        ..Controls::default().basic_fields(session, &keys).with_result(result)
    }
}

/// Renders the settings for replication lag and read routing.
pub fn read_settings(session: &LeaderSession) -> Html {
    let content = if is_live(session) {
        html! {
            <p>
                { "In this run, Ben always reads from the leader. " }
                <Link to={Route::lab(super::LAB.id)} query={encode_query(FOLLOWER_READS)}>{ "Let him read from a follower" }</Link>
            </p>
        }
    } else {
        fields(session, "", &["ask", "lag"])
    };
    panel("reading", strings::READING, vec![content])
}

/// Returns whether the clients ask only the leader, so that the settings for reads would change nothing.
fn is_live(session: &LeaderSession) -> bool {
    session.config.scenario.live.until.is_some()
}

/// Renders the settings for failure detection and failover.
pub fn failover_settings(session: &LeaderSession) -> Html {
    let keys = ["failover", "ping", "timeout", "majority", "fencing"];
    let mut content = vec![fields(session, "", &keys)];
    if session.config.has_controller() {
        content.push(hint(strings::CLEAN_ELECTIONS));
    }
    panel("replacing", strings::FAILOVER_PANEL, content)
}

/// Renders the network latency.
pub fn network(session: &LeaderSession) -> Html {
    panel("network", strings::NETWORK, vec![fields(session, "", &["lat"])])
}
