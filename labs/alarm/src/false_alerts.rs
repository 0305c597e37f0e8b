//! Table of false alerts per month by traffic volume, estimated by simulation.

use faultline_model::job::Job;
use faultline_model::topics::alerting::{FalsePositiveJob, Settings};
use faultline_platform::jobs::{self, use_job_if};
use faultline_ui::table::{head, row, table};
use faultline_ui::widgets::{hint, panel};
use yew::prelude::*;

use super::strings;

/// Traffic volumes to compare, in requests per hour.
const LOADS: [u32; 4] = [10, 100, 1_000, 10_000];

/// Job that simulates incident-free months at each of the [`LOADS`].
struct FalseAlertJob {
    settings: Settings,
    results: Vec<Vec<u32>>,
    months: FalsePositiveJob,
}

impl FalseAlertJob {
    fn new(base: &Settings) -> FalseAlertJob {
        let settings = Settings { per_hour: LOADS[0], ..base.clone() };
        FalseAlertJob { months: FalsePositiveJob::new(&settings), results: Vec::new(), settings }
    }
}

impl Job for FalseAlertJob {
    /// Pages per month, for each traffic volume.
    type Output = Vec<Vec<u32>>;

    fn advance(&mut self, units: u32) -> Option<Self::Output> {
        let months = self.months.advance(units)?;
        self.results.push(months);
        let Some(per_hour) = LOADS.get(self.results.len()) else { return Some(std::mem::take(&mut self.results)) };
        self.settings.per_hour = *per_hour;
        self.months = FalsePositiveJob::new(&self.settings);
        None
    }

    fn done_permille(&self) -> u16 {
        (self.results.len() as u16 * 1_000 + self.months.done_permille()) / LOADS.len() as u16
    }
}

#[derive(Properties, PartialEq)]
pub struct FalseAlertsProps {
    pub settings: Settings,
    /// Whether the tab is open. The simulation only runs if it is.
    pub is_open: bool,
}

const FALSE_ALERTS_JOB: faultline_platform::jobs::ProgressStrings = faultline_platform::jobs::ProgressStrings {
    running: "Simulating 100 months …",
    stopped: "Stopped. The table is incomplete.",
    stop: "Stop",
    resume: "Resume",
};

/// The table of false alerts.
#[component]
pub fn FalseAlerts(FalseAlertsProps { settings, is_open }: &FalseAlertsProps) -> Html {
    // Incident-free months do not depend on the error curve or the run length, so the key omits them.
    let key = Settings { curve: Vec::new(), per_hour: 0, end: Default::default(), ..settings.clone() };
    let job = use_job_if(*is_open, key, || Some(FalseAlertJob::new(settings)));
    let table_row = |(per_hour, months): (u32, &Vec<u32>)| {
        let closed_form = strings::pages_closed_form(&Settings { per_hour, ..settings.clone() })
            .unwrap_or_else(|| "no formula".to_owned());
        row(
            faultline_platform::format::format_thousands(per_hour.into()),
            vec![strings::pages_per_month(months), closed_form],
        )
    };
    let rows = job.output.iter().flat_map(|results| LOADS.into_iter().zip(results.iter())).map(table_row).collect();
    let children = vec![
        hint(
            "The table simulates 100 months at half the error rate that the SLO allows, so every page is a false \
             alarm. ± is the 95 % confidence interval of the mean.",
        ),
        jobs::progress_bar(&job.progress, &FALSE_ALERTS_JOB),
        table(strings::FALSE_ALERTS, &head(&["Requests per hour", "False alarms per month", "Formula"]), rows),
    ];
    panel("quiet", strings::FALSE_ALERTS, children)
}
