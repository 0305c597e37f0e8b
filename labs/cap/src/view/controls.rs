//! The CAP lab's controls beside the picture: the system and the network.

use faultline_lab_kit::cluster::UserActionKind;
use faultline_lab_kit::controls::lockable::Lockable;
use faultline_lab_kit::controls::read_out::ReadOut;
use faultline_lab_kit::controls::{Controls, wrapper_classes};
use faultline_lab_kit::layout::Tab;
use faultline_lab_kit::page_state::Mode;
use faultline_lab_kit::page_state::session::Session;
use faultline_model::sim::scenario::Action;
use faultline_platform::content::ViewOption;
use faultline_ui::text_field::InputValue;
use faultline_ui::undo_step::UndoStep;
use faultline_viz::cluster::view_model::NEVER;
use yew::prelude::*;

use crate::picture::read_outs::read_outs;
use crate::run::verdict::{connected_groups, has_cut_link, is_partitioned};
use crate::settings::{CapConfig, LIVE_NODES, Show, Side, Workload};

/// Renders the controls.
pub fn controls(session: &Session<CapConfig>) -> Controls {
    let config = &session.config;
    let has_amount = config.scenario.live.until.is_some() && config.workload == Workload::Bank;
    let controls = Controls::default()
        .with("side", system_switch(session))
        .with("network", network_switch(session))
        .fields(session, if has_amount { &["each"] } else { &[] })
        .with_n_main(if session.mode().step_has_view(ViewOption::SystemOnly) { 1 } else { 3 });
    Controls { lacks: &[Tab::Working], ..controls }
}

/// Like [`controls`], with the price of the chosen system in Play. The story lets the student find that first.
pub fn priced_controls(session: &Session<CapConfig>) -> Controls {
    let read_outs = if *session.mode() == Mode::Play { read_outs(&session.config) } else { None };
    let Some(read_outs) = read_outs else { return controls(session) };

    let prices = html! { <div class="read-outs">{ for read_outs.iter().map(ReadOut::view) }</div> };
    Controls { is_priced: true, ..controls(session).with_first("prices", prices) }
}

/// Renders the choice of CP, AP or both.
fn system_switch(session: &Session<CapConfig>) -> Html {
    let options = vec![
        system_option(session, "CP", "cp", Show::Only(Side::Cp)),
        system_option(session, "AP", "ap", Show::Only(Side::Ap)),
        system_option(session, "Both", "both", Show::Both),
    ];
    let class = wrapper_classes(session, "side");
    html! { <div {class} data-setting="side">{ switch("System", options) }</div> }
}

/// Returns the option for `show`, which the setting `side` writes as `value`.
fn system_option(session: &Session<CapConfig>, name: &'static str, value: &'static str, show: Show) -> RadioOption {
    let config = &session.config;
    let shown = if config.scenario.live.until.is_some() { config.show.live_sides() } else { config.show.sides() };

    let session = session.clone();
    let onchange =
        Callback::from(move |_| session.set("side", InputValue { text: value.to_owned(), undo_step: UndoStep::New }));
    RadioOption { name, checked: shown == show.sides(), onchange }
}

/// Renders the switch that partitions and heals the network.
fn network_switch(session: &Session<CapConfig>) -> Html {
    let config = &session.config;
    let actions = &session.actions_so_far();
    let n_servers = if config.scenario.live.until.is_some() { LIVE_NODES } else { config.nodes };
    let is_split = is_partitioned(actions, NEVER, n_servers) || connected_groups(actions, NEVER, n_servers).len() > 1;
    let is_healthy = !has_cut_link(actions, NEVER, n_servers);

    let partition = config.partition();
    let has_other_cuts = actions
        .iter()
        .any(|action| matches!(&action.kind, UserActionKind::Step(Action::Partition(links)) if *links != partition));
    let heal = if has_other_cuts { Action::Heal(None) } else { Action::Heal(Some(partition.clone())) };

    let options = vec![
        RadioOption { name: "Connected", checked: is_healthy, onchange: act(session, heal) },
        RadioOption { name: "Partitioned", checked: is_split, onchange: act(session, Action::Partition(partition)) },
    ];
    html! { <Lockable setting="do"><div class="setting">{ switch("Network", options) }</div></Lockable> }
}

fn act(session: &Session<CapConfig>, action: Action) -> Callback<Event> {
    let session = session.clone();
    Callback::from(move |_| session.inject(action.clone()))
}

struct RadioOption {
    name: &'static str,
    checked: bool,
    onchange: Callback<Event>,
}

/// Renders a row of radio buttons.
fn switch(label: &'static str, options: Vec<RadioOption>) -> Html {
    let option = |RadioOption { name, checked, onchange }| {
        html! { <label><input type="radio" name={label} {checked} {onchange} /><span>{ name }</span></label> }
    };
    html! {
        <div class="switch" role="radiogroup" aria-label={label}>
            <span aria-hidden="true">{ label }</span>
            <div>{ for options.into_iter().map(option) }</div>
        </div>
    }
}
