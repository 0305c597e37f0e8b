//! The non-interactive diagram for lessons: one image with a text alternative, and the result at its end.

use faultline_model::block_diagram::Block;
use yew::prelude::*;

use super::draw::{block_shape, key, text, wires};
use super::result_label::{self, result_lines};
use super::settings::AvailabilityConfig;
use super::strings;
use super::view_model::{BlockBox, Direction, Metrics, view_model};

/// Renders a configuration's diagram and result.
pub fn static_diagram(config: &AvailabilityConfig, direction: Direction) -> Html {
    diagram_with_result(config, direction, result_lines(config))
}

/// Renders a configuration's diagram, with `lines` in the place of the result.
pub fn diagram_with_result(config: &AvailabilityConfig, direction: Direction, lines: [String; 2]) -> Html {
    let vm = view_model(&config.diagram, direction, Metrics::FIGURE);
    let layout = result_label::label_layout(&vm, direction, &lines);
    let [left, top, width, height] = layout.view;
    let label = format!("{}: {}. {}", strings::DIAGRAM_LABEL, config.diagram, lines.join(", "));
    let block = |block: &BlockBox| {
        let group =
            config.diagram.block(&block.path).filter(|it| !matches!(it, Block::Component(_) | Block::Series(_)));
        let header = group.map(|group| {
            let needed = if vm.is_stack(group) && config.diagram.as_standby(group).is_none() { " needed" } else { "" };
            text("label", (block.centre().0, block.y + 13), 14, strings::arrangement(config, group) + needed)
        });
        html! { <g key={key(&block.path)}>{ block_shape(block, &vm, config) }{ for header }</g> }
    };
    html! {
        <svg width={width.to_string()} height={height.to_string()} class="diagram" role="img" aria-label={label}
            viewBox={format!("{left} {top} {width} {height}")}>
            { wires(&vm, config) }
            { for vm.blocks.iter().map(block) }
            { result_label::render(&layout, direction, &lines) }
        </svg>
    }
}
