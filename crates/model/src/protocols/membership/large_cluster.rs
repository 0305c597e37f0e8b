//! A reduced SWIM model that measures the detection time of one crash among up to 1,000 nodes, over many trials.
//!
//! The full simulator is limited to 25 nodes. This model simulates only what concerns the crash: when each node probes
//! the crashed one, and how the updates spread, by the rules in `gossip.rs`. Message loss and piggybacking are not
//! modelled. The tests compare the two models at sizes that both support.
//!
//! Each crash is simulated twice with the same random numbers. With unsynchronised gossip timers, as for servers
//! started at different times, an update can travel several hops in one interval. With synchronised timers it cannot.

use std::cmp::Reverse;
use std::collections::BinaryHeap;

use rand_xoshiro::rand_core::Rng;

use super::{State, Swim};
use crate::job::Job;
use crate::protocols::membership::formulas::{shortest_suspicion, suspicion};
use crate::units::prng::{SimRng, stream};
use crate::units::tick::Tick;

/// Maximum cluster size.
pub const NODES_MAX: u32 = 1_000;
/// Maximum number of trials. `NODES_TOTAL_MAX` limits the sum of their cluster sizes.
const RUNS_MAX: u32 = 100;
const NODES_TOTAL_MAX: u32 = 40_000;
/// Message latency in microseconds.
const LATENCY_US: u64 = 1_000;
/// Maximum number of suspecting nodes that are counted, including the first.
const ACCUSERS_MAX: usize = 9;

/// A [`Job`] that simulates independent crashes.
pub struct CrashTrials {
    n: u32,
    swim: Swim,
    interval: Tick,
    runs: Vec<DetectionTimes>,
}

/// Times from a crash to the first suspicion, to the first declaration of death, until all nodes know, and until all
/// know with synchronised gossip.
pub type DetectionTimes = [Tick; 4];

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
enum Event {
    /// The node's probe of the crashed node has failed.
    ProbeFailed,
    /// The node's gossip timer fires.
    Gossip,
    /// The suspicion may have timed out.
    SuspicionTimeout,
    /// The node learns that this peer suspects the crashed node.
    SuspectUpdate(u16),
    DeadUpdate,
}

#[derive(Clone, Debug)]
struct Node {
    state: State,
    since: u64,
    /// Time at which the suspicion times out.
    end: u64,
    accusers: [u16; ACCUSERS_MAX],
    n_accusers: usize,
    /// The update that it is gossiping.
    broadcast: Option<Event>,
    n_transmits: u32,
    /// Offsets of its gossip and probe timers within their intervals.
    gossip_offset: u64,
    probe_offset: u64,
}

/// The state of one trial.
struct CrashRun<'a> {
    trials: &'a CrashTrials,
    nodes: Vec<Node>,
    rng: SimRng,
    queue: BinaryHeap<Reverse<(u64, u32, Event, u16)>>,
    n_queued: u32,
    min_suspicion: Tick,
    n_dead: usize,
    /// The first three [`DetectionTimes`].
    stages: [Tick; 3],
}

impl CrashTrials {
    /// Creates the job for a cluster of `n` nodes, clamped to between 3 and [`NODES_MAX`].
    pub fn new(n: u32, swim: Swim, interval: Tick) -> CrashTrials {
        CrashTrials { n: n.clamp(3, NODES_MAX), swim, interval, runs: Vec::new() }
    }

    fn n_runs(&self) -> u32 {
        (NODES_TOTAL_MAX / self.n).min(RUNS_MAX)
    }
}

impl Job for CrashTrials {
    type Output = Vec<DetectionTimes>;

    fn advance(&mut self, units: u32) -> Option<Vec<DetectionTimes>> {
        // A trial takes a few dozen events per node.
        for _ in 0..(units / self.n / 16).max(1) {
            if self.runs.len() as u32 == self.n_runs() {
                break;
            }
            let run_trial = |is_synchronised| CrashRun::new(self, self.runs.len() as u64, is_synchronised).run();
            let [suspected, declared, known] = run_trial(false);
            let [.., known_synchronised] = run_trial(true);
            self.runs.push([suspected, declared, known, known_synchronised]);
        }
        (self.runs.len() as u32 == self.n_runs()).then(|| std::mem::take(&mut self.runs))
    }

    fn done_permille(&self) -> u16 {
        (self.runs.len() as u32 * 1_000 / self.n_runs()) as u16
    }
}

impl CrashRun<'_> {
    fn new(trials: &CrashTrials, seed: u64, is_synchronised: bool) -> CrashRun<'_> {
        let mut rng = stream(seed, "crowd", "");
        let mut below = |bound: u64| rng.next_u64() % bound.max(1);
        let node = |_| Node {
            state: State::Alive,
            since: 0,
            end: 0,
            accusers: [0; ACCUSERS_MAX],
            n_accusers: 0,
            broadcast: None,
            n_transmits: 0,
            gossip_offset: below(trials.swim.gossip.0) * u64::from(!is_synchronised),
            probe_offset: below(trials.interval.0),
        };
        let nodes: Vec<Node> = (1..trials.n).map(node).collect();
        let min_suspicion = shortest_suspicion(trials.swim.suspicion_multiplier, trials.n, trials.interval);
        let stages = [Tick::ZERO; 3];
        let queue = BinaryHeap::new();
        let mut run = CrashRun { trials, nodes, rng, queue, n_queued: 0, min_suspicion, n_dead: 0, stages };
        (0..run.nodes.len()).for_each(|node| run.schedule_first_probe(node));
        run
    }

    /// Schedules a node's first probe of the crashed node. It probes each peer once per round, and is at a random point
    /// in its round at the crash.
    fn schedule_first_probe(&mut self, node: usize) {
        let others = self.nodes.len() as u64;
        let done = self.below(others);
        let position = self.below(others);
        let wait = if position >= done { position - done } else { others - done + self.below(others) };
        let probe_at = self.nodes[node].probe_offset + wait * self.trials.interval.0;
        self.schedule(probe_at + self.trials.interval.0, Event::ProbeFailed, node);
    }

    fn below(&mut self, bound: u64) -> u64 {
        self.rng.next_u64() % bound.max(1)
    }

    fn schedule(&mut self, at: u64, event: Event, node: usize) {
        self.queue.push(Reverse((at, self.n_queued, event, node as u16)));
        self.n_queued += 1;
    }

    fn run(mut self) -> [Tick; 3] {
        while let Some(Reverse((at, _, event, node))) = self.queue.pop() {
            let node = usize::from(node);
            match event {
                Event::ProbeFailed => {
                    self.suspect(node, node as u16, at);
                    // Probe again in the next round.
                    let others = self.nodes.len() as u64;
                    let wait = others / 2 + self.below(others);
                    if self.nodes[node].state != State::Dead {
                        self.schedule(at + wait.max(1) * self.trials.interval.0, Event::ProbeFailed, node);
                    }
                }
                Event::SuspectUpdate(accuser) => self.suspect(node, accuser, at),
                Event::DeadUpdate => self.declare_dead(node, at),
                Event::SuspicionTimeout if self.nodes[node].state == State::Suspected && self.nodes[node].end <= at => {
                    self.declare_dead(node, at);
                }
                Event::SuspicionTimeout => {}
                Event::Gossip => self.gossip(node, at),
            }
            if self.n_dead == self.nodes.len() {
                break;
            }
        }
        self.stages
    }

    fn suspect(&mut self, at_node: usize, accuser: u16, at: u64) {
        let n_expected = usize::from(self.trials.swim.suspicion_multiplier.saturating_sub(2)).min(ACCUSERS_MAX - 1);
        let n_expected = if self.nodes.len() - 1 < n_expected { 0 } else { n_expected };
        let node = &mut self.nodes[at_node];
        let is_known = node.accusers[..node.n_accusers].contains(&accuser);
        if node.state == State::Dead || is_known || node.n_accusers > n_expected {
            return;
        }
        if node.state == State::Alive {
            node.state = State::Suspected;
            node.since = at;
        }
        node.accusers[node.n_accusers] = accuser;
        node.n_accusers += 1;
        node.end = node.since + suspicion(self.min_suspicion, node.n_accusers as u8 - 1, n_expected as u8).0;
        let end = node.end.max(at);
        self.record_stage(0, at);
        self.schedule(end, Event::SuspicionTimeout, at_node);
        self.queue_broadcast(at_node, Event::SuspectUpdate(accuser), at);
    }

    fn declare_dead(&mut self, at_node: usize, at: u64) {
        let node = &mut self.nodes[at_node];
        if node.state == State::Dead {
            return;
        }
        node.state = State::Dead;
        self.n_dead += 1;
        self.record_stage(0, at);
        self.record_stage(1, at);
        if self.n_dead == self.nodes.len() {
            self.record_stage(2, at);
        }
        self.queue_broadcast(at_node, Event::DeadUpdate, at);
    }

    fn record_stage(&mut self, stage: usize, at: u64) {
        if self.stages[stage] == Tick::ZERO {
            self.stages[stage] = Tick(at);
        }
    }

    /// Starts gossiping an update in place of the previous one.
    fn queue_broadcast(&mut self, at_node: usize, update: Event, at: u64) {
        let every = self.trials.swim.gossip.0.max(1);
        let node = &mut self.nodes[at_node];
        let was_silent = node.broadcast.replace(update).is_none();
        node.n_transmits = 0;
        if was_silent {
            let next = at + every - (at + every - node.gossip_offset) % every;
            self.schedule(next, Event::Gossip, at_node);
        }
    }

    fn gossip(&mut self, at_node: usize, at: u64) {
        // The retransmit limit is four per decimal digit of the cluster size.
        let n_transmits_max = 4 * (self.trials.n.ilog10() + 1);
        for _ in 0..self.trials.swim.fanout {
            let Some(update) = self.nodes[at_node].broadcast else { return };
            // Drawing the sender itself represents a message wasted on the crashed node.
            let receiver = self.below(self.nodes.len() as u64) as usize;
            if receiver != at_node {
                self.schedule(at + LATENCY_US, update, receiver);
            }
            let node = &mut self.nodes[at_node];
            node.n_transmits += 1;
            if node.n_transmits >= n_transmits_max {
                node.broadcast = None;
            }
        }
        if self.nodes[at_node].broadcast.is_some() {
            self.schedule(at + self.trials.swim.gossip.0.max(1), Event::Gossip, at_node);
        }
    }
}
