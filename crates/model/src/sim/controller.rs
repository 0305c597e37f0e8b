//! A controller outside the cluster, like Kafka's, which records the leader and its in-sync replicas.
//!
//! It never fails, and a replica consults it without a message or a delay. In a network partition, it is on every side
//! that has at least half of the replicas, counting those that have crashed.

/// What the controller has on record.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Assignment {
    /// Number of changes so far, which tells the newer of two copies.
    pub version: u32,
    pub term: u16,
    pub leader: u8,
    /// Bitmask of the in-sync replicas, including the leader.
    pub in_sync: u32,
}

impl Assignment {
    /// Creates the record of a cluster that begins with `r0` as leader and every replica in sync.
    pub fn new(n_replicas: u8) -> Assignment {
        let in_sync = (0..n_replicas).fold(0, |set, id| set | 1 << id);
        Assignment { version: 0, term: 1, leader: 0, in_sync }
    }
}

/// The controller during one event.
pub(crate) struct Controller<'a> {
    pub assignment: &'a mut Assignment,
    /// Bitmask of the replicas that are up and can reach the controller.
    pub connected: u32,
}

impl Controller<'_> {
    /// Returns the record, or `None` if `replica` cannot reach the controller.
    pub fn read(&self, replica: u8) -> Option<Assignment> {
        self.is_connected(replica).then_some(*self.assignment)
    }

    /// Records a leader's new in-sync set. Returns `None` if the leader is cut off or has been replaced.
    pub(crate) fn change_in_sync(&mut self, leader: u8, term: u16, in_sync: u32) -> Option<Assignment> {
        let current = self.read(leader)?;
        if current.term != term {
            return None;
        }

        *self.assignment = Assignment { version: current.version + 1, in_sync, ..current };
        Some(*self.assignment)
    }

    /// Makes `candidate` the leader of the next term, if it is in sync and the controller has lost the leader.
    pub fn elect(&mut self, candidate: u8) -> Option<Assignment> {
        let current = self.read(candidate)?;
        let is_in_sync = current.in_sync >> candidate & 1 == 1;
        if !is_in_sync || self.is_connected(current.leader) {
            return None;
        }

        *self.assignment = Assignment {
            version: current.version + 1,
            term: current.term.checked_add(1)?,
            leader: candidate,
            in_sync: current.in_sync & self.connected,
        };
        Some(*self.assignment)
    }

    fn is_connected(&self, replica: u8) -> bool {
        self.connected >> replica & 1 == 1
    }
}
