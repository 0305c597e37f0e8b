//! What the CAP lab adds to the description of its picture: the measures, and the corners of the triangle.

use faultline_model::sim::scenario::ms;
use faultline_viz::cluster::description::{SystemState, describe_system};

use super::triangle::verdict_sentence;
use crate::run::verdict::{CapVerdict, Responses};

/// Describes a system with its triangle.
pub fn system(system: &SystemState) -> Vec<String> {
    let mut sentences = system_without_verdict(system);

    // Only the lab's own layout has a triangle.
    let layout = system.frame.layout;
    if !layout.rifts.is_empty() {
        let verdict = CapVerdict::at(&system.canvas.instant(system.at), system.panel, layout.servers.len() as u8);
        sentences.extend(verdict.map(|verdict| verdict_sentence(verdict, "")));
    }
    sentences
}

/// Describes a system as a card shows it.
pub fn system_without_verdict(system: &SystemState) -> Vec<String> {
    let mut sentences = describe_system(system);
    if let Some(Responses { measures, .. }) = system.panel.lab_data.get() {
        sentences.extend(measures.latency.map(|latency| format!("The servers are {} ms apart.", ms(latency))));
        sentences.extend(measures.meter.at(system.at).map(|meter| format!("{}.", meter.label)));
    }
    sentences
}
