//! The simulated network: latency, loss, duplication, partitions and held messages.
//!
//! Each directed link has its own RNG streams for latency, loss and duplication, keyed by its endpoints. An extra
//! message on one link therefore changes no other link's draws, and two settings can be compared with common random
//! numbers.
//!
//! A partitioned link drops messages both when they are sent and when they arrive. A held link buffers them at the
//! destination. Messages between a client and a replica have constant latency and are never lost at random. [`Sites`]
//! add a delay between data centres.
//!
//! Bandwidth, queueing and corruption are not modelled.

use rand_xoshiro::rand_core::Rng;

use crate::sim::latency::{Latency, Leg, Locality};
use crate::sim::scenario::Links;
use crate::units::ids::Endpoint;
use crate::units::prng::{self, SimRng, stream_prefix};
use crate::units::tick::Tick;

/// Network parameters.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[cfg_attr(feature = "serde", derive(serde::Serialize, serde::Deserialize))]
pub struct NetworkSetup {
    /// One-way latency between replicas.
    pub latency: Latency,
    /// One-way latency between a client and a replica.
    pub client_delay: Tick,
    /// Probability that a message between replicas is lost, in parts per million.
    pub loss_ppm: u32,
    /// Probability that a message between replicas is duplicated, in parts per million.
    pub duplication_ppm: u32,
    /// Data centres, if there is more than one location.
    pub sites: Option<Sites>,
    /// Whether each link delivers in sending order, unless a step holds or duplicates a message.
    pub is_fifo: bool,
}

/// Data centres of equal size. Replicas fill them in order from `r0`; clients are assigned round-robin.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[cfg_attr(feature = "serde", derive(serde::Serialize, serde::Deserialize))]
pub struct Sites {
    /// Number of sites, at least 1.
    pub n: u8,
    /// Replicas per site, at least 1.
    pub size: u8,
    /// Extra one-way latency between two sites.
    pub between: Tick,
}

impl Sites {
    /// Returns the site of a replica.
    pub(crate) fn of_replica(self, replica: u8) -> u8 {
        (replica / self.size).min(self.n - 1)
    }

    /// Returns the site of a client.
    pub fn of_client(self, client: u8) -> u8 {
        client % self.n
    }

    fn of_endpoint(self, endpoint: Endpoint) -> u8 {
        match endpoint {
            Endpoint::Replica(replica) => self.of_replica(replica),
            Endpoint::Client(client) => self.of_client(client),
        }
    }
}

impl NetworkSetup {
    /// Returns the extra latency between endpoints at different sites.
    #[inline(always)]
    fn inter_site_delay(&self, from: Endpoint, to: Endpoint) -> Tick {
        match self.sites {
            Some(sites) if sites.of_endpoint(from) != sites.of_endpoint(to) => sites.between,
            _ => Tick::ZERO,
        }
    }
}

impl Default for NetworkSetup {
    /// Returns a lossless network with a latency of 1 ms everywhere.
    fn default() -> NetworkSetup {
        NetworkSetup {
            latency: Latency::Constant(Tick::MILLISECOND),
            client_delay: Tick::MILLISECOND,
            loss_ppm: 0,
            duplication_ppm: 0,
            sites: None,
            is_fifo: false,
        }
    }
}

/// The sampled latency, loss and duplication of one message.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct Transmission {
    pub delay: Tick,
    pub is_lost: bool,
    /// Latency of the duplicate, if there is one.
    pub duplicate: Option<Tick>,
}

/// The latency that a protocol adds to one message.
#[derive(Clone, Copy)]
pub(crate) struct LinkDelay {
    pub usual: Tick,
    /// See [`Protocol::link_variation`](crate::sim::protocol::Protocol::link_variation).
    pub variation: Option<[u32; 2]>,
}

impl LinkDelay {
    #[inline(always)]
    fn draw(self, rng: &mut SimRng) -> Tick {
        let Some(variation) = self.variation else { return self.usual };
        let [least, most] = variation.map(|percent| (self.usual.0 * u64::from(percent) / 100) as u32);
        Tick(prng::between(rng, least, most).into())
    }
}

/// A directed link's RNG streams and its latest arrival time.
#[derive(Debug)]
struct Link {
    latency: SimRng,
    /// `None` if the probability is 0. These streams are used for nothing else.
    loss: Option<SimRng>,
    duplication: Option<SimRng>,
    last_arrival: Tick,
}

impl Link {
    /// Creates the link between the replicas with these stream IDs.
    fn new(setup: &NetworkSetup, seed: u64, from: u8, to: u8) -> Link {
        let new_rng = |purpose| node_rng(seed, purpose, from, Some(to));
        Link {
            latency: new_rng("latency"),
            loss: (setup.loss_ppm > 0).then(|| new_rng("loss")),
            duplication: (setup.duplication_ppm > 0).then(|| new_rng("duplication")),
            last_arrival: Tick::ZERO,
        }
    }

    /// Lengthens the delay of a message sent at `now`, so that it overtakes no earlier message.
    fn keep_in_order(&mut self, now: Tick, delay: Tick) -> Tick {
        self.last_arrival = self.last_arrival.max(now + delay);
        self.last_arrival - now
    }
}

/// State of all network links.
#[derive(Debug)]
pub(crate) struct Network {
    setup: NetworkSetup,
    seed: u64,
    n_replicas: usize,
    /// Maps a replica to the id by which its links' RNG streams are named.
    pub stream_id: fn(u8) -> u8,
    /// Links between replicas, indexed by sender and receiver, and created on first use.
    links: Box<[Option<Box<Link>>]>,
    /// For each sender, a bitmask of receivers.
    partitioned: [u64; Endpoint::COUNT],
    held: [u64; Endpoint::COUNT],
    /// Extra latency of messages to each replica.
    extra_delay: [Tick; Endpoint::COUNT],
}

impl Network {
    pub fn new(setup: NetworkSetup, seed: u64, n_replicas: u8) -> Network {
        let n_replicas = usize::from(n_replicas);
        Network {
            setup,
            seed,
            n_replicas,
            stream_id: std::convert::identity,
            links: std::iter::repeat_with(|| None).take(n_replicas * n_replicas).collect(),
            partitioned: [0; Endpoint::COUNT],
            held: [0; Endpoint::COUNT],
            extra_delay: [Tick::ZERO; Endpoint::COUNT],
        }
    }

    /// Samples the latency, loss and duplication of a message sent at `now`.
    pub fn transmit(&mut self, now: Tick, from: Endpoint, to: Endpoint, leg: Leg, own: LinkDelay) -> Transmission {
        let extra_delay = self.extra_delay[to.index()] + self.setup.inter_site_delay(from, to);
        let (Endpoint::Replica(sender), Endpoint::Replica(receiver)) = (from, to) else {
            let delay = self.setup.client_delay + extra_delay + own.usual;
            return Transmission { delay, is_lost: false, duplicate: None };
        };

        let setup = &self.setup;
        let slot = &mut self.links[usize::from(sender) * self.n_replicas + usize::from(receiver)];
        let link = slot.get_or_insert_with(|| {
            Box::new(Link::new(setup, self.seed, (self.stream_id)(sender), (self.stream_id)(receiver)))
        });

        let extra_delay = extra_delay + own.draw(&mut link.latency);
        let locality = if sender == receiver { Locality::Local } else { Locality::Remote };
        let mut delay = setup.latency.draw(leg, locality, &mut link.latency) + extra_delay;
        let is_lost = bernoulli(setup.loss_ppm, &mut link.loss).is_some();
        let mut duplicate = bernoulli(setup.duplication_ppm, &mut link.duplication)
            .map(|stream| setup.latency.draw(leg, locality, stream) + extra_delay);

        if setup.is_fifo {
            delay = link.keep_in_order(now, delay);
            duplicate = duplicate.map(|delay| link.keep_in_order(now, delay));
        }
        Transmission { delay, is_lost, duplicate }
    }

    #[inline(always)]
    pub fn is_partitioned(&self, from: Endpoint, to: Endpoint) -> bool {
        self.partitioned[from.index()] >> to.index() & 1 == 1
    }

    #[inline(always)]
    pub fn is_held(&self, from: Endpoint, to: Endpoint) -> bool {
        self.held[from.index()] >> to.index() & 1 == 1
    }

    pub fn partition(&mut self, links: &Links) {
        for_each_link(links, &mut |from, to| self.partitioned[from.index()] |= 1 << to.index());
    }

    pub fn heal(&mut self, links: Option<&Links>) {
        match links {
            None => self.partitioned = [0; Endpoint::COUNT],
            Some(links) => for_each_link(links, &mut |from, to| self.partitioned[from.index()] &= !(1 << to.index())),
        }
    }

    pub fn hold(&mut self, links: &Links) {
        for_each_link(links, &mut |from, to| self.held[from.index()] |= 1 << to.index());
    }

    pub fn release(&mut self, links: Option<&Links>) {
        match links {
            None => self.held = [0; Endpoint::COUNT],
            Some(links) => for_each_link(links, &mut |from, to| self.held[from.index()] &= !(1 << to.index())),
        }
    }

    pub fn slow(&mut self, replica: u8, by: Tick) {
        self.extra_delay[Endpoint::Replica(replica).index()] = by;
    }
}

/// Draws a Bernoulli trial with probability `ppm` / 10^6, and returns the stream on success.
#[inline(always)]
fn bernoulli(ppm: u32, stream: &mut Option<SimRng>) -> Option<&mut SimRng> {
    let stream = stream.as_mut()?;
    (stream.next_u64() % 1_000_000 < u64::from(ppm)).then_some(stream)
}

/// Returns the RNG stream of a replica (id `r0`) or of a directed link (id `r0>r1`). The id is hashed without
/// formatting it, because a search creates a dozen streams for each of its short runs.
pub(crate) fn node_rng(seed: u64, purpose: &str, replica: u8, to: Option<u8>) -> SimRng {
    let mut hash = stream_prefix(seed, purpose);
    let mut hash_id = |before: &[u8], number: u8| {
        hash.bytes(before);
        let digits = [b'0' + number / 100, b'0' + number / 10 % 10, b'0' + number % 10];
        hash.bytes(&digits[usize::from(number < 100) + usize::from(number < 10)..]);
    };
    hash_id(b"r", replica);
    if let Some(to) = to {
        hash_id(b">r", to);
    }
    hash.into_rng()
}

/// Calls `on_link` for every directed link in `links`.
pub fn for_each_link(links: &Links, on_link: &mut dyn FnMut(Endpoint, Endpoint)) {
    let mut all = |from: &[Endpoint], to: &[Endpoint]| {
        for sender in from {
            to.iter().for_each(|receiver| on_link(*sender, *receiver));
        }
    };
    match links {
        Links::From(from, to) => all(from, to),
        Links::Between(groups) => {
            for (i, left) in groups.iter().enumerate() {
                for right in &groups[i + 1..] {
                    all(left, right);
                    all(right, left);
                }
            }
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::units::prng::stream;

    #[test]
    fn node_rng_matches_the_stream_of_its_formatted_id() {
        for id in 0..=u8::MAX {
            assert_eq!(node_rng(7, "replica", id, None), stream(7, "replica", &format!("r{id}")));
            assert_eq!(node_rng(7, "loss", id, Some(!id)), stream(7, "loss", &format!("r{id}>r{}", !id)));
        }
    }
}
