//! A cache in front of a database, on the morning when it is empty.
//!
//! Readers ask at a steady rate for random keys. What the cache does not have, they ask the database for, which answers
//! one question after the other. Each reader waits for a second, and then gives up. Only what comes in time is put into
//! the cache, for it is the reader who puts it there.
//!
//! The rate is such that the database is as busy as it is said to be while the cache is warm. So a better cache stands
//! for more readers, and an empty one lets more of them through. [`run_at`] takes the rate itself.
//!
//! Left out: readers who ask again (a storm of retries), writes, and keys that expire.

use std::collections::VecDeque;

use super::workload::{Requests, Workload};
use super::{Cache, Rule, cache};
use crate::job::Job;

/// The cache is emptied after so many seconds.
pub const EMPTIED_S: u32 = 30;
/// The run lasts four minutes more.
pub const END_S: u32 = 270;
/// So long a reader waits, in microseconds.
pub const PATIENCE_US: u64 = 1_000_000;
/// A short queue refuses what would wait longer than this, in microseconds.
pub const SHORT_QUEUE_US: u64 = 500_000;
/// More readers a second than these are not simulated.
pub const RATE_MAX: u32 = 30_000;
/// The cache is asked so often before the run begins; its hits in the second half say how many readers there are.
const N_WARM_UP: u32 = 400_000;

/// What is put behind each other.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Site {
    pub workload: Workload,
    /// Any but Bélády's, which would have to know when answers come.
    pub rule: Rule,
    pub room: u32,
    /// How many questions the database answers in a second, at least one.
    pub capacity: u32,
    /// How busy it is while the cache is warm.
    pub busy_percent: u8,
    pub cures: Cures,
}

/// What may help.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Cures {
    /// The database refuses at once what would wait for half a second.
    pub has_short_queue: bool,
    /// While the first reader waits for a key, others who want it wait for the same answer.
    pub asks_once: bool,
    /// Answers are put into the cache although their readers have given up.
    pub keeps_late: bool,
}

/// What happened in a second.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Second {
    /// Readers who asked.
    pub asked: u32,
    /// Those whom the cache answered.
    pub hits: u32,
    /// Those who were answered in time, by the cache or the database.
    pub in_time: u32,
    /// Those whom the database refused.
    pub refused: u32,
    /// Questions that wait at the database in the end, and those for which no reader waits any more.
    pub waiting: u32,
    pub stale: u32,
    /// Keys in the cache in the end.
    pub cached: u32,
}

/// The run.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct MorningOutcome {
    /// Readers a second.
    pub rate: u32,
    /// Hits of the warm cache, in millionths.
    pub warm_ppm: u32,
    pub seconds: Vec<Second>,
}

/// Runs a site.
pub fn run(site: Site) -> Running {
    run_at(site, None)
}

/// Runs a site that so many readers a second ask, at most [`RATE_MAX`]; or as many as keep its database busy.
pub fn run_at(site: Site, rate: Option<u32>) -> Running {
    let n_keys = site.workload.n_keys.max(1);
    let mut cache = cache(site.rule, site.room, n_keys, &[]);
    // The most popular ones last, so that the cache is nearly warm from the start.
    (0..n_keys).rev().for_each(|key| cache.put(key));
    Running {
        site,
        rate,
        requests: Requests::new(site.workload),
        cache,
        n_warmed: 0,
        n_missed: 0,
        n_asked: 0,
        database: Database::new(site.capacity, if site.cures.asks_once { n_keys } else { 0 }),
        outcome: MorningOutcome { rate: 0, warm_ppm: 0, seconds: Vec::new() },
    }
}

/// The run as a job. A unit is a request.
pub struct Running {
    site: Site,
    /// Readers a second, if they are given.
    rate: Option<u32>,
    requests: Requests,
    cache: Box<dyn Cache>,
    /// Requests before the run, and those of their second half that missed.
    n_warmed: u32,
    n_missed: u32,
    /// Requests of the run so far.
    n_asked: u64,
    database: Database,
    outcome: MorningOutcome,
}

impl Running {
    /// Asks the cache once more before the run begins.
    fn warm_up(&mut self) {
        let key = self.requests.draw();
        if !self.cache.ask(key) {
            self.cache.put(key);
            self.n_missed += u32::from(self.n_warmed >= N_WARM_UP / 2);
        }
        self.n_warmed += 1;
        if self.n_warmed == N_WARM_UP {
            let (counted, missed) = (u64::from(N_WARM_UP / 2), u64::from(self.n_missed.max(1)));
            let rate = u64::from(self.site.capacity) * u64::from(self.site.busy_percent) * counted / (100 * missed);
            let rate = self.rate.map_or(rate, u64::from);
            self.outcome.rate = rate.clamp(1, RATE_MAX.into()) as u32;
            self.outcome.warm_ppm = 1_000_000 - (u64::from(self.n_missed) * 1_000_000 / counted) as u32;
        }
    }

    /// A reader asks for a key; whether that was the last one of the run.
    fn ask(&mut self) -> bool {
        let rate = u64::from(self.outcome.rate);
        let (now_us, second) = (self.n_asked * 1_000_000 / rate, self.n_asked / rate);
        self.fill(now_us);
        if self.n_asked.is_multiple_of(rate) {
            self.begin_second(now_us, second as u32);
        }
        self.n_asked += 1;
        let key = self.requests.draw();
        let is_hit = self.cache.ask(key);
        let answer = if is_hit { Some(now_us) } else { self.database.ask(key, now_us, self.site.cures) };
        if let Some(seen) = self.outcome.seconds.last_mut() {
            seen.asked += 1;
            seen.hits += u32::from(is_hit);
            seen.refused += u32::from(answer.is_none());
            seen.in_time += u32::from(answer.is_some_and(|at_us| at_us <= now_us + PATIENCE_US));
        }
        self.n_asked == rate * u64::from(END_S)
    }

    /// Readers put into the cache what the database has answered by now.
    fn fill(&mut self, now_us: u64) {
        while let Some(question) = self.database.answered(now_us) {
            if self.site.cures.keeps_late || question.done_us <= question.asked_us + PATIENCE_US {
                self.cache.put(question.key);
            }
        }
    }

    fn begin_second(&mut self, now_us: u64, second: u32) {
        if second == EMPTIED_S {
            self.cache = cache(self.site.rule, self.site.room, self.site.workload.n_keys.max(1), &[]);
        }
        let [waiting, stale] = self.database.waiting(now_us);
        self.outcome.seconds.push(Second { waiting, stale, cached: self.cache.len(), ..Second::default() });
    }
}

impl Job for Running {
    type Output = MorningOutcome;

    fn advance(&mut self, units: u32) -> Option<MorningOutcome> {
        for _ in 0..units.max(1) {
            if self.n_warmed < N_WARM_UP {
                self.warm_up();
            } else if self.ask() {
                return Some(self.outcome.clone());
            }
        }
        None
    }

    fn done_permille(&self) -> u16 {
        let all = u64::from(N_WARM_UP) + u64::from(self.outcome.rate) * u64::from(END_S);
        ((u64::from(self.n_warmed) + self.n_asked) * 1_000 / all) as u16
    }
}

/// A question that waits for its answer.
struct Question {
    key: u32,
    done_us: u64,
    asked_us: u64,
}

/// Answers one question after the other, each in the same time.
struct Database {
    answer_us: u64,
    /// When it has answered all that waits.
    free_us: u64,
    questions: VecDeque<Question>,
    /// How many were answered before those.
    n_answered: u64,
    /// One more than the number of the question that waits for each key, where each is asked once.
    asked: Vec<u64>,
}

impl Database {
    fn new(capacity: u32, n_asked_once: u32) -> Database {
        Database {
            answer_us: (1_000_000 / u64::from(capacity.max(1))).max(1),
            free_us: 0,
            questions: VecDeque::new(),
            n_answered: 0,
            asked: vec![0; n_asked_once as usize],
        }
    }

    /// When a question will be answered; none if it is refused.
    fn ask(&mut self, key: u32, now_us: u64, cures: Cures) -> Option<u64> {
        let number = self.asked.get(key as usize).copied().unwrap_or_default();
        if let Some(at) = number.checked_sub(self.n_answered + 1) {
            let question = &self.questions[at as usize];
            if now_us <= question.asked_us + PATIENCE_US {
                return Some(question.done_us);
            }
        }
        let begun_us = self.free_us.max(now_us);
        if cures.has_short_queue && begun_us > now_us + SHORT_QUEUE_US {
            return None;
        }
        self.free_us = begun_us + self.answer_us;
        self.questions.push_back(Question { key, done_us: self.free_us, asked_us: now_us });
        if let Some(number) = self.asked.get_mut(key as usize) {
            *number = self.n_answered + self.questions.len() as u64;
        }
        Some(self.free_us)
    }

    /// The next question that was answered by now.
    fn answered(&mut self, now_us: u64) -> Option<Question> {
        let is_done = self.questions.front().is_some_and(|question| question.done_us <= now_us);
        self.n_answered += u64::from(is_done);
        if is_done { self.questions.pop_front() } else { None }
    }

    /// How many questions wait, and for how many of them no reader waits any more.
    fn waiting(&self, now_us: u64) -> [u32; 2] {
        let n_stale = self.questions.partition_point(|question| question.asked_us + PATIENCE_US < now_us);
        [self.questions.len(), n_stale].map(|n| n as u32)
    }
}

/// The earlier name of [`MorningOutcome`].
#[deprecated(note = "now `MorningOutcome`")]
pub type Outcome = MorningOutcome;
