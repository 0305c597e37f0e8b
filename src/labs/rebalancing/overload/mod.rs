//! Compares automatic and manual rebalancing under the same incident. Automatic rebalancing can turn the false
//! positives of a failure detector into a cascading failure.

mod lanes;

use faultline_model::placement::overload::{self, DURATION_S, Decider, Event, Overload, OverloadOutcome};
use faultline_model::placement::ring::letters;
use yew::prelude::*;

use self::lanes::{LANE, LEFT, Mark, State, foot};
use super::settings::RebalancingConfig;
use super::strings::overload as words;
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
pub struct Both(pub [OverloadOutcome; 2]);

impl Both {
    /// Runs both simulations.
    pub fn of(settings: &Overload) -> Both {
        Both(DECIDERS.map(|decider| overload::run(&Overload { decider, ..*settings })))
    }
}

/// The deciders, in the order of [`OverloadRuns`].
pub const DECIDERS: [Decider; 2] = [Decider::Cluster, Decider::Human];

/// Renders the overload panel.
pub fn overloaded(session: &Session<RebalancingConfig>, both: &Both, is_narrow: bool) -> Html {
    let drawn = |(decider, outcome): (&Decider, &OverloadOutcome)| side(*decider, outcome, is_narrow);
    panel(
        "overload whole",
        words::TITLE,
        vec![
            hint(words::INTRO),
            html! {
                <div class="overload-parts">
                    <div>{ settings(session) }</div>
                    <div>
                        { status(words::description(both)) }
                        { sums(both) }
                        { failing(both, is_narrow) }
                    </div>
                </div>
            },
            html! { <div class="overload-sides">{ for DECIDERS.iter().zip(&both.0).map(drawn) }</div> },
            hint(words::LANES_HINT),
        ],
    )
}

fn settings(session: &Session<RebalancingConfig>) -> Html {
    html! {
        <div class="fields">
            { for ["o", "ol", "ox", "oh", "ot", "oa", "oo"].map(|key| field(session, key)) }
            <details>
                <summary>{ words::MORE }</summary>
                { fields(session, "", &["on", "om", "os"]) }
            </details>
        </div>
    }
}

/// Renders the totals of both runs.
fn sums(both: &Both) -> Html {
    let side = |(decider, outcome): (&Decider, &OverloadOutcome)| row(words::decider(*decider), words::sums(outcome));
    let rows = DECIDERS.iter().zip(&both.0).map(side).collect();
    table(words::SUMS, &head(&words::SUMS_HEAD), rows)
}

/// Renders the share of failed requests over time.
fn failing(both: &Both, is_narrow: bool) -> Html {
    let series = DECIDERS.iter().zip(&both.0).map(|(decider, outcome)| {
        let points = outcome.moments.chunks(POINT_S).zip(outcome.failed.chunks(POINT_S)).enumerate();
        let points = points.map(|(at, (moments, failed))| {
            let n_asked: u32 = moments.iter().flatten().map(|moment| moment.asked).sum();
            let percent = f64::from(failed.iter().sum::<u32>()) * 100.0 / f64::from(n_asked.max(1));
            ((at * POINT_S) as f64 / 60.0, percent)
        });
        Series { name: words::decider(*decider).to_owned(), points: points.collect(), band: Vec::new() }
    });
    let series: Vec<Series> = series.collect();
    let highest = series.iter().flat_map(|series| &series.points).fold(0.0, |most: f64, (_, y)| most.max(*y));
    let to = [1.0, 2.0, 5.0, 10.0, 20.0, 50.0, 100.0].into_iter().find(|to| *to >= highest).unwrap_or(100.0);
    let axis = |label: &str, to, decimals| Axis { label: label.to_owned(), from: 0.0, to, is_log: false, decimals };
    chart(&Chart {
        description: words::description(both),
        x: axis(words::TIME, f64::from(DURATION_S) / 60.0, 1),
        y: axis(words::FAILING, to, 1),
        series,
        markers: Vec::new(),
        here: None,
        is_narrow,
    })
}

/// Renders one run: each node's state over time, and the event log.
fn side(decider: Decider, outcome: &OverloadOutcome, is_narrow: bool) -> Html {
    let drawn = lanes::lanes(outcome, is_narrow);
    let n_more = outcome.events.len().saturating_sub(EVENTS_MAX);
    let event = |(at, event): (usize, &Event)| html! { <li key={at}>{ event.to_string() }</li> };
    let tick = |(x, name): &(u32, String)| {
        let (x, y) = (x.to_string(), (drawn.height - 4).to_string());
        html! { <text class="tick" {x} {y} text-anchor="middle">{ name.clone() }</text> }
    };
    let view_box = format!("0 0 {} {}", drawn.width, drawn.height);
    let line_x = drawn.trouble_x.to_string();
    let line_end = (drawn.height - 16).to_string();
    html! {
        <figure key={words::decider(decider)} class="lanes">
            <figcaption>{ words::decider(decider) }</figcaption>
            <svg role="img" aria-label={words::lanes(decider, outcome)} viewBox={view_box}>
                { for drawn.lanes.iter().enumerate().map(lane) }
                <line class="trouble" x1={line_x.clone()} x2={line_x} y1="2" y2={line_end} />
                { for drawn.ticks.iter().map(tick) }
            </svg>
            <details>
                <summary>{ words::events(outcome.events.len()) }</summary>
                <ol class="events">{ for outcome.events.iter().take(EVENTS_MAX).enumerate().map(event) }</ol>
                if n_more > 0 {
                    <p class="hint">{ words::more_events(n_more) }</p>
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
            State::Fine => "fine",
            State::Busy => "busy",
            State::Slow => "slow",
            State::Suspected => "suspected",
            State::Down => "down",
        };
        html! { <rect key={at} {class} {x} {y} width={mark.width.to_string()} height={height.to_string()} /> }
    };
    let (x, y) = ((LEFT - 4).to_string(), (foot(node) - LANE / 4).to_string());
    html! {
        <g key={node}>
            <text {x} {y} text-anchor="end">{ letters(node as u16) }</text>
            { for marks.iter().enumerate().map(mark) }
        </g>
    }
}
