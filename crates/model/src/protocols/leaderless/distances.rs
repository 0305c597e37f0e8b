//! Replicas that stand in a row between two clients, so that each is nearer to one client than to the other.

use crate::units::ids::Endpoint;
use crate::units::tick::Tick;

/// The one-way latencies from a client to its nearest and its farthest replica.
///
/// The replicas are evenly spaced. Client 0 stands beside the first, and client 1 beside the last. A lone replica, like
/// any spare, stands in the middle.
///
/// ```
/// use faultline_model::protocols::leaderless::Distances;
/// use faultline_model::units::tick::Tick;
///
/// let distances = Distances::new(Tick::from_millis(5), Tick::from_millis(45)).expect("near is not beyond far");
/// let from_client = |client| [0, 1, 2].map(|replica| distances.to_replica(3, client, replica).0 / 1_000);
/// assert_eq!(from_client(0), [5, 25, 45]);
/// assert_eq!(from_client(1), [45, 25, 5]);
/// ```
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[cfg_attr(feature = "serde", derive(serde::Serialize, serde::Deserialize))]
#[non_exhaustive]
pub struct Distances {
    near: Tick,
    far: Tick,
}

impl Distances {
    /// The least and the most that a write's message takes, in percent of its link's latency. The time is uniform between
    /// them. With exact times, a write would always win or always lose its race against the next read.
    pub(crate) const WRITE_PERCENT: [u32; 2] = [50, 250];

    /// Returns `None` unless `near` is positive and at most `far`.
    pub fn new(near: Tick, far: Tick) -> Option<Distances> {
        (Tick::ZERO < near && near <= far).then_some(Distances { near, far })
    }

    pub fn near(self) -> Tick {
        self.near
    }

    pub fn far(self) -> Tick {
        self.far
    }

    /// Returns the latency between a client and one of `n` replicas. Even clients stand with client 0, and odd ones with
    /// client 1.
    pub fn to_replica(self, n: u8, client: u8, replica: u8) -> Tick {
        self.between(n, Endpoint::Client(client), Endpoint::Replica(replica))
    }

    /// Returns the longest time from sending a write to its last confirmation.
    pub fn slowest_write(self) -> Tick {
        let [_, most] = Self::WRITE_PERCENT;
        Tick(self.far.0 * u64::from(most) / 100) + self.far
    }

    pub(super) fn between(self, n: u8, one: Endpoint, other: Endpoint) -> Tick {
        Tick(self.position(n, one).0.abs_diff(self.position(n, other).0))
    }

    /// Returns the latency from client 0.
    fn position(self, n: u8, endpoint: Endpoint) -> Tick {
        let length = self.near + self.far;
        match endpoint {
            Endpoint::Client(client) if client % 2 == 0 => Tick::ZERO,
            Endpoint::Client(_) => length,
            Endpoint::Replica(replica) if n == 1 || replica >= n => Tick(length.0 / 2),
            Endpoint::Replica(replica) => {
                let spread = self.far - self.near;
                self.near + Tick(spread.0 * u64::from(replica) / u64::from(n - 1))
            }
        }
    }
}
