//! The scale at which a finished run fits the history chart.

use faultline_model::units::tick::Tick;

use crate::cluster::view_model::ClientResult;

/// The width of the history chart's plot, wide and narrow, in SVG units.
const PLOT_WIDTHS: [f64; 2] = [680.0, 300.0];
/// The distance at which two marks no longer overlap.
const MARK_SPACING: f64 = 27.0;

/// Returns the history chart's milliseconds per unit: the whole run fits, unless most marks would then overlap.
/// `results` must be sorted by response time.
pub fn fitting_scale(results: &[ClientResult], end: Tick, is_narrow: bool) -> f64 {
    let mut previous = [None::<Tick>; 256];
    let gap =
        |result: &ClientResult| Some(result.returned.0 - previous[usize::from(result.row)].replace(result.returned)?.0);
    let mut gaps: Vec<u64> = results.iter().filter_map(gap).filter(|gap| *gap > 0).collect();
    gaps.sort_unstable();
    let whole = end.0.max(1_000) as f64 / 1_000.0 / PLOT_WIDTHS[usize::from(is_narrow)];
    let spaced = gaps.get(gaps.len() / 2).map(|median| *median as f64 / 1_000.0 / MARK_SPACING);
    // The chart moves marks aside that are a little too close.
    spaced.filter(|spaced| whole > 2.0 * spaced).unwrap_or(whole)
}
