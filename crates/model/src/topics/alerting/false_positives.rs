//! False-positive rate of the alerting rules, measured over months that spend only half of the error budget.

use super::{AlertJob, ErrorSegment, PERIOD, RULES, Settings};
use crate::job::Job;
use crate::units::tick::Tick;

/// Number of simulated months.
pub const N_MONTHS: u32 = 100;

/// Evaluation interval: the shortest window. A finer one would make a hundred months too slow.
const SLOT: Tick = RULES[0].short;

/// A job that counts the pages in each of [`N_MONTHS`] months of 30 days that meet the SLO.
pub struct FalsePositiveJob {
    settings: Settings,
    n_pages: Vec<u32>,
    run: AlertJob,
}

impl FalsePositiveJob {
    /// Uses the traffic, SLO and rules of the given settings, without their incident.
    pub fn new(base: &Settings) -> FalsePositiveJob {
        let curve = vec![ErrorSegment { from: Tick::ZERO, failing_ppm: base.allowed_ppm / 2 }];
        let settings = Settings { curve, end: PERIOD, ..base.clone() };
        FalsePositiveJob { run: AlertJob::with_slot(&settings, SLOT), n_pages: Vec::new(), settings }
    }
}

impl Job for FalsePositiveJob {
    type Output = Vec<u32>;

    fn advance(&mut self, units: u32) -> Option<Vec<u32>> {
        // A caller that wants the whole result at once passes more units than a month has.
        let outcome = self.run.advance(units)?;
        self.n_pages.push(outcome.pages().len() as u32);
        if self.n_pages.len() as u32 == N_MONTHS {
            return Some(std::mem::take(&mut self.n_pages));
        }
        self.settings.seed = self.settings.seed.wrapping_add(1);
        self.run = AlertJob::with_slot(&self.settings, SLOT);
        None
    }

    fn done_permille(&self) -> u16 {
        let n_done = self.n_pages.len() as u32 * 1_000 + u32::from(self.run.done_permille());
        (n_done / N_MONTHS) as u16
    }
}
