//! Compares mitigations of a retry storm by applying one at a time to the same incident, over ten seeds each. Also
//! simulates the case in which backoff does help: a fixed set of clients contending for one row.

use faultline_model::job::Job;
use faultline_model::maths::confidence::Mean;
use faultline_model::maths::storm::telling_end;
use faultline_model::retry_storm::contention::{Effort, Rest, update};
use faultline_model::retry_storm::{Breaker, Order, Pause, Recovery, ServiceJob, Settings};
use faultline_model::tick::Tick;

/// Number of runs per mitigation or backoff strategy.
const N_RUNS: u32 = 10;
/// Maximum length of a run in this lab.
const LONGEST: Tick = Tick(900 * Tick::SECOND.0);

/// A change of settings that may end a retry storm.
pub struct Cure {
    pub name: &'static str,
    change: fn(&mut Settings),
}

/// The baseline, followed by the mitigations from most to least effective.
pub const CURES: [Cure; 9] = [
    Cure { name: "No cure", change: |_| {} },
    Cure { name: "At most 100 requests wait", change: |of| of.queue_max = Some(100) },
    Cure { name: "The newest request is next", change: |of| of.order = Order::NewestFirst },
    Cure { name: "Skip requests that nobody waits for", change: |of| of.drops_expired = true },
    Cure { name: "A circuit breaker (Polly)", change: |of| of.breaker = Some(Breaker::Polly) },
    Cure { name: "No retries", change: |of| of.n_tries = 1 },
    Cure { name: "5 retries for each 100 requests", change: |of| of.budget_percent = Some(5) },
    Cure { name: "10 retries for each 100 requests", change: |of| of.budget_percent = Some(10) },
    Cure { name: "Random pauses (jitter)", change: |of| of.pause = Pause::Jitter },
];

impl Cure {
    /// Returns the settings with only this mitigation enabled, and a run long enough to show its effect.
    pub fn alone(&self, of: &Settings) -> Settings {
        let mut settings = Settings {
            pause: Pause::None,
            budget_percent: None,
            queue_max: None,
            order: Order::OldestFirst,
            drops_expired: false,
            breaker: None,
            ..*of
        };
        (self.change)(&mut settings);
        Settings { end: telling_end(&settings).min(LONGEST), ..settings }
    }
}

/// Aggregated results of the runs with one mitigation.
#[derive(Debug, Clone, PartialEq)]
pub struct Tally {
    pub settings: Settings,
    pub n_runs: u32,
    /// Number of runs in which the service recovered.
    pub n_back: u32,
    /// Mean recovery time of those runs, in seconds.
    pub after: Option<Mean>,
}

impl Tally {
    /// Returns a sort key that puts the best result first: the number of runs that did not recover, then the mean
    /// recovery time in milliseconds.
    pub fn rank(&self) -> (u32, u64) {
        (self.n_runs - self.n_back, self.after.map_or(0, |mean| (mean.value * 1_000.0) as u64))
    }
}

/// Resumable job that tries all [`MITIGATIONS`].
pub struct Trials {
    base: Settings,
    tallies: Vec<Tally>,
    /// Number of finished runs with the current mitigation. `after_s` has their recovery times in seconds.
    n_done: u32,
    after_s: Vec<f64>,
    run: Option<ServiceJob>,
}

impl Trials {
    pub fn new(base: &Settings) -> Trials {
        Trials { base: *base, tallies: Vec::new(), n_done: 0, after_s: Vec::new(), run: None }
    }

    fn settings(&self) -> Settings {
        let seed = self.base.seed.wrapping_add(self.n_done.into());
        CURES[self.tallies.len()].alone(&Settings { seed, ..self.base })
    }
}

impl Job for Trials {
    type Output = Vec<Tally>;

    fn advance(&mut self, units: u32) -> Option<Vec<Tally>> {
        let settings = self.settings();
        let outcome = self.run.get_or_insert_with(|| ServiceJob::new(&settings)).advance(units)?;
        self.run = None;
        self.n_done += 1;
        match outcome.recovery {
            Recovery::NeverDown => self.after_s.push(0.0),
            Recovery::After(after) => self.after_s.push(after.0 as f64 / 1e6),
            Recovery::StillDown => {}
        }
        if self.n_done < N_RUNS {
            return None;
        }
        let after_s = std::mem::take(&mut self.after_s);
        let tally = Tally {
            settings,
            n_runs: std::mem::take(&mut self.n_done),
            n_back: after_s.len() as u32,
            after: Mean::of(after_s.into_iter()),
        };
        self.tallies.push(tally);
        (self.tallies.len() == CURES.len()).then(|| std::mem::take(&mut self.tallies))
    }

    fn done_permille(&self) -> u16 {
        let n_done = self.tallies.len() as u32 * N_RUNS + self.n_done;
        (n_done * 1_000 / (CURES.len() as u32 * N_RUNS)) as u16
    }
}

/// Number of clients that update the same row at once.
const N_CLIENTS: u16 = 100;

/// Returns, for each backoff strategy, the mean number of writes sent and the mean seconds until all clients succeed,
/// over [`N_RUNS`] runs.
pub fn crowds() -> [(Rest, [Option<Mean>; 2]); 4] {
    Rest::ALL.map(|rest| {
        let efforts: Vec<Effort> = (0..N_RUNS).map(|seed| update(N_CLIENTS, rest, seed.into())).collect();
        let mean = |of: fn(&Effort) -> f64| Mean::of(efforts.iter().map(of));
        (rest, [mean(|effort| effort.n_writes.into()), mean(|effort| effort.until.0 as f64 / 1e6)])
    })
}

#[cfg(test)]
mod tests {
    use super::*;
    use faultline_model::job;

    #[test]
    fn a_short_queue_helps_every_time_and_pauses_never_do() {
        // Any mitigation in the base settings is removed first.
        let tallies = job::run(Trials::new(&Settings { queue_max: Some(30), ..Settings::DEFAULT }));
        let back = |name: &str| {
            let at = CURES.iter().position(|cure| cure.name == name).expect("a cure");
            tallies[at].n_back
        };
        let named = ["No cure", "At most 100 requests wait", "No retries", "Random pauses (jitter)"];
        assert_eq!(named.map(back), [0, N_RUNS, N_RUNS, 0]);
        // A retry budget recovers the service, given enough time.
        let budget = CURES.iter().position(|cure| cure.name.starts_with("5 retries")).expect("a cure");
        let [headline, more] = crate::labs::storm::strings::tally(&tallies[budget]);
        assert!(tallies[budget].n_back == N_RUNS && more.contains("formula: 448"), "{headline}, {more}");
    }
}
