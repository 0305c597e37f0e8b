//! The result in large type at the end of a lesson's diagram.

use faultline_model::maths::availability::evaluate;
use faultline_model::maths::mission::{Mission, hours};
use yew::prelude::*;

use super::digits::{in_hours, precise_percent};
use super::run::common_cause;
use super::settings::AvailabilityConfig;
use super::strings;
use super::view_model::{Direction, ViewModel};
use crate::ui::format;

/// Width of a character, in percent of the font size.
const CHAR_WIDTH: i32 = 52;
/// Characters reserved for each line, so that the diagram keeps its size when the result changes.
const CHARS_MIN: [usize; 2] = [9, 22];
/// Gap between the diagram's end and the result.
const GAP: i32 = 26;

/// The position of the result's two lines, and the view box that includes them.
#[derive(Debug, Clone, PartialEq)]
pub struct LabelLayout {
    /// Left, top, width and height.
    pub view: [i32; 4],
    /// Font sizes of the two lines.
    sizes: [i32; 2],
    /// The lines' left edge, or their centre in a vertical diagram.
    x: i32,
    /// The lines' baselines.
    y: [i32; 2],
}

/// Returns the result's two lines. They are empty if the diagram is too large to evaluate.
pub fn result_lines(config: &AvailabilityConfig) -> [String; 2] {
    let lines = match config.mission.map(hours) {
        Some(t) => Mission::new(&config.diagram)
            .map(|mission| [precise_percent(mission.reliability(t)), format!("reliability at {}", in_hours(t))]),
        None => evaluate(&config.diagram, common_cause(config))
            .map(|exact| [format::probability(exact.system), strings::downtime_phrase(exact.system, config.calendar)]),
    };
    lines.unwrap_or_default()
}

/// Places the result next to or below the diagram's end. The page scales a large diagram down, so the font size grows
/// with the diagram.
pub fn label_layout(vm: &ViewModel, direction: Direction, lines: &[String; 2]) -> LabelLayout {
    let sizes = match direction {
        Direction::Across => [(vm.width / 18).max(42), (vm.width / 36).max(20)],
        Direction::Down => [(vm.width / 10).max(34), (vm.width / 20).max(18)],
    };
    let widths =
        [0, 1].map(|nth| lines[nth].chars().count().max(CHARS_MIN[nth]) as i32 * sizes[nth] * CHAR_WIDTH / 100);
    let text_width = widths[0].max(widths[1]);
    let (end_x, end_y) = vm.ends[1];
    match direction {
        Direction::Across => {
            let height = vm.height.max(2 * (sizes[0] + sizes[1]));
            let x = end_x + GAP;
            let top = (vm.height - height) / 2;
            // Centre the two lines vertically on the diagram's end.
            let first = end_y + (sizes[0] - sizes[1]) / 4;
            LabelLayout { view: [0, top, x + text_width, height], sizes, x, y: [first, first + sizes[1] * 5 / 4] }
        }
        Direction::Down => {
            let width = vm.width.max(text_width);
            let first = end_y + GAP + sizes[0];
            let second = first + sizes[1] * 5 / 4;
            let view = [(vm.width - width) / 2, 0, width, second + sizes[1] / 2];
            LabelLayout { view, sizes, x: end_x, y: [first, second] }
        }
    }
}

/// Renders the result.
pub fn render(layout: &LabelLayout, direction: Direction, lines: &[String; 2]) -> Html {
    let LabelLayout { sizes, x, y, .. } = layout;
    let class = if direction == Direction::Down { "outcome below" } else { "outcome" };
    let line = |nth: usize, class: &'static str| {
        html! {
            <text {class} x={x.to_string()} y={y[nth].to_string()} font-size={sizes[nth].to_string()}>
                { lines[nth].clone() }
            </text>
        }
    };
    html! { <g {class}>{ line(0, "up") }{ " " }{ line(1, "down") }</g> }
}

#[cfg(test)]
mod tests {
    use faultline_model::block_diagram::Diagram;

    use super::super::view_model::{Metrics, view_model};
    use super::*;

    /// The page widths available to a diagram: the text column with its margin, and a phone.
    const PAGE_WIDTHS: [(Direction, i32); 2] = [(Direction::Across, 900), (Direction::Down, 330)];
    const LEGIBLE: i32 = 12;

    #[test]
    fn the_result_is_legible_at_any_diagram_size() {
        let chain = ["part 99.9%"; 12].join(" > ").replacen("part", "first", 1);
        let beside = (0..8).map(|nth| format!("part{nth} 99.9%")).collect::<Vec<_>>().join(" | ");
        for text in ["a 99%", "a 99% > b 99%", "a 99% | b 99%", "2 of 3 a 99%", &chain, &beside] {
            let diagram: Diagram = text.parse().expect("notation");
            for (direction, page_width) in PAGE_WIDTHS {
                let lines = ["99.9999 %", "down 3 d 15 h 39 min a year"].map(str::to_owned);
                let LabelLayout { view: [_, top, width, height], sizes, y, .. } =
                    label_layout(&view_model(&diagram, direction, Metrics::FIGURE), direction, &lines);
                assert!(sizes[1] * page_width / width >= LEGIBLE, "{text}, {direction:?}: {sizes:?} in {width}");
                assert!(y[0] - top > sizes[0] * 3 / 4, "{text}, {direction:?}: {y:?} from {top}");
                assert!(y[1] < top + height, "{text}, {direction:?}: {y:?} in {height}");
            }
        }
    }
}
