//! Bar charts of each server's load against its fair share under one strategy, for lessons and link previews.
//!
//! Measures with nearly the same distribution share one chart, to avoid redundant charts.

use faultline_model::partitioning::placement::ring::node_label;
use yew::prelude::*;

use super::view_model::{HOT, busiest};
use crate::run::{Measure, PlacementRun, StrategyOutcome};
use crate::strings;

/// Largest per-server difference at which two measures share a chart, in thousandths of an equal share.
const MERGE_TOLERANCE: u32 = 50;
/// Minimum axis range in thousandths of an equal share, so that nearly even loads look even.
const SCALE_MIN: u32 = 2_000;

/// Maximum width of a chart; `GAP` separates charts.
const CHART_WIDTH: i32 = 560;
const GAP: i32 = 36;
/// Margins: two lines of text above the bars (`HEADER`), one below (`FOOTER`), and the names on the left
/// (`NAMES_WIDTH`).
const HEADER: i32 = 60;
const FOOTER: i32 = 34;
const NAMES_WIDTH: i32 = 26;
/// Total height of a chart's bars. `ROW` bounds the height of each; on phones, where charts are stacked, the maximum is
/// `ROW_NARROW`.
const BARS_HEIGHT: i32 = 300;
const ROW: (i32, i32) = (9, 34);
const ROW_NARROW: i32 = 26;
/// Minimum row height for a label. The hot server is always labelled.
const LABEL_ROW_MIN: i32 = 16;

/// A bar chart for one measure, or for several with the same distribution.
struct Chart {
    measures: Vec<Measure>,
    /// Each server's load, in thousandths of an equal share of the clients' demand.
    shares: Vec<u32>,
    /// The overloaded server, if any.
    hot: Option<usize>,
}

/// Renders the charts: side by side, or stacked on a phone.
pub fn render_bars(run: &PlacementRun, outcome: &StrategyOutcome, is_narrow: bool) -> Html {
    let charts = charts(run, outcome);
    let n = charts.len() as i32;
    let width = if is_narrow { 360 } else { 900 };
    let step = if is_narrow { width } else { (width + GAP) / n };
    let chart_width = (step - if is_narrow { 0 } else { GAP }).min(CHART_WIDTH);
    let left = if is_narrow || n > 1 { 0 } else { (width - chart_width) / 2 };

    let row = (BARS_HEIGHT / run.nodes.n().max(1) as i32).clamp(ROW.0, if is_narrow { ROW_NARROW } else { ROW.1 });
    let chart_height = HEADER + row * run.nodes.n() as i32 + FOOTER;
    let height = if is_narrow { chart_height * n } else { chart_height };

    let max_share = charts.iter().flat_map(|chart| &chart.shares).copied().max().unwrap_or_default();
    let geometry = Geometry { bar_width: chart_width - NAMES_WIDTH, row, scale: max_share.max(SCALE_MIN) };
    let rendered = (0..).zip(&charts).map(|(at, chart): (i32, &Chart)| {
        let (x, y) = if is_narrow { (0, at * chart_height) } else { (left + at * step, 0) };
        html! { <g key={at} transform={format!("translate({x} {y})")}>{ geometry.chart(run, outcome, chart) }</g> }
    });

    let sentences: Vec<String> = charts.iter().map(|chart| chart.sentence(run, outcome)).collect();
    html! {
        <svg class="shares" role="img" aria-label={sentences.join(" ")} viewBox={format!("0 0 {width} {height}")}>
            { for rendered }
        </svg>
    }
}

/// Groups the measures into charts, merging those with nearly the same distribution.
fn charts(run: &PlacementRun, outcome: &StrategyOutcome) -> Vec<Chart> {
    let mut charts: Vec<Chart> = Vec::new();
    for measure in Measure::ALL {
        let shares = run.shares(outcome, measure);
        let is_similar =
            |chart: &&mut Chart| chart.shares.iter().zip(&shares).all(|(a, b)| a.abs_diff(*b) <= MERGE_TOLERANCE);
        if let Some(chart) = charts.iter_mut().find(is_similar) {
            chart.measures.push(measure);
            continue;
        }
        let busiest_node = busiest(&shares, &run.fair);
        let is_hot = run.skew(outcome, measure, busiest_node) >= HOT;
        charts.push(Chart { measures: vec![measure], shares, hot: is_hot.then_some(busiest_node) });
    }
    charts
}

impl Chart {
    fn sentence(&self, run: &PlacementRun, outcome: &StrategyOutcome) -> String {
        format!("{}: {}.", measures_text(&self.measures), load_summary(run, outcome, self.measures[0], self.hot))
    }
}

/// Formats a list of measures: `Data, reads and writes`.
fn measures_text(all: &[Measure]) -> String {
    let names: Vec<String> = all.iter().map(|which| strings::measure(*which).to_lowercase()).collect();
    let listed = match names.as_slice() {
        [first @ .., last] if !first.is_empty() => format!("{} and {last}", first.join(", ")),
        _ => names.concat(),
    };
    let (first, rest) = listed.split_at(1);
    first.to_uppercase() + rest
}

/// Summarises a measure's distribution: amplified on all servers, skewed towards one, or about even.
fn load_summary(run: &PlacementRun, outcome: &StrategyOutcome, measure: Measure, hot: Option<usize>) -> String {
    let factor = |thousandths: u32| {
        let tenths = (thousandths + 50) / 100;
        if tenths.is_multiple_of(10) { (tenths / 10).to_string() } else { format!("{}.{}", tenths / 10, tenths % 10) }
    };
    let work = run.amplification(outcome, measure);
    let (node, most) = strings::busiest_node(run, outcome, measure);
    match hot {
        _ if work > 1_050 => format!("{} times the work for the servers", factor(work)),
        Some(_) => format!("{} has {} times its fair share", node_label(node as u16), factor(most)),
        // An upper bound is rounded up.
        None if most > 1_100 => format!("at most {} times a fair share", factor(most.next_multiple_of(100))),
        None => "about the same on every server".to_owned(),
    }
}

/// Dimensions of a chart's bars.
struct Geometry {
    /// Length of a bar at full scale.
    bar_width: i32,
    row: i32,
    scale: u32,
}

impl Geometry {
    fn length(&self, share: u32) -> i32 {
        (u64::from(share) * self.bar_width as u64 / u64::from(self.scale)) as i32
    }

    fn top(&self, node: usize) -> i32 {
        HEADER + node as i32 * self.row
    }

    fn chart(&self, run: &PlacementRun, outcome: &StrategyOutcome, chart: &Chart) -> Html {
        let bars = chart.shares.iter().enumerate().map(|(node, share)| self.bar(node, *share, chart.hot == Some(node)));
        let named = (0..run.fair.len()).filter(|node| self.row >= LABEL_ROW_MIN || chart.hot == Some(*node));
        let fair_label_x = (NAMES_WIDTH + self.length(run.fair[0])).max(48);
        let fair_label_y = self.top(run.fair.len()) + 20;
        let fair_share = strings::FAIR_SHARE.to_lowercase();

        html! {
            <>
                <text class="title" x="0" y="18">{ measures_text(&chart.measures) }</text>
                <text class={if chart.hot.is_some() { "said hot" } else { "said" }} x="0" y="42">
                    { load_summary(run, outcome, chart.measures[0], chart.hot) }
                </text>
                { for bars }
                { for named.map(|node| self.name(node)) }
                <path class="fair" d={self.fair_line(&run.fair)} />
                <text class="fair" x={fair_label_x.to_string()} y={fair_label_y.to_string()}>{ fair_share }</text>
            </>
        }
    }

    fn bar(&self, node: usize, share: u32, is_hot: bool) -> Html {
        let gap = if self.row >= LABEL_ROW_MIN { 4 } else { 1 };
        let length = self.length(share);
        let height = self.row - 2 * gap;
        let class = if is_hot { "bar hot" } else { "bar" };
        let outline = format!("M{NAMES_WIDTH} {}h{length}v{height}h-{length}z", self.top(node) + gap);
        html! { <path key={node} {class} d={outline} /> }
    }

    fn name(&self, node: usize) -> Html {
        let y = self.top(node) + self.row / 2 + 6;
        html! { <text key={node} class="name" x="8" y={y.to_string()}>{ node_label(node as u16) }</text> }
    }

    fn fair_line(&self, fair: &[u32]) -> String {
        let mut line = String::new();
        for (node, share) in fair.iter().enumerate() {
            line += &format!("M{} {}v{}", NAMES_WIDTH + self.length(*share), self.top(node), self.row);
        }
        line
    }
}

#[cfg(test)]
mod tests {
    use faultline_lab_kit::settings::setting::Config;
    use faultline_ui::ssr::render;

    use super::*;
    use crate::settings::PlacementConfig;

    #[derive(Properties, PartialEq)]
    struct SharesProps {
        is_narrow: bool,
    }

    #[component]
    fn Shares(props: &SharesProps) -> Html {
        let (config, _) = PlacementConfig::from_query("data=users&access=celebrity&hot=1&show=hash");
        let run = PlacementRun::new(&config);
        render_bars(&run, run.outcome(config.strategy), props.is_narrow)
    }

    #[test]
    fn charts_are_side_by_side_or_stacked() {
        let origins = |is_narrow: bool| {
            let rendered = render::<Shares>(SharesProps { is_narrow });
            let origins = rendered.split("translate(").skip(1).map(|rest| rest.split(')').next().unwrap_or_default());
            origins.map(str::to_owned).collect::<Vec<_>>()
        };
        assert_eq!(origins(false), ["0 0", "312 0", "624 0"]);
        assert_eq!(origins(true), ["0 0", "0 250", "0 500"]);
    }

    fn share_lines(query: &str) -> Vec<String> {
        let (config, warnings) = PlacementConfig::from_query(query);
        assert!(warnings.is_empty(), "{warnings:?}");
        let run = PlacementRun::new(&config);
        let outcome = run.outcome(config.strategy);
        charts(&run, outcome).iter().map(|chart| chart.sentence(&run, outcome)).collect()
    }

    #[test]
    fn similar_measures_share_a_chart() {
        assert_eq!(
            share_lines("data=names&access=uniform&show=range"),
            ["Data, reads and writes: A has 1.5 times its fair share."]
        );
        assert_eq!(
            share_lines("data=sensors&access=uniform&show=adapted"),
            ["Data and reads: about the same on every server.", "Writes: F has 6 times its fair share."]
        );
    }

    #[test]
    fn read_amplification_is_reported_as_work_not_skew() {
        assert_eq!(
            share_lines("data=users&access=celebrity&show=hash"),
            ["Data: about the same on every server.", "Reads and writes: D has 2.5 times its fair share."]
        );
        assert_eq!(
            share_lines("data=users&access=celebrity&hot=1&show=hash"),
            [
                "Data: about the same on every server.",
                "Reads: 3.7 times the work for the servers.",
                // The busiest server has 1.24 times its share.
                "Writes: at most 1.3 times a fair share."
            ]
        );
        assert_eq!(
            share_lines("data=users&access=uniform&show=random"),
            ["Data: about the same on every server.", "Reads and writes: 6 times the work for the servers."]
        );
    }
}
