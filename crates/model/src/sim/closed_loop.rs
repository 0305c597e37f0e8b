//! Closed-loop clients for open-ended runs (live mode), with settings that can change during the run.
//!
//! The steps of a [`Setup`] are open-loop: each request has a fixed time. A closed-loop client waits for a response
//! before it sends its next request, so the times are not known in advance and the clients must be part of the
//! simulation. A [`Round`] lists the requests and their order, and repeats once all have completed. A fault that the
//! user injects (a crash, a partition) is an ordinary timed step, and a change of settings is a [`Phase`], which
//! applies from the next request on. The run is therefore deterministic: the same setup, phases and end time give the
//! same events.
//!
//! ```
//! use faultline_model::sim::closed_loop::{Phase, Request, RequestTarget, Round, RoundRequest, play};
//! use faultline_model::protocols::leaderless::Leaderless;
//! use faultline_model::units::tick::Tick;
//! use faultline_model::sim::world::Setup;
//!
//! let key = "x".parse().unwrap();
//! let on = |client, request, after| {
//!     RoundRequest { client, whom: RequestTarget::Replica(client), key, request, after, pause: Tick::ZERO }
//! };
//! let turns = vec![on(0, Request::Count, None), on(1, Request::Read, Some(0))];
//! let round = Round { turns, ..Round::default() };
//! let phase = Phase { from: Tick::ZERO, protocol: Leaderless::new(3, 2, 2), round };
//! let setup = Setup { n_clients: 2, ..Setup::default() };
//! let run = play(&setup, &[phase], Tick(100_000), &mut |_| {});
//! assert!(run.trace.operations.len() > 10);
//! ```

use crate::sim::history::{Command, Value};
use crate::sim::protocol::Protocol;
use crate::sim::scenario::ClientRequest;
use crate::sim::world::{Run, Setup, Simulator};
use crate::units::ids::{OpId, ShortStr};
use crate::units::tick::Tick;

/// A repeating sequence of client requests. A round ends when every request has completed or timed out.
#[derive(Clone, Debug, PartialEq, Eq, Default)]
pub struct Round {
    pub turns: Vec<RoundRequest>,
    /// Minimum think time between the last response of a round and the start of the next.
    pub pause: Tick,
    /// Minimum time between the starts of consecutive rounds.
    pub period: Tick,
    /// Service time per message. A replica's sends are delayed by this for each message it has handled in the round. A
    /// replica that missed a write has done less work, so it replies first, as an idle server would.
    pub service_time: Tick,
    /// Number of replicas, counted from `r0`, to which `service_time` applies.
    pub n_workers: u8,
}

/// One request of a round.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct RoundRequest {
    pub client: u8,
    pub whom: RequestTarget,
    pub key: ShortStr,
    pub request: Request,
    /// Index of the request whose response this one waits for; `None` for the start of the round.
    pub after: Option<usize>,
    /// Think time between that response and this request.
    pub pause: Tick,
}

/// The replica to which a client sends a request.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum RequestTarget {
    Replica(u8),
    /// Round-robin over the first `n` replicas, advancing once per round.
    RoundRobin(u8),
    /// The most recently elected leader, even if it is down.
    Leader,
}

/// The operation that a closed-loop client requests.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Request {
    Read,
    /// Writes the next value of a counter: 1 for the first such write, 2 for the second, and so on.
    Count,
    Withdraw(u32),
}

/// Protocol settings and a workload, with their start time. The settings apply from the first request after that time
/// that begins while no other request is pending.
#[derive(Clone, Debug)]
pub struct Phase<P> {
    pub from: Tick,
    pub protocol: P,
    pub round: Round,
}

/// A replica's state just after it handled an event.
pub struct ReplicaSnapshot<'a, P: Protocol> {
    pub at: Tick,
    pub replica: u8,
    pub is_up: bool,
    pub state: &'a P::Replica,
}

/// Runs closed-loop clients until `until`, calling `watch` after each event at a replica.
///
/// `phases` must be sorted by time. The first phase applies from the start of the run.
///
/// # Panics
/// If there is no phase.
pub fn play<P: Protocol>(
    setup: &Setup,
    phases: &[Phase<P>],
    until: Tick,
    watch: &mut dyn FnMut(&ReplicaSnapshot<P>),
) -> Run<P> {
    play_timed(setup, phases, until, Timing::default(), watch)
}

/// Adjustments to the timing of a closed-loop run, and to its first value.
#[derive(Clone, Copy, Debug)]
#[non_exhaustive]
pub struct Timing {
    /// Makes each replica's links draw the latencies and losses of replica `stream_id(replica)`.
    ///
    /// This lets a run keep its timing when its replicas get other ids. It should be a permutation. It does not apply
    /// to links that a replica uses as it starts.
    pub stream_id: fn(u8) -> u8,
    /// The longest delay that [`Round::service_time`] adds to a message, however many the replica has handled.
    pub service_time_max: Tick,
    /// The counter's value before the first [`Request::Count`].
    pub initial_count: i64,
}

impl Default for Timing {
    fn default() -> Timing {
        Timing { stream_id: std::convert::identity, service_time_max: Tick(u64::MAX), initial_count: 0 }
    }
}

/// Like [`play`], with another [`Timing`].
///
/// # Panics
/// If there is no phase.
pub fn play_timed<P: Protocol>(
    setup: &Setup,
    phases: &[Phase<P>],
    until: Tick,
    timing: Timing,
    watch: &mut dyn FnMut(&ReplicaSnapshot<P>),
) -> Run<P> {
    let [first, later @ ..] = phases else { panic!("a run needs at least one phase") };
    let mut simulator = Simulator::new(&first.protocol, setup);
    simulator.network.stream_id = timing.stream_id;
    simulator.start_closed_loop(ClosedLoop::new(&first.protocol, &first.round, setup.n_replicas, timing));
    for phase in later.iter().filter(|phase| phase.from <= until) {
        // Events due at the same instant happen before the change.
        simulator.advance_watched(phase.from, watch);
        simulator.change_closed_loop(&phase.protocol, &phase.round);
    }
    simulator.advance_watched(until, watch);
    simulator.finish()
}

/// State of a simulation's closed-loop clients.
pub(crate) struct ClosedLoop<'a, P: Protocol> {
    round: &'a Round,
    /// The next protocol settings, applied once no request is pending, and the workload of the next round.
    pub next: (&'a P, &'a Round),
    started_at: Tick,
    /// Round number, starting at 1.
    number: u32,
    n_counted: i64,
    requests: Vec<Progress>,
    /// Messages handled by each replica in this round.
    handled: Vec<u32>,
    service_time_max: Tick,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Progress {
    Waiting,
    InFlight(OpId),
    Done,
}

impl<'a, P: Protocol> ClosedLoop<'a, P> {
    pub fn new(protocol: &'a P, round: &'a Round, n_replicas: u8, timing: Timing) -> ClosedLoop<'a, P> {
        ClosedLoop {
            round,
            next: (protocol, round),
            started_at: Tick::ZERO,
            number: 0,
            n_counted: timing.initial_count,
            requests: Vec::new(),
            handled: vec![0; usize::from(n_replicas)],
            service_time_max: timing.service_time_max,
        }
    }

    /// Starts a round. Returns the due time and index of each of its first requests.
    pub(crate) fn start_round(&mut self, now: Tick) -> Vec<(Tick, u8)> {
        self.round = self.next.1;
        self.started_at = now;
        self.number += 1;
        self.requests = vec![Progress::Waiting; self.round.turns.len()];
        self.handled.fill(0);
        self.successors(now, None)
    }

    /// Returns the due time and index of the requests that wait for request `after` (`None`: the start of the round).
    fn successors(&self, now: Tick, after: Option<usize>) -> Vec<(Tick, u8)> {
        let requests = (0..).zip(&self.round.turns).filter(|(_, request)| request.after == after);
        requests.map(|(index, request)| (now + request.pause, index)).collect()
    }

    /// Builds the request at `index` and records it as in flight under `op`.
    pub(crate) fn issue(&mut self, index: u8, op: OpId, leader: u8) -> Option<ClientRequest> {
        let RoundRequest { client, whom, key, request, .. } = self.round.turns.get(usize::from(index))?;
        let replica = match *whom {
            RequestTarget::Replica(replica) => replica,
            RequestTarget::RoundRobin(n) => (self.number % u32::from(n.max(1))) as u8,
            RequestTarget::Leader => leader,
        };
        let action = match *request {
            Request::Read => Command::Read,
            Request::Withdraw(amount) => Command::Withdraw(amount),
            Request::Count => {
                self.n_counted += 1;
                Command::Write(Value::Number(self.n_counted))
            }
        };
        self.requests[usize::from(index)] = Progress::InFlight(op);
        Some(ClientRequest { client: *client, replica: Some(replica), key: *key, action: Some(action) })
    }

    /// Records that `op` has completed. Returns the requests that follow it and, if the round is over, the start time
    /// of the next round.
    pub fn on_end(&mut self, op: OpId, now: Tick) -> (Vec<(Tick, u8)>, Option<Tick>) {
        let Some(index) = self.requests.iter().position(|progress| *progress == Progress::InFlight(op)) else {
            return (Vec::new(), None);
        };
        self.requests[index] = Progress::Done;
        let is_over = self.requests.iter().all(|progress| *progress == Progress::Done);
        let next = (now + self.round.pause).max(self.started_at + self.round.period);
        (self.successors(now, Some(index)), is_over.then_some(next.max(now + Tick::from_micros(1))))
    }

    /// Counts a message that `replica` has to handle.
    pub(crate) fn on_work(&mut self, replica: u8) {
        if replica < self.round.n_workers {
            self.handled[usize::from(replica)] += 1;
        }
    }

    /// Returns the delay that the replica's work in this round adds to its sends.
    pub fn delay(&self, replica: u8) -> Tick {
        Tick(self.round.service_time.0 * u64::from(self.handled[usize::from(replica)])).min(self.service_time_max)
    }
}
