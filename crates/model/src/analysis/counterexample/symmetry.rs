//! Symmetry reduction: chooses which replicas a move may target when many are interchangeable. Sets of replicas are
//! bitmasks.

use crate::sim::world::Setup;

/// Returns the replicas that a move needs to consider: the touched ones, the first untouched home replica and the first
/// untouched spare.
pub(crate) fn representatives(touched: u32, n_homes: u8, n_replicas: u8) -> u32 {
    let first = |mut among: std::ops::Range<u8>| {
        among.find(|replica| touched >> replica & 1 == 0).map_or(0, |replica| 1 << replica)
    };
    touched | first(0..n_homes) | first(n_homes..n_replicas)
}

/// Returns the groups that can be partitioned from the rest: each site if there are sites, and otherwise any group of
/// at most half of the replicas. Among untouched replicas, the first ones represent all.
pub(crate) fn partition_sides(Setup { n_replicas: n, network, .. }: &Setup, touched: u32) -> Vec<u32> {
    if let Some(sites) = network.sites {
        let of_site = |site: u8| (0..*n).filter(|it| sites.of_replica(*it) == site).fold(0, |all, it| all | 1 << it);
        return (0..sites.n).map(of_site).collect();
    }
    // Every subset of the touched replicas, combined with any number of untouched ones.
    let mut sides = Vec::new();
    let mut side = touched;
    loop {
        sides.push(side);
        for untouched in (0..*n).filter(|replica| touched >> replica & 1 == 0) {
            sides.push(sides.last().copied().unwrap_or_default() | 1 << untouched);
        }
        if side == 0 {
            break;
        }
        side = (side - 1) & touched;
    }
    sides.retain(|side| *side != 0 && 2 * side.count_ones() <= u32::from(*n));
    sides
}

/// Returns how many replicas may be down at once: a minority, but at least one.
pub(crate) fn n_down_max(n_replicas: u8) -> u8 {
    (n_replicas.saturating_sub(1) / 2).max(1)
}
