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

use crate::ids::Endpoint;
use crate::maths::latency::{Latency, Leg};
use crate::prng::{Stream, named};
use crate::scenario::Links;
use crate::tick::Tick;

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
    pub fn of_replica(self, replica: u8) -> u8 {
        (replica / self.size).min(self.n - 1)
    }

    /// Returns the site of a client.
    pub fn of_client(self, client: u8) -> u8 {
        client % self.n
    }

    fn of(self, end: Endpoint) -> u8 {
        match end {
            Endpoint::Replica(replica) => self.of_replica(replica),
            Endpoint::Client(client) => self.of_client(client),
        }
    }
}

impl NetworkSetup {
    /// Returns the extra latency between endpoints at different sites.
    #[inline(always)]
    fn apart(&self, from: Endpoint, to: Endpoint) -> Tick {
        match self.sites {
            Some(sites) if sites.of(from) != sites.of(to) => sites.between,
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
pub(crate) struct Ride {
    pub delay: Tick,
    pub is_lost: bool,
    /// Latency of the duplicate, if there is one.
    pub copy: Option<Tick>,
}

/// A directed link's RNG streams and its latest arrival time.
#[derive(Debug)]
struct Link {
    latency: Stream,
    /// `None` if the probability is 0. These streams are used for nothing else.
    loss: Option<Stream>,
    duplication: Option<Stream>,
    latest: Tick,
}

/// State of all network links.
#[derive(Debug)]
pub(crate) struct Network {
    setup: NetworkSetup,
    seed: u64,
    n_replicas: usize,
    /// Links between replicas, indexed by sender and receiver, and created on first use.
    links: Box<[Option<Box<Link>>]>,
    /// For each sender, a bitmask of receivers.
    cut: [u64; Endpoint::COUNT],
    held: [u64; Endpoint::COUNT],
    /// Extra latency of messages to each replica.
    slow: [Tick; Endpoint::COUNT],
}

impl Network {
    pub fn new(setup: NetworkSetup, seed: u64, n_replicas: u8) -> Network {
        let n_replicas = usize::from(n_replicas);
        Network {
            setup,
            seed,
            n_replicas,
            links: std::iter::repeat_with(|| None).take(n_replicas * n_replicas).collect(),
            cut: [0; Endpoint::COUNT],
            held: [0; Endpoint::COUNT],
            slow: [Tick::ZERO; Endpoint::COUNT],
        }
    }

    /// Samples the latency, loss and duplication of a message sent at `now`.
    pub fn ride(&mut self, now: Tick, from: Endpoint, to: Endpoint, leg: Leg) -> Ride {
        let slow = self.slow[to.index()] + self.setup.apart(from, to);
        let (Endpoint::Replica(sender), Endpoint::Replica(receiver)) = (from, to) else {
            return Ride { delay: self.setup.client_delay + slow, is_lost: false, copy: None };
        };
        let (setup, seed, is_remote) = (&self.setup, self.seed, sender != receiver);
        let link = &mut self.links[usize::from(sender) * self.n_replicas + usize::from(receiver)];
        let Link { latency, loss, duplication, latest } = &mut **link.get_or_insert_with(|| {
            let luck = |purpose| luck(seed, purpose, sender, Some(receiver));
            Box::new(Link {
                latency: luck("latency"),
                loss: (setup.loss_ppm > 0).then(|| luck("loss")),
                duplication: (setup.duplication_ppm > 0).then(|| luck("duplication")),
                latest: Tick::ZERO,
            })
        });
        let mut in_order = |delay: Tick| {
            if !setup.is_fifo {
                return delay;
            }
            *latest = (*latest).max(now + delay);
            *latest - now
        };
        let delay = in_order(setup.latency.draw(leg, is_remote, latency) + slow);
        let is_lost = strikes(setup.loss_ppm, loss).is_some();
        let copy = strikes(setup.duplication_ppm, duplication)
            .map(|stream| in_order(setup.latency.draw(leg, is_remote, stream) + slow));
        Ride { delay, is_lost, copy }
    }

    #[inline(always)]
    pub fn is_cut(&self, from: Endpoint, to: Endpoint) -> bool {
        self.cut[from.index()] >> to.index() & 1 == 1
    }

    #[inline(always)]
    pub fn is_held(&self, from: Endpoint, to: Endpoint) -> bool {
        self.held[from.index()] >> to.index() & 1 == 1
    }

    pub fn partition(&mut self, links: &Links) {
        each(links, &mut |from, to| self.cut[from.index()] |= 1 << to.index());
    }

    pub fn heal(&mut self, links: Option<&Links>) {
        match links {
            None => self.cut = [0; Endpoint::COUNT],
            Some(links) => each(links, &mut |from, to| self.cut[from.index()] &= !(1 << to.index())),
        }
    }

    pub fn hold(&mut self, links: &Links) {
        each(links, &mut |from, to| self.held[from.index()] |= 1 << to.index());
    }

    pub fn release(&mut self, links: Option<&Links>) {
        match links {
            None => self.held = [0; Endpoint::COUNT],
            Some(links) => each(links, &mut |from, to| self.held[from.index()] &= !(1 << to.index())),
        }
    }

    pub fn slow(&mut self, replica: u8, by: Tick) {
        self.slow[Endpoint::Replica(replica).index()] = by;
    }
}

/// Draws a Bernoulli trial with probability `ppm` / 10^6, and returns the stream on success.
#[inline(always)]
fn strikes(ppm: u32, stream: &mut Option<Stream>) -> Option<&mut Stream> {
    let stream = stream.as_mut()?;
    (stream.next_u64() % 1_000_000 < u64::from(ppm)).then_some(stream)
}

/// Returns the RNG stream of a replica (id `r0`) or of a directed link (id `r0>r1`). The id is hashed without
/// formatting it, because a search creates a dozen streams for each of its short runs.
pub(crate) fn luck(seed: u64, purpose: &str, replica: u8, to: Option<u8>) -> Stream {
    let mut hash = named(seed, purpose);
    let mut take = |before: &[u8], number: u8| {
        hash.bytes(before);
        let digits = [b'0' + number / 100, b'0' + number / 10 % 10, b'0' + number % 10];
        hash.bytes(&digits[usize::from(number < 100) + usize::from(number < 10)..]);
    };
    take(b"r", replica);
    if let Some(to) = to {
        take(b">r", to);
    }
    hash.stream()
}

/// Calls `on_link` for every directed link in `links`.
pub fn each(links: &Links, on_link: &mut dyn FnMut(Endpoint, Endpoint)) {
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
    use crate::prng::stream;

    #[test]
    fn replicas_and_links_have_the_streams_of_their_names() {
        for id in 0..=u8::MAX {
            assert_eq!(luck(7, "replica", id, None), stream(7, "replica", &format!("r{id}")));
            assert_eq!(luck(7, "loss", id, Some(!id)), stream(7, "loss", &format!("r{id}>r{}", !id)));
        }
    }
}
