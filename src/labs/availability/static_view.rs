//! The non-interactive diagram for lessons: one image with a text alternative, and the result at its end.

use faultline_model::maths::availability::evaluate;
use yew::prelude::*;

use super::diagram::{block_shape, key, wires};
use super::result_label;
use super::run::common_cause;
use super::settings::AvailabilityConfig;
use super::strings;
use super::view_model::{Direction, view_model};

/// Renders a configuration's diagram and result.
pub fn static_diagram(config: &AvailabilityConfig, direction: Direction) -> Html {
    let vm = view_model(&config.diagram, direction);
    let lines = result_label::lines(evaluate(&config.diagram, common_cause(config)).ok().map(|exact| exact.system));
    let layout = result_label::label_layout(&vm, direction, &lines);
    let [left, top, width, height] = layout.view;
    let label = format!("{}: {}. {}", strings::DIAGRAM_LABEL, config.diagram, lines.join(", "));
    html! {
        <svg width={width.to_string()} height={height.to_string()} class="diagram" role="img" aria-label={label}
            viewBox={format!("{left} {top} {width} {height}")}>
            { wires(&vm) }
            { for vm.blocks.iter().map(|block| html! {
                <g key={key(&block.path)} class="block">{ block_shape(block, &config.diagram, &[]) }</g>
            }) }
            { result_label::render(&layout, direction, &lines) }
        </svg>
    }
}
