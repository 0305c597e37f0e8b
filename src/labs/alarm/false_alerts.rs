//! Table of false alerts per month by traffic volume, estimated by simulation.

use faultline_model::alerting::{QuietMonths, Settings};
use faultline_model::job::Job;
use yew::prelude::*;

use super::strings;
use crate::platform::jobs::{self, use_work};
use crate::ui::table::{head, row, table};
use crate::ui::widgets::{hint, panel};

/// Traffic volumes to compare, in requests per hour.
const LOADS: [u32; 4] = [10, 100, 1_000, 10_000];

/// Job that simulates incident-free months at each of the [`LOADS`].
struct Services {
    settings: Settings,
    found: Vec<Vec<u32>>,
    months: QuietMonths,
}

impl Services {
    fn new(of: &Settings) -> Services {
        let settings = Settings { per_hour: LOADS[0], ..of.clone() };
        Services { months: QuietMonths::new(&settings), found: Vec::new(), settings }
    }
}

impl Job for Services {
    /// Pages per month, for each traffic volume.
    type Output = Vec<Vec<u32>>;

    fn advance(&mut self, units: u32) -> Option<Self::Output> {
        let months = self.months.advance(units)?;
        self.found.push(months);
        let Some(per_hour) = LOADS.get(self.found.len()) else { return Some(std::mem::take(&mut self.found)) };
        self.settings.per_hour = *per_hour;
        self.months = QuietMonths::new(&self.settings);
        None
    }

    fn done_permille(&self) -> u16 {
        (self.found.len() as u16 * 1_000 + self.months.done_permille()) / LOADS.len() as u16
    }
}

#[derive(Properties, PartialEq)]
pub struct QuietProps {
    pub settings: Settings,
    /// Whether the tab is open. The simulation only runs if it is.
    pub is_open: bool,
}

/// The table of false alerts.
#[component]
pub fn Quiet(QuietProps { settings, is_open }: &QuietProps) -> Html {
    // Incident-free months do not depend on the error curve or the run length, so the key omits them.
    let key = Settings { curve: Vec::new(), per_hour: 0, end: Default::default(), ..settings.clone() };
    let work = use_work((key, *is_open), || is_open.then(|| Services::new(settings)));
    let line = |(per_hour, months): (u32, &Vec<u32>)| {
        let closed = strings::calls_closed(&Settings { per_hour, ..settings.clone() });
        row(crate::ui::format::grouped(per_hour.into()), vec![strings::calls(months), closed])
    };
    let rows = work.output.iter().flat_map(|found| LOADS.into_iter().zip(found.iter())).map(line).collect();
    let parts = vec![
        hint(strings::QUIET_HINT),
        jobs::bar(&work.progress, &strings::QUIET_WORK),
        table(strings::QUIET, &head(&strings::QUIET_HEAD), rows),
    ];
    panel("quiet", strings::QUIET, parts)
}
