//! The lab's picture for lessons and cards: one image with a text alternative, and the result below the diagram.

use faultline_lab_kit::solve::drawing::framed;
use faultline_model::reliability::availability::evaluate;
use faultline_model::reliability::block_diagram::Block;
use faultline_model::reliability::mission::{Mission, hours};
use faultline_model::statistics::probability::Probability;
use faultline_model::units::calendar::Calendar;
use faultline_platform::digits::{in_hours, precise_percent};
use faultline_platform::format;
use faultline_study::problem::Figure;
use faultline_viz::avatar::{Expression, avatar};
use faultline_viz::shapes::spaced_text;
use yew::prelude::*;

use super::description::describe_diagram;
use super::draw::{block_shape, cause_boxes, wires};
use super::view_model::{BlockBox, Metrics, Replicas, ViewModel, view_model};
use crate::run::causes::causes;
use crate::run::common_cause;
use crate::settings::AvailabilityConfig;
use crate::strings;

const WIDE: Metrics = Metrics { component: [124, 52], gap: 36, header: 22, lead: 18, font_size: 16 };
const NARROW: Metrics = Metrics { gap: 20, header: 22, font_size: 15, ..Metrics::TIGHT };
/// The room for Ana, before the first terminal.
const ANA_WIDTH: i32 = 48;

/// Renders a configuration's diagram and result.
pub fn static_diagram(config: &AvailabilityConfig, is_narrow: bool) -> Html {
    diagram_with_result(config, is_narrow, result_lines(config))
}

/// Returns the result's two lines. They are empty if the diagram is too large to evaluate.
pub fn result_lines(config: &AvailabilityConfig) -> [String; 2] {
    let lines = match config.mission.map(hours) {
        Some(t) => Mission::new(&config.diagram)
            .map(|mission| [precise_percent(mission.reliability(t)), format!("reliability at {}", in_hours(t))]),
        None => evaluate(&config.diagram, common_cause(config))
            .map(|exact| [format::probability(exact.system), downtime_phrase(exact.system, config.calendar)]),
    };
    lines.unwrap_or_default()
}

/// Formats the downtime as a phrase: `down 17 h 31 min a year`.
fn downtime_phrase(system: Probability, calendar: Calendar) -> String {
    let period = if calendar == Calendar::Average { "a year" } else { "in 30 days" };
    if system.down > 0.0 {
        format!("down {} {period}", strings::headline_downtime(system, calendar))
    } else {
        "never down".to_owned()
    }
}

/// Renders a configuration's diagram, with the two given lines in the place of the result.
pub fn diagram_with_result(config: &AvailabilityConfig, is_narrow: bool, [result, detail]: [String; 2]) -> Html {
    let vm = view_model(&config.diagram, if is_narrow { NARROW } else { WIDE }, Replicas::Chained, &causes(config));
    let mut label = describe_diagram(config);
    if !detail.is_empty() {
        label += &format!(" Result: {result}, {detail}.");
    }

    let width = (vm.width + ANA_WIDTH).max(if is_narrow { 320 } else { 560 });
    let middle = (vm.width - ANA_WIDTH) / 2;
    // The page scales a long diagram down, so the result grows with it.
    let font_size = (width / if is_narrow { 26 } else { 50 }).max(16);
    let height = vm.height + 4 * font_size;

    html! {
        <svg
            width={width.to_string()}
            height={height.to_string()}
            class="diagram"
            role="img"
            aria-label={label}
            viewBox={format!("{} 0 {width} {height}", middle - width / 2)}
        >
            { wires(&vm, config) }
            { ana(vm.ends[0]) }
            { blocks(&vm, config) }
            <g class="outcome">
                { spaced_text("up", (middle, height - 2 * font_size), font_size * 3 / 2, result) }
                { spaced_text("down", (middle, height - font_size / 2), font_size, detail) }
            </g>
        </svg>
    }
}

/// Renders the diagram alone, for a sheet of Solve.
pub fn sheet_picture(config: &AvailabilityConfig, figure: &Figure) -> Html {
    const MARGIN: i32 = 6;
    let vm =
        view_model(&config.diagram, if figure.is_narrow { NARROW } else { WIDE }, Replicas::Chained, &causes(config));
    let view_box = [-MARGIN, -MARGIN, vm.width + 2 * MARGIN, vm.height + 2 * MARGIN];
    framed(
        figure,
        "diagram",
        view_box,
        describe_diagram(config),
        html! { <>{ wires(&vm, config) }{ blocks(&vm, config) }</> },
    )
}

fn blocks(vm: &ViewModel, config: &AvailabilityConfig) -> Html {
    html! {
        <>
            <g>{ for vm.blocks.iter().chain(&vm.copies).map(|block| block_with_header(block, vm, config)) }</g>
            { cause_boxes(vm) }
            <g>{ for vm.folds.iter().map(|(centre, n)| fold(*centre, *n)) }</g>
        </>
    }
}

/// Renders Ana before the terminal at `(x, y)`.
fn ana((x, y): (i32, i32)) -> Html {
    html! {
        <g class="people-picture">
            { avatar(0, [x - 30, y - 4], "0.55", Expression::Calm) }
            { spaced_text("", (x - 30, y + 36), 15, "Ana".to_owned()) }
        </g>
    }
}

/// Renders a block. A redundant group has its arrangement written above it.
fn block_with_header(block: &BlockBox, vm: &ViewModel, config: &AvailabilityConfig) -> Html {
    let is_redundant =
        |it: &&Block| !matches!(it, Block::Component(_) | Block::Series(_)) && vm.n_chained(it).is_none();
    let header = config.diagram.block(&block.path).filter(is_redundant).map(|group| {
        let is_counted = matches!(group, Block::Replicas { .. }) && config.diagram.as_standby(group).is_none();
        let words = strings::arrangement(config, group) + if is_counted { " needed" } else { "" };
        spaced_text("label", (block.centre().0, block.y + 13), 14, words)
    });
    html! { <g>{ block_shape(block, vm, config) }{ for header }</g> }
}

/// Renders the ellipsis that stands for `n` stages of a chain.
fn fold((x, y): (i32, i32), n: usize) -> Html {
    html! {
        <>
            { spaced_text("name", (x, y - 14), 15, format!("{n} more")) }
            { spaced_text("name", (x, y + 2), 30, "…".to_owned()) }
        </>
    }
}
