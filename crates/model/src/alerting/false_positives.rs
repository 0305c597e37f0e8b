//! How often there are false alarms: months in which half as many requests fail as may.

use super::{AlarmJob, PERIOD, Part, RULES, Settings};
use crate::job::Job;
use crate::tick::Tick;

/// How many months there are.
pub const N_MONTHS: u32 = 100;

/// How often the rules are looked at: often enough for the shortest window, since a hundred months are long.
const SLOT: Tick = RULES[0].short;

/// The months in the making. Gives the calls of each month of 30 days.
pub struct QuietMonths {
    settings: Settings,
    n_calls: Vec<u32>,
    run: AlarmJob,
}

impl QuietMonths {
    /// With the traffic, the objective and the rules of these settings, and no trouble.
    pub fn new(of: &Settings) -> QuietMonths {
        let curve = vec![Part { from: Tick::ZERO, failing_ppm: of.allowed_ppm / 2 }];
        let settings = Settings { curve, end: PERIOD, ..of.clone() };
        QuietMonths { run: AlarmJob::in_slots(&settings, SLOT), n_calls: Vec::new(), settings }
    }
}

impl Job for QuietMonths {
    type Output = Vec<u32>;

    fn advance(&mut self, units: u32) -> Option<Vec<u32>> {
        // Whoever wants all of it at once asks for more units than a month has.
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
