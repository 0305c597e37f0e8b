//! Failover as in Kafka: the [controller](crate::sim::controller) elects any in-sync replica that is up.
//!
//! It takes the place of the majority vote if there is an [in-sync set](super::in_sync). The replicas need no majority
//! among themselves, because the controller has to approve every change of the set:
//!
//! - With `acks=all`, every member has every acknowledged write, so any of them can lead.
//! - A replaced leader cannot drop its successor from the set. With fencing, it therefore completes no further write.
//! - If no member is up, there is no leader until one returns.
//!
//! A follower's ping timeout stands in for the leader's session timeout at the controller. The first member to suspect
//! a leader that has crashed or is cut off from the controller is elected.
//!
//! Only a [`Simulator`](crate::sim::world::Simulator) has a controller. The model checkers keep the majority vote.
//!
//! Not modelled: preferred leaders, and Kafka 4's eligible leader replicas.

use super::{Replica, SingleLeader, Term};
use crate::sim::controller::Assignment;
use crate::sim::protocol::Outbox;

impl SingleLeader {
    /// Places a replica under the controller at the start of the run, if the settings call for one.
    pub(super) fn register(&self, replica: &mut Replica, out: &mut Outbox<Self>) {
        let needs_majority = self.failover.is_some_and(|failover| failover.majority);
        if needs_majority && self.in_sync.is_some() {
            replica.assignment = out.controller().map(|controller| *controller.assignment);
        }
    }

    /// Learns the current term from the controller, if it can be reached. With fencing, that deposes an old leader.
    pub(super) fn learn_term(&self, replica: &mut Replica, out: &mut Outbox<Self>) {
        if replica.assignment.is_none() {
            return;
        }
        let Some(current) = out.controller().and_then(|controller| controller.read(replica.id)) else { return };
        self.on_stale(replica, Term { number: current.term, leader: current.leader }, out);
    }

    /// Asks the controller to replace the leader with this replica, and tries again later if it does not.
    pub(super) fn ask_to_lead(&self, replica: &mut Replica, out: &mut Outbox<Self>) {
        let elected = out.controller().and_then(|mut controller| controller.elect(replica.id));
        let Some(assignment) = elected else { return self.back_off(replica, out) };
        replica.assignment = Some(assignment);
        self.on_promote(replica, assignment.term, out);
    }
}

impl Replica {
    /// Changes a leader's in-sync set. Returns `false`, and keeps the old set, if the controller does not approve.
    pub(super) fn change_in_sync(&mut self, in_sync: u32, out: &mut Outbox<SingleLeader>) -> bool {
        let Some(leader) = &mut self.leader_state else { return false };
        if self.assignment.is_some() && in_sync != leader.in_sync {
            let Some(mut controller) = out.controller() else { return false };
            let Some(approved) = controller.change_in_sync(self.id, self.term.number, in_sync) else { return false };
            self.assignment = Some(approved);
        }
        leader.in_sync = in_sync;
        true
    }

    /// Returns the in-sync set of a leader that has just been elected or restarted. Without a controller, nobody has
    /// kept the set, so the leader begins alone.
    pub(super) fn inherited_in_sync(&self) -> u32 {
        self.assignment.map_or(1 << self.id, |assignment| assignment.in_sync)
    }
}

/// Returns the controller's record, if there is a controller. The replica that changed it last has a copy.
pub(super) fn current_assignment(replicas: &[(Replica, bool)]) -> Option<Assignment> {
    let copies = replicas.iter().filter_map(|(replica, _)| replica.assignment);
    copies.max_by_key(|assignment| assignment.version)
}
