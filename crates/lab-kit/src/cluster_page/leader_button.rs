//! The button that crashes the leader of a live run, and then restarts it.

use faultline_model::sim::scenario::Action;
use faultline_ui::widgets::dynamic_text;
use faultline_viz::cluster::actions::{UserAction, steps_until};
use faultline_viz::cluster::view_model::NEVER;
use faultline_viz::names::Names;
use yew::prelude::*;

use crate::controls::lockable::lockable;
use crate::page_state::FAULTS_KEY;
use crate::page_state::session::Session;
use crate::sim::scenario::SimConfig;

/// Renders the button. While a server is down it restarts that one, so that pressing it again keeps a majority.
pub fn leader_button<C: SimConfig>(session: &Session<C>) -> Html {
    let crashed = (0..session.config.n_replicas()).find(|server| is_down(session.actions_so_far(), *server));
    let label = match crashed {
        Some(server) => format!("Restart {}", Names::LETTERS.server(server)),
        None => "Crash the leader".to_owned(),
    };

    let session = session.clone();
    let onclick = Callback::from(move |_| match crashed {
        Some(server) => session.act(Action::Restart(server)),
        None => session.crash_leader(),
    });
    lockable(
        FAULTS_KEY,
        html! { <button type="button" class="leader-button" {onclick}>{ dynamic_text(label) }</button> },
    )
}

fn is_down(actions: &[UserAction], server: u8) -> bool {
    let crash = Action::Crash(server);
    let latest = steps_until(actions, NEVER).rfind(|step| **step == crash || **step == Action::Restart(server));
    latest == Some(&crash)
}
