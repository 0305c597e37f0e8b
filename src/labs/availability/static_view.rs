//! The non-interactive diagram for lessons: one image with a text alternative, and the result at its end.

use faultline_model::maths::availability::evaluate;
use yew::prelude::*;

use super::diagram::{face, key, wires};
use super::result_label;
use super::run::common_cause;
use super::settings::AvailabilityConfig;
use super::strings;
use super::view_model::{Direction, picture};

/// Renders a configuration's diagram and result.
pub fn still_picture(config: &AvailabilityConfig, direction: Direction) -> Html {
    let vm = picture(&config.diagram, direction);
    let lines = result_label::lines(evaluate(&config.diagram, common_cause(config)).ok().map(|exact| exact.system));
    let placed = result_label::place(&vm, direction, &lines);
    let [left, top, width, height] = placed.view;
    let label = format!("{}: {}. {}", strings::PICTURE_LABEL, config.diagram, lines.join(", "));
    html! {
        <svg width={width.to_string()} height={height.to_string()} class="diagram" role="img" aria-label={label}
            viewBox={format!("{left} {top} {width} {height}")}>
            { wires(&vm) }
            { for vm.blocks.iter().map(|block| html! {
                <g key={key(&block.path)} class="block">{ face(block, &config.diagram, &[]) }</g>
            }) }
            { result_label::drawn(&placed, direction, &lines) }
        </svg>
    }
}
