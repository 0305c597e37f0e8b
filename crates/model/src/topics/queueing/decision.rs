//! What the load balancer knew about the queues when it picked one, for drawing.

use crate::units::tick::Tick;

/// The load balancer's choice for one request.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct Decision {
    /// The request's arrival.
    pub at: Tick,
    pub queue: u16,
    /// With two choices, the candidate that lost.
    pub rival: Option<u16>,
    /// With sticky sessions, the client, counted from 0.
    pub client: Option<u16>,
    /// What the policy minimises, for each watched queue, according to the balancer's load information: the number of
    /// requests, or for least response time the expected time in microseconds. Empty if the policy ignores load.
    pub scores: Vec<u64>,
    /// The age of that information.
    pub age: Tick,
}
