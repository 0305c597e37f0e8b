//! The CAP lab's controls beside the picture: the system and the network.

use faultline_model::scenario::Action;
use yew::prelude::*;

use crate::content::ViewOption;
use crate::lab_kit::controls::Controls;
use crate::lab_kit::controls::lockable::Lockable;
use crate::lab_kit::controls::wrapper_classes;
use crate::lab_kit::live::UserActionKind;
use crate::lab_kit::page_state::session::Session;
use crate::labs::cap::run::verdict::{connected_groups, has_cut_link, is_partitioned};
use crate::labs::cap::settings::{CapConfig, LIVE_NODES, Show, Side, Workload};
use crate::ui::text_field::InputValue;
use crate::viz::cluster::view_model::NEVER;

/// Renders the controls.
pub fn controls(session: &Session<CapConfig>) -> Controls {
    let config = &session.config;
    let actions = session.actions_so_far();
    let is_live = config.scenario.live.until.is_some();
    let n_servers = if is_live { LIVE_NODES } else { config.nodes };
    let is_split = is_partitioned(actions, NEVER, n_servers) || connected_groups(actions, NEVER, n_servers).len() > 1;
    let is_healthy = !has_cut_link(actions, NEVER, n_servers);
    let sides = if is_live { config.show.live_sides() } else { config.show.sides() };
    let system = |name, value: &'static str, show: Show| {
        let session = session.clone();
        let choose = move |_| session.set("side", InputValue { text: value.to_owned(), is_gesture: false });
        (name, sides == show.sides(), Callback::from(choose))
    };
    let network = |name, is_chosen, action: Action| {
        let session = session.clone();
        (name, is_chosen, Callback::from(move |_| session.act(action.clone())))
    };
    let partition = config.partition();
    let has_other_cuts = actions
        .iter()
        .any(|action| matches!(&action.kind, UserActionKind::Step(Action::Partition(links)) if *links != partition));
    let systems = vec![
        system("CP", "cp", Show::Only(Side::Cp)),
        system("AP", "ap", Show::Only(Side::Ap)),
        system("Both", "both", Show::Both),
    ];
    let networks = vec![
        network("Connected", is_healthy, Action::Heal((!has_other_cuts).then(|| partition.clone()))),
        network("Partitioned", is_split, Action::Partition(partition)),
    ];
    let class = wrapper_classes(session, "side");
    let has_amount = is_live && config.workload == Workload::Bank;
    Controls::default()
        .with("side", html! { <div {class} data-setting="side">{ switch("System", systems) }</div> })
        .with(
            "network",
            html! { <Lockable setting="do"><div class="setting">{ switch("Network", networks) }</div></Lockable> },
        )
        .basic_fields(session, if has_amount { &["each"] } else { &[] })
        .with_n_main(if session.mode().has_view(ViewOption::SystemOnly) { 1 } else { 3 })
}

/// Renders a row of radio buttons. Each option has a name, whether it is chosen, and its handler.
fn switch(label: &'static str, options: Vec<(&'static str, bool, Callback<Event>)>) -> Html {
    let option = |(name, checked, onchange): (&'static str, bool, Callback<Event>)| {
        html! { <label><input type="radio" name={label} {checked} {onchange} /><span>{ name }</span></label> }
    };
    html! {
        <div class="switch" role="radiogroup" aria-label={label}>
            <span aria-hidden="true">{ label }</span>
            <div>{ for options.into_iter().map(option) }</div>
        </div>
    }
}
