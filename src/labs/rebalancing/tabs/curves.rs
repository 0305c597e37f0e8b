//! Charts of sampled results next to their closed forms, and a table comparing token (virtual node) counts.

use faultline_model::maths::placement::{hash_cv, ring_cv, ring_max_share};
use yew::prelude::*;

use super::sampling::Curves;
use crate::labs::rebalancing::settings::RebalancingConfig;
use crate::labs::rebalancing::strings;
use crate::ui::format::nonzero_percent;
use crate::ui::table::{Row, head, row, table};
use crate::ui::widgets::{hint, panel};
use crate::viz::chart::{Axis, Chart, Series, chart};

/// Renders the share of keys that move when one node joins, against the cluster size.
pub fn moved_chart(curves: Option<&Curves>, is_narrow: bool) -> Html {
    let Some(curves) = curves.filter(|curves| !curves.moved.is_empty()) else {
        return panel("moved-curve", strings::MOVED_CURVE, vec![hint(strings::SAMPLING)]);
    };
    let sampled = |scheme: usize, name: &str| Series {
        name: name.to_owned(),
        points: curves.moved.iter().map(|(n, samples)| (f64::from(*n), samples[scheme].moved.value * 100.0)).collect(),
        band: curves
            .moved
            .iter()
            .map(|(_, samples)| samples[scheme].moved)
            .map(|moved| ((moved.value - moved.half).max(0.0) * 100.0, (moved.value + moved.half).min(1.0) * 100.0))
            .collect(),
    };
    let closed = |name: &str, formula: fn(f64) -> f64| Series {
        name: name.to_owned(),
        points: curves.moved.iter().map(|(n, _)| (f64::from(*n), formula(f64::from(*n)) * 100.0)).collect(),
        band: Vec::new(),
    };
    let last = curves.moved.last().map_or(100.0, |(n, _)| f64::from(*n));
    let spec = Chart {
        description: strings::MOVED_CURVE_DESCRIPTION.to_owned(),
        x: Axis { label: strings::MOVED_X.to_owned(), from: 1.0, to: last, is_log: true, decimals: 0 },
        y: Axis { label: strings::MOVED_Y.to_owned(), from: 0.0, to: 100.0, is_log: false, decimals: 2 },
        series: vec![
            sampled(0, strings::MOD_SAMPLED),
            closed(strings::MOD_CLOSED, |n| n / (n + 1.0)),
            sampled(1, strings::RING_SAMPLED),
            closed(strings::RING_CLOSED, |n| 1.0 / (n + 1.0)),
        ],
        markers: Vec::new(),
        cursor: None,
        is_narrow,
    };
    panel("moved-curve", strings::MOVED_CURVE, vec![chart(&spec), hint(strings::CURVE_HINT)])
}

/// Renders the load imbalance of a hash ring against its number of virtual nodes.
pub fn balance_chart(config: &RebalancingConfig, curves: Option<&Curves>, is_narrow: bool) -> Html {
    let Some(curves) = curves.filter(|curves| !curves.balance.is_empty()) else {
        return panel("even-curve", strings::EVEN_CURVE, vec![hint(strings::SAMPLING)]);
    };
    let n = u32::from(curves.n_nodes);
    let points = |value: &dyn Fn(u16, &faultline_model::maths::placement::PlacementSample) -> f64| -> Vec<(f64, f64)> {
        curves.balance.iter().map(|(v, sampled)| (f64::from(*v), value(*v, sampled))).collect()
    };
    let sampled = Series {
        name: strings::EVEN_SAMPLED.to_owned(),
        points: points(&|_, sampled| sampled.cv_before_rms.0),
        band: curves.balance.iter().map(|(_, sampled)| (sampled.cv_before_rms.1, sampled.cv_before_rms.2)).collect(),
    };
    let closed = Series {
        name: strings::EVEN_CLOSED.to_owned(),
        points: points(&|v, sampled| {
            let tokens = ring_cv(n, v.into());
            let keys = hash_cv(n, sampled.n_keys);
            (tokens * tokens + keys * keys).sqrt()
        }),
        band: Vec::new(),
    };
    let highest = sampled.band.iter().map(|(_, high)| *high).fold(1.0, f64::max);
    let spec = Chart {
        description: strings::balance_description(
            curves.n_nodes,
            curves.balance.first().map_or(0.0, |(_, first)| first.cv_before_rms.0),
        ),
        x: Axis { label: strings::EVEN_X.to_owned(), from: 1.0, to: 256.0, is_log: true, decimals: 0 },
        y: Axis { label: strings::EVEN_Y.to_owned(), from: 0.0, to: highest, is_log: false, decimals: 3 },
        series: vec![sampled, closed],
        markers: Vec::new(),
        cursor: Some(f64::from(config.vnodes)),
        is_narrow,
    };
    let largest = ring_max_share(n) * f64::from(n);
    panel(
        "even-curve",
        strings::EVEN_CURVE,
        vec![chart(&spec), hint(strings::balance_hint(curves.n_nodes, largest)), hint(strings::CURVE_HINT)],
    )
}

/// Renders the effect of the current change for several numbers of tokens per node.
pub fn tokens_table(config: &RebalancingConfig, curves: Option<&Curves>) -> Html {
    let rows = curves.map(|curves| curves.tokens.as_slice()).unwrap_or_default().iter().filter_map(|(v, outcome)| {
        let stage = outcome.stages.get(config.at)?;
        let after = outcome.states.get(config.at + 1)?;
        let cells = vec![
            nonzero_percent(stage.moved_ppm(), 1),
            strings::format_factor(after.evenness.max_permille),
            strings::cv(after.evenness.cv_ppm),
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
