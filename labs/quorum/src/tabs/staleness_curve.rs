//! The t-visibility chart: the share of consistent reads by time since the write, with its confidence band and the
//! published values.

use faultline_model::protocols::leaderless::wars::{Evaluated, Point, Published};
use faultline_model::statistics::probability::Probability;
use faultline_model::units::decimal::Decimal;
use faultline_viz::chart::{Axis, Chart, Marker, Series, chart};
use yew::prelude::*;

use crate::run::report;
use crate::settings::QuorumConfig;
use crate::strings;

/// Number of points on the curve.
const N_POINTS: u16 = 49;
/// Minimum span of the time axis, in milliseconds.
const SPAN_MIN_MS: f64 = 5.0;

/// Renders the chart for these trials.
pub fn curve(config: &QuorumConfig, sampled: &Evaluated, published: Option<&Published>, is_narrow: bool) -> Html {
    let after_ms = config.after.0 as f64 / 1000.0;
    let to_ms = span_ms(sampled, after_ms);
    let points = sampled.curve(to_ms, N_POINTS);

    chart(&Chart {
        description: format!(
            "Fresh reads by time since the write: {}.",
            report::sampled_share(sampled.consistent_at(0.0))
        ),
        x: Axis {
            label: "Time since the write was confirmed, ms".to_owned(),
            from: 0.0,
            to: to_ms,
            is_log: false,
            decimals: 2,
        },
        y: share_axis(&points),
        series: vec![series(&points)],
        markers: published.map(markers).unwrap_or_default(),
        cursor: (after_ms <= to_ms).then_some(after_ms),
        is_narrow,
    })
}

/// Returns the end of the time axis: a little after 99.9 % of reads are consistent, or the chosen time `after_ms`.
fn span_ms(sampled: &Evaluated, after_ms: f64) -> f64 {
    let late_ms = sampled.t_visible(999).value_ms * 1.25;
    // Ignore a t far beyond the curve's end, which would flatten it.
    let end_ms = if after_ms < 3.0 * late_ms { late_ms.max(after_ms) } else { late_ms };
    end_ms.max(SPAN_MIN_MS)
}

fn share_axis(points: &[Point]) -> Axis {
    // Start at the multiple of ten below the lowest value, because the interesting part is near the top.
    let lowest = points.first().map_or(0.0, |first| percent(first.consistent.interval95().0));
    let from = f64::from((lowest / 10.0) as u32 * 10).min(90.0);
    Axis { label: "Fresh reads, %".to_owned(), from, to: 100.0, is_log: false, decimals: 2 }
}

fn series(points: &[Point]) -> Series {
    let intervals = points.iter().map(|point| point.consistent.interval95());
    Series {
        name: strings::SAMPLED.to_owned(),
        band: intervals.map(|(low, high)| (percent(low), percent(high))).collect(),
        points: points.iter().map(|point| (point.t_ms, percent(point.consistent.value()))).collect(),
    }
}

fn percent(share: Probability) -> f64 {
    share.up * 100.0
}

fn markers(published: &Published) -> Vec<Marker> {
    let number = |decimal: Decimal| decimal.digits() as f64 / decimal.unit() as f64;
    let marker = |x, y| Marker { x, y, name: "published".to_owned() };
    vec![marker(0.0, number(published.consistent_at_0_percent)), marker(number(published.t_999_ms), 99.9)]
}
