//! The lab's Working tab: its levels and its rings as the givens of a sheet.

use faultline_lab_kit::solve::tab::Offer;
use faultline_model::partitioning::store::{Client, Cluster, Epoch};
use faultline_study::solve::{Given, Inputs};

use super::ring::{self, Placed, Ring};
use super::sites::Sites;
use super::{
    COPIES, FAILED, FIND_FINGERS, FIND_JOIN, FIND_LEAVE, FIND_OWNER, FIND_SHARE, FIND_STALE, FIND_SUCCESS, HOME,
    JOINER, JOINING, KEYS, LEAVER, LEVEL, LEVELS, NODE, NODES, READ_LEVEL, READER, REPLICAS, RING, SIZE, levels,
};
use crate::settings::StoreConfig;
use crate::strings;

const UNREACHABLE: &str = "This is about the selected key. A replica that the client cannot reach counts as down.";

/// Lists the unknowns of a moment. `joining` is the latest cluster in which a node was joining, if any.
pub fn offers(config: &StoreConfig, epoch: &Epoch, joining: &Cluster) -> Vec<Offer> {
    let mut offers: Vec<Offer> = Client::BOTH.map(|client| success(epoch, client)).into();
    offers.extend(stale(&epoch.cluster));

    let cluster = &epoch.cluster;
    let topology = cluster.topology();
    for region in 0..topology.n_regions() {
        let offer = Offer::new(&RING, &FIND_OWNER, ring_inputs(config, cluster, region));
        offers.push(if topology.n_regions() > 1 {
            offer.labelled(format!("Keys in {}", strings::region(region)))
        } else {
            offer
        });
    }

    let owner = cluster.replicas_in(0, epoch.key.position)[0];
    let of_owner = ring_inputs(config, cluster, 0).with(&NODE, topology.name(owner));
    offers.push(Offer::new(&RING, &FIND_SHARE, of_owner.clone()));
    offers.extend(topology.fingers(owner).map(|_| Offer::new(&RING, &FIND_FINGERS, of_owner)));

    if let Some(joiner) = joining.topology().joiner() {
        let inputs =
            ring_inputs(config, joining, joiner.region).with(&JOINER, ring::placed(joining, joiner).notation());
        offers.push(Offer::new(&RING, &FIND_JOIN, inputs));
    }
    if let Some(leaver) = config.leaver.and_then(|id| topology.nodes().iter().find(|node| node.id == id)) {
        offers.push(Offer::new(
            &RING,
            &FIND_LEAVE,
            ring_inputs(config, cluster, leaver.region).with(&LEAVER, leaver.name()),
        ));
    }
    offers
}

/// Adds a client's level, and its region if the level depends on that.
fn with_request(inputs: Inputs, cluster: &Cluster, client: Client, [level, home]: [&Given; 2]) -> Inputs {
    let id = levels::id(cluster.level(client));
    let region = strings::region(client.home(cluster.topology().n_regions()));
    if levels::is_local(&id) { inputs.with(home, region) } else { inputs }.with(level, id)
}

fn success(Epoch { cluster, key, faults, .. }: &Epoch, client: Client) -> Offer {
    let topology = cluster.topology();
    let sites = Sites::of(cluster);
    let reachable = cluster.plan(client, key.position, faults).reachable;
    let joiner = topology.joiner().filter(|_| client == Client::Writer && cluster.pending(key.position) != 0);

    let n_unreachable = |region: u8| {
        let pending = joiner.filter(|joiner| joiner.region == region).map(|joiner| joiner.id);
        let replicas = cluster.replicas_in(region, key.position).iter().copied().chain(pending);
        replicas.filter(|id| reachable >> id & 1 == 0).count() as u32
    };
    let failed: Vec<u32> = (0..topology.n_regions()).map(n_unreachable).collect();

    let mut inputs =
        Inputs::default().with(&REPLICAS, sites.reading(&sites.replicas)).with(&FAILED, sites.reading(&failed));
    if let Some(joiner) = joiner {
        inputs = inputs.with(&JOINING, strings::region(joiner.region));
    }
    let offer = Offer::new(&LEVELS, &FIND_SUCCESS, with_request(inputs, cluster, client, [&LEVEL, &HOME]));
    offer.labelled(format!("{}’s {}", strings::client(client), strings::operation(client))).with_note(UNREACHABLE)
}

fn stale(cluster: &Cluster) -> Option<Offer> {
    let sites = Sites::of(cluster);
    let inputs = Inputs::default().with(&REPLICAS, sites.reading(&sites.replicas));
    let inputs = with_request(inputs, cluster, Client::Writer, [&LEVEL, &HOME]);
    let inputs = with_request(inputs, cluster, Client::Reader, [&READ_LEVEL, &READER]);

    let are_both_served = Client::BOTH.into_iter().all(|client| cluster.has_replicas_for(client));
    are_both_served.then(|| Offer::new(&LEVELS, &FIND_STALE, inputs).labelled("Stale reads"))
}

fn ring_inputs(config: &StoreConfig, cluster: &Cluster, region: u8) -> Inputs {
    let keys = config.scenario.keys.iter().map(|key| Placed {
        name: key.name.to_string(),
        positions: vec![key.position.into()],
        zone: None,
    });
    Inputs::default()
        .with(&SIZE, cluster.topology().positions())
        .with(&NODES, ring::notation(&Ring::of(cluster, region).nodes()))
        .with(&KEYS, ring::notation(&keys.collect::<Vec<_>>()))
        .with(&COPIES, cluster.replication().n)
}
