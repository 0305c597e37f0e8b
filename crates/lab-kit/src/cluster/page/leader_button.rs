//! The button that crashes the leader of a live run, and then restarts it.

use faultline_model::analysis::fault_state::FaultState;
use faultline_model::sim::scenario::Action;
use faultline_ui::widgets::dynamic_text;
use faultline_viz::cluster::actions::steps_until;
use faultline_viz::cluster::view_model::NEVER;
use faultline_viz::names::Names;
use yew::prelude::*;

use crate::controls::lockable::lockable;
use crate::page_state::FAULTS_KEY;
use crate::page_state::session::Session;
use crate::scenario::SimConfig;

/// The server that leads at the playhead, unless it is down. It is a context, because the controls are memoised.
#[derive(Clone, Copy, PartialEq)]
pub(super) struct RunningLeader(pub Option<u8>);

/// Renders the button. While a server is down it restarts that one, so that pressing it again keeps a majority.
pub fn leader_button<C: SimConfig>(session: &Session<C>) -> Html {
    let faults = FaultState::after(steps_until(&session.actions_so_far(), NEVER));
    let crashed = (0..session.config.n_replicas()).find(|server| !faults.is_up(*server));

    let session = session.clone();
    let on_fault = Callback::from(move |fault| session.inject(fault));
    lockable(FAULTS_KEY, html! { <LeaderButton {crashed} {on_fault} /> })
}

#[derive(Properties, PartialEq)]
struct LeaderButtonProps {
    crashed: Option<u8>,
    on_fault: Callback<Action>,
}

#[component]
fn LeaderButton(LeaderButtonProps { crashed, on_fault }: &LeaderButtonProps) -> Html {
    let leader = use_context().and_then(|RunningLeader(leader)| leader);
    let (label, fault) = match *crashed {
        Some(server) => (format!("Restart {}", Names::LETTERS.server(server)), Some(Action::Restart(server))),
        None => ("Crash the leader".to_owned(), leader.map(Action::Crash)),
    };

    let on_fault = on_fault.clone();
    let onclick = Callback::from(move |_| fault.iter().for_each(|fault| on_fault.emit(fault.clone())));
    html! { <button type="button" class="leader-button" {onclick}>{ dynamic_text(label) }</button> }
}
