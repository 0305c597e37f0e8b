//! Compares automatic and manual rebalancing under the same incident. Automatic rebalancing can turn the false
//! positives of a failure detector into a cascading failure.

mod lanes;

use faultline_model::placement::overload::{self, DURATION_S, Decider, Event, Overload, OverloadOutcome};
use faultline_model::placement::ring::node_label;
use yew::prelude::*;

use self::lanes::{LANE, LEFT, Mark, NodeState, baseline};
use super::settings::RebalancingConfig;
use super::strings::overload as strings;
use crate::lab_kit::controls::{field, fields};
use crate::lab_kit::session::Session;
use crate::ui::table::{head, row, table};
use crate::ui::widgets::{hint, panel, status};
use crate::viz::chart::{Axis, Chart, Series, chart};

/// Maximum number of events listed.
const EVENTS_MAX: usize = 60;
/// Seconds per point of the chart.
const POINT_S: usize = 20;

/// Outcomes of the same settings under automatic and under manual rebalancing.
#[derive(Debug, Clone, PartialEq)]
pub struct OverloadRuns(pub [OverloadOutcome; 2]);

impl OverloadRuns {
    /// Runs both simulations.
    pub fn compute(settings: &Overload) -> OverloadRuns {
        OverloadRuns(DECIDERS.map(|decider| overload::run(&Overload { decider, ..*settings })))
    }
}

/// The deciders, in the order of [`OverloadRuns`].
pub const DECIDERS: [Decider; 2] = [Decider::Cluster, Decider::Human];

/// Renders the overload panel.
pub fn overload_panel(session: &Session<RebalancingConfig>, runs: &OverloadRuns, is_narrow: bool) -> Html {
    let render_run = |(decider, outcome): (&Decider, &OverloadOutcome)| run_timeline(*decider, outcome, is_narrow);
    panel(
        "overload whole",
        strings::TITLE,
        vec![
            hint(strings::INTRO),
            html! {
                <div class="overload-parts">
                    <div>{ settings(session) }</div>
                    <div>
                        { status(strings::description(runs)) }
                        { totals_table(runs) }
                        { failure_chart(runs, is_narrow) }
                    </div>
                </div>
            },
            html! { <div class="overload-sides">{ for DECIDERS.iter().zip(&runs.0).map(render_run) }</div> },
            hint(strings::LANES_HINT),
        ],
    )
}

fn settings(session: &Session<RebalancingConfig>) -> Html {
    html! {
        <div class="fields">
            { for ["o", "ol", "ox", "oh", "ot", "oa", "oo"].map(|key| field(session, key)) }
            <details>
                <summary>{ strings::MORE }</summary>
                { fields(session, "", &["on", "om", "os"]) }
            </details>
        </div>
    }
}

/// Renders the totals of both runs.
fn totals_table(runs: &OverloadRuns) -> Html {
    let totals_row =
        |(decider, outcome): (&Decider, &OverloadOutcome)| row(strings::decider(*decider), strings::totals(outcome));
    let rows = DECIDERS.iter().zip(&runs.0).map(totals_row).collect();
    table(strings::TOTALS, &head(&strings::TOTALS_HEAD), rows)
}

/// Renders the share of failed requests over time.
fn failure_chart(runs: &OverloadRuns, is_narrow: bool) -> Html {
    let series = DECIDERS.iter().zip(&runs.0).map(|(decider, outcome)| {
        let points = outcome.moments.chunks(POINT_S).zip(outcome.failed.chunks(POINT_S)).enumerate();
        let points = points.map(|(at, (samples, failed))| {
            let n_requests: u32 = samples.iter().flatten().map(|sample| sample.asked).sum();
            let percent = f64::from(failed.iter().sum::<u32>()) * 100.0 / f64::from(n_requests.max(1));
            ((at * POINT_S) as f64 / 60.0, percent)
        });
        Series { name: strings::decider(*decider).to_owned(), points: points.collect(), band: Vec::new() }
    });
    let series: Vec<Series> = series.collect();
    let highest = series.iter().flat_map(|series| &series.points).fold(0.0, |most: f64, (_, y)| most.max(*y));
    let to = [1.0, 2.0, 5.0, 10.0, 20.0, 50.0, 100.0].into_iter().find(|to| *to >= highest).unwrap_or(100.0);
    let axis = |label: &str, to, decimals| Axis { label: label.to_owned(), from: 0.0, to, is_log: false, decimals };
    chart(&Chart {
        description: strings::description(runs),
        x: axis(strings::TIME, f64::from(DURATION_S) / 60.0, 1),
        y: axis(strings::FAILING, to, 1),
        series,
        markers: Vec::new(),
        cursor: None,
        is_narrow,
    })
}

/// Renders one run: each node's state over time, and the event log.
fn run_timeline(decider: Decider, outcome: &OverloadOutcome, is_narrow: bool) -> Html {
    let geometry = lanes::lanes(outcome, is_narrow);
    let n_more = outcome.events.len().saturating_sub(EVENTS_MAX);
    let event = |(at, event): (usize, &Event)| html! { <li key={at}>{ event.to_string() }</li> };
    let tick = |(x, name): &(u32, String)| {
        let (x, y) = (x.to_string(), (geometry.height - 4).to_string());
        html! { <text class="tick" {x} {y} text-anchor="middle">{ name.clone() }</text> }
    };
    let view_box = format!("0 0 {} {}", geometry.width, geometry.height);
    let line_x = geometry.incident_x.to_string();
    let line_end = (geometry.height - 16).to_string();
    html! {
        <figure key={strings::decider(decider)} class="lanes">
            <figcaption>{ strings::decider(decider) }</figcaption>
            <svg role="img" aria-label={strings::lanes(decider, outcome)} viewBox={view_box}>
                { for geometry.lanes.iter().enumerate().map(lane) }
                <line class="trouble" x1={line_x.clone()} x2={line_x} y1="2" y2={line_end} />
                { for geometry.ticks.iter().map(tick) }
            </svg>
            <details>
                <summary>{ strings::events(outcome.events.len()) }</summary>
                <ol class="events">{ for outcome.events.iter().take(EVENTS_MAX).enumerate().map(event) }</ol>
                if n_more > 0 {
                    <p class="hint">{ strings::more_events(n_more) }</p>
                }
            </details>
        </figure>
    }
}

fn lane((node, marks): (usize, &Vec<Mark>)) -> Html {
    let mark = |(at, mark): (usize, &Mark)| {
        let height = mark.state.height();
        let (x, y) = (mark.x.to_string(), (mark.y - height).to_string());
        let class = match mark.state {
            NodeState::Healthy => "fine",
            NodeState::Busy => "busy",
            NodeState::Slow => "slow",
            NodeState::Suspected => "suspected",
            NodeState::Down => "down",
        };
        html! { <rect key={at} {class} {x} {y} width={mark.width.to_string()} height={height.to_string()} /> }
    };
    let (x, y) = ((LEFT - 4).to_string(), (baseline(node) - LANE / 4).to_string());
    html! {
        <g key={node}>
            <text {x} {y} text-anchor="end">{ node_label(node as u16) }</text>
            { for marks.iter().enumerate().map(mark) }
        </g>
    }
}
