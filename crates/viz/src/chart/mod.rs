//! Line charts with linear or logarithmic axes, confidence bands, reference markers and a cursor, plus the same data as
//! a table. Series differ by dash pattern first and by colour second.

pub mod axis;

use faultline_platform::format::{fixed, from_millionths};
use faultline_ui::table::{row, table, text};
use yew::prelude::*;

use super::chart::axis::{log_ticks, log2, millionths, ticks};
use super::shapes::format_tenths;
use super::strings;

/// A chart axis.
#[derive(Debug, Clone, PartialEq)]
pub struct Axis {
    /// The quantity and its unit: `Time since the write, ms`.
    pub label: String,
    /// Must be positive on a logarithmic axis.
    pub from: f64,
    pub to: f64,
    pub is_log: bool,
    /// Decimals shown in the table.
    pub decimals: u32,
}

/// One line of a chart.
#[derive(Debug, Clone, PartialEq)]
pub struct Series {
    pub name: String,
    /// Sorted by x.
    pub points: Vec<(f64, f64)>,
    /// The (low, high) bounds at each point; empty for no band.
    pub band: Vec<(f64, f64)>,
}

/// A reference point, such as a published measurement.
#[derive(Debug, Clone, PartialEq)]
pub struct Marker {
    pub x: f64,
    pub y: f64,
    pub name: String,
}

/// A line chart.
#[derive(Debug, Clone, PartialEq)]
pub struct Chart {
    /// The text alternative: one sentence with the chart's conclusion.
    pub description: String,
    pub x: Axis,
    pub y: Axis,
    /// At most four, because there are four dash patterns.
    pub series: Vec<Series>,
    pub markers: Vec<Marker>,
    /// The x value to highlight.
    pub cursor: Option<f64>,
    /// Whether to use the narrow layout.
    pub is_narrow: bool,
}

/// Maximum number of rows in the table.
const ROWS_MAX: usize = 16;
const LEFT: i32 = 46;
const RIGHT: i32 = 20;
const TOP: i32 = 26;
const BOTTOM: i32 = 40;

/// Maps data values to SVG coordinates, in tenths of a unit.
struct Plot<'a> {
    chart: &'a Chart,
    width: i32,
    height: i32,
}

impl Axis {
    /// Returns a value's position on the axis, from 0 to 1 if it is in range.
    fn normalise(&self, value: f64) -> f64 {
        if self.is_log {
            (log2(value) - log2(self.from)) / (log2(self.to) - log2(self.from))
        } else {
            (value - self.from) / (self.to - self.from)
        }
    }

    /// Returns about `count` ticks, in millionths.
    fn ticks(&self, count: u32) -> Vec<i64> {
        let from = millionths(self.from);
        let to = millionths(self.to);
        if self.is_log { log_ticks(from, to, count) } else { ticks(from, to, count) }
    }
}

impl Series {
    /// Returns the index of the last point at or before `x`, and the fraction of the way to the next one.
    fn locate(&self, x: f64) -> Option<(usize, f64)> {
        let at = self.points.partition_point(|(other, _)| *other <= x).checked_sub(1)?;
        match (self.points[at], self.points.get(at + 1)) {
            ((from, _), Some((to, _))) if to > &from => Some((at, (x - from) / (to - from))),
            ((from, _), _) => (x <= from).then_some((at, 0.0)),
        }
    }

    /// Returns the linearly interpolated value at `x`.
    pub fn value(&self, x: f64) -> Option<f64> {
        let (at, fraction) = self.locate(x)?;
        let next = self.points.get(at + 1).unwrap_or(&self.points[at]);
        Some(self.points[at].1 + (next.1 - self.points[at].1) * fraction)
    }
}

impl Plot<'_> {
    fn new(chart: &Chart) -> Plot<'_> {
        let (width, height) = if chart.is_narrow { (340, 250) } else { (640, 290) };
        Plot { chart, width, height }
    }

    fn x(&self, value: f64) -> i32 {
        let extent = f64::from(self.width - LEFT - RIGHT);
        ((f64::from(LEFT) + self.chart.x.normalise(value).clamp(-1.0, 2.0) * extent) * 10.0) as i32
    }

    fn y(&self, value: f64) -> i32 {
        let extent = f64::from(self.height - TOP - BOTTOM);
        ((f64::from(self.height - BOTTOM) - self.chart.y.normalise(value).clamp(-1.0, 2.0) * extent) * 10.0) as i32
    }

    fn point(&self, (x, y): (f64, f64)) -> String {
        format!("{} {}", format_tenths(self.x(x)), format_tenths(self.y(y)))
    }

    fn path(&self, points: impl Iterator<Item = (f64, f64)>) -> String {
        let mut path = String::new();
        for point in points {
            path.push_str(if path.is_empty() { "M" } else { "L" });
            path.push_str(&self.point(point));
        }
        path
    }
}

/// Renders the chart with its legend and table.
pub fn chart(chart: &Chart) -> Html {
    html! {
        <figure class="chart">
            { chart_svg(chart) }
            { legend(chart) }
            <details>
                <summary>{ strings::CHART_TABLE }</summary>
                { data_table(chart) }
            </details>
        </figure>
    }
}

/// Renders only the chart's SVG.
pub fn chart_svg(chart: &Chart) -> Html {
    let plot = Plot::new(chart);
    let width = plot.width;
    let height = plot.height;
    let plot_width = width - LEFT - RIGHT + 8;
    let plot_height = height - TOP - BOTTOM + 8;
    // The nested SVG clips whatever lies outside the axes.
    html! {
        <svg class="chart-picture" role="img" aria-label={chart.description.clone()}
            viewBox={format!("0 0 {width} {height}")}>
            { axes(&plot) }
            <svg x={(LEFT - 4).to_string()} y={(TOP - 4).to_string()} width={plot_width.to_string()}
                height={plot_height.to_string()}
                viewBox={format!("{} {} {plot_width} {plot_height}", LEFT - 4, TOP - 4)}>
                { for chart.series.iter().enumerate().map(|(at, series)| line(&plot, at, series)) }
                { cursor(&plot) }
                { for chart.markers.iter().enumerate().map(|(at, marker)| reference_marker(&plot, at, marker)) }
            </svg>
        </svg>
    }
}

/// Renders the chart and its legend as a single image, for a lesson's figure. Its points must lie within its axes.
pub fn chart_image(chart: &Chart) -> Html {
    const ROW: i32 = 20;
    let plot = Plot::new(chart);
    let Plot { width, height, .. } = plot;
    let entry = |(at, series): (i32, &Series)| {
        let y = height + at * ROW + ROW / 2;
        html! {
            <g key={series.name.clone()} class={format!("series series-{at}")}>
                <path class="line" d={format!("M{LEFT} {y}h32")} />
                <text x={(LEFT + 40).to_string()} y={(y + 4).to_string()}>{ &series.name }</text>
            </g>
        }
    };
    let view_box = format!("0 0 {width} {}", height + ROW * chart.series.len() as i32);
    html! {
        <svg class="chart-picture" role="img" aria-label={chart.description.clone()} viewBox={view_box}>
            { axes(&plot) }
            { for chart.series.iter().enumerate().map(|(at, series)| line(&plot, at, series)) }
            { for (0..).zip(&chart.series).map(entry) }
        </svg>
    }
}

/// Renders the grid, the two axes and their labels.
fn axes(plot: &Plot) -> Html {
    let Plot { chart, width, height } = *plot;
    let bottom = height - BOTTOM;
    let right = width - RIGHT;
    let x_ticks = chart.x.ticks(if chart.is_narrow { 4 } else { 8 });
    let y_ticks = chart.y.ticks(if chart.is_narrow { 4 } else { 5 });

    // Ticks are in millionths of a value, and `plot` returns coordinates in tenths of a unit.
    let mut grid = String::new();
    let mut labels = Vec::new();
    for tick in x_ticks {
        let x = format_tenths(plot.x(tick as f64 / 1e6));
        grid.push_str(&format!("M{x} {TOP}V{bottom}"));
        let y = (bottom + 16).to_string();
        labels.push(html! { <text key={format!("x{tick}")} class="x" {x} {y}>{ from_millionths(tick) }</text> });
    }
    for tick in y_ticks {
        let y = plot.y(tick as f64 / 1e6);
        grid.push_str(&format!("M{LEFT} {}H{right}", format_tenths(y)));
        let x = (LEFT - 7).to_string();
        let y = format_tenths(y + 40);
        labels.push(html! { <text key={format!("y{tick}")} class="y" {x} {y}>{ from_millionths(tick) }</text> });
    }

    html! {
        <g class="axes" aria-hidden="true">
            <path class="grid" d={grid} />
            <path class="border" d={format!("M{LEFT} {TOP}V{bottom}H{right}")} />
            { for labels }
            <text key="name-x" class="name-x" x={right.to_string()} y={(height - 6).to_string()}>
                { &chart.x.label }
            </text>
            <text key="name-y" x="2" y="12">{ &chart.y.label }</text>
        </g>
    }
}

fn line(plot: &Plot, at: usize, series: &Series) -> Html {
    let lows = series.points.iter().zip(&series.band).map(|((x, _), (low, _))| (*x, *low));
    let highs = series.points.iter().zip(&series.band).map(|((x, _), (_, high))| (*x, *high));
    let mut band = plot.path(lows.chain(highs.rev()));
    if !band.is_empty() {
        band.push('z');
    }
    html! {
        <g key={at} class={format!("series series-{at}")}>
            <path class="band" d={band} />
            <path class="line" d={plot.path(series.points.iter().copied())} />
        </g>
    }
}

/// Renders the cursor, with a dot on each series.
fn cursor(plot: &Plot) -> Html {
    let Some(x) = plot.chart.cursor else { return html! { <g></g> } };
    let dots = plot.chart.series.iter().enumerate().filter_map(|(at, series)| Some((at, series.value(x)?)));
    let dot = |(at, y): (usize, f64)| {
        html! {
            <circle key={at} class={format!("series-{at}")} r="4" cx={format_tenths(plot.x(x))} cy={format_tenths(plot.y(y))} />
        }
    };
    html! {
        <g class="here-x">
            <path d={format!("M{} {TOP}V{}", format_tenths(plot.x(x)), plot.height - BOTTOM)} />
            { for dots.map(dot) }
        </g>
    }
}

fn reference_marker(plot: &Plot, at: usize, marker: &Marker) -> Html {
    let x = plot.x(marker.x);
    let y = plot.y(marker.y);
    let is_right = x > plot.width * 6;
    let (shift, anchor) = if is_right { (-90, "end") } else { (90, "start") };
    html! {
        <g key={at} class="published">
            <path d={format!("M{} {}l6 6l-6 6l-6-6z", format_tenths(x), format_tenths(y - 60))} />
            <text x={format_tenths(x + shift)} y={format_tenths(y + 40)} text-anchor={anchor}>{ &marker.name }</text>
        </g>
    }
}

fn legend(chart: &Chart) -> Html {
    let entry = |(at, series): (usize, &Series)| {
        let class = format!("series series-{at}");
        html! {
            <li key={at}>
                <svg viewBox="0 0 34 12" width="34" height="12" aria-hidden="true" {class}>
                    <path class="line" d="M1 6h32" />
                </svg>
                { &series.name }
            </li>
        }
    };
    let published = html! {
        <li key="published">
            <svg viewBox="-8 -8 16 16" width="16" height="16" aria-hidden="true" class="published">
                <path d="M0-6l6 6l-6 6l-6-6z" />
            </svg>
            { strings::PUBLISHED }
        </li>
    };
    html! {
        <ul class="legend">
            { for chart.series.iter().enumerate().map(entry) }
            { for (!chart.markers.is_empty()).then_some(published) }
        </ul>
    }
}

/// Renders an evenly spaced sample of the points as a table.
fn data_table(chart: &Chart) -> Html {
    let xs: Vec<f64> = chart.series.first().into_iter().flat_map(|series| &series.points).map(|(x, _)| *x).collect();
    let n_rows = xs.len().min(ROWS_MAX);
    let nth = |at: usize| xs[at * (xs.len() - 1) / n_rows.saturating_sub(1).max(1)];
    let decimals = chart.y.decimals;
    let value = |series: &Series, x: f64| {
        let Some((at, fraction)) = series.locate(x) else { return String::new() };
        let value = series.value(x).map(|value| fixed(value, decimals)).unwrap_or_default();
        match series.band.get(at) {
            Some((low, high)) if fraction == 0.0 => {
                strings::with_band(&value, &fixed(*low, decimals), &fixed(*high, decimals))
            }
            _ => value,
        }
    };
    let sampled = (0..n_rows)
        .map(nth)
        .map(|x| row(fixed(x, chart.x.decimals), chart.series.iter().map(|series| value(series, x)).collect()));
    let published = chart.markers.iter().map(|marker| {
        let x = fixed(marker.x, chart.x.decimals);
        let y = fixed(marker.y, decimals);
        row(x, vec![format!("{}: {y}", marker.name)])
    });
    let names = chart.series.iter().map(|series| series.name.clone());
    let head: Vec<Html> = std::iter::once(chart.x.label.clone()).chain(names).map(text).collect();
    table(&chart.y.label, &head, sampled.chain(published).collect())
}

#[cfg(test)]
mod tests {
    use faultline_ui::ssr::render;

    use super::*;

    fn sample(is_log: bool) -> Chart {
        let axis = |label: &str, from, to, is_log| Axis { label: label.to_owned(), from, to, is_log, decimals: 1 };
        Chart {
            description: "Reads become current.".to_owned(),
            x: axis("Time, ms", 1.0, 100.0, is_log),
            y: axis("Current reads, %", 0.0, 100.0, false),
            series: vec![Series {
                name: "R=1".to_owned(),
                points: vec![(1.0, 50.0), (10.0, 80.0), (100.0, 100.0)],
                band: vec![(48.0, 52.0), (79.0, 81.0), (99.0, 100.0)],
            }],
            markers: vec![Marker { x: 10.0, y: 79.0, name: "2012".to_owned() }],
            cursor: Some(55.0),
            is_narrow: false,
        }
    }

    #[component]
    fn Sample() -> Html {
        chart(&sample(true))
    }

    #[test]
    fn values_are_interpolated_linearly() {
        let series = &sample(false).series[0];
        assert_eq!(series.value(55.0), Some(90.0));
        assert_eq!((series.value(1.0), series.value(100.0)), (Some(50.0), Some(100.0)));
        assert_eq!((series.value(0.5), series.value(101.0)), (None, None));
    }

    #[test]
    fn a_logarithmic_axis_has_equal_steps_for_equal_ratios() {
        let chart = sample(true);
        let plot = Plot::new(&chart);
        let [first, middle, last] = [1.0, 10.0, 100.0].map(|x| plot.x(x));
        assert!((first + last - 2 * middle).abs() <= 2, "{first} {middle} {last}");
        assert_eq!((first, last), (LEFT * 10, (plot.width - RIGHT) * 10));
        assert_eq!([0.0, 100.0].map(|y| plot.y(y)), [(plot.height - BOTTOM) * 10, TOP * 10]);
    }

    #[test]
    fn chart_has_a_description_and_a_table() {
        let html = render::<Sample>(());
        for part in ["aria-label=\"Reads become current.\"", "80.0 (79.0 to 81.0)", "2012: 79.0", "Time, ms", "R=1"] {
            assert!(html.contains(part), "{part} in {html}");
        }
        assert!(!html.contains("style=") && !html.contains("NaN"), "{html}");
    }
}
