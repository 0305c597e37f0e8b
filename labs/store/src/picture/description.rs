//! The picture in plain sentences: the design, the faults, the selected key's replicas and what the clients can do.

use faultline_model::partitioning::store::{Client, Cluster, Epoch, Part, Placement};
use faultline_model::units::tick::Tick;
use faultline_platform::format::pluralise;
use faultline_viz::cluster::view_model::Participant;
use faultline_viz::description::{grouped_sentences, holding};

use super::Picture;
use super::caption::situation;
use crate::run::frame::{Bubble, StoreFrame};
use crate::run::playable::Playable;
use crate::strings;

/// Describes a run at `at` as `picture` shows it. While a question is open, nothing is said about the clients.
pub fn describe(picture: &Picture, playable: &Playable, at: Tick) -> String {
    let frame = StoreFrame::at(playable, at);
    let mut sentences = vec![design(&frame.epoch.cluster), situation(&frame.epoch)];
    sentences.extend(replicas(&frame));
    if !picture.is_asking {
        let request = |bubble: &Bubble| match bubble.result {
            Some(_) => strings::result(playable, bubble.request),
            None => strings::pending(playable, &playable.run.requests()[bubble.request]),
        };
        sentences.extend(frame.bubbles.iter().flatten().map(request));
        sentences.extend(Client::BOTH.map(|client| reach(&frame.epoch, client)));
    }
    if let Some(spotlight) = &picture.spotlight {
        let topology = frame.epoch.cluster.topology();
        let lit = topology.nodes().iter().filter(|node| spotlight.lights(Participant::Server(node.id)));
        sentences.extend(lit.map(|node| format!("{} is highlighted.", topology.name(node.id))));
    }
    sentences.join(" ")
}

fn design(cluster: &Cluster) -> String {
    let topology = cluster.topology();
    let nodes = pluralise(topology.nodes().len(), "node");
    let zones = pluralise(topology.n_zones().into(), "zone");
    let replicas = pluralise(cluster.replication().n.into(), "replica");
    let sizes = match topology.n_regions() {
        1 => format!("The cluster has {nodes} in {zones}. Each key has {replicas}."),
        n => format!("The cluster has {nodes} in {n} regions, each with {zones}. Each key has {replicas} per region."),
    };
    let placement = match cluster.replication().placement {
        _ if topology.n_zones() == 1 => "",
        Placement::Zone => " A key’s replicas use as many zones as they can.",
        _ => " A key’s replicas are the next nodes on the ring, in whatever zone.",
    };
    let [write, read] = Client::BOTH.map(|client| cluster.level(client).name().replace('_', " "));
    format!("{sizes}{placement} Ana writes at level {write}, and Ben reads at level {read}.")
}

/// Says where each replica of the selected key is, and what it holds.
fn replicas(frame: &StoreFrame) -> Vec<String> {
    let topology = frame.epoch.cluster.topology();
    let statement = |&(id, value): &(u8, i64)| {
        let node = topology.nodes().iter().find(|node| node.id == id)?;
        let zone = strings::part(Part::Zone(node.region, node.zone), topology);
        let is_down = node.parts().iter().any(|part| frame.epoch.faults.down().contains(part));
        let value = if value < frame.saved { format!("the old {value}") } else { value.to_string() };
        Some((format!("{} ({zone})", topology.name(id)), holding(&value, is_down)))
    };
    grouped_sentences(frame.values.iter().filter_map(statement))
}

/// Says what share of the keys a client can use under the faults in force.
fn reach(Epoch { cluster, faults, .. }: &Epoch, client: Client) -> String {
    let n_served = cluster.n_positions(|range| cluster.serves(client, range.last, faults));
    let share = strings::share(n_served, cluster.topology().positions().count());
    format!("{} can {} {share} of the keys.", strings::client(client), strings::operation(client))
}
