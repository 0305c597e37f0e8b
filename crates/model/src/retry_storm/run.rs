//! Event loop of the retry storm simulation. The next event is the earliest of five candidates, so there is no global
//! event queue.

use std::cmp::Reverse;
use std::collections::{BinaryHeap, VecDeque};

use rand_xoshiro::rand_core::Rng;

use super::breaker::{State, Switch};
use super::{Event, EventKind, Order, PAUSE, Pause, SAVED_FOR, SLOT, ServiceOutcome, Settings, Slot, Trouble};
use crate::job::Job;
use crate::maths::latency::{Latency, Leg};
use crate::prng::{Stream, stream};
use crate::tick::Tick;

/// An attempt whose timeout has not expired.
#[derive(Clone, Copy)]
struct Try {
    sent: Tick,
    /// Attempt number, from 1.
    nth: u8,
    state: Waiting,
    /// The circuit breaker's generation when it was admitted.
    era: u32,
}

#[derive(Clone, Copy, PartialEq)]
enum Waiting {
    Queued,
    Begun,
    /// Answered or rejected.
    Over,
}

/// An attempt that a server is working on, with its completion time.
#[derive(Clone, Copy)]
struct Work {
    until: Tick,
    number: u32,
}

/// A retry storm run as a resumable job. One unit of work is one event.
pub struct ServiceJob {
    settings: Settings,
    now: Tick,
    ask_at: Tick,
    /// Attempts whose timeout has not expired, numbered consecutively from `n_expired`.
    tries: VecDeque<Try>,
    /// Number of attempts whose timeout has expired. No client waits for an attempt with a lower number.
    n_over: u32,
    /// Numbers of the attempts that are waiting for a server.
    queue: VecDeque<u32>,
    /// Number of queued attempts that have not timed out.
    n_alive: u32,
    working: Vec<Work>,
    /// Earliest completion time in `working`. Cached, since there may be a hundred servers.
    done_at: Tick,
    /// Pending retries: time and attempt number.
    pauses: BinaryHeap<Reverse<(Tick, u8)>>,
    /// Balance of the retry budget, in hundredths of a retry.
    saved: u32,
    breaker: Option<Switch>,
    gaps: (Latency, Stream),
    work: (Latency, Stream),
    luck: Stream,
    /// Whether any client has given up.
    has_lost: bool,
    outcome: ServiceOutcome,
}

impl ServiceJob {
    pub fn new(settings: &Settings) -> ServiceJob {
        let mean = |per_s: u32| Tick(Tick::SECOND.0 / u64::from(per_s));
        let spread = |is_random, mean| if is_random { Latency::Exponential { mean } } else { Latency::Constant(mean) };
        let work = Tick(mean(settings.capacity_per_s).0 * u64::from(settings.n_servers));
        let mut run = ServiceJob {
            settings: *settings,
            now: Tick::ZERO,
            ask_at: Tick::ZERO,
            tries: VecDeque::new(),
            n_over: 0,
            queue: VecDeque::new(),
            n_alive: 0,
            working: Vec::new(),
            done_at: Tick(u64::MAX),
            pauses: BinaryHeap::new(),
            saved: 0,
            breaker: settings.breaker.map(Switch::new),
            gaps: (spread(settings.is_random, mean(settings.asked_per_s)), stream(settings.seed, "callers", "")),
            work: (spread(settings.is_work_random, work), stream(settings.seed, "work", "")),
            luck: stream(settings.seed, "luck", ""),
            has_lost: false,
            outcome: ServiceOutcome::new(settings),
        };
        run.ask_at = run.next_ask();
        run
    }

    fn next_ask(&mut self) -> Tick {
        let (gap, luck) = &mut self.gaps;
        self.now + gap.draw(Leg::Read, false, luck)
    }

    /// Processes the next event. Returns false once the run is over.
    fn step(&mut self) -> bool {
        let done = self.done_at;
        let timed_out = self.tries.front().map_or(Tick(u64::MAX), |front| front.sent + self.settings.timeout);
        let again = self.pauses.peek().map_or(Tick(u64::MAX), |Reverse((at, _))| *at);
        // Stalled servers must resume when the incident ends.
        let mended = if self.now < self.settings.trouble_end() { self.settings.trouble_end() } else { Tick(u64::MAX) };
        let next = done.min(timed_out).min(again).min(mended).min(self.ask_at);
        if next > self.settings.end {
            self.mark_until(self.settings.end);
            return false;
        }
        self.mark_until(next);
        self.now = next;
        if next == done {
            self.finish();
        } else if next == timed_out {
            self.give_up();
        } else if next == again {
            if let Some(Reverse((_, nth))) = self.pauses.pop() {
                self.send(nth);
            }
        } else if next == self.ask_at {
            self.ask_at = self.next_ask();
            self.slot().n_asked += 1;
            let earned = u32::from(self.settings.budget_percent.unwrap_or_default());
            self.saved = (self.saved + earned).min(earned * SAVED_FOR);
            self.send(1);
        }
        self.begin();
        true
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
    fn mark_until(&mut self, next: Tick) {
        let (from, until) = ((self.now.0 / SLOT.0) as usize, (next.0 / SLOT.0) as usize);
        let (n_waiting, n_alive) = (self.queue.len() as u32, self.n_alive);
        for slot in self.outcome.slots.iter_mut().take(until).skip(from) {
            (slot.n_waiting, slot.n_alive) = (n_waiting, n_alive);
        }
    }

    fn trouble(&self) -> Option<Trouble> {
        let is_on = self.now >= self.settings.trouble_at && self.now < self.settings.trouble_end();
        is_on.then_some(self.settings.trouble)
    }

    /// Sends a client's `nth` attempt.
    fn send(&mut self, nth: u8) {
        let Some(era) = self.ask_breaker() else {
            self.slot().n_cut_off += 1;
            return self.lose(self.now);
        };
        self.slot().n_sent += 1;
        let is_broken = match self.trouble() {
            Some(Trouble::Down) => true,
            Some(Trouble::Shard) => self.luck.next_u64().is_multiple_of(10),
            _ => false,
        };
        let is_full = self.settings.queue_max.is_some_and(|max| self.queue.len() as u64 >= u64::from(max))
            && !(self.queue.is_empty() && self.has_idle());
        let state = if is_broken || is_full { Waiting::Over } else { Waiting::Queued };
        let number = self.n_over + self.tries.len() as u32;
        let sent = Try { sent: self.now, nth, state, era };
        self.tries.push_back(sent);
        match state {
            Waiting::Queued => {
                self.queue.push_back(number);
                self.n_alive += 1;
            }
            _ => {
                self.slot().n_refused += 1;
                self.fail(sent);
            }
        }
    }

    /// Asks the circuit breaker to admit a call, and returns its generation if it does.
    fn ask_breaker(&mut self) -> Option<u32> {
        let now = self.now;
        self.with_breaker(|breaker| breaker.allows(now)).unwrap_or(Some(0))
    }

    /// Runs `act` on the circuit breaker, if there is one, and records any state change.
    fn with_breaker<T>(&mut self, act: impl FnOnce(&mut Switch) -> T) -> Option<T> {
        let breaker = self.breaker.as_mut()?;
        let before = breaker.state;
        let result = act(breaker);
        let after = breaker.state;
        if before != after {
            let kind = match after {
                State::Closed => EventKind::Closed,
                State::Open => EventKind::Opened,
                State::HalfOpen => EventKind::HalfOpen,
            };
            self.outcome.events.push(Event { at: self.now, what: kind });
        }
        Some(result)
    }

    /// Handles a failed attempt: the client retries or gives up.
    fn fail(&mut self, Try { sent, nth, era, .. }: Try) {
        let now = self.now;
        self.with_breaker(|breaker| breaker.ended(now, era, true));
        let is_allowed = match self.settings.budget_percent {
            None => true,
            Some(_) => self.saved >= 100,
        };
        if nth >= self.settings.n_tries || !is_allowed {
            return self.lose(sent);
        }
        if self.settings.budget_percent.is_some() {
            self.saved -= 100;
        }
        let longest = PAUSE.0 << (nth - 1);
        match self.settings.pause {
            Pause::None => self.send(nth + 1),
            Pause::Doubling => self.pauses.push(Reverse((now + Tick(longest), nth + 1))),
            Pause::Jitter => {
                let pause = self.luck.next_u64() % longest;
                self.pauses.push(Reverse((now + Tick(pause), nth + 1)));
            }
        }
    }

    /// Expires the oldest attempt.
    fn give_up(&mut self) {
        let Some(given_up) = self.tries.pop_front() else { return };
        self.n_over += 1;
        match given_up.state {
            Waiting::Over => return,
            Waiting::Queued => self.n_alive -= 1,
            Waiting::Begun => {}
        }
        self.fail(given_up);
    }

    /// Records that a client has given up after its last attempt, sent at `sent`.
    fn lose(&mut self, sent: Tick) {
        if !std::mem::replace(&mut self.has_lost, true) {
            self.outcome.events.push(Event { at: self.now, what: EventKind::FirstFailure });
        }
        self.slot_at(sent).n_failed += 1;
    }

    /// Returns the attempt with this number, unless its timeout has expired.
    fn waiting(&mut self, number: u32) -> Option<&mut Try> {
        let at = number.checked_sub(self.n_over)?;
        self.tries.get_mut(at as usize)
    }

    /// Completes a server's request.
    fn finish(&mut self) {
        let Some(at) = self.working.iter().position(|work| work.until == self.now) else { return };
        let Work { number, .. } = self.working.swap_remove(at);
        self.done_at = self.working.iter().map(|work| work.until).min().unwrap_or(Tick(u64::MAX));
        let now = self.now;
        let Some(answered) = self.waiting(number) else { return };
        answered.state = Waiting::Over;
        let era = answered.era;
        self.slot().n_answered += 1;
        self.with_breaker(|breaker| breaker.ended(now, era, false));
    }

    fn has_idle(&self) -> bool {
        self.working.len() < usize::from(self.settings.n_servers) && self.trouble() != Some(Trouble::Stopped)
    }

    /// Assigns queued requests to idle servers.
    fn begin(&mut self) {
        while !self.queue.is_empty() && self.has_idle() {
            let next = match self.settings.order {
                Order::OldestFirst => self.queue.pop_front(),
                Order::NewestFirst => self.queue.pop_back(),
            };
            let Some(number) = next else { return };
            let timeout = self.settings.timeout;
            let until = self.waiting(number).map(|begun| {
                begun.state = Waiting::Begun;
                begun.sent + timeout
            });
            self.n_alive -= u32::from(until.is_some());
            if until.is_none() && self.settings.drops_expired {
                continue;
            }
            let (work, luck) = &mut self.work;
            let mut work = work.draw(Leg::Read, false, luck);
            if self.trouble() == Some(Trouble::Slow) {
                work = work + work;
            }
            let end = self.now + work;
            self.working.push(Work { until: end, number });
            self.done_at = self.done_at.min(end);
            let slot = self.slot();
            slot.worked = slot.worked + work;
            if until.is_none_or(|until| until < end) {
                slot.wasted = slot.wasted + work;
            }
        }
    }
}

impl Job for ServiceJob {
    type Output = ServiceOutcome;

    fn advance(&mut self, units: u32) -> Option<ServiceOutcome> {
        for _ in 0..units.max(1) {
            if !self.step() {
                self.outcome.judge(&self.settings);
                return Some(std::mem::replace(&mut self.outcome, ServiceOutcome::new(&Settings::DEFAULT)));
            }
        }
        None
    }

    fn done_permille(&self) -> u16 {
        (self.now.0 * 1_000 / self.settings.end.0.max(1)) as u16
    }
}
