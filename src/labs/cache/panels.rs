//! The panels below the picture: hits over size, figures with their formulae, entries that expire, further settings.

use faultline_model::caching::Rule;
use faultline_model::caching::hits::Counted;
use faultline_model::caching::morning::{END_S, MorningOutcome, PATIENCE_US};
use faultline_model::maths::caching::counted_share;
use yew::prelude::*;

use super::below::CacheVisit;
use super::run::{CacheRun, SIZES_PERCENT, compared};
use super::settings::CacheConfig;
use super::view::{WORK, zipf};
use super::words;
use crate::kit::fields::{field, fields, session_tools};
use crate::kit::session::Session;
use crate::ui::chart::{Axis, Chart, Series, chart};
use crate::ui::panel::{hint, nothing, panel, paragraph, status};
use crate::ui::table::{Row, head, row, table};
use crate::work;

/// Hits over the room in the cache, for a few rules.
pub fn by_size(of: &CacheVisit) -> Html {
    let bar = work::bar(&of.sizing, &WORK);
    let sized = of.sized.as_ref().and_then(|done| match &done.run {
        CacheRun::Rules(counted) => Some((&done.config, counted)),
        _ => None,
    });
    let drawn = sized.map_or_else(nothing, |(config, counted)| curves(config, counted, of));
    panel("by-size", words::BY_SIZE, vec![drawn, bar, hint(words::SIZES_HINT)])
}

fn curves(config: &CacheConfig, counted: &[Counted], of: &CacheVisit) -> Html {
    let line = |(rule, counted): (Rule, &[Counted])| {
        let shares = || counted.iter().map(counted_share);
        Series {
            name: words::short(rule).to_owned(),
            points: counted.iter().zip(shares()).map(|(at, share)| (at.room.into(), share.value * 100.0)).collect(),
            band: shares()
                .map(|share| ((share.value - share.half) * 100.0, (share.value + share.half) * 100.0))
                .collect(),
        }
    };
    let to = f64::from(config.n_keys);
    chart(&Chart {
        description: words::SIZES_SAID.to_owned(),
        x: Axis { label: words::SIZES_X.to_owned(), from: (to / 100.0).max(1.0), to, is_log: true, decimals: 0 },
        y: Axis { label: words::SIZES_Y.to_owned(), from: 0.0, to: 100.0, is_log: false, decimals: 1 },
        series: compared(config.rule).into_iter().zip(counted.chunks(SIZES_PERCENT.len())).map(line).collect(),
        markers: Vec::new(),
        here: Some(of.session.config.room.into()),
        is_narrow: of.frame.room.is_narrow,
    })
}

/// What came of the run, in numbers.
pub fn figures(of: &CacheVisit) -> Html {
    let config = &of.shown;
    let parts = match &of.done.run {
        CacheRun::Morning(run) => {
            vec![paragraph(words::whole_load(config, run)), queue(config, run, of.frame.room.is_narrow)]
        }
        CacheRun::Rules(counted) => {
            let line = |counted: &Counted| Row {
                class: if counted.rule == config.rule { "here" } else { "" },
                ..row(words::short(counted.rule), words::rule_cells(config, counted))
            };
            let rows = counted.iter().map(line).collect();
            vec![table(words::FIGURES, &head(&words::RULES_COLUMNS), rows), hint(words::FORMULAS)]
        }
        CacheRun::Steps(all) => {
            let line = |(rule, asked): (Rule, &Vec<_>)| row(words::short(rule), vec![words::n_hits(asked).to_string()]);
            let rows = Rule::ALL.into_iter().zip(all).map(line).collect();
            vec![table(words::FIGURES, &head(&words::STEPS_COLUMNS), rows), hint(words::STEPS_HINT)]
        }
    };
    panel("figures", words::FIGURES, parts)
}

/// How long a request would wait at the database, over the morning.
fn queue(config: &CacheConfig, run: &MorningOutcome, is_narrow: bool) -> Html {
    let wait = |waiting: u32| f64::from(waiting) / f64::from(config.capacity);
    let points: Vec<(f64, f64)> =
        (0..).zip(&run.seconds).map(|(at, second)| (at.into(), wait(second.waiting))).collect();
    let highest = points.iter().fold(2.0, |most: f64, (_, wait)| most.max(*wait));
    let patience = PATIENCE_US as f64 / 1e6;
    chart(&Chart {
        description: words::queue_said(config, run),
        x: Axis { label: words::QUEUE_X.to_owned(), from: 0.0, to: END_S.into(), is_log: false, decimals: 0 },
        y: Axis { label: words::QUEUE_Y.to_owned(), from: 0.0, to: highest, is_log: false, decimals: 1 },
        series: vec![
            Series { name: words::QUEUE_SERIES.to_owned(), points, band: Vec::new() },
            Series {
                name: words::PATIENCE.to_owned(),
                points: vec![(0.0, patience), (END_S.into(), patience)],
                band: Vec::new(),
            },
        ],
        markers: Vec::new(),
        here: None,
        is_narrow,
    })
}

/// A key with a time to live.
pub fn expiry(of: &CacheVisit) -> Html {
    let fields = fields(&of.session, "inline", &["every", "ttl"]);
    panel("expiry", words::EXPIRY, vec![fields, status(words::expiry(&of.session.config)), hint(words::EXPIRY_SAID)])
}

/// Settings that are needed more rarely. Those that stand beside the picture are not repeated.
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
    panel("more", words::MORE, vec![fields, html! { <p class="tools">{ session_tools(session, words::RESET) }</p> }])
}
