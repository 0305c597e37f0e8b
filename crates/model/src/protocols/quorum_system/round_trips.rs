//! A latency for each replica, and how long a quorum then takes to answer.

use super::{Quorum, first, members};
use crate::units::tick::Tick;

/// The time that each replica takes to answer a client, there and back. The default is empty, and adds no latency.
///
/// The replicas lie on one line from the clients, so the round trip between two replicas is the difference of theirs.
/// A request through the nearest replica therefore takes as long as one that the client coordinates itself.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
#[cfg_attr(feature = "serde", derive(serde::Serialize, serde::Deserialize))]
pub struct RoundTrips(Vec<Tick>);

impl RoundTrips {
    /// Creates the round trips of `r0`, `r1` and so on. The last one applies to any further replicas too.
    pub fn new(times: Vec<Tick>) -> RoundTrips {
        RoundTrips(times)
    }

    pub fn is_empty(&self) -> bool {
        self.0.is_empty()
    }

    /// Returns the times as they were given.
    pub fn listed(&self) -> &[Tick] {
        &self.0
    }

    /// Returns a replica's round trip.
    pub fn of(&self, replica: u8) -> Tick {
        self.0.get(usize::from(replica)).or(self.0.last()).copied().unwrap_or_default()
    }

    /// Returns the longest round trip.
    pub fn slowest(&self) -> Tick {
        self.0.iter().copied().fold(Tick::ZERO, Tick::max)
    }

    /// Returns the latency of a message between two replicas. `None` is a client.
    pub fn one_way(&self, from: Option<u8>, to: Option<u8>) -> Tick {
        let [from, to] = [from, to].map(|end| end.map_or(0, |replica| self.of(replica).0));
        // An odd microsecond is spent on the way back, so that the two directions add up.
        Tick(if to > from { to / 2 - from / 2 } else { from.div_ceil(2) - to.div_ceil(2) })
    }

    /// Returns which of `n` replicas have answered a request after `time`.
    pub fn answered_by(&self, time: Tick, n: u8) -> u32 {
        members(first(n)).filter(|replica| self.of(*replica) <= time).fold(0, |set, replica| set | 1 << replica)
    }

    /// Returns how long a request to all `n` replicas waits for a quorum, or `None` if they never form one.
    pub fn time_to(&self, quorum: &Quorum, n: u8) -> Option<Tick> {
        (0..n).map(|replica| self.of(replica)).filter(|time| quorum.is_met(self.answered_by(*time, n))).min()
    }
}
