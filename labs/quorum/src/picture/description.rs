//! What the quorum lab adds to the description of its picture: the quorums, and the hints.

use faultline_platform::format::pluralise;
use faultline_viz::cluster::description::{SystemState, describe_system};
use faultline_viz::description::value_in_words;

use crate::run::catch_up::CatchUp;
use crate::settings::QuorumConfig;
use crate::settings::counting::Counting;

/// Says how many replicas there are, and what a request waits for.
pub fn settings(config: &QuorumConfig) -> String {
    let QuorumConfig { n, w, r, .. } = *config;
    let quorums = match config.counting {
        Counting::Replicas => format!("Writes wait for {w}, and reads for {r}."),
        Counting::Votes(_) => format!("Writes wait for {}, and reads for {r}.", pluralise(w.into(), "vote")),
        Counting::Sets(_) => "Each request waits for one of its listed quorums.".to_owned(),
    };
    let stand_ins = if config.is_sloppy() { " The quorums are sloppy." } else { "" };
    let places = if config.distances.is_some() && n > 1 { ", in a row from Ana to Ben" } else { "" };
    format!("The system has {}{places}. {quorums}{stand_ins}", pluralise(n.into(), "replica"))
}

/// Describes the cluster, and the hints that anybody holds.
pub fn system(system: &SystemState) -> Vec<String> {
    let mut sentences = describe_system(system);
    for holder in system.panel.lab_data.get::<CatchUp>().iter().flat_map(|catch_up| &catch_up.holders) {
        let name = system.frame.layout.name(holder.participant);
        for shelf in holder.shelves.at(system.at).into_iter().flatten() {
            let owners = system.list(shelf.owners.iter().copied());
            sentences.push(format!("{name} keeps {} as a hint for {owners}.", value_in_words(&shelf.value)));
        }
    }
    sentences
}
