//! Which servers something can happen to, where many of them are alike. Sets of servers have a bit for each.

use crate::world::Setup;

/// The servers that need to be named, a bit each: those that something has happened to, and of the others, which are
/// all alike, the first one that holds every key and the first spare one.
pub fn named(touched: u32, n_homes: u8, n_replicas: u8) -> u32 {
    let first = |mut among: std::ops::Range<u8>| {
        among.find(|replica| touched >> replica & 1 == 0).map_or(0, |replica| 1 << replica)
    };
    touched | first(0..n_homes) | first(n_homes..n_replicas)
}

/// Who can be cut off from the others, a bit for each server: a data centre, where there are some, otherwise any half
/// or less. Of the servers that nothing has happened to, the first ones stand for all.
pub fn parts(Setup { n_replicas: n, network, .. }: &Setup, touched: u32) -> Vec<u32> {
    if let Some(sites) = network.sites {
        let of_site = |site: u8| (0..*n).filter(|it| sites.of_replica(*it) == site).fold(0, |all, it| all | 1 << it);
        return (0..sites.n).map(of_site).collect();
    }
    // Each part of those that something has happened to, with any number of those that are alike.
    let (mut parts, mut part) = (Vec::new(), touched);
    loop {
        parts.push(part);
        for alike in (0..*n).filter(|replica| touched >> replica & 1 == 0) {
            parts.push(parts.last().copied().unwrap_or_default() | 1 << alike);
        }
        if part == 0 {
            break;
        }
        part = (part - 1) & touched;
    }
    parts.retain(|part| *part != 0 && 2 * part.count_ones() <= u32::from(*n));
    parts
}

/// How many servers may be down at a time: fewer than half, but one of two.
pub fn n_down_max(n_replicas: u8) -> u8 {
    (n_replicas.saturating_sub(1) / 2).max(1)
}
