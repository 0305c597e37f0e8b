//! The crashes and cut links that are in force at one time, and the definition of a network partition.
//!
//! The network is *partitioned* if two running servers have no path of working links between them. A cut link with a way
//! round it is not a partition, and nor is a crash.

use crate::protocols::quorum_system::members;
use crate::sim::network::for_each_link;
use crate::sim::scenario::{Action, Links, Step};
use crate::units::ids::Endpoint;
use crate::units::tick::Tick;

/// The replicas that are down and the links that are cut.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct FaultState {
    down: u32,
    /// For each sender, a bitmask of the receivers that it cannot reach.
    cut: [u64; Endpoint::COUNT],
}

impl Default for FaultState {
    fn default() -> FaultState {
        FaultState { down: 0, cut: [0; Endpoint::COUNT] }
    }
}

impl FaultState {
    /// Returns the state after these actions.
    pub fn after<'a>(actions: impl IntoIterator<Item = &'a Action>) -> FaultState {
        let mut state = FaultState::default();
        for action in actions {
            state.apply(action);
        }
        state
    }

    /// Returns the state after every occurrence of a step up to and including `at`. The steps may be in any order.
    pub fn at(steps: &[Step], at: Tick) -> FaultState {
        let mut latest: Vec<(Tick, &Action)> = Vec::new();
        for step in steps.iter().filter(|step| !matches!(step.action, Action::Request(_))) {
            if let Some(time) = step.times().take_while(|time| *time <= at).last() {
                latest.insert(latest.partition_point(|(other, _)| *other <= time), (time, &step.action));
            }
        }
        FaultState::after(latest.into_iter().map(|(_, action)| action))
    }

    /// Applies a crash, a restart, a partition or a heal, and ignores any other action.
    pub fn apply(&mut self, action: &Action) {
        match action {
            Action::Crash(replica) => self.down |= 1 << replica,
            Action::Restart(replica) => self.down &= !(1 << replica),
            Action::Partition(links) => self.set_cut(links, true),
            Action::Heal(Some(links)) => self.set_cut(links, false),
            Action::Heal(None) => self.cut.fill(0),
            _ => {}
        }
    }

    fn set_cut(&mut self, links: &Links, is_cut: bool) {
        for_each_link(links, &mut |from, to| {
            let receivers = &mut self.cut[from.index()];
            *receivers &= !(1 << to.index());
            *receivers |= u64::from(is_cut) << to.index();
        });
    }

    pub fn is_up(&self, replica: u8) -> bool {
        self.down >> replica & 1 == 0
    }

    /// Returns whether the messages from `sender` to `receiver` are dropped.
    pub fn is_cut(&self, sender: Endpoint, receiver: Endpoint) -> bool {
        self.cut[sender.index()] >> receiver.index() & 1 == 1
    }

    /// Returns whether a link is cut in either direction.
    pub fn is_link_down(&self, one: Endpoint, other: Endpoint) -> bool {
        self.is_cut(one, other) || self.is_cut(other, one)
    }

    /// Splits a set of replicas into the sets that working links connect, ordered by their lowest members.
    pub fn groups(&self, mut unreached: u32) -> Vec<u32> {
        let mut groups = Vec::new();
        while unreached != 0 {
            let mut group = 0;
            let mut frontier = 1 << unreached.trailing_zeros();
            while frontier != 0 {
                group |= frontier;
                unreached &= !frontier;
                frontier = self.neighbours(frontier, unreached);
            }
            groups.push(group);
        }
        groups
    }

    /// Returns those of `among` that have a working link to one of `replicas`.
    fn neighbours(&self, replicas: u32, among: u32) -> u32 {
        let is_linked = |other: &u8| {
            members(replicas).any(|own| !self.is_link_down(Endpoint::Replica(own), Endpoint::Replica(*other)))
        };
        members(among).filter(is_linked).fold(0, |set, replica| set | 1 << replica)
    }

    /// Returns whether two of the first `n_servers` replicas are up and have no path between them.
    pub fn is_partitioned(&self, n_servers: u8) -> bool {
        self.separates((1 << n_servers) - 1)
    }

    /// Like [`Self::is_partitioned`], for any set of replicas.
    pub fn separates(&self, servers: u32) -> bool {
        self.groups(servers & !self.down).len() > 1
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::sim::scenario::parse_steps;

    fn state(steps: &str, at_ms: u64) -> FaultState {
        FaultState::at(&parse_steps(steps).0, Tick(at_ms * 1_000))
    }

    #[test]
    fn a_cut_link_with_a_way_round_is_not_a_partition() {
        assert!(!state("0 partition r0 | r2", 1).is_partitioned(3));
        assert!(state("0 partition r0 | r2; 0 crash r1", 1).is_partitioned(3));
        assert!(state("0 partition r0 r1 | r2", 1).is_partitioned(3));
    }

    #[test]
    fn a_side_that_is_down_is_not_cut_off() {
        let state = state("0 partition r0 r1 | r2; 0 crash r2", 1);
        assert!(!state.is_partitioned(3));
        assert_eq!(state.groups(0b111), [0b011, 0b100]);
    }

    #[test]
    fn steps_count_in_the_order_of_their_latest_occurrences() {
        let steps = "15..40/20 restart r1; 10..40/20 crash r1";
        assert_eq!([5, 12, 17, 32, 37].map(|at_ms| state(steps, at_ms).is_up(1)), [true, false, true, false, true]);
    }
}
