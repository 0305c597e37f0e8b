//! The sliders of a scene with distances, each beside its price.

use faultline_lab_kit::controls::{Controls, field};
use faultline_lab_kit::page_state::Mode;
use faultline_model::units::tick::Tick;
use yew::prelude::*;

use super::QuorumSession;
use super::pair_map::pair_map;
use crate::picture::read_outs::ReadOuts;
use crate::run::prices::{Prices, Staleness};
use crate::view::controls::rule;

const CANNOT_WRITE: &str = "Ana cannot reach enough replicas. Lower W, raise N or repair a fault.";
const CANNOT_READ: &str = "Ben cannot reach enough replicas. Lower R, raise N or repair a fault.";
const NEVER_STALE: &str = "No read is stale. Press a server to crash it, or a link to cut it.";
const STALE: &str = "Ben reads just after each write, from far away. Move W or R, and watch who waits.";

/// Returns the sliders with their read-outs and the map, or `None` if the scene has no read-outs.
pub fn controls(session: &QuorumSession) -> Option<Controls> {
    let config = &session.config;
    let last_action = session.actions_so_far().last().map_or(Tick::ZERO, |action| action.at);
    let read_outs = ReadOuts::at(config, last_action)?;

    let mut controls = Controls::default()
        .with("n", read_outs.crashes.beside(field(session, "n")))
        .with("w", read_outs.write_wait.beside(field(session, "w")))
        .with("r", read_outs.read_wait.beside(field(session, "r")))
        .with_n_main(3);

    let has_overlap = read_outs.prices.staleness == Staleness::Never;
    let sentence = if has_overlap {
        "The quorums always [overlap](term:quorum-overlap)."
    } else {
        "The quorums need not [overlap](term:quorum-overlap)."
    };
    controls.result = Some(html! { <>{ read_outs.staleness.view() }{ rule(config, sentence) }</> });

    // A story's guide needs the room.
    let has_map = *session.mode() == Mode::Play && read_outs.situation.has_formula();
    controls.figure = has_map.then(|| pair_map(session, &read_outs.situation));
    controls.is_priced = true;
    controls.prompt = Some(prompt(&read_outs.prices));
    Some(controls)
}

fn prompt(prices: &Prices) -> &'static str {
    match prices {
        Prices { write_wait: None, .. } => CANNOT_WRITE,
        Prices { read_wait: None, .. } => CANNOT_READ,
        Prices { staleness: Staleness::Never, .. } => NEVER_STALE,
        _ => STALE,
    }
}
