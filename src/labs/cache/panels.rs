//! Tab contents of the caching lab: hit ratio by cache size, metrics with their formulae, TTL expiry and further
//! settings.

use faultline_model::caching::Rule;
use faultline_model::caching::cold_start::{END_S, MorningOutcome, PATIENCE_US};
use faultline_model::caching::hits::Counted;
use faultline_model::maths::caching::counted_share;
use yew::prelude::*;

use super::run::{CacheRun, SIZES_PERCENT, compared};
use super::settings::CacheConfig;
use super::strings;
use super::tabs::CacheVisit;
use super::view::{WORK, zipf};
use crate::lab_kit::controls::{field, fields, session_tools};
use crate::lab_kit::session::Session;
use crate::platform::jobs;
use crate::ui::table::{Row, head, row, table};
use crate::ui::widgets::{hint, nothing, panel, paragraph, status};
use crate::viz::chart::{Axis, Chart, Series, chart};

/// Renders the chart of hit ratio against cache size for a few policies.
pub fn by_size(of: &CacheVisit) -> Html {
    let bar = jobs::bar(&of.sizing, &WORK);
    let sized = of.sized.as_ref().and_then(|done| match &done.run {
        CacheRun::Rules(counted) => Some((&done.config, counted)),
        _ => None,
    });
    let drawn = sized.map_or_else(nothing, |(config, counted)| curves(config, counted, of));
    panel("by-size", strings::BY_SIZE, vec![drawn, bar, hint(strings::SIZES_HINT)])
}

fn curves(config: &CacheConfig, counted: &[Counted], of: &CacheVisit) -> Html {
    let line = |(rule, counted): (Rule, &[Counted])| {
        let shares = || counted.iter().map(counted_share);
        Series {
            name: strings::short(rule).to_owned(),
            points: counted.iter().zip(shares()).map(|(at, share)| (at.room.into(), share.value * 100.0)).collect(),
            band: shares()
                .map(|share| ((share.value - share.half) * 100.0, (share.value + share.half) * 100.0))
                .collect(),
        }
    };
    let to = f64::from(config.n_keys);
    chart(&Chart {
        description: strings::SIZES_SAID.to_owned(),
        x: Axis { label: strings::SIZES_X.to_owned(), from: (to / 100.0).max(1.0), to, is_log: true, decimals: 0 },
        y: Axis { label: strings::SIZES_Y.to_owned(), from: 0.0, to: 100.0, is_log: false, decimals: 1 },
        series: compared(config.rule).into_iter().zip(counted.chunks(SIZES_PERCENT.len())).map(line).collect(),
        markers: Vec::new(),
        here: Some(of.session.config.room.into()),
        is_narrow: of.frame.room.is_narrow,
    })
}

/// Renders the metrics of the run.
pub fn figures(of: &CacheVisit) -> Html {
    let config = &of.shown;
    let parts = match &of.done.run {
        CacheRun::Morning(run) => {
            vec![paragraph(strings::whole_load(config, run)), queue(config, run, of.frame.room.is_narrow)]
        }
        CacheRun::Rules(counted) => {
            let line = |counted: &Counted| Row {
                class: if counted.rule == config.rule { "here" } else { "" },
                ..row(strings::short(counted.rule), strings::rule_cells(config, counted))
            };
            let rows = counted.iter().map(line).collect();
            vec![table(strings::FIGURES, &head(&strings::RULES_COLUMNS), rows), hint(strings::FORMULAS)]
        }
        CacheRun::Steps(all) => {
            let line =
                |(rule, asked): (Rule, &Vec<_>)| row(strings::short(rule), vec![strings::n_hits(asked).to_string()]);
            let rows = Rule::ALL.into_iter().zip(all).map(line).collect();
            vec![table(strings::FIGURES, &head(&strings::STEPS_COLUMNS), rows), hint(strings::STEPS_HINT)]
        }
    };
    panel("figures", strings::FIGURES, parts)
}

/// Renders the chart of queueing delay at the database during the cold start.
fn queue(config: &CacheConfig, run: &MorningOutcome, is_narrow: bool) -> Html {
    let wait = |waiting: u32| f64::from(waiting) / f64::from(config.capacity);
    let points: Vec<(f64, f64)> =
        (0..).zip(&run.seconds).map(|(at, second)| (at.into(), wait(second.waiting))).collect();
    let highest = points.iter().fold(2.0, |most: f64, (_, wait)| most.max(*wait));
    let patience = PATIENCE_US as f64 / 1e6;
    chart(&Chart {
        description: strings::queue_said(config, run),
        x: Axis { label: strings::QUEUE_X.to_owned(), from: 0.0, to: END_S.into(), is_log: false, decimals: 0 },
        y: Axis { label: strings::QUEUE_Y.to_owned(), from: 0.0, to: highest, is_log: false, decimals: 1 },
        series: vec![
            Series { name: strings::QUEUE_SERIES.to_owned(), points, band: Vec::new() },
            Series {
                name: strings::PATIENCE.to_owned(),
                points: vec![(0.0, patience), (END_S.into(), patience)],
                band: Vec::new(),
            },
        ],
        markers: Vec::new(),
        here: None,
        is_narrow,
    })
}

/// Renders the calculator for a key with a time to live (TTL).
pub fn expiry(of: &CacheVisit) -> Html {
    let fields = fields(&of.session, "inline", &["every", "ttl"]);
    panel(
        "expiry",
        strings::EXPIRY,
        vec![fields, status(strings::expiry(&of.session.config)), hint(strings::EXPIRY_SAID)],
    )
}

/// Renders the less common settings, omitting those shown beside the visualisation.
pub fn more(session: &Session<CacheConfig>) -> Html {
    use super::settings::View;
    let keys: &[&str] = match session.config.view {
        View::Morning if session.config.per_s.is_some() => &["rule", "asks", "keys", "seed"],
        View::Morning => &["rule", "asks", "db", "busy", "keys", "seed"],
        View::Rules => &["keys", "seed"],
        View::Steps => &[],
    };
    let is_drawn = session.config.view != View::Steps;
    let fields = html! {
        <div class="fields">
            { for keys.iter().map(|key| field(session, key)) }
            { if is_drawn { zipf(session) } else { nothing() } }
        </div>
    };
    panel(
        "more",
        strings::MORE,
        vec![fields, html! { <p class="tools">{ session_tools(session, strings::RESET) }</p> }],
    )
}
