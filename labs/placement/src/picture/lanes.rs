//! Renders the comparison of strategies as SVG: one lane per node, with key marks and load bars.

use faultline_model::partitioning::placement::dataset::DataKind;
use faultline_model::partitioning::placement::ring::node_label;
use faultline_platform::format::{format_thousands, pluralise_large};
use faultline_ui::viewport::Viewport;
use yew::prelude::*;

use super::view_model::{self, ColumnVm, HOT, LaneLayout, Lanes, format_tenths};
use crate::run::{Measure, PlacementRun, QueryKind, StrategyOutcome};
use crate::strings;

/// Line height of the fan-out labels.
const LINE: i32 = 150;
/// Height of a strategy's title in the static visualisation.
const TITLE: i32 = 180;

/// Height of the column headings in the static visualisation.
const HEADINGS: i32 = 170;

/// Renders the column headings.
pub fn headings(run: &PlacementRun, measures: &[Measure], layout: &LaneLayout) -> Html {
    html! {
        <svg class="lanes heads" aria-hidden="true" viewBox={format!("0 0 {} 17", format_tenths(layout.width))}>
            { heading_texts(run, measures, layout) }
        </svg>
    }
}

const FAN_OUT_HEADING: &str = "Servers queried for";

fn heading_texts(run: &PlacementRun, measures: &[Measure], layout: &LaneLayout) -> Html {
    let (first, _, step) = layout.bars;
    let column = |(at, measure): (i32, &Measure)| {
        html! { <text key={at} x={format_tenths(first + at * step)} y="12">{ strings::measure(*measure) }</text> }
    };
    html! {
        <g class="head">
            <text x={format_tenths(layout.map.0)} y="12">{ keys_in_order(run) }</text>
            { for (0..).zip(measures).map(column) }
            { for layout.fan_out_x.map(|x| html! { <text x={format_tenths(x)} y="12">{ FAN_OUT_HEADING }</text> }) }
        </g>
    }
}

/// Returns the heading of the key marks.
fn keys_in_order(run: &PlacementRun) -> String {
    let n_displayed = run.placed.displayed.len();
    let n = run.placed.n_keys;
    if n_displayed == n {
        format!("{} in order", pluralise_large(n as u64, "key"))
    } else {
        format!("{n_displayed} of {} keys, in order", format_thousands(n as u64))
    }
}

/// Renders one strategy's lanes as a separate SVG.
pub fn lanes(run: &PlacementRun, outcome: &StrategyOutcome, measures: &[Measure], layout: &LaneLayout) -> Html {
    let (height, inner) = lane_contents(run, outcome, measures, layout);
    html! {
        <svg class="lanes" role="img" aria-label={strings::outcome_sentence(run, outcome)}
            viewBox={format!("0 0 {} {}", format_tenths(layout.width), format_tenths(height))}>
            { inner }
        </svg>
    }
}

/// Renders all strategies in one static SVG. A narrow viewport shows only the most skewed measure.
pub fn render_static(run: &PlacementRun, viewport: Viewport) -> Html {
    let layout = if viewport.is_narrow { LaneLayout::NARROW } else { LaneLayout::WIDE };
    let measures = if viewport.is_narrow {
        Measure::ALL.into_iter().max_by_key(|measure| max_share(run, *measure)).into_iter().collect()
    } else {
        Measure::ALL.to_vec()
    };

    let mut top = HEADINGS;
    let mut rows = Vec::new();
    for outcome in &run.outcomes {
        let (height, inner) = lane_contents(run, outcome, &measures, &layout);
        rows.push(html! {
            <g key={rows.len()} transform={format!("translate(0 {})", format_tenths(top))}>
                <text class="title" x="0" y="13">{ strings::strategy(outcome.strategy) }</text>
                <g transform={format!("translate(0 {})", format_tenths(TITLE))}>{ inner }</g>
            </g>
        });
        top += TITLE + height;
    }

    let outcomes: Vec<String> = run.outcomes.iter().map(|outcome| strings::outcome_sentence(run, outcome)).collect();
    html! {
        <svg class="lanes" role="img" aria-label={format!("{}. {}", strings::STRATEGIES_LABEL, outcomes.join(" "))}
            viewBox={format!("0 0 {} {}", format_tenths(layout.width), format_tenths(top))}>
            { heading_texts(run, &measures, &layout) }
            { for rows }
        </svg>
    }
}

/// Returns the largest load of any node under any strategy.
fn max_share(run: &PlacementRun, measure: Measure) -> u32 {
    run.outcomes.iter().flat_map(|outcome| run.shares(outcome, measure)).max().unwrap_or_default()
}

/// Returns the height and contents of a strategy's lanes.
fn lane_contents(
    run: &PlacementRun,
    outcome: &StrategyOutcome,
    measures: &[Measure],
    layout: &LaneLayout,
) -> (i32, Html) {
    let shares: Vec<Vec<u32>> = measures.iter().map(|measure| run.shares(outcome, *measure)).collect();
    let loads: Vec<&[u32]> = shares.iter().map(Vec::as_slice).collect();
    let lanes =
        Lanes { cells: &outcome.cells, fair: &run.fair, loads: &loads, scale: view_model::scale(run.max_share) };
    let vm = view_model::lanes(&lanes, layout);

    let names = vm.names.iter().map(|&(node, y)| {
        let x = format_tenths(layout.map.0 - 40);
        html! { <text key={node} class="node" {x} y={format_tenths(y)}>{ node_label(node as u16) }</text> }
    });
    let columns = vm.columns.iter().enumerate().map(|(nth, column_vm)| {
        let hottest = view_model::busiest(&shares[nth], &run.fair);
        let is_hot = run.skew(outcome, measures[nth], hottest) >= HOT;
        column(nth, column_vm, strings::busiest_label(run, outcome, measures[nth]), is_hot)
    });

    let inner = html! {
        <g>
            <path class="stripes" d={vm.stripes.clone()} />
            <path class="marks" d={vm.marks.clone()} />
            { for names }
            { for columns }
            { for layout.fan_out_x.map(|x| fan_out_labels(run, outcome, x)) }
        </g>
    };
    (vm.height, inner)
}

fn column(at: usize, vm: &ColumnVm, busiest: String, is_hot: bool) -> Html {
    html! {
        <g key={at} class={classes!("bars", is_hot.then_some("hot"))}>
            <path class="bar" d={vm.bars.clone()} />
            <path class="bar busiest" d={vm.busiest.clone()} />
            <path class="fair" d={vm.fair.clone()} />
            <text class="times" x={format_tenths(vm.x)} y="11">{ busiest }</text>
        </g>
    }
}

/// Renders the number of nodes that each kind of request queries.
fn fan_out_labels(run: &PlacementRun, outcome: &StrategyOutcome, x: i32) -> Html {
    let line = |(at, (n, request)): (i32, (String, &'static str))| {
        let y = format_tenths(view_model::HEADER + 90 + at * LINE);
        html! {
            <g key={at}>
                <text class="n-asked" x={format_tenths(x + 130)} {y}>{ n }</text>
                <text x={format_tenths(x + 190)} y={format_tenths(view_model::HEADER + 90 + at * LINE)}>{ request }</text>
            </g>
        }
    };
    html! { <g class="asks">{ for (0..).zip(fan_out_lines(run, outcome)).map(line) }</g> }
}

/// Returns the number of nodes queried and the label, for each kind of request.
fn fan_out_lines(run: &PlacementRun, outcome: &StrategyOutcome) -> Vec<(String, &'static str)> {
    let line = |kind: QueryKind| (run.n_nodes_queried(outcome, kind).to_string(), request_short(run, kind));
    QueryKind::ALL.map(line).into()
}

/// Returns the short label of a kind of request.
fn request_short(run: &PlacementRun, kind: QueryKind) -> &'static str {
    match (kind, run.placed.kind) {
        (QueryKind::Point, _) => "a key",
        (QueryKind::Next, _) => "the next 100",
        (QueryKind::Group, Some(DataKind::Posts)) => "a user’s week",
        (QueryKind::Group, Some(DataKind::Sensors)) => "an hour",
        (QueryKind::Group, Some(DataKind::Users)) => "1,000 ids",
        (QueryKind::Group, Some(DataKind::Names)) => "two letters",
        (QueryKind::Group, None) => "one prefix",
    }
}

#[cfg(test)]
mod tests {
    use faultline_lab_kit::settings::setting::Config;
    use faultline_ui::ssr::render;

    use super::*;
    use crate::picture::load_bars::render_bars;
    use crate::settings::PlacementConfig;

    #[derive(Properties, PartialEq)]
    struct PictureProps {
        percent: u32,
        is_lanes: bool,
    }

    #[component]
    fn Picture(props: &PictureProps) -> Html {
        let query = format!("data=users&access=celebrity&show=hash&percent={}", props.percent);
        let (config, _) = PlacementConfig::from_query(&query);
        let run = PlacementRun::new(&config);
        let outcome = run.outcome(config.strategy);
        if props.is_lanes {
            lanes(&run, outcome, &Measure::ALL, &LaneLayout::WIDE)
        } else {
            render_bars(&run, outcome, false)
        }
    }

    #[test]
    fn the_lanes_and_the_bars_agree_on_what_is_hot() {
        let has_hot = |percent, is_lanes| render::<Picture>(PictureProps { percent, is_lanes }).contains("hot\"");
        for percent in (0..=30).step_by(2) {
            assert_eq!(has_hot(percent, true), has_hot(percent, false), "{percent} %");
        }
        assert!(has_hot(30, true) && !has_hot(0, true));
    }
}
