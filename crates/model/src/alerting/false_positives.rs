//! False-positive rate of the alerting rules, measured over months that spend only half of the error budget.

use super::{AlarmJob, PERIOD, Part, RULES, Settings};
use crate::job::Job;
use crate::tick::Tick;

/// Number of simulated months.
pub const N_MONTHS: u32 = 100;

/// Evaluation interval: the shortest window. A finer one would make a hundred months too slow.
const SLOT: Tick = RULES[0].short;

/// A job that counts the pages in each of [`N_MONTHS`] months of 30 days that meet the SLO.
pub struct QuietMonths {
    settings: Settings,
    n_calls: Vec<u32>,
    run: AlarmJob,
}

impl QuietMonths {
    /// Uses the traffic, SLO and rules of the given settings, without their incident.
    pub fn new(of: &Settings) -> QuietMonths {
        let curve = vec![Part { from: Tick::ZERO, failing_ppm: of.allowed_ppm / 2 }];
        let settings = Settings { curve, end: PERIOD, ..of.clone() };
        QuietMonths { run: AlarmJob::in_slots(&settings, SLOT), n_calls: Vec::new(), settings }
    }
}

impl Job for QuietMonths {
    type Output = Vec<u32>;

    fn advance(&mut self, units: u32) -> Option<Vec<u32>> {
        // A caller that wants the whole result at once passes more units than a month has.
        let outcome = self.run.advance(units)?;
        self.n_calls.push(outcome.calls().len() as u32);
        if self.n_calls.len() as u32 == N_MONTHS {
            return Some(std::mem::take(&mut self.n_calls));
        }
        self.settings.seed = self.settings.seed.wrapping_add(1);
        self.run = AlarmJob::in_slots(&self.settings, SLOT);
        None
    }

    fn done_permille(&self) -> u16 {
        let n_done = self.n_calls.len() as u32 * 1_000 + u32::from(self.run.done_permille());
        (n_done / N_MONTHS) as u16
    }
}
