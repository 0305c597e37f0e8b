//! A node that leaves the ring. Its ranges are those that it would take over if it joined again.

use super::cluster::{Cluster, Handover};
use super::faults::Part;
use super::notation::StoreError;
use super::topology::Topology;

/// What changes when a node leaves. In its handovers, [`Handover::from`] is the node that receives the range.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Departure {
    /// The cluster with the leaving node in the place of one that joins.
    reversed: Cluster,
}

impl Cluster {
    /// Returns what changes if a node leaves, after any join has finished.
    ///
    /// # Errors
    /// Fails if there is no such node, or if its region would have fewer nodes than replicas.
    pub fn departure(&self, id: u8) -> Result<Departure, StoreError> {
        let mut rest: Topology = self.topology().joined();
        let at = rest.nodes.iter().position(|node| node.id == id).ok_or(StoreError::NoSuchPart(Part::Node(id)))?;
        let leaver = rest.nodes.remove(at);
        if rest.size_of(leaver.region) < self.replication().n {
            return Err(StoreError::TooFewNodes(self.replication().n));
        }
        rest.joiner = Some(leaver);
        Ok(Departure { reversed: Cluster::new(rest, self.replication()) })
    }
}

impl Departure {
    /// Returns the name of the node that leaves.
    pub fn name(&self) -> &str {
        self.reversed.topology().joiner().map_or("", |node| node.name())
    }

    /// Returns the cluster once the node has left.
    pub fn after(&self) -> Cluster {
        Cluster::new(self.reversed.topology().without_joiner(), self.reversed.replication())
    }

    /// Returns the node's primary ranges, each with its new owner.
    pub fn primary_handovers(&self) -> Vec<Handover> {
        self.reversed.primary_handovers()
    }

    /// Returns all ranges that the node stored, each with the node that becomes a replica in its place.
    pub fn handovers(&self) -> Vec<Handover> {
        self.reversed.handovers()
    }
}
