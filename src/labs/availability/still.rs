//! The diagram to look at, as in a lesson: one image with a sentence. Where its path ends stands the result.

use faultline_model::maths::availability::evaluate;
use yew::prelude::*;

use super::diagram::{face, key, wires};
use super::outcome;
use super::picture::{Direction, picture};
use super::run::common_cause;
use super::settings::AvailabilityConfig;
use super::words;

/// The picture of a configuration.
pub fn still_picture(config: &AvailabilityConfig, direction: Direction) -> Html {
    let vm = picture(&config.diagram, direction);
    let lines = outcome::lines(evaluate(&config.diagram, common_cause(config)).ok().map(|exact| exact.system));
    let placed = outcome::place(&vm, direction, &lines);
    let [left, top, width, height] = placed.view;
    let label = format!("{}: {}. {}", words::PICTURE_LABEL, config.diagram, lines.join(", "));
    html! {
        <svg width={width.to_string()} height={height.to_string()} class="diagram" role="img" aria-label={label}
            viewBox={format!("{left} {top} {width} {height}")}>
            { wires(&vm) }
            { for vm.blocks.iter().map(|block| html! {
                <g key={key(&block.path)} class="block">{ face(block, &config.diagram, &[]) }</g>
            }) }
            { outcome::drawn(&placed, direction, &lines) }
        </svg>
    }
}
