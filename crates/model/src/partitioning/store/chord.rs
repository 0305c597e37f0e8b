//! Chord's finger tables.
//!
//! On a ring of 2ᵐ positions, finger i of node n is the first node at or after (n + 2ⁱ⁻¹) mod 2ᵐ, for i from 1 to m
//! (Stoica, Morris, Karger, Kaashoek and Balakrishnan 2001, *Chord: A Scalable Peer-to-peer Lookup Service for Internet
//! Applications*).

use super::topology::Topology;

/// An entry of a finger table.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct Finger {
    /// The power of two that is added to the node's position.
    pub offset: u32,
    /// The position that this gives.
    pub start: i32,
    /// The first node at or after it.
    pub node: u8,
}

impl Topology {
    /// Returns a node's finger table, in which a node that is still joining does not appear.
    ///
    /// Returns `None` if there is no such node, or unless this is a Chord ring: one region with 2ᵐ positions from 0, and
    /// one token for each node.
    pub fn fingers(&self, id: u8) -> Option<Vec<Finger>> {
        if !self.is_chord_ring() {
            return None;
        }
        let own = self.node(id)?.tokens[0];
        (0..self.positions.count().ilog2()).map(|bit| self.finger(own, 1 << bit)).collect()
    }

    fn is_chord_ring(&self) -> bool {
        let is_binary = self.positions.first() == 0 && self.positions.count().is_power_of_two();
        is_binary && self.n_regions == 1 && self.all_nodes().all(|node| node.tokens.len() == 1)
    }

    fn finger(&self, token: i32, offset: u32) -> Option<Finger> {
        let start = self.positions.advance(token, offset);
        let successor = self.nodes.iter().min_by_key(|node| self.positions.distance(start, node.tokens[0]))?;
        Some(Finger { offset, start, node: successor.id })
    }
}
