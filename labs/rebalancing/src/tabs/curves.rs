//! Charts of sampled results next to their closed forms, and a table comparing token (virtual node) counts.

use faultline_model::partitioning::placement::formulas::{hash_cv, ring_cv, ring_max_share};
use faultline_model::partitioning::placement::rebalance::{Load, Stage};
use faultline_platform::format::{fixed, nonzero_percent};
use faultline_ui::table::{Row, head, row, table};
use faultline_ui::widgets::{hint, panel};
use faultline_viz::chart::{Axis, Chart, Series, chart};
use yew::prelude::*;

use super::sampling::Curves;
use crate::settings::RebalancingConfig;
use crate::strings;

const SAMPLING: &str =
    "This appears shortly after you change the settings. It needs at least one change to the cluster.";
const MOVED_CURVE_DESCRIPTION: &str = "The share of keys that move when one server joins, against the number of \
    servers. In a large cluster, hash mod N moves nearly all keys, and a ring moves very few.";
const CURVE_HINT: &str = "The sampled line is the mean of 40 clusters with different ring positions and keys. \
    The band is its 95 % confidence interval.";

/// Renders the share of keys that move when one node joins, against the cluster size.
pub fn moved_chart(curves: Option<&Curves>, is_narrow: bool) -> Html {
    let Some(curves) = curves.filter(|curves| !curves.moved.is_empty()) else {
        return panel("moved-curve", strings::MOVED_CURVE, vec![hint(SAMPLING)]);
    };

    let last = curves.moved.last().map_or(100.0, |(n, _)| f64::from(*n));
    let spec = Chart {
        description: MOVED_CURVE_DESCRIPTION.to_owned(),
        x: Axis { label: "Servers before".to_owned(), from: 1.0, to: last, is_log: true, decimals: 0 },
        y: Axis { label: "Keys that move, %".to_owned(), from: 0.0, to: 100.0, is_log: false, decimals: 2 },
        series: vec![
            sampled_moves(curves, 0, "Hash mod N, sampled"),
            predicted_moves(curves, "N/(N + 1)", |n| n / (n + 1.0)),
            sampled_moves(curves, 1, "Ring, sampled"),
            predicted_moves(curves, "1/(N + 1)", |n| 1.0 / (n + 1.0)),
        ],
        markers: Vec::new(),
        cursor: None,
        is_narrow,
    };
    panel("moved-curve", strings::MOVED_CURVE, vec![chart(&spec), hint(CURVE_HINT)])
}

/// Returns the sampled percentage of keys that move under the scheme with this index, with its confidence band.
fn sampled_moves(curves: &Curves, scheme: usize, name: &str) -> Series {
    let mut series = Series { name: name.to_owned(), points: Vec::new(), band: Vec::new() };
    for (n, samples) in &curves.moved {
        let moved = samples[scheme].moved;
        let low = (moved.value - moved.half_width).max(0.0);
        let high = (moved.value + moved.half_width).min(1.0);
        series.points.push((f64::from(*n), moved.value * 100.0));
        series.band.push((low * 100.0, high * 100.0));
    }
    series
}

fn predicted_moves(curves: &Curves, name: &str, formula: fn(f64) -> f64) -> Series {
    let points = curves.moved.iter().map(|(n, _)| (f64::from(*n), formula(f64::from(*n)) * 100.0));
    Series { name: name.to_owned(), points: points.collect(), band: Vec::new() }
}

/// Renders the load imbalance of a hash ring against its number of virtual nodes.
pub fn balance_chart(config: &RebalancingConfig, curves: Option<&Curves>, is_narrow: bool) -> Html {
    let Some(curves) = curves.filter(|curves| !curves.balance.is_empty()) else {
        return panel("even-curve", strings::EVEN_CURVE, vec![hint(SAMPLING)]);
    };

    let sampled = sampled_variation(curves);
    let first = sampled.points.first().map_or(0.0, |(_, cv)| *cv);
    let highest = sampled.band.iter().map(|(_, high)| *high).fold(1.0, f64::max);
    let spec = Chart {
        description: balance_description(curves.n_nodes, first),
        x: Axis { label: "Virtual nodes per server".to_owned(), from: 1.0, to: 256.0, is_log: true, decimals: 0 },
        y: Axis { label: "Coefficient of variation".to_owned(), from: 0.0, to: highest, is_log: false, decimals: 3 },
        series: vec![sampled, predicted_variation(curves)],
        markers: Vec::new(),
        cursor: Some(f64::from(config.vnodes)),
        is_narrow,
    };

    let n = u32::from(curves.n_nodes);
    let largest = ring_max_share(n) * f64::from(n);
    panel(
        "even-curve",
        strings::EVEN_CURVE,
        vec![chart(&spec), hint(balance_hint(curves.n_nodes, largest)), hint(CURVE_HINT)],
    )
}

/// Describes the load-balance chart for screen readers.
fn balance_description(n_nodes: u16, first: f64) -> String {
    format!(
        "The coefficient of variation of the loads of {n_nodes} servers on a ring, by virtual nodes per server. \
         It is {} with one, and falls with the square root of their number.",
        fixed(first, 3)
    )
}

/// Returns the hint below the load-balance chart.
fn balance_hint(n_nodes: u16, largest: f64) -> String {
    format!(
        "These are {n_nodes} servers. With one position each, the fullest has {} times its fair share on average: \
         1 + 1/2 + … + 1/{n_nodes}.",
        fixed(largest, 2)
    )
}

/// Returns the sampled coefficient of variation of the loads, with its confidence band.
fn sampled_variation(curves: &Curves) -> Series {
    let mut series = Series { name: "Sampled, with 10,000 keys".to_owned(), points: Vec::new(), band: Vec::new() };
    for (vnodes, sample) in &curves.balance {
        let (cv, low, high) = sample.cv_before_rms;
        series.points.push((f64::from(*vnodes), cv));
        series.band.push((low, high));
    }
    series
}

/// Returns the variation that the random tokens and the random keys are expected to cause together.
fn predicted_variation(curves: &Curves) -> Series {
    let n = u32::from(curves.n_nodes);
    let points = curves.balance.iter().map(|(vnodes, sample)| {
        let tokens = ring_cv(n, (*vnodes).into());
        let keys = hash_cv(n, sample.n_keys);
        (f64::from(*vnodes), (tokens * tokens + keys * keys).sqrt())
    });
    Series {
        name: "√((N − 1)/(NV + 1)), plus sampling noise".to_owned(), points: points.collect(), band: Vec::new()
    }
}

const TOKENS_HEAD: [&str; 5] = [
    "Virtual nodes per server",
    "Keys that move",
    "Fullest server",
    "Coefficient of variation",
    "Senders to receivers",
];
const TOKENS_HINT: &str = "These rings have random positions and up to 10,000 generated keys. With one position \
    (token) per server, chance decides how much of the ring each server gets. A new server takes keys only from its \
    successor, and a failed server leaves all its keys to its successor. That is why databases give each server many \
    virtual nodes, or use a table of shards.";

/// Renders the effect of the current change for several numbers of tokens per node.
pub fn tokens_table(config: &RebalancingConfig, curves: Option<&Curves>) -> Html {
    let rows = curves.map(|curves| curves.tokens.as_slice()).unwrap_or_default().iter().filter_map(|(v, outcome)| {
        let stage = outcome.stages.get(config.at)?;
        let after = outcome.states.get(config.at + 1)?;
        let cells = vec![
            nonzero_percent(stage.moved_ppm(), 1),
            strings::format_factor(after.balance.max_permille),
            strings::cv(after.balance.cv_ppm),
            senders_and_receivers(stage),
        ];
        Some(row(v.to_string(), cells))
    });
    let rows: Vec<Row> = rows.collect();
    if rows.is_empty() {
        return panel("tokens", strings::TOKENS, vec![hint(SAMPLING)]);
    }
    panel("tokens", strings::TOKENS, vec![table(strings::TOKENS, &head(&TOKENS_HEAD), rows), hint(TOKENS_HINT)])
}

/// Formats how many nodes send keys and how many receive them during a change.
fn senders_and_receivers(stage: &Stage) -> String {
    let count = |metric: fn(&Load) -> u32| stage.loads.iter().filter(|load| metric(load) > 0).count();
    let from = count(|load| load.n_sent);
    let to = count(|load| load.n_received);
    match stage.n_flows {
        0 => "none".to_owned(),
        _ => format!("{from} to {to}"),
    }
}
