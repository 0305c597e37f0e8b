//! The sides of a partition, and whether each can still serve requests.

use faultline_model::analysis::fault_state::FaultState;

use super::layout::ClusterLayout;
use super::rift::RiftState;

/// The servers that a system needs for a request.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum ServersNeeded {
    One,
    Majority,
    /// A write needs them all.
    All,
}

/// The servers between two open rifts, or between one and an end of the row.
#[derive(Debug, Clone, PartialEq)]
pub struct PartitionSide {
    /// From left to right.
    pub servers: Vec<u8>,
    /// The indices of the rifts on its left and on its right.
    pub rifts: [Option<usize>; 2],
    /// The most of its running servers that can reach each other.
    pub n_connected: usize,
    pub is_working: bool,
    pub heading: &'static str,
}

/// Returns the sides from left to right, or none unless a rift is open. The layout's rifts must be in that order too.
pub fn partition_sides(
    layout: &ClusterLayout,
    rifts: &[RiftState],
    faults: &FaultState,
    needed: ServersNeeded,
) -> Vec<PartitionSide> {
    let open: Vec<usize> = (0..rifts.len()).filter(|rift| rifts[*rift] == RiftState::Open).collect();
    let Some(first) = open.first() else { return Vec::new() };
    let row = layout.rifts[*first].sides.concat();
    let n_left_of = |rift: usize| layout.rifts[rift].sides[0].len();

    let bounds: Vec<Option<usize>> = [None].into_iter().chain(open.iter().copied().map(Some)).chain([None]).collect();
    let sides = bounds.windows(2).map(|pair| {
        let servers = &row[pair[0].map_or(0, n_left_of)..pair[1].map_or(row.len(), n_left_of)];
        let n_connected = n_connected(servers, faults);
        let (is_working, heading) = judge(needed, n_connected, row.len());
        PartitionSide { servers: servers.to_vec(), rifts: [pair[0], pair[1]], n_connected, is_working, heading }
    });
    sides.collect()
}

fn n_connected(servers: &[u8], faults: &FaultState) -> usize {
    let running = servers.iter().filter(|server| faults.is_up(**server)).fold(0, |set, server| set | 1 << server);
    faults.groups(running).iter().map(|group| group.count_ones() as usize).max().unwrap_or_default()
}

/// Returns whether a side works, and its heading.
fn judge(needed: ServersNeeded, n_connected: usize, n_servers: usize) -> (bool, &'static str) {
    match needed {
        _ if n_connected == 0 => (false, "Down"),
        ServersNeeded::One => (true, "Still answers"),
        ServersNeeded::Majority if 2 * n_connected > n_servers => (true, "Majority"),
        ServersNeeded::Majority => (false, "No majority"),
        ServersNeeded::All => (false, "No writes"),
    }
}
