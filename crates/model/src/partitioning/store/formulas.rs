//! The availability of a [store](crate::partitioning::store): the probability that a request finds enough replicas.
//!
//! A replica is up if its node, its zone and its region are. All parts fail independently, and links never do. Nodes in
//! one zone share their fate, so the calculation builds the distribution of the number of running replicas from the
//! inside out. It equals the availability of the [`block_diagram`], in which a repeated name is one component.

use crate::partitioning::store::{Client, Cluster, Node, Quota};
use crate::statistics::probability::Probability;
use crate::units::decimal::Decimal;

/// The availability of one node, one zone and one region, in percent.
pub type PartAvailability = [Decimal; 3];

/// Converts a percentage.
pub fn from_percent(percent: Decimal) -> Probability {
    Probability::from_parts(percent.digits().into(), percent.complement(100).unwrap_or(0))
}

/// Returns the distribution of the number of running nodes. `depth` is 2 for regions, 1 for zones and 0 for nodes.
fn distribution(nodes: &[&Node], depth: usize, parts: PartAvailability) -> Vec<f64> {
    let part = from_percent(parts[depth]);
    let mut total = vec![1.0];
    let mut rest = nodes.to_vec();
    while let Some(first) = rest.first() {
        let shared = first.parts()[depth];
        let group: Vec<&Node> = std::mem::take(&mut rest);
        let inside: Vec<&Node>;
        (inside, rest) = group.into_iter().partition(|node| node.parts()[depth] == shared);
        let mut counts = if depth == 0 { vec![0.0, 1.0] } else { distribution(&inside, depth - 1, parts) };
        counts.iter_mut().for_each(|probability| *probability *= part.up);
        counts[0] += part.down;
        let mut sum = vec![0.0; total.len() + counts.len() - 1];
        for (i, left) in total.iter().enumerate() {
            counts.iter().enumerate().for_each(|(j, right)| sum[i + j] += left * right);
        }
        total = sum;
    }
    total
}

fn counted<'a>(cluster: &'a Cluster, quota: &Quota, position: i32) -> Vec<&'a Node> {
    let ids = cluster.range(position).replicas.iter().filter(|id| quota.among >> **id & 1 == 1);
    ids.filter_map(|id| cluster.topology().node(*id)).collect()
}

/// Returns the availability of a client's requests for one position.
pub fn key_availability(cluster: &Cluster, client: Client, position: i32, parts: PartAvailability) -> Probability {
    // Several quotas are in different regions, and so are independent.
    Probability::series(cluster.healthy_plan(client, position).quotas.iter().map(|quota| {
        let counts = distribution(&counted(cluster, quota, position), 2, parts);
        let (too_few, enough) = counts.split_at(counts.len().min(quota.needed.into()));
        Probability { up: enough.iter().sum(), down: too_few.iter().sum() }
    }))
}

/// Returns the availability of a client's requests for a uniformly random position.
pub fn availability(cluster: &Cluster, client: Client, parts: PartAvailability) -> Probability {
    let n_positions = f64::from(cluster.topology().positions().count());
    cluster.ranges().iter().fold(Probability { up: 0.0, down: 0.0 }, |sum, range| {
        let own = key_availability(cluster, client, range.last, parts);
        let share = f64::from(range.width) / n_positions;
        Probability { up: (sum.up + share * own.up).min(1.0), down: sum.down + share * own.down }
    })
}

/// Returns the client whose requests are less available, with that availability. A tie goes to the writer.
pub fn weaker_client(cluster: &Cluster, parts: PartAvailability) -> (Client, Probability) {
    let [write, read] = Client::BOTH.map(|client| (client, availability(cluster, client, parts)));
    if read.1.reaches(write.1) { write } else { read }
}

/// Describes a client's request for one position in the [notation of block diagrams](crate::reliability::block_diagram).
///
/// A write at `ANY` needs only its coordinator. If a level needs more replicas than there are, the missing ones are
/// components that are never up.
pub fn block_diagram(cluster: &Cluster, client: Client, position: i32, parts: PartAvailability) -> String {
    let path = |node: &Node| {
        let [itself, zone, region] = node.parts();
        format!("{region} {}% > {zone} {}% > {itself} {}%", parts[2], parts[1], parts[0])
    };
    let group = |quota: &Quota| {
        let mut paths: Vec<String> = counted(cluster, quota, position).into_iter().map(path).collect();
        while paths.len() < quota.needed.into() {
            paths.push(format!("missing{} 0%", paths.len() + 1));
        }
        match &paths[..] {
            _ if quota.needed == 0 => "coordinator 100%".to_owned(),
            [only] => only.clone(),
            paths => format!("{} of ({})", quota.needed, paths.join(" | ")),
        }
    };
    cluster.healthy_plan(client, position).quotas.iter().map(group).collect::<Vec<_>>().join(" > ")
}
