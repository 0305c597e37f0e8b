//! The lab's Working tab: its quorums as the givens of a sheet.

use std::rc::Rc;

use faultline_lab_kit::controls::lockable::Lockable;
use faultline_lab_kit::page_state::session::Session;
use faultline_lab_kit::settings::setting::SettingValue;
use faultline_lab_kit::solve::tab::{Offer, WorkingTab};
use faultline_model::protocols::leaderless::Repair;
use faultline_platform::number::Quantity;
use faultline_platform::query_values::{format_availability, parse_percent};
use faultline_study::solve::Inputs;
use faultline_ui::text_field::{TextField, Validator, error_sentence};
use yew::prelude::*;

use super::{
    EQUAL_AVAILABILITY, EQUAL_CRASHES, EQUAL_OVERLAP, EQUAL_PAIRS, FIND_AVAILABILITY, FIND_CRASHES, FIND_LOAD,
    FIND_MINIMAL, FIND_OVERLAP, FIND_PAIRS, N, NODE, QUORUMS, R, READ_SETS, VOTES, W, WEIGHTS, WRITE_SETS,
};
use crate::settings::counting::{Counting, SetsSetting, VotesSetting};
use crate::settings::{OpenPanel, QuorumConfig};
use crate::strings;
use crate::tabs::metrics::strict_note;

const LOAD: &str = "Here, each request goes only to one quorum. In the picture, it goes to every replica.";
const WRITE_BACK: &str = "With write-back, a read needs a write quorum too.";
const WITHOUT_WRITE_BACK: &str = "This leaves out write-back, with which a read needs a write quorum too.";

pub fn working_tab(session: &Session<QuorumConfig>) -> Html {
    let config = &session.config;
    let (panels, offers): (Vec<OpenPanel>, Vec<Offer>) = offers(config).into_iter().unzip();
    let selected = panels.iter().position(|panel| *panel == config.open_panel).unwrap_or_default();
    let node_field = (panels[selected] == OpenPanel::Availability).then(|| replica_availability_field(session));

    let own = session.clone();
    let on_select = Callback::from(move |nth: usize| {
        let panel = panels[nth];
        own.update_view_state(move |config| config.open_panel = panel);
    });

    html! {
        <>
            <div>{ strict_note(config) }</div>
            <WorkingTab {offers} choice={(selected, on_select)}><div>{ for node_field }</div></WorkingTab>
        </>
    }
}

/// Lists the unknowns of a scene, each with its value of `show=`.
fn offers(config: &QuorumConfig) -> Vec<(OpenPanel, Offer)> {
    let given = inputs(config, config.r);
    let completed = inputs(config, config.replicas_per_read());
    let write_back = match (config.repair, config.total()) {
        (Repair::WriteBack, Some(_)) => WRITE_BACK,
        (Repair::WriteBack, None) => WITHOUT_WRITE_BACK,
        _ => "",
    };

    let of_sets = |find| Offer::new(&VOTES, find, given.clone());
    let either = |equal, weighted, inputs: &Inputs| match config.counting {
        Counting::Replicas => Offer::new(&QUORUMS, equal, inputs.clone()),
        _ => Offer::new(&VOTES, weighted, inputs.clone()),
    };
    let mut offers = vec![
        (OpenPanel::None, either(&EQUAL_OVERLAP, &FIND_OVERLAP, &given)),
        (OpenPanel::Pairs, either(&EQUAL_PAIRS, &FIND_PAIRS, &given)),
        (OpenPanel::MinimalSets, of_sets(&FIND_MINIMAL)),
        (OpenPanel::Crashes, either(&EQUAL_CRASHES, &FIND_CRASHES, &completed).with_note(write_back)),
        (OpenPanel::Availability, either(&EQUAL_AVAILABILITY, &FIND_AVAILABILITY, &completed).with_note(write_back)),
        (OpenPanel::Load, of_sets(&FIND_LOAD).with_note(LOAD)),
    ];
    offers.retain(|(panel, _)| *panel != OpenPanel::Pairs || config.total().is_some());
    offers
}

/// Returns the scene's givens for both sheets, with reads of this size.
fn inputs(config: &QuorumConfig, r: u8) -> Inputs {
    let inputs = Inputs::default().with(&NODE, format!("{}%", config.node));
    let votes = match config.counting {
        Counting::Replicas => vec!["1"; config.n.into()].join(" "),
        Counting::Votes(_) => VotesSetting.write(config),
        Counting::Sets(_) => {
            return inputs
                .with(&READ_SETS, SetsSetting(0).write(config))
                .with(&WRITE_SETS, SetsSetting(1).write(config));
        }
    };
    inputs.with(&N, config.n).with(&WEIGHTS, votes).with(&W, config.w).with(&R, r)
}

fn replica_availability_field(session: &Session<QuorumConfig>) -> Html {
    let own = session.clone();
    let on_input = Callback::from(move |input| own.set("node", input));
    let validate: Validator =
        Rc::new(|text| parse_percent(text).map(|node| format_availability(&node)).map_err(error_sentence));

    html! {
        <span class="quorum-inputs" data-setting="node">
            { "Each replica: " }
            <Lockable setting="node">
                <TextField
                    id="replica-availability"
                    label={strings::NODE_LABEL}
                    value={format_availability(&session.config.node)}
                    {validate}
                    {on_input}
                    quantity={Quantity::Availability}
                    is_inline=true
                />
            </Lockable>
            { " %" }
        </span>
    }
}
