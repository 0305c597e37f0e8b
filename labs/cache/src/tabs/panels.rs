//! Tab contents of the caching lab: hit ratio by cache size, metrics with their formulae, TTL expiry and further
//! settings.

use faultline_lab_kit::controls::fields;
use faultline_lab_kit::page_state::session::Session;
use faultline_model::topics::caching::EvictionPolicy;
use faultline_model::topics::caching::cache_aside::Step;
use faultline_model::topics::caching::cold_start::{CLIENT_TIMEOUT_US, ColdStartOutcome, END_S};
use faultline_model::topics::caching::formulas::{measured_hit_ratio, sample_ttl_hit_ratio, ttl_hit_ratio};
use faultline_model::topics::caching::hits::HitCounts;
use faultline_model::units::tick::Tick;
use faultline_platform::format::{counted, format_thousands, percent_number, percent_rounded_down};
use faultline_platform::{format, jobs};
use faultline_ui::table::{Row, head, row, table};
use faultline_ui::widgets::{hint, panel, paragraph, placeholder, status};
use faultline_viz::chart::{Axis, Chart, Series, chart};
use faultline_viz::verdicts::{VerdictLine, VerdictStatus, verdicts};
use yew::prelude::*;

use super::CacheTabProps;
use crate::run::slots::Score;
use crate::run::{CacheRun, SIZES_PERCENT, charted_policies, outage};
use crate::settings::CacheConfig;
use crate::strings;
use crate::view::JOB_STRINGS;

const SIZES_HINT: &str = "The vertical line marks your cache size. The optimal policy knows all future requests, so no \
    real cache can use it.";

/// Renders the chart of hit ratio against cache size for a few policies.
pub fn by_size(props: &CacheTabProps) -> Html {
    let bar = jobs::progress_bar(&props.sweep_progress, &JOB_STRINGS);
    let sized = props.sweep.as_ref().and_then(|done| match &done.run {
        CacheRun::Policies(counts) => Some((&done.config, counts)),
        _ => None,
    });
    let chart_view = sized.map_or_else(placeholder, |(config, counts)| curves(config, counts, props));
    panel("by-size", strings::BY_SIZE, vec![chart_view, bar, hint(SIZES_HINT)])
}

fn curves(config: &CacheConfig, counts: &[HitCounts], props: &CacheTabProps) -> Html {
    let line = |(policy, counts): (EvictionPolicy, &[HitCounts])| {
        let shares = || counts.iter().map(measured_hit_ratio);
        Series {
            name: strings::policy_name(policy).to_owned(),
            points: counts.iter().zip(shares()).map(|(at, share)| (at.capacity.into(), share.value * 100.0)).collect(),
            band: shares()
                .map(|share| ((share.value - share.half_width) * 100.0, (share.value + share.half_width) * 100.0))
                .collect(),
        }
    };
    let to = f64::from(config.n_keys);
    chart(&Chart {
        description: "Hit ratio against cache size. A larger cache helps, but with diminishing returns.".to_owned(),
        x: Axis { label: "Cache size, photos".to_owned(), from: (to / 100.0).max(1.0), to, is_log: true, decimals: 0 },
        y: Axis { label: "Hit ratio, %".to_owned(), from: 0.0, to: 100.0, is_log: false, decimals: 1 },
        series: charted_policies(config.policy).into_iter().zip(counts.chunks(SIZES_PERCENT.len())).map(line).collect(),
        markers: Vec::new(),
        cursor: Some(props.session.config.cache_size.into()),
        is_narrow: props.layout.viewport.is_narrow,
    })
}

/// Renders the verdicts on a cold start. The other views have none.
pub fn guarantees(props: &CacheTabProps) -> Html {
    let CacheRun::ColdStart(run) = &props.finished.run else { return placeholder() };
    let outage = outage(run);
    let show_at = outage.map(|(first, _)| Tick::from_secs(u64::from(first + 1)));

    let has_recovered = outage.is_none_or(|(_, end)| end.is_some());
    let mut recovery = verdict(strings::RECOVERS, has_recovered, recovers_text(run), show_at);
    if outage.is_none() {
        recovery.status = VerdictStatus::NotTested;
    }

    let lines = [
        verdict("Requests succeed despite the restart", outage.is_none(), answered_text(run), show_at),
        recovery,
        verdict("The warm cache serves most requests", run.warm_ppm >= 500_000, warm_hits(run), show_at),
    ];
    panel("guarantees", strings::GUARANTEES, vec![verdicts(&lines, &props.playhead)])
}

/// Says whether and when the site recovers from the restart.
fn recovers_text(run: &ColdStartOutcome) -> String {
    let last = run.seconds[run.seconds.len() - 1];
    match outage(run) {
        None => "There was no outage.".to_owned(),
        Some((_, Some(end))) => format!("The site recovered {}\u{a0}s after the restart.", strings::since_flush(end)),
        Some((_, None)) if last.in_time * 100 < last.requests => {
            "Four minutes later, hardly any request succeeds.".to_owned()
        }
        Some((_, None)) => {
            format!(
                "Four minutes later, only {} of requests succeed.",
                percent_rounded_down(last.in_time, last.requests)
            )
        }
    }
}

/// Says how many requests failed.
fn answered_text(run: &ColdStartOutcome) -> String {
    let n_failed = run.seconds.iter().map(|second| u64::from(second.requests - second.in_time)).sum::<u64>();
    match outage(run) {
        None => "The database absorbs the extra misses.".to_owned(),
        Some(_) => counted(n_failed, "request times out or is rejected.", "requests time out or are rejected."),
    }
}

/// Gives the warm cache's hit ratio.
fn warm_hits(run: &ColdStartOutcome) -> String {
    format!("Before the restart, the hit ratio is {}.", format::percent_from_ppm(run.warm_ppm, 1))
}

/// Builds a verdict. Only a violation keeps its `show_at`.
fn verdict(name: &str, holds: bool, sentence: String, show_at: Option<Tick>) -> VerdictLine {
    VerdictLine {
        name: name.to_owned(),
        status: if holds { VerdictStatus::Holds } else { VerdictStatus::Violated },
        sentence,
        show_at: if holds { None } else { show_at },
    }
}

const FORMULAS: &str = "The formulae are Che’s approximation for LRU and FIFO, and the combined share of the most \
    popular photos for LFU. They hold only while popularity is stable.";

/// Renders the metrics of the run.
pub fn metrics(props: &CacheTabProps) -> Html {
    let config = &props.run_config;
    let children = match &props.finished.run {
        CacheRun::ColdStart(run) => {
            vec![paragraph(cold_load(config, run)), queue_delay_chart(config, run, props.layout.viewport.is_narrow)]
        }
        CacheRun::Policies(counts) => {
            let line = |counts: &HitCounts| Row {
                class: if counts.policy == config.policy { "here" } else { "" },
                ..row(strings::policy_name(counts.policy), policy_cells(config, counts))
            };
            let rows = counts.iter().map(line).collect();
            vec![
                table(
                    strings::METRICS,
                    &head(&["Policy", "Hit ratio", "By formula", "Misses per 1,000 requests"]),
                    rows,
                ),
                hint(FORMULAS),
            ]
        }
        CacheRun::Slots(run) => {
            let line = |(policy, steps): &(EvictionPolicy, Vec<Step>)| {
                let Score { n_hits, n_requests } = Score::new(steps);
                row(strings::policy_name(*policy), vec![n_hits.to_string(), (n_requests - n_hits).to_string()])
            };
            vec![table(strings::METRICS, &head(&["Policy", "Hits", "Misses"]), run.policies.iter().map(line).collect())]
        }
    };
    panel("figures", strings::METRICS, children)
}

/// States the rule of thumb that a cold cache is safe if the database can carry the entire load.
fn cold_load(config: &CacheConfig, run: &ColdStartOutcome) -> String {
    let all = counted(run.rate.into(), "query", "queries");
    let capacity = format_thousands(config.capacity.into());
    let verdict = if run.rate <= config.capacity {
        "So a restart is safe."
    } else {
        "So the site survives a restart only if the cache warms up before requests start to time out."
    };
    format!("A cold cache sends up to {all} a second to the database, which can handle {capacity}. {verdict}")
}

/// Returns a policy's hit ratio, measured and by formula, and its misses per 1,000 requests.
fn policy_cells(config: &CacheConfig, counts: &HitCounts) -> Vec<String> {
    let mean = measured_hit_ratio(counts);
    let formula =
        strings::closed_form(config, counts.policy).map_or_else(|| "–".to_owned(), |value| format::percent(value, 1));
    let half = percent_number(mean.half_width, 1);
    vec![format!("{} ± {half}", format::percent(mean.value, 1)), formula, strings::misses_per_thousand(counts)]
}

/// Renders the chart of queueing delay at the database during the cold start.
fn queue_delay_chart(config: &CacheConfig, run: &ColdStartOutcome, is_narrow: bool) -> Html {
    let wait = |waiting: u32| f64::from(waiting) / f64::from(config.capacity);
    let points: Vec<(f64, f64)> =
        (0..).zip(&run.seconds).map(|(at, second)| (at.into(), wait(second.waiting))).collect();
    let highest = points.iter().fold(2.0, |most: f64, (_, wait)| most.max(*wait));
    let timeout = CLIENT_TIMEOUT_US as f64 / 1e6;
    chart(&Chart {
        description: strings::queue_description(config, run),
        x: Axis { label: "Time, s".to_owned(), from: 0.0, to: END_S.into(), is_log: false, decimals: 0 },
        y: Axis {
            label: "Waiting time at the database, s".to_owned(),
            from: 0.0,
            to: highest,
            is_log: false,
            decimals: 1,
        },
        series: vec![
            Series { name: "Wait for a new query".to_owned(), points, band: Vec::new() },
            Series {
                name: "Timeout".to_owned(),
                points: vec![(0.0, timeout), (END_S.into(), timeout)],
                band: Vec::new(),
            },
        ],
        markers: Vec::new(),
        cursor: None,
        is_narrow,
    })
}

const EXPIRY_HINT: &str = "Each miss is followed by hits until the entry expires. With λ reads per second and a TTL of \
    T, the hit ratio is λT / (1 + λT).";

/// Renders the calculator for a key with a time to live (TTL).
pub fn expiry(props: &CacheTabProps) -> Html {
    let fields = fields(&props.session, "inline", &["every", "ttl"]);
    panel("expiry", strings::EXPIRY, vec![fields, status(expiry_text(&props.session.config)), hint(EXPIRY_HINT)])
}

/// Describes the hit ratio of an entry with a TTL, by formula and by simulation.
fn expiry_text(config: &CacheConfig) -> String {
    let CacheConfig { read_interval, time_to_live, seed, .. } = *config;
    let sampled = sample_ttl_hit_ratio(read_interval, time_to_live, seed);
    format!(
        "With a read every {read_interval} and a TTL of {time_to_live}, the hit ratio is {} by formula, and {} ± {} \
         over 100,000 simulated reads.",
        format::percent(ttl_hit_ratio(read_interval, time_to_live), 1),
        format::percent(sampled.value, 1),
        percent_number(sampled.half_width, 1)
    )
}

/// Renders the less common settings, omitting those shown beside the visualisation.
pub fn more(session: &Session<CacheConfig>) -> Html {
    use crate::settings::CacheView;
    let keys: &[&str] = match session.config.view {
        CacheView::ColdStart if session.config.per_s.is_some() => &["rule", "asks", "keys"],
        CacheView::ColdStart if session.config.traffic.is_some() => &["rule", "asks", "db", "keys"],
        CacheView::ColdStart => &["rule", "asks", "db", "busy", "keys"],
        CacheView::Policies => &["keys"],
        CacheView::Photos | CacheView::Typed => return placeholder(),
    };
    let fields = fields(session, "", keys);
    panel("more", strings::MORE, vec![fields])
}
