//! Event loop of the retry storm simulation. The next event is the earliest of five candidates, so there is no global
//! event queue.

use std::cmp::Reverse;
use std::collections::{BinaryHeap, VecDeque};

use rand_xoshiro::rand_core::Rng;

use super::breaker::{CallResult, CircuitBreaker, State};
use super::{
    BASE_BACKOFF, BUDGET_WINDOW, Event, EventKind, Incident, Outage, QueueDiscipline, Record, RetryBackoff, SLOT,
    ServiceOutcome, Settings, Slot,
};
use crate::job::Job;
use crate::sim::latency::{Latency, Leg, Locality};
use crate::units::prng::{SimRng, stream};
use crate::units::tick::Tick;

/// What one retry takes from the retry budget, which counts in hundredths.
const RETRY_COST: u32 = 100;

/// An attempt whose timeout has not expired.
#[derive(Clone, Copy)]
struct Attempt {
    sent: Tick,
    /// The client's number, in order of arrival.
    client: u32,
    /// Attempt number, from 1.
    nth: u8,
    state: AttemptState,
    /// The circuit breaker's generation when it was admitted.
    generation: u32,
}

#[derive(Clone, Copy, PartialEq)]
enum AttemptState {
    Queued,
    InService,
    /// Answered or rejected.
    Done,
}

/// An attempt that a server is working on, with its completion time.
#[derive(Clone, Copy)]
struct Task {
    until: Tick,
    number: u32,
}

/// A retry storm run as a resumable job. One unit of work is one event.
pub struct ServiceJob {
    settings: Settings,
    outages: Vec<Outage>,
    now: Tick,
    n_clients: u32,
    next_arrival_at: Tick,
    /// Attempts whose timeout has not expired, numbered consecutively from `n_expired`.
    attempts: VecDeque<Attempt>,
    /// Number of attempts whose timeout has expired. No client waits for an attempt with a lower number.
    n_expired: u32,
    /// Numbers of the attempts that are waiting for a server.
    queue: VecDeque<u32>,
    /// Number of queued attempts that have not timed out.
    n_alive: u32,
    working: Vec<Task>,
    /// Earliest completion time in `working`. Cached, since there may be a hundred servers.
    done_at: Tick,
    /// Pending retries: time, attempt number and client.
    retries: BinaryHeap<Reverse<(Tick, u8, u32)>>,
    /// Balance of the retry budget, in hundredths of a retry.
    budget: u32,
    breaker: Option<CircuitBreaker>,
    arrivals: (Latency, SimRng),
    service_times: (Latency, SimRng),
    rng: SimRng,
    /// Whether any client has given up.
    has_failure: bool,
    outcome: ServiceOutcome,
    record: Record,
}

fn mean_interval(per_s: u32) -> Tick {
    Tick(Tick::SECOND.0 / u64::from(per_s))
}

fn distribution(is_random: bool, mean: Tick) -> Latency {
    if is_random { Latency::Exponential { mean } } else { Latency::Constant(mean) }
}

/// Draws a time from a [`distribution`]. Neither kind depends on the leg or on remoteness.
fn sample((distribution, rng): &mut (Latency, SimRng)) -> Tick {
    distribution.draw(Leg::Read, Locality::Local, rng)
}

impl ServiceJob {
    pub fn new(settings: &Settings) -> ServiceJob {
        let gaps = distribution(settings.is_random, mean_interval(settings.arrival_rate));
        let mean_work = Tick(mean_interval(settings.capacity_per_s).0 * u64::from(settings.n_servers));
        let work = distribution(settings.is_work_random, mean_work);

        let mut run = ServiceJob {
            settings: settings.clone(),
            outages: settings.outages(),
            now: Tick::ZERO,
            n_clients: 0,
            next_arrival_at: Tick::ZERO,
            attempts: VecDeque::new(),
            n_expired: 0,
            queue: VecDeque::new(),
            n_alive: 0,
            working: Vec::new(),
            done_at: Tick(u64::MAX),
            retries: BinaryHeap::new(),
            budget: 0,
            breaker: settings.breaker_in_use().map(CircuitBreaker::from_defaults),
            arrivals: (gaps, stream(settings.seed, "callers", "")),
            service_times: (work, stream(settings.seed, "work", "")),
            rng: stream(settings.seed, "luck", ""),
            has_failure: false,
            outcome: ServiceOutcome::new(settings),
            record: Record::default(),
        };
        run.next_arrival_at = run.sample_next_arrival();
        run
    }

    fn sample_next_arrival(&mut self) -> Tick {
        self.now + sample(&mut self.arrivals)
    }

    /// Processes the next event. Returns false once the run is over.
    fn step(&mut self) -> bool {
        let done = self.done_at;
        let timed_out = self.attempts.front().map_or(Tick(u64::MAX), |front| front.sent + self.settings.timeout);
        let retry_at = self.retries.peek().map_or(Tick(u64::MAX), |Reverse((at, ..))| *at);
        // Stalled servers must resume when the incident ends.
        let incident_end = self.next_outage().map_or(Tick(u64::MAX), |outage| outage.span.end);
        let next = done.min(timed_out).min(retry_at).min(incident_end).min(self.next_arrival_at);
        if next > self.settings.end {
            self.record_queue_until(self.settings.end);
            return false;
        }
        self.record_queue_until(next);
        self.now = next;
        if next == done {
            self.finish();
        } else if next == timed_out {
            self.time_out();
        } else if next == retry_at {
            if let Some(Reverse((_, nth, client))) = self.retries.pop() {
                self.send(client, nth);
            }
        } else if next == self.next_arrival_at {
            self.arrive();
        }
        self.dispatch();
        true
    }

    /// Admits a new client, which sends its first attempt.
    fn arrive(&mut self) {
        self.next_arrival_at = self.sample_next_arrival();
        self.slot().n_arrivals += 1;
        let earned = u32::from(self.settings.budget_percent.unwrap_or_default());
        self.budget = (self.budget + earned).min(earned * BUDGET_WINDOW);
        if self.settings.records_requests {
            self.record.add_client(self.now);
        }
        self.n_clients += 1;
        self.send(self.n_clients - 1, 1);
    }

    fn slot(&mut self) -> &mut Slot {
        self.slot_at(self.now)
    }

    fn slot_at(&mut self, at: Tick) -> &mut Slot {
        let at = (at.0 / SLOT.0) as usize;
        // The run's final instant belongs to the last slot.
        let last = self.outcome.slots.len() - 1;
        &mut self.outcome.slots[at.min(last)]
    }

    /// Records the queue length in every slot that ends by `next`.
    fn record_queue_until(&mut self, next: Tick) {
        let from = (self.now.0 / SLOT.0) as usize;
        let until = (next.0 / SLOT.0) as usize;
        let n_waiting = self.queue.len() as u32;
        let n_alive = self.n_alive;
        for slot in self.outcome.slots.iter_mut().take(until).skip(from) {
            slot.n_waiting = n_waiting;
            slot.n_alive = n_alive;
        }
    }

    /// Returns the first outage that has not ended.
    fn next_outage(&self) -> Option<&Outage> {
        self.outages.iter().find(|outage| self.now < outage.span.end)
    }

    fn active_incident(&self) -> Option<Incident> {
        self.next_outage().filter(|outage| outage.span.start <= self.now).map(|outage| outage.incident)
    }

    /// Sends a client's `nth` attempt.
    fn send(&mut self, client: u32, nth: u8) {
        let Some(generation) = self.ask_breaker() else {
            self.slot().n_short_circuited += 1;
            return self.record_failure(client, self.now);
        };
        self.slot().n_sent += 1;

        let is_refused = self.meets_incident() || self.is_queue_full();
        let state = if is_refused { AttemptState::Done } else { AttemptState::Queued };
        let number = self.n_expired + self.attempts.len() as u32;
        let attempt = Attempt { sent: self.now, client, nth, state, generation };
        self.attempts.push_back(attempt);
        if self.settings.records_requests {
            self.record.add_attempt(self.now, nth > 1);
        }

        if is_refused {
            self.slot().n_refused += 1;
            self.record.handle(number, self.now, self.now);
            self.fail(attempt);
        } else {
            self.queue.push_back(number);
            self.n_alive += 1;
        }
    }

    /// Returns whether the incident refuses an attempt that is sent now. For a broken shard, that is a random draw.
    fn meets_incident(&mut self) -> bool {
        const N_SHARDS: u64 = 10;

        match self.active_incident() {
            Some(Incident::Down) => true,
            Some(Incident::Shard) => self.rng.next_u64().is_multiple_of(N_SHARDS),
            _ => false,
        }
    }

    /// Returns whether an attempt would have to wait, and the queue has no room for it.
    fn is_queue_full(&self) -> bool {
        let is_at_limit = self.settings.queue_max.is_some_and(|max| self.queue.len() as u64 >= u64::from(max));
        is_at_limit && !(self.queue.is_empty() && self.has_idle())
    }

    /// Asks the circuit breaker to admit a call, and returns its generation if it does.
    fn ask_breaker(&mut self) -> Option<u32> {
        let now = self.now;
        self.with_breaker(|breaker| breaker.allows(now)).unwrap_or(Some(0))
    }

    /// Runs `act` on the circuit breaker, if there is one, and records any state change.
    fn with_breaker<T>(&mut self, act: impl FnOnce(&mut CircuitBreaker) -> T) -> Option<T> {
        let breaker = self.breaker.as_mut()?;
        let before = breaker.state;
        let result = act(breaker);
        let after = breaker.state;
        self.record.count_failures(self.now, breaker.failure_count());
        if before != after {
            let kind = match after {
                State::Closed => EventKind::Closed,
                State::Open => EventKind::Opened,
                State::HalfOpen => EventKind::HalfOpen,
            };
            self.outcome.events.push(Event { at: self.now, kind });
        }
        Some(result)
    }

    /// Handles a failed attempt: the client retries or gives up.
    fn fail(&mut self, Attempt { sent, client, nth, generation, .. }: Attempt) {
        let now = self.now;
        self.with_breaker(|breaker| breaker.record(now, generation, CallResult::Failure));

        let has_budget = self.settings.budget_percent.is_some();
        let is_budget_spent = has_budget && self.budget < RETRY_COST;
        if nth >= self.settings.n_tries || is_budget_spent {
            return self.record_failure(client, sent);
        }
        if has_budget {
            self.budget -= RETRY_COST;
        }

        let backoff = BASE_BACKOFF.0 << (nth - 1);
        match self.settings.backoff {
            RetryBackoff::None => self.send(client, nth + 1),
            RetryBackoff::Doubling => self.retries.push(Reverse((now + Tick(backoff), nth + 1, client))),
            RetryBackoff::Jitter => {
                let delay = self.rng.next_u64() % backoff;
                self.retries.push(Reverse((now + Tick(delay), nth + 1, client)));
            }
        }
    }

    /// Expires the oldest attempt.
    fn time_out(&mut self) {
        let Some(attempt) = self.attempts.pop_front() else { return };
        self.n_expired += 1;
        match attempt.state {
            AttemptState::Done => return,
            AttemptState::Queued => self.n_alive -= 1,
            AttemptState::InService => {}
        }
        self.record.time_out(attempt.client);
        self.fail(attempt);
    }

    /// Records that a client has given up after its last attempt, sent at `sent`.
    fn record_failure(&mut self, client: u32, sent: Tick) {
        if !std::mem::replace(&mut self.has_failure, true) {
            self.outcome.events.push(Event { at: self.now, kind: EventKind::FirstFailure });
        }
        self.slot_at(sent).n_failed += 1;
        self.record.give_up(client, self.now, self.settings.has_fallback(self.now));
    }

    /// Returns the attempt with this number, unless its timeout has expired.
    fn live_attempt(&mut self, number: u32) -> Option<&mut Attempt> {
        let at = number.checked_sub(self.n_expired)?;
        self.attempts.get_mut(at as usize)
    }

    /// Completes a server's request.
    fn finish(&mut self) {
        let Some(at) = self.working.iter().position(|work| work.until == self.now) else { return };
        let Task { number, .. } = self.working.swap_remove(at);
        self.done_at = self.working.iter().map(|work| work.until).min().unwrap_or(Tick(u64::MAX));
        let now = self.now;
        // If the attempt has timed out, no client waits for the answer.
        let Some(answered) = self.live_attempt(number) else { return };
        answered.state = AttemptState::Done;
        let Attempt { client, generation, .. } = *answered;
        self.record.answer(client, now);
        self.slot().n_answered += 1;
        self.with_breaker(|breaker| breaker.record(now, generation, CallResult::Success));
    }

    fn has_idle(&self) -> bool {
        self.working.len() < usize::from(self.settings.n_servers) && self.active_incident() != Some(Incident::Stopped)
    }

    /// Assigns queued requests to idle servers.
    fn dispatch(&mut self) {
        while !self.queue.is_empty() && self.has_idle() {
            let next = match self.settings.queue_discipline {
                QueueDiscipline::Fifo => self.queue.pop_front(),
                QueueDiscipline::Lifo => self.queue.pop_back(),
            };
            let Some(number) = next else { return };

            let timeout = self.settings.timeout;
            if let Some(attempt) = self.live_attempt(number) {
                attempt.state = AttemptState::InService;
                let deadline = attempt.sent + timeout;
                self.n_alive -= 1;
                self.start_work(number, Some(deadline));
            } else if self.settings.drops_expired {
                self.record.handle(number, self.now, self.now);
            } else {
                self.start_work(number, None);
            }
        }
    }

    /// Starts serving an attempt. `deadline` is when its client gives up, or `None` if that has already happened.
    fn start_work(&mut self, number: u32, deadline: Option<Tick>) {
        let mut work = sample(&mut self.service_times);
        if self.active_incident() == Some(Incident::Slow) {
            work = work + work;
        }

        let end = self.now + work;
        self.record.handle(number, self.now, end);
        self.working.push(Task { until: end, number });
        self.done_at = self.done_at.min(end);

        let slot = self.slot();
        slot.worked = slot.worked + work;
        if deadline.is_none_or(|deadline| deadline < end) {
            slot.wasted = slot.wasted + work;
        }
    }
}

impl Job for ServiceJob {
    type Output = ServiceOutcome;

    fn advance(&mut self, units: u32) -> Option<ServiceOutcome> {
        for _ in 0..units.max(1) {
            if !self.step() {
                self.outcome.finalise(&self.settings, &self.outages);
                return Some(std::mem::replace(&mut self.outcome, ServiceOutcome::new(&Settings::DEFAULT)));
            }
        }
        None
    }

    fn done_permille(&self) -> u16 {
        (self.now.0 * 1_000 / self.settings.end.0.max(1)) as u16
    }
}

/// A [`ServiceJob`] that also returns the run's [`Record`].
pub struct RecordingJob(ServiceJob);

impl RecordingJob {
    pub fn new(settings: &Settings) -> RecordingJob {
        RecordingJob(ServiceJob::new(settings))
    }
}

impl Job for RecordingJob {
    type Output = (ServiceOutcome, Record);

    fn advance(&mut self, units: u32) -> Option<Self::Output> {
        let outcome = self.0.advance(units)?;
        Some((outcome, std::mem::take(&mut self.0.record)))
    }

    fn done_permille(&self) -> u16 {
        self.0.done_permille()
    }
}
