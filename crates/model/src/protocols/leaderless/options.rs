//! Optional behaviours of leaderless replication, which real stores have and the textbook protocol lacks.

use super::{Conflicts, Distances, Handlers, Leaderless, Message, Note, Replica, Timer};
use crate::cluster::Cluster;
use crate::history::{Command, Outcome};
use crate::ids::Endpoint;
use crate::maths::latency::Leg;
use crate::protocol::{Answer, Origin, Outbox, Protocol, Request, StoredValue};
use crate::protocols::versions;
use crate::quorum_system::{QuorumSystem, RoundTrips};
use crate::tick::Tick;

/// Optional behaviours of leaderless replication. All are off by default.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
#[cfg_attr(feature = "serde", derive(serde::Serialize, serde::Deserialize))]
#[non_exhaustive]
pub struct Options {
    /// Whether the coordinator knows at once which replicas are down or partitioned from it. If the rest are no quorum,
    /// it refuses the request, which then has no effect.
    pub detects_failures: bool,
    /// Whether, with hinted handoff, the coordinator itself stands in for every silent replica. One server can then
    /// make a sloppy quorum, as in Riak.
    pub counts_own_hints: bool,
    /// Whether, under last-write-wins, a write replaces the versions that its client had seen whatever their timestamps.
    pub respects_causality: bool,
    /// The quorums, in place of any R and any W replicas. Spares then stand in for nobody.
    pub quorums: Option<QuorumSystem>,
    /// The first of the simulator's replicas that are clients which coordinate for themselves (section 6.4 of the
    /// Dynamo paper). They never count towards a quorum: with [`Self::counts_own_hints`], a replica that has replied
    /// stands in. With siblings, they take the last entries of the version vectors, whose servers must not coordinate.
    pub first_client: Option<u8>,
    /// A latency for each replica, which is added to the network's.
    #[cfg_attr(feature = "serde", serde(default))]
    pub round_trips: RoundTrips,
    /// A latency for each pair of a client and a replica, in place of [`Self::round_trips`].
    #[cfg_attr(feature = "serde", serde(default))]
    pub distances: Option<Distances>,
}

/// [`Leaderless`] with [`Options`].
///
/// ```
/// use faultline_model::prelude::*;
/// use faultline_model::protocols::leaderless::{Leaderless, WithOptions};
///
/// let mut cluster = WithOptions::from(Leaderless::new(3, 2, 2));
/// cluster.options.detects_failures = true;
/// let setup = Setup::from_steps(&cluster, "0 partition r0 | r1 r2; 1 write c0 r0 x=1")?;
/// assert!(!run(&cluster, &setup).trace.operations[0].outcome.may_have_effect());
/// # Ok::<(), SetupError>(())
/// ```
#[derive(Clone, Debug, PartialEq, Eq)]
#[cfg_attr(feature = "serde", derive(serde::Serialize, serde::Deserialize))]
#[non_exhaustive]
pub struct WithOptions {
    pub inner: Leaderless,
    pub options: Options,
}

impl From<Leaderless> for WithOptions {
    fn from(inner: Leaderless) -> WithOptions {
        WithOptions { inner, options: Options::default() }
    }
}

impl WithOptions {
    fn handlers(&self) -> Handlers<'_> {
        let mut handlers = Handlers::new(&self.inner);
        handlers.counts_own_hints = self.options.counts_own_hints;
        handlers.quorums = self.options.quorums.as_ref();
        handlers.first_client = self.options.first_client;
        if self.options.respects_causality && self.inner.conflicts == Conflicts::LastWriteWins {
            handlers.absorb = versions::absorb_causally;
        }
        handlers
    }

    /// Returns the client for which a replica coordinates, or else the endpoint itself.
    fn place_of(&self, endpoint: Endpoint) -> Endpoint {
        match (endpoint, self.options.first_client) {
            (Endpoint::Replica(replica), Some(first)) if replica >= first => Endpoint::Client(replica - first),
            _ => endpoint,
        }
    }

    /// Returns the refusal of a request for which the coordinator cannot reach a quorum, even with fallbacks.
    fn refusal(&self, action: &Command, out: &Outbox<Self>) -> Option<Outcome> {
        if !self.options.detects_failures {
            return None;
        }
        let handlers = self.handlers();
        let Leaderless { n, has_hints, .. } = self.inner;
        let homes = reachable(n, out);
        let can_stand_in_for_all = has_hints && self.options.counts_own_hints;
        if can_stand_in_for_all && (!handlers.is_client(out.me) || homes != 0) {
            return None;
        }

        let readers = if has_hints { reachable(n + handlers.n_fallbacks(), out) } else { homes };
        let writers = if has_hints { homes | covered_by_fallbacks(&handlers, out) } else { homes };
        let needs_read = !matches!(action, Command::Write(_));
        let (n_answers, n_needed) = if needs_read && !handlers.can_read(readers) {
            handlers.read_shortfall(readers)
        } else if action.is_write() && !handlers.can_write(writers) {
            handlers.write_shortfall(writers)
        } else {
            return None;
        };
        Some(Outcome::Refused { n_answers, n_needed })
    }
}

impl Protocol for WithOptions {
    type Message = Message;
    type Note = Note;
    type Timer = Timer;
    type Replica = Replica;

    fn replica(&self, id: u8) -> Replica {
        self.inner.replica(id)
    }

    fn on_start(&self, replica: &mut Replica, out: &mut Outbox<Self>) {
        out.delegate(|out| self.inner.on_start(replica, out));
    }

    fn on_request(&self, replica: &mut Replica, request: &Request, out: &mut Outbox<Self>) {
        match self.refusal(&request.action, out) {
            Some(outcome) => out.answer(request.client, Answer { op: request.op, outcome, context: request.context }),
            None => out.delegate(|out| self.handlers().coordinate(replica, request, out)),
        }
    }

    fn on_message(&self, replica: &mut Replica, from: u8, message: &Message, out: &mut Outbox<Self>) {
        out.delegate(|out| self.handlers().on_message(replica, from, message, out));
    }

    fn on_timer(&self, replica: &mut Replica, timer: Timer, out: &mut Outbox<Self>) {
        out.delegate(|out| self.handlers().on_timer(replica, timer, out));
    }

    fn on_crash(&self, replica: &mut Replica) {
        self.inner.on_crash(replica);
    }

    fn leg(message: &Message) -> Leg {
        Leaderless::leg(message)
    }

    fn link_delay(&self, from: Endpoint, to: Endpoint) -> Option<Tick> {
        if let Some(distances) = self.options.distances {
            return Some(distances.between(self.inner.n, self.place_of(from), self.place_of(to)));
        }

        let Options { round_trips, first_client, .. } = &self.options;
        let server = |end: Endpoint| match end {
            Endpoint::Replica(id) if first_client.is_none_or(|first| id < first) => Some(id),
            _ => None,
        };
        (!round_trips.is_empty()).then(|| round_trips.one_way(server(from), server(to)))
    }

    fn link_variation(&self, leg: Leg) -> Option<[u32; 2]> {
        let varies = self.options.distances.is_some() && leg == Leg::Write;
        varies.then_some(Distances::WRITE_PERCENT)
    }

    fn holdings(&self, replica: &Replica) -> Vec<StoredValue> {
        self.inner.holdings(replica)
    }

    fn origins(&self, replica: &Replica) -> Vec<Origin> {
        self.inner.origins(replica)
    }

    fn awaited(&self, replicas: &[(Replica, bool)]) -> Vec<StoredValue> {
        self.handlers().awaited(replicas)
    }
}

impl Cluster for WithOptions {
    fn n_replicas(&self) -> u8 {
        self.inner.n_replicas()
    }

    fn n_homes(&self) -> u8 {
        self.inner.n
    }
}

/// Returns the set of those among the first `n` replicas that the coordinator can reach.
fn reachable(n: u8, out: &Outbox<WithOptions>) -> u32 {
    (0..n).fold(0, |all, peer| all | u32::from(out.can_reach(peer)) << peer)
}

/// Returns the set of unreachable home replicas whose fallback the coordinator can reach.
fn covered_by_fallbacks(handlers: &Handlers<'_>, out: &Outbox<WithOptions>) -> u32 {
    let unreachable = (0..handlers.n).filter(|owner| !out.can_reach(*owner));
    let mut covered = 0;
    for (nth, owner) in (0..).zip(unreachable) {
        if handlers.fallback(out.me, nth, 0).is_some_and(|by| out.can_reach(by)) {
            covered |= 1 << owner;
        }
    }
    covered
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::checks::Property;
    use crate::prng;
    use crate::world::{Setup, run};

    fn outcomes(cluster: &WithOptions, steps: &str) -> Vec<String> {
        let setup = Setup::from_steps(cluster, steps).expect(steps);
        run(cluster, &setup).trace.operations.iter().map(|operation| operation.outcome.to_string()).collect()
    }

    fn detecting(inner: Leaderless) -> WithOptions {
        WithOptions { inner, options: Options { detects_failures: true, ..Options::default() } }
    }

    #[test]
    fn a_refused_write_is_never_read_but_one_that_timed_out_can_be() {
        let steps = |fault| format!("0 {fault} r0 | r1 r2;1 write c0 r0 x=1;90 heal;90 release;99 read c1 r0 x");
        let cluster = detecting(Leaderless::new(3, 2, 2));
        assert_eq!(outcomes(&cluster, &steps("partition")), ["refused: 1 of 2 answers", "nothing"]);
        assert_eq!(outcomes(&cluster, &steps("hold")), ["failed: 1 of 2 answers", "1"]);
    }

    #[test]
    fn a_reachable_spare_prevents_a_refusal() {
        let cluster = detecting(Leaderless { spares: 1, has_hints: true, ..Leaderless::new(3, 2, 2) });
        let is_refused = |sides| {
            let results = outcomes(&cluster, &format!("0 partition {sides};1 write c0 r0 x=1;90 read c0 r0 x"));
            results.iter().map(|result| result.starts_with("refused")).collect::<Vec<_>>()
        };
        assert_eq!(is_refused("r0 r3 | r1 r2"), [false, false]);
        assert_eq!(is_refused("r0 | r1 r2 r3"), [true, true]);
    }

    #[test]
    fn replicas_that_respect_causality_converge_whatever_their_clocks() {
        let mut cluster =
            WithOptions::from(Leaderless { anti_entropy: Some(Tick(10_000)), ..Leaderless::new(3, 1, 1) });
        cluster.options.respects_causality = true;
        for seed in 0..200 {
            let mut rng = prng::stream(seed, "causal", "steps");
            let mut steps = String::from("0 skew r0 90;0 skew r1 45;0 partition r0 | r1 | r2;80 heal");
            for nth in 1..8 {
                let [client, replica] = [0; 2].map(|_| prng::pick(&mut rng, &[0, 1, 2]));
                steps += &format!(";{} write c{client} r{replica} x={nth}", 10 * nth);
            }
            let setup = Setup { seed, settle: Tick(500_000), ..Setup::from_steps(&cluster, &steps).expect("steps") };
            let verdicts = run(&cluster, &setup).check(&cluster);
            assert!(verdicts.iter().any(|it| it.property == Property::Converged && it.holds()), "{steps}");
        }
    }
}
