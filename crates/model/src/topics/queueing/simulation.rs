//! The queueing simulation's main loop, which processes one request at a time.

use std::cmp::Reverse;
use std::collections::BinaryHeap;

use super::{
    BalancingPolicy, Batch, Decision, Health, N_BATCHES, N_SAMPLES, QueueOutcome, Request, Setup, Workload,
    random_below, sticky_queue,
};
use crate::job::Job;
use crate::statistics::service_time::{exponential, sample_service_time};
use crate::units::prng::{Fnv1a, SimRng, stream};
use crate::units::tick::Tick;

/// A failing server responds this many times faster than the mean service time.
const FAIL_FAST_SPEEDUP: u64 = 100;

/// Load information about a queue.
#[derive(Clone, Copy, Default)]
struct QueueStats {
    n_present: u32,
    /// Exponentially weighted moving average of its response times, with weight 1/8.
    recent: Tick,
}

impl QueueStats {
    /// Returns the statistics after a response with the given latency.
    fn after_response(self, latency: Tick) -> QueueStats {
        let recent = if self.recent == Tick::ZERO { latency } else { Tick((7 * self.recent.0 + latency.0) / 8) };
        QueueStats { n_present: self.n_present - 1, recent }
    }

    /// Returns what `policy` minimises, or `None` if it ignores load.
    fn score(&self, policy: BalancingPolicy) -> Option<u64> {
        match policy {
            BalancingPolicy::TwoChoices | BalancingPolicy::LeastConnections => Some(self.n_present.into()),
            BalancingPolicy::LeastResponseTime => Some(self.recent.0 * u64::from(self.n_present + 1)),
            BalancingPolicy::RoundRobin
            | BalancingPolicy::Weighted
            | BalancingPolicy::Random
            | BalancingPolicy::Sticky => None,
        }
    }
}

/// The queue that a policy has picked, with the random draws that led to it.
#[derive(Clone, Copy, Default)]
struct Pick {
    queue: u16,
    rival: Option<u16>,
    client: Option<u16>,
}

/// A queueing run as a resumable job. One unit of work is one request.
pub struct Simulation {
    setup: Setup,
    /// Per queue, a min-heap of the times at which its servers become free.
    free: Vec<BinaryHeap<Reverse<(Tick, u16)>>>,
    /// Requests in the system, as a min-heap by completion time.
    in_flight: BinaryHeap<Reverse<Request>>,
    /// Current statistics of each queue.
    queues: Vec<QueueStats>,
    /// The balancer's possibly stale copy of `queues`.
    observed: Vec<QueueStats>,
    observed_at: Tick,
    /// Each client's queue, under sticky sessions.
    clients: Vec<u16>,
    arrivals: SimRng,
    service_times: SimRng,
    choices: SimRng,
    gap_ns: u64,
    now_ns: u64,
    n_begun: u32,
    n_warm: u32,
    /// The sum of the counted requests' waits, and their number.
    total_wait: Tick,
    n_counted: u64,
    hash: Fnv1a,
    outcome: QueueOutcome,
    /// Decisions are recorded if they involve only queues below this number.
    n_watched: u16,
    decisions: Vec<Decision>,
    health: Health,
    /// The queues that the balancer uses, as of the health check at `checked_at`.
    in_service: Vec<u16>,
    checked_at: Option<Tick>,
    n_failed: u32,
}

impl Simulation {
    /// Creates a run of the setup.
    pub fn new(setup: &Setup) -> Simulation {
        Simulation::under(&Workload::from(*setup))
    }

    /// Creates a run in which requests arrive at the workload's rate or, if it has none, at the rate that gives the
    /// setup's utilisation. The first tenth of the requests is a warm-up, which the statistics leave out.
    pub fn under(workload: &Workload) -> Simulation {
        let setup = &workload.setup;
        let idle_servers = || (0..setup.n_servers).map(|server| Reverse((Tick::ZERO, server))).collect();
        let rng = |purpose| stream(setup.seed, "queueing", purpose);
        Simulation {
            setup: *setup,
            free: (0..setup.n_queues).map(|_| idle_servers()).collect(),
            in_flight: BinaryHeap::new(),
            queues: vec![QueueStats::default(); setup.n_queues.into()],
            observed: vec![QueueStats::default(); setup.n_queues.into()],
            observed_at: Tick::ZERO,
            clients: if setup.policy == BalancingPolicy::Sticky { setup.queues_of_clients() } else { Vec::new() },
            arrivals: rng("arrivals"),
            service_times: rng("work"),
            choices: rng("choices"),
            gap_ns: workload.gap_ns(),
            now_ns: 0,
            n_begun: 0,
            n_warm: setup.n_requests / 10,
            total_wait: Tick::ZERO,
            n_counted: 0,
            hash: Fnv1a::default(),
            outcome: QueueOutcome {
                batches: vec![Batch::default(); N_BATCHES],
                served: vec![0; setup.n_queues.into()],
                ..QueueOutcome::default()
            },
            n_watched: 0,
            decisions: Vec::new(),
            health: Health::default(),
            in_service: (0..setup.n_queues).collect(),
            checked_at: None,
            n_failed: 0,
        }
    }

    /// Adds outages and health checks. During the warm-up, the checks find only a server that returns errors.
    #[must_use]
    pub fn with_health(self, health: Health) -> Simulation {
        let in_service = Health::new(health.check_interval()).in_service(&self.setup, Tick::ZERO);
        Simulation { health, in_service, ..self }
    }

    /// Returns how many of the requests since the warm-up have failed. It remains after the run ends.
    pub fn n_failed(&self) -> u32 {
        self.n_failed
    }

    /// Records the balancer's decisions during the outcome's `window`, unless they pick or draw a queue beyond the
    /// first `n_queues`. This does not affect the run.
    #[must_use]
    pub fn watching(self, n_queues: u16) -> Simulation {
        Simulation { n_watched: n_queues, ..self }
    }

    /// Removes and returns the decisions recorded so far, in order.
    pub fn take_decisions(&mut self) -> Vec<Decision> {
        std::mem::take(&mut self.decisions)
    }

    /// Returns the mean time that the requests counted so far have spent in a queue. It remains after the run ends.
    pub fn mean_wait(&self) -> Tick {
        Tick(self.total_wait.0 / self.n_counted.max(1))
    }

    /// Simulates the next request from arrival to completion.
    fn next(&mut self) {
        self.now_ns += exponential(self.gap_ns, &mut self.arrivals);
        let arrived = Tick(self.now_ns / 1_000);
        self.complete_until(arrived);

        if self.n_begun == self.n_warm {
            self.end_warm_up(arrived);
        }
        let origin = (self.n_begun >= self.n_warm).then_some(self.outcome.counted_from);
        if let Some(origin) = origin {
            self.check_health(arrived - origin);
        }
        if arrived - self.observed_at >= self.setup.staleness {
            self.observed.copy_from_slice(&self.queues);
            self.observed_at = arrived;
        }

        let pick = self.choose();
        let Some(request) = self.serve(pick.queue, arrived, origin) else { return };
        self.record(&request);
        self.record_decision(pick, arrived);
        self.in_flight.push(Reverse(request));
        self.queues[usize::from(request.queue)].n_present += 1;
        self.n_begun += 1;
    }

    /// Removes the requests that are done by `now`, and updates their queues' statistics.
    fn complete_until(&mut self, now: Tick) {
        while self.in_flight.peek().is_some_and(|Reverse(next)| next.done <= now) {
            if let Some(Reverse(Request { done, arrived, queue, .. })) = self.in_flight.pop() {
                let queue = &mut self.queues[usize::from(queue)];
                *queue = queue.after_response(done - arrived);
            }
        }
    }

    /// Gives a request to the first free server of `queue`. `origin` is the end of the warm-up, once that is over.
    fn serve(&mut self, queue: u16, arrived: Tick, origin: Option<Tick>) -> Option<Request> {
        let work =
            sample_service_time(self.setup.service_time_distribution, self.setup.service, &mut self.service_times);
        let mut first = self.free[usize::from(queue)].peek_mut()?;
        let Reverse((free, server)) = *first;
        let began = free.max(arrived);
        let service_time = match (queue, server) {
            (0, _) if self.setup.is_failing => Tick((self.setup.service.0 / FAIL_FAST_SPEEDUP).max(1)),
            (0, 0) => Tick(work.0 * u64::from(self.setup.slowness)),
            _ => work,
        };

        let request = Request { done: began + service_time, arrived, began, queue, server };
        let request = origin.map_or(request, |origin| self.health.cut_short(request, origin));
        *first = Reverse((request.done, server));
        Some(request)
    }

    /// Starts the clock of the outages, and applies them to the requests that are under way.
    fn end_warm_up(&mut self, origin: Tick) {
        self.outcome.counted_from = origin;
        self.outcome.window.retain(|request| request.done > origin);
        if !self.health.has_outages() {
            return;
        }
        for request in &mut self.outcome.window {
            *request = self.health.cut_short(*request, origin);
        }
        self.in_flight = self.outcome.window.iter().copied().map(Reverse).collect();
        for (queue, servers) in (0..).zip(&mut self.free) {
            let cut = |Reverse((done, server))| {
                let work = Request { done, arrived: origin, began: origin, queue, server };
                Reverse((self.health.cut_short(work, origin).done, server))
            };
            *servers = servers.drain().map(cut).collect();
        }
    }

    fn check_health(&mut self, now: Tick) {
        let latest = self.health.latest_check(now);
        if latest != self.checked_at {
            self.checked_at = latest;
            self.in_service = self.health.in_service(&self.setup, now);
        }
    }

    /// Picks the queue for the next request.
    fn choose(&mut self) -> Pick {
        let n = self.in_service.len() as u16;
        let queue = match self.setup.policy {
            BalancingPolicy::Weighted if self.in_service[0] == 0 => self.in_service[self.weighted_turn()],
            BalancingPolicy::RoundRobin | BalancingPolicy::Weighted => {
                self.in_service[(self.n_begun % u32::from(n)) as usize]
            }
            BalancingPolicy::Random => self.in_service[usize::from(random_below(n, &mut self.choices))],
            BalancingPolicy::LeastConnections | BalancingPolicy::LeastResponseTime => self.least(),
            BalancingPolicy::TwoChoices => return self.better_of_two(),
            BalancingPolicy::Sticky => return self.queue_of_random_client(),
        };
        Pick { queue, ..Pick::default() }
    }

    /// Returns an index into `in_service`. The first queue gets one turn for every `slowness` turns of each other.
    fn weighted_turn(&self) -> usize {
        let others = self.in_service.len() as u32 - 1;
        let turn = self.n_begun % (others * u32::from(self.setup.slowness) + 1);
        if turn == 0 { 0 } else { ((turn - 1) % others + 1) as usize }
    }

    fn better_of_two(&mut self) -> Pick {
        let n = self.in_service.len() as u16;
        let one = random_below(n, &mut self.choices);
        let other = if n == 1 { one } else { (one + 1 + random_below(n - 1, &mut self.choices)) % n };
        let [one, other] = [one, other].map(|index| self.in_service[usize::from(index)]);

        let present = |queue: u16| self.observed[usize::from(queue)].n_present;
        let (queue, rival) = if present(other) < present(one) { (other, one) } else { (one, other) };
        Pick { queue, rival: Some(rival), client: None }
    }

    fn queue_of_random_client(&mut self) -> Pick {
        let client = random_below(self.clients.len() as u16, &mut self.choices);
        let queue = sticky_queue(client, self.clients[usize::from(client)], &self.in_service);
        Pick { queue, rival: None, client: Some(client) }
    }

    /// Returns the queue with the lowest score, breaking ties at random.
    fn least(&mut self) -> u16 {
        let metric = |queue: &u16| self.observed[usize::from(*queue)].score(self.setup.policy).unwrap_or_default();
        let least = self.in_service.iter().map(metric).min().unwrap_or_default();
        let tied = || self.in_service.iter().filter(|queue| metric(queue) == least);
        let nth = random_below(tied().count() as u16, &mut self.choices);
        tied().nth(nth.into()).copied().unwrap_or_default()
    }

    fn record_decision(&mut self, Pick { queue, rival, client }: Pick, at: Tick) {
        let is_watched = queue.max(rival.unwrap_or_default()) < self.n_watched && self.n_begun >= self.n_warm;
        if is_watched && at - self.outcome.counted_from <= self.setup.window_length() {
            let watched = self.observed.iter().take(self.n_watched.into());
            let scores = watched.filter_map(|stats| stats.score(self.setup.policy)).collect();
            self.decisions.push(Decision { at, queue, rival, client, scores, age: at - self.observed_at });
        }
    }

    /// Records a request's statistics. It must not be in `in_flight` yet.
    fn record(&mut self, request: &Request) {
        self.hash.word(request.arrived.0);
        self.hash.word(request.done.0);

        let n_present = self.in_flight.len() as u32;
        let outcome = &mut self.outcome;
        // The `N_SAMPLES` samples are spread evenly over the run's requests.
        let is_sample_due = u64::from(self.n_begun) * N_SAMPLES as u64
            >= outcome.samples.len() as u64 * u64::from(self.setup.n_requests);
        if is_sample_due {
            outcome.samples.push((request.arrived, n_present));
        }

        // Requests still in progress at the end of the warm-up are drawn too. Drop completed ones periodically.
        let Some(nth_after_warm_up) = self.n_begun.checked_sub(self.n_warm) else {
            if outcome.window.len() > 2 * self.in_flight.len() + 1_000 {
                outcome.window.retain(|earlier| earlier.done > request.arrived);
            }
            return outcome.window.push(*request);
        };

        outcome.served[usize::from(request.queue)] += 1;
        if request.arrived - outcome.counted_from <= self.setup.window_length() {
            outcome.window.push(*request);
        }
        let fails_fast = self.setup.is_failing && request.queue == 0;
        if fails_fast || self.health.has_failed(request, outcome.counted_from) {
            self.n_failed += 1;
        } else {
            self.record_success(request, nth_after_warm_up, n_present);
        }
    }

    /// Records the times of the `nth` request after the warm-up, which found `n_present` others in the system.
    fn record_success(&mut self, request: &Request, nth: u32, n_present: u32) {
        let outcome = &mut self.outcome;
        let time = request.done - request.arrived;
        let n_after_warm_up = u64::from(self.setup.n_requests - self.n_warm);
        let batch = &mut outcome.batches[(u64::from(nth) * N_BATCHES as u64 / n_after_warm_up) as usize];
        *batch = Batch { n: batch.n + 1, total: batch.total + time };

        outcome.times.add(time);
        outcome.n_waited += u32::from(request.began > request.arrived);
        outcome.n_found += u64::from(n_present);
        self.total_wait = self.total_wait + request.wait();
        self.n_counted += 1;
    }
}

impl Job for Simulation {
    type Output = QueueOutcome;

    fn advance(&mut self, units: u32) -> Option<QueueOutcome> {
        let left = self.setup.n_requests - self.n_begun;
        (0..units.clamp(1, left.max(1))).for_each(|_| self.next());
        (self.n_begun >= self.setup.n_requests).then(|| {
            self.outcome.fingerprint = self.hash.finalize();
            std::mem::take(&mut self.outcome)
        })
    }

    fn done_permille(&self) -> u16 {
        (u64::from(self.n_begun) * 1_000 / u64::from(self.setup.n_requests.max(1))) as u16
    }
}
