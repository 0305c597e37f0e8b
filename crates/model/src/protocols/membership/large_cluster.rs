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
use crate::maths::membership::{shortest_suspicion, suspicion};
use crate::prng::{Stream, stream};
use crate::tick::Tick;

/// Maximum cluster size.
pub const NODES_MAX: u32 = 1_000;
/// Maximum number of trials. `NODES_TOTAL_MAX` limits the sum of their cluster sizes.
const RUNS_MAX: u32 = 100;
const NODES_IN_ALL: u32 = 40_000;
/// Message latency in microseconds.
const WAY: u64 = 1_000;
/// Maximum number of suspecting nodes that are counted, including the first.
const ACCUSERS_MAX: usize = 9;

/// A [`Job`] that simulates independent crashes.
pub struct Crashes {
    n: u32,
    swim: Swim,
    interval: Tick,
    runs: Vec<Stages>,
}

/// Times from a crash to the first suspicion, to the first declaration of death, until all nodes know, and until all
/// know with synchronised gossip.
pub type Stages = [Tick; 4];

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
enum Due {
    /// The node's probe of the crashed node has failed.
    Accuses,
    /// The node's gossip timer fires.
    Tells,
    /// The suspicion may have timed out.
    Verdict,
    /// The node learns that this peer suspects the crashed node.
    HearsSuspicion(u16),
    HearsDeath,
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
    rumour: Option<Due>,
    n_told: u32,
    /// Offsets of its gossip and probe timers within their intervals.
    tells: u64,
    asks: u64,
}

/// The state of one trial.
struct CrashRun<'a> {
    of: &'a Crashes,
    nodes: Vec<Node>,
    luck: Stream,
    queue: BinaryHeap<Reverse<(u64, u32, Due, u16)>>,
    n_queued: u32,
    shortest: Tick,
    n_dead: usize,
    /// The first three [`DetectionTimes`].
    stages: [Tick; 3],
}

impl Crashes {
    /// Creates the job for a cluster of `n` nodes, clamped to between 3 and [`NODES_MAX`].
    pub fn new(n: u32, swim: Swim, interval: Tick) -> Crashes {
        Crashes { n: n.clamp(3, NODES_MAX), swim, interval, runs: Vec::new() }
    }

    fn n_runs(&self) -> u32 {
        (NODES_IN_ALL / self.n).min(RUNS_MAX)
    }
}

impl Job for Crashes {
    type Output = Vec<Stages>;

    fn advance(&mut self, units: u32) -> Option<Vec<Stages>> {
        // A trial takes a few dozen events per node.
        for _ in 0..(units / self.n / 16).max(1) {
            if self.runs.len() as u32 == self.n_runs() {
                break;
            }
            let play = |in_step| CrashRun::new(self, self.runs.len() as u64, in_step).play();
            let ([suspected, declared, known], [.., known_in_step]) = (play(false), play(true));
            self.runs.push([suspected, declared, known, known_in_step]);
        }
        (self.runs.len() as u32 == self.n_runs()).then(|| std::mem::take(&mut self.runs))
    }

    fn done_permille(&self) -> u16 {
        (self.runs.len() as u32 * 1_000 / self.n_runs()) as u16
    }
}

impl CrashRun<'_> {
    fn new(of: &Crashes, seed: u64, in_step: bool) -> CrashRun<'_> {
        let mut luck = stream(seed, "crowd", "");
        let mut below = |bound: u64| luck.next_u64() % bound.max(1);
        let node = |_| Node {
            state: State::Alive,
            since: 0,
            end: 0,
            accusers: [0; ACCUSERS_MAX],
            n_accusers: 0,
            rumour: None,
            n_told: 0,
            tells: below(of.swim.gossip.0) * u64::from(!in_step),
            asks: below(of.interval.0),
        };
        let nodes: Vec<Node> = (1..of.n).map(node).collect();
        let shortest = shortest_suspicion(of.swim.patience, of.n, of.interval);
        let stages = [Tick::ZERO; 3];
        let queue = BinaryHeap::new();
        let mut run = CrashRun { of, nodes, luck, queue, n_queued: 0, shortest, n_dead: 0, stages };
        (0..run.nodes.len()).for_each(|node| run.ask_first(node));
        run
    }

    /// Schedules a node's first probe of the crashed node. It probes each peer once per round, and is at a random point
    /// in its round at the crash.
    fn ask_first(&mut self, node: usize) {
        let others = self.nodes.len() as u64;
        let (done, place) = (self.below(others), self.below(others));
        let wait = if place >= done { place - done } else { others - done + self.below(others) };
        let asks = self.nodes[node].asks + wait * self.of.interval.0;
        self.expect(asks + self.of.interval.0, Due::Accuses, node);
    }

    fn below(&mut self, bound: u64) -> u64 {
        self.luck.next_u64() % bound.max(1)
    }

    fn expect(&mut self, at: u64, due: Due, node: usize) {
        self.queue.push(Reverse((at, self.n_queued, due, node as u16)));
        self.n_queued += 1;
    }

    fn play(mut self) -> [Tick; 3] {
        while let Some(Reverse((at, _, due, node))) = self.queue.pop() {
            let node = usize::from(node);
            match due {
                Due::Accuses => {
                    self.suspect(node, node as u16, at);
                    // Probe again in the next round.
                    let others = self.nodes.len() as u64;
                    let wait = others / 2 + self.below(others);
                    if self.nodes[node].state != State::Dead {
                        self.expect(at + wait.max(1) * self.of.interval.0, Due::Accuses, node);
                    }
                }
                Due::HearsSuspicion(accuser) => self.suspect(node, accuser, at),
                Due::HearsDeath => self.bury(node, at),
                Due::Verdict if self.nodes[node].state == State::Suspected && self.nodes[node].end <= at => {
                    self.bury(node, at);
                }
                Due::Verdict => {}
                Due::Tells => self.tell(node, at),
            }
            if self.n_dead == self.nodes.len() {
                break;
            }
        }
        self.stages
    }

    fn suspect(&mut self, at_node: usize, accuser: u16, at: u64) {
        let n_wanted = usize::from(self.of.swim.patience.saturating_sub(2)).min(ACCUSERS_MAX - 1);
        let n_wanted = if self.nodes.len() - 1 < n_wanted { 0 } else { n_wanted };
        let node = &mut self.nodes[at_node];
        let is_known = node.accusers[..node.n_accusers].contains(&accuser);
        if node.state == State::Dead || is_known || node.n_accusers > n_wanted {
            return;
        }
        if node.state == State::Alive {
            (node.state, node.since) = (State::Suspected, at);
        }
        node.accusers[node.n_accusers] = accuser;
        node.n_accusers += 1;
        node.end = node.since + suspicion(self.shortest, node.n_accusers as u8 - 1, n_wanted as u8).0;
        let end = node.end.max(at);
        self.reach(0, at);
        self.expect(end, Due::Verdict, at_node);
        self.spread(at_node, Due::HearsSuspicion(accuser), at);
    }

    fn bury(&mut self, at_node: usize, at: u64) {
        let node = &mut self.nodes[at_node];
        if node.state == State::Dead {
            return;
        }
        node.state = State::Dead;
        self.n_dead += 1;
        self.reach(0, at);
        self.reach(1, at);
        if self.n_dead == self.nodes.len() {
            self.reach(2, at);
        }
        self.spread(at_node, Due::HearsDeath, at);
    }

    fn reach(&mut self, stage: usize, at: u64) {
        if self.stages[stage] == Tick::ZERO {
            self.stages[stage] = Tick(at);
        }
    }

    /// Starts gossiping an update in place of the previous one.
    fn spread(&mut self, at_node: usize, news: Due, at: u64) {
        let every = self.of.swim.gossip.0.max(1);
        let node = &mut self.nodes[at_node];
        let was_silent = node.rumour.replace(news).is_none();
        node.n_told = 0;
        if was_silent {
            let next = at + every - (at + every - node.tells) % every;
            self.expect(next, Due::Tells, at_node);
        }
    }

    fn tell(&mut self, at_node: usize, at: u64) {
        // The retransmit limit is four per decimal digit of the cluster size.
        let n_told_max = 4 * (self.of.n.ilog10() + 1);
        for _ in 0..self.of.swim.n_told {
            let Some(news) = self.nodes[at_node].rumour else { return };
            // Drawing the sender itself represents a message wasted on the crashed node.
            let receiver = self.below(self.nodes.len() as u64) as usize;
            if receiver != at_node {
                self.expect(at + WAY, news, receiver);
            }
            let node = &mut self.nodes[at_node];
            node.n_told += 1;
            if node.n_told >= n_told_max {
                node.rumour = None;
            }
        }
        if self.nodes[at_node].rumour.is_some() {
            self.expect(at + self.of.swim.gossip.0.max(1), Due::Tells, at_node);
        }
    }
}
