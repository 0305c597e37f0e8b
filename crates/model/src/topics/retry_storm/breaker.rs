//! Circuit breakers with the default settings of four libraries.
//!
//! | library      | opens when                                              | stays open | trial calls |
//! |--------------|---------------------------------------------------------|------------|-------------|
//! | resilience4j | at least 50 % of the last 100 calls failed              | 60 s       | 10          |
//! | Polly 8      | at least 10 % failed in 30 s, of at least 100           | 5 s        | 1           |
//! | Hystrix      | at least 50 % failed in 10 s, of at least 20            | 5 s        | 1           |
//! | gobreaker    | 6 calls failed in a row                                 | 60 s       | 1           |
//!
//! The defaults come from `CircuitBreakerConfig.java`, `CircuitBreakerConstants.cs`, `HystrixCommandProperties.java`
//! and `gobreaker.go`. A time window slides in ten buckets, as in Polly and Hystrix. After the open period the breaker
//! is half-open: it admits the trial calls and rejects all others, and reopens if at least half of the trials fail. A
//! call's result counts only if the breaker has not changed state since the call began.
//!
//! Not modelled: slow-call thresholds, and Hystrix's half-second interval between health checks.

use std::collections::VecDeque;

use super::FailureCount;
use crate::units::tick::Tick;

/// The library whose default circuit breaker is used.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Breaker {
    Resilience4j,
    Polly,
    Hystrix,
    Gobreaker,
}

/// The window over which failures are counted.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Window {
    /// The last n calls.
    Calls(u32),
    /// All calls within this time.
    Time(Tick),
    /// Consecutive failures: the calls since the last success.
    Consecutive,
}

/// A library's default circuit breaker settings.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Defaults {
    pub window: Window,
    /// Failure rate at which the breaker opens, in percent.
    pub failed_percent: u32,
    /// Minimum number of calls in the window before it can open.
    pub n_min: u32,
    /// Time for which the breaker stays open.
    pub open_for: Tick,
    /// Number of trial calls in the half-open state.
    pub n_trials: u32,
}

impl Breaker {
    /// Returns the library's default settings.
    pub fn defaults(self) -> Defaults {
        let defaults = |window, failed_percent, n_min, open_s, n_trials| Defaults {
            window,
            failed_percent,
            n_min,
            open_for: Tick::from_secs(open_s),
            n_trials,
        };
        match self {
            Breaker::Resilience4j => defaults(Window::Calls(100), 50, 100, 60, 10),
            Breaker::Polly => defaults(Window::Time(Tick::from_secs(30)), 10, 100, 5, 1),
            Breaker::Hystrix => defaults(Window::Time(Tick::from_secs(10)), 50, 20, 5, 1),
            Breaker::Gobreaker => defaults(Window::Consecutive, 100, 6, 60, 1),
        }
    }
}

/// State of a circuit breaker.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum State {
    /// Admits calls and counts failures.
    Closed,
    /// Rejects calls.
    Open,
    /// Admits a few trial calls.
    HalfOpen,
}

/// How a call that a breaker admitted has ended.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum CallResult {
    Success,
    Failure,
}

/// A circuit breaker's state machine.
#[derive(Clone, Debug)]
pub struct CircuitBreaker {
    defaults: Defaults,
    pub state: State,
    /// Incremented at every state change.
    generation: u32,
    since: Tick,
    /// Trial calls admitted so far.
    n_tried: u32,
    /// Completed calls in the current window, and the failures among them.
    n_ended: u32,
    n_failed: u32,
    /// For a count-based window, whether each recent call failed. A time-based window uses `buckets`.
    calls: VecDeque<bool>,
    buckets: VecDeque<Bucket>,
}

#[derive(Clone, Copy, Debug)]
struct Bucket {
    since: Tick,
    n_ended: u32,
    n_failed: u32,
}

impl CircuitBreaker {
    /// Creates a closed breaker.
    pub fn new(breaker: Breaker) -> CircuitBreaker {
        CircuitBreaker::from_defaults(breaker.defaults())
    }

    /// Creates a closed breaker with any rules.
    pub(crate) fn from_defaults(defaults: Defaults) -> CircuitBreaker {
        CircuitBreaker {
            defaults,
            state: State::Closed,
            generation: 0,
            since: Tick::ZERO,
            n_tried: 0,
            n_ended: 0,
            n_failed: 0,
            calls: VecDeque::new(),
            buckets: VecDeque::new(),
        }
    }

    /// Returns the calls and failures that it has counted in its current state.
    pub fn failure_count(&self) -> FailureCount {
        FailureCount { n_calls: self.n_ended, n_failed: self.n_failed }
    }

    /// Asks to make a call. If it is admitted, returns the generation to pass to [`CircuitBreaker::record`].
    pub fn allows(&mut self, now: Tick) -> Option<u32> {
        if self.state == State::Open && now >= self.since + self.defaults.open_for {
            self.transition(State::HalfOpen, now);
        }
        match self.state {
            State::Closed => Some(self.generation),
            State::HalfOpen if self.n_tried < self.defaults.n_trials => {
                self.n_tried += 1;
                Some(self.generation)
            }
            State::HalfOpen | State::Open => None,
        }
    }

    /// Records the result of a call that was admitted in the given generation.
    pub fn record(&mut self, now: Tick, generation: u32, result: CallResult) {
        if generation != self.generation {
            return;
        }
        let has_failed = result == CallResult::Failure;
        match self.state {
            State::Closed => {
                self.count(now, has_failed);
                let Defaults { failed_percent, n_min, .. } = self.defaults;
                if has_failed && self.n_ended >= n_min && self.n_failed * 100 >= self.n_ended * failed_percent {
                    self.transition(State::Open, now);
                }
            }
            State::HalfOpen => {
                self.n_ended += 1;
                self.n_failed += u32::from(has_failed);
                if self.n_ended == self.defaults.n_trials {
                    let is_bad = self.n_failed * 2 >= self.n_ended;
                    self.transition(if is_bad { State::Open } else { State::Closed }, now);
                }
            }
            State::Open => {}
        }
    }

    fn count(&mut self, now: Tick, has_failed: bool) {
        match self.defaults.window {
            Window::Consecutive if !has_failed => {
                self.n_ended = 0;
                self.n_failed = 0;
                return;
            }
            Window::Consecutive => {}
            Window::Calls(n) => self.slide_calls(n, has_failed),
            Window::Time(length) => self.slide_buckets(length, now, has_failed),
        }
        self.n_ended += 1;
        self.n_failed += u32::from(has_failed);
    }

    /// Adds a call to a window of `n` calls, and takes the call that leaves it off the totals.
    fn slide_calls(&mut self, n: u32, has_failed: bool) {
        self.calls.push_back(has_failed);
        if self.calls.len() as u32 > n {
            self.n_ended -= 1;
            self.n_failed -= u32::from(self.calls.pop_front() == Some(true));
        }
    }

    /// Adds a call to a window of time, and takes the buckets that leave it off the totals.
    fn slide_buckets(&mut self, length: Tick, now: Tick, has_failed: bool) {
        const N_BUCKETS: u64 = 10;

        if self.buckets.back().is_none_or(|bucket| now >= bucket.since + Tick(length.0 / N_BUCKETS)) {
            self.buckets.push_back(Bucket { since: now, n_ended: 0, n_failed: 0 });
        }
        while let Some(bucket) = self.buckets.front().filter(|bucket| now >= bucket.since + length) {
            self.n_ended -= bucket.n_ended;
            self.n_failed -= bucket.n_failed;
            self.buckets.pop_front();
        }
        if let Some(bucket) = self.buckets.back_mut() {
            bucket.n_ended += 1;
            bucket.n_failed += u32::from(has_failed);
        }
    }

    fn transition(&mut self, state: State, now: Tick) {
        self.state = state;
        self.since = now;
        self.generation += 1;
        self.n_tried = 0;
        self.n_ended = 0;
        self.n_failed = 0;
        self.calls.clear();
        self.buckets.clear();
    }
}
