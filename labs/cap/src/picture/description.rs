//! What the CAP lab adds to the description of its picture.

use faultline_model::sim::scenario::ms;
use faultline_viz::cluster::description::{SystemState, describe_system};

use super::marks::shown_discards;
use crate::run::SystemData;

/// Describes a system with its marks.
pub fn system(system: &SystemState) -> Vec<String> {
    let mut sentences = describe_system(system);
    let Some(data) = system.panel.lab_data.get::<SystemData>() else { return sentences };

    sentences.extend(data.latency.map(|latency| format!("The servers are {} ms apart.", ms(latency))));
    let discards = shown_discards(&data.discards, system.at);
    sentences.extend(discards.map(|it| format!("{} has discarded {}.", system.name(it.server), it.card.text)));
    sentences
}
