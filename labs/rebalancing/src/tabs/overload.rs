//! Compares automatic and manual rebalancing under the same incident. Automatic rebalancing can turn the false
//! positives of a failure detector into a cascading failure.

use faultline_lab_kit::sections::side_topic::SideTopic;
use faultline_model::partitioning::placement::overload::{
    self, DURATION_S, Overload, OverloadOutcome, RebalancingMode,
};
use faultline_ui::widgets::status;
use faultline_viz::chart::{Axis, Chart, Series, chart};
use yew::prelude::*;

use crate::strings::overload as strings;

pub const AUTOMATION: SideTopic = SideTopic {
    part: "overload",
    title: strings::TITLE,
    keys: &["o", "on", "ol", "ox", "om", "ot", "oh", "os", "oa", "oo"],
};
/// Seconds per point of the chart.
const POINT_S: usize = 20;

/// Outcomes of the same settings under automatic and under manual rebalancing.
#[derive(Debug, Clone, PartialEq)]
pub struct OverloadRuns(pub [OverloadOutcome; 2]);

impl OverloadRuns {
    /// Runs both simulations.
    pub fn compute(settings: &Overload) -> OverloadRuns {
        OverloadRuns(MODES.map(|mode| overload::run(&Overload { mode, ..*settings })))
    }
}

/// The deciders, in the order of [`OverloadRuns`].
pub const MODES: [RebalancingMode; 2] = [RebalancingMode::Cluster, RebalancingMode::Human];

/// Renders the chart, with its totals below it.
pub fn figure(settings: &Overload, is_narrow: bool) -> Html {
    let runs = OverloadRuns::compute(settings);
    html! { <div>{ chart(&failure_chart(&runs, is_narrow)) }{ status(strings::description(&runs)) }</div> }
}

/// Charts the share of failed requests over time.
pub fn failure_chart(runs: &OverloadRuns, is_narrow: bool) -> Chart {
    let series = MODES.iter().zip(&runs.0).map(|(mode, outcome)| {
        let points = outcome.snapshots.chunks(POINT_S).zip(outcome.failed.chunks(POINT_S)).enumerate();
        let points = points.map(|(at, (samples, failed))| {
            let n_requests: u32 = samples.iter().flatten().map(|sample| sample.requests).sum();
            let percent = f64::from(failed.iter().sum::<u32>()) * 100.0 / f64::from(n_requests.max(1));
            ((at * POINT_S) as f64 / 60.0, percent)
        });
        Series { name: mode_label(*mode).to_owned(), points: points.collect(), band: Vec::new() }
    });
    let series: Vec<Series> = series.collect();
    let highest = series.iter().flat_map(|series| &series.points).fold(0.0, |most: f64, (_, y)| most.max(*y));
    // The axis rarely changes, so that the figure's settings can be compared.
    let to = if highest <= 20.0 { 20.0 } else { 100.0 };
    let axis = |label: &str, to, decimals| Axis { label: label.to_owned(), from: 0.0, to, is_log: false, decimals };
    Chart {
        description: strings::description(runs),
        x: axis("Time, min", f64::from(DURATION_S) / 60.0, 1),
        y: axis("Failed requests, %", to, 1),
        series,
        markers: Vec::new(),
        cursor: None,
        is_narrow,
    }
}

fn mode_label(mode: RebalancingMode) -> &'static str {
    match mode {
        RebalancingMode::Cluster => "Automatic",
        RebalancingMode::Human => "Manual",
    }
}
