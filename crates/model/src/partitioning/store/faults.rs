//! The parts of a store that can fail, and the faults that are in force.

use super::topology::{Node, Topology, set_of};

/// Something that can crash. Regions and zones are counted from 0.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
#[non_exhaustive]
pub enum Part {
    /// The node with this id.
    Node(u8),
    /// A region's zone.
    Zone(u8, u8),
    Region(u8),
}

/// A kind of single fault.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub enum FaultKind {
    Node,
    Zone,
    Region,
    /// A client's region is cut off from all others.
    Partition,
}

impl FaultKind {
    pub const ALL: [FaultKind; 4] = [FaultKind::Node, FaultKind::Zone, FaultKind::Region, FaultKind::Partition];

    pub fn name(self) -> &'static str {
        ["node", "zone", "region", "partition"][self as usize]
    }

    /// Returns every single fault of this kind. One region cannot be partitioned.
    pub fn instances(self, topology: &Topology) -> Vec<Faults> {
        if self == FaultKind::Partition {
            return (0..topology.n_regions - 1).map(|region| Faults { cut: vec![region], down: Vec::new() }).collect();
        }
        let mut all = Faults::default();
        topology.nodes.iter().for_each(|node| all.crash(node.parts()[self as usize]));
        all.down.into_iter().map(|part| Faults { down: vec![part], cut: Vec::new() }).collect()
    }
}

/// The parts that are down, and the regions that are cut off.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Faults {
    down: Vec<Part>,
    cut: Vec<u8>,
}

impl Faults {
    /// Returns the crashed parts, in order.
    pub fn down(&self) -> &[Part] {
        &self.down
    }

    /// Returns the regions that are cut off, in order.
    pub fn cut(&self) -> &[u8] {
        &self.cut
    }

    pub fn crash(&mut self, part: Part) {
        if let Err(at) = self.down.binary_search(&part) {
            self.down.insert(at, part);
        }
    }

    pub fn restart(&mut self, part: Part) {
        self.down.retain(|other| *other != part);
    }

    /// Cuts a region off from all others.
    pub fn cut_off(&mut self, region: u8) {
        if let Err(at) = self.cut.binary_search(&region) {
            self.cut.insert(at, region);
        }
    }

    /// Reconnects a region. Two regions have only one link, so either name heals it.
    pub fn heal(&mut self, region: u8, n_regions: u8) {
        self.cut.retain(|other| *other != region && n_regions > 2);
    }

    /// Returns whether a node, its zone or its region has crashed.
    pub fn is_down(&self, node: &Node) -> bool {
        node.parts().iter().any(|part| self.down.contains(part))
    }

    /// Returns whether messages pass between two regions.
    pub fn are_linked(&self, one: u8, other: u8) -> bool {
        one == other || !(self.cut.contains(&one) || self.cut.contains(&other))
    }

    /// Returns the set of nodes that answer a coordinator in this region.
    pub fn reachable(&self, topology: &Topology, from: u8) -> u32 {
        let answers = |node: &&Node| !self.is_down(node) && self.are_linked(from, node.region);
        set_of(topology.all_nodes().filter(answers).map(|node| node.id))
    }
}
