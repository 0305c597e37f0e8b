//! Charts of sampled results next to their closed forms, and a table comparing token (virtual node) counts.

use faultline_model::partitioning::placement::formulas::{hash_cv, ring_cv, ring_max_share};
use faultline_platform::format::nonzero_percent;
use faultline_ui::table::{Row, head, row, table};
use faultline_ui::widgets::{hint, panel};
use faultline_viz::chart::{Axis, Chart, Series, chart};
use yew::prelude::*;

use super::sampling::Curves;
use crate::settings::RebalancingConfig;
use crate::strings;

/// Renders the share of keys that move when one node joins, against the cluster size.
pub fn moved_chart(curves: Option<&Curves>, is_narrow: bool) -> Html {
    let Some(curves) = curves.filter(|curves| !curves.moved.is_empty()) else {
        return panel("moved-curve", strings::MOVED_CURVE, vec![hint(strings::SAMPLING)]);
    };

    let last = curves.moved.last().map_or(100.0, |(n, _)| f64::from(*n));
    let spec = Chart {
        description: strings::MOVED_CURVE_DESCRIPTION.to_owned(),
        x: Axis { label: strings::MOVED_X.to_owned(), from: 1.0, to: last, is_log: true, decimals: 0 },
        y: Axis { label: strings::MOVED_Y.to_owned(), from: 0.0, to: 100.0, is_log: false, decimals: 2 },
        series: vec![
            sampled_moves(curves, 0, strings::MOD_SAMPLED),
            predicted_moves(curves, strings::MOD_CLOSED, |n| n / (n + 1.0)),
            sampled_moves(curves, 1, strings::RING_SAMPLED),
            predicted_moves(curves, strings::RING_CLOSED, |n| 1.0 / (n + 1.0)),
        ],
        markers: Vec::new(),
        cursor: None,
        is_narrow,
    };
    panel("moved-curve", strings::MOVED_CURVE, vec![chart(&spec), hint(strings::CURVE_HINT)])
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
        return panel("even-curve", strings::EVEN_CURVE, vec![hint(strings::SAMPLING)]);
    };

    let sampled = sampled_variation(curves);
    let first = sampled.points.first().map_or(0.0, |(_, cv)| *cv);
    let highest = sampled.band.iter().map(|(_, high)| *high).fold(1.0, f64::max);
    let spec = Chart {
        description: strings::balance_description(curves.n_nodes, first),
        x: Axis { label: strings::EVEN_X.to_owned(), from: 1.0, to: 256.0, is_log: true, decimals: 0 },
        y: Axis { label: strings::EVEN_Y.to_owned(), from: 0.0, to: highest, is_log: false, decimals: 3 },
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
        vec![chart(&spec), hint(strings::balance_hint(curves.n_nodes, largest)), hint(strings::CURVE_HINT)],
    )
}

/// Returns the sampled coefficient of variation of the loads, with its confidence band.
fn sampled_variation(curves: &Curves) -> Series {
    let mut series = Series { name: strings::EVEN_SAMPLED.to_owned(), points: Vec::new(), band: Vec::new() };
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
    Series { name: strings::EVEN_CLOSED.to_owned(), points: points.collect(), band: Vec::new() }
}

/// Renders the effect of the current change for several numbers of tokens per node.
pub fn tokens_table(config: &RebalancingConfig, curves: Option<&Curves>) -> Html {
    let rows = curves.map(|curves| curves.tokens.as_slice()).unwrap_or_default().iter().filter_map(|(v, outcome)| {
        let stage = outcome.stages.get(config.at)?;
        let after = outcome.states.get(config.at + 1)?;
        let cells = vec![
            nonzero_percent(stage.moved_ppm(), 1),
            strings::format_factor(after.balance.max_permille),
            strings::cv(after.balance.cv_ppm),
            strings::senders_and_receivers(stage),
        ];
        Some(row(v.to_string(), cells))
    });
    let rows: Vec<Row> = rows.collect();
    if rows.is_empty() {
        return panel("tokens", strings::TOKENS, vec![hint(strings::SAMPLING)]);
    }
    panel(
        "tokens",
        strings::TOKENS,
        vec![table(strings::TOKENS, &head(&strings::TOKENS_HEAD), rows), hint(strings::TOKENS_HINT)],
    )
}
