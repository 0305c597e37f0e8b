//! Adding blocks: a plus button at each position in the series, followed by a choice of component.

use faultline_model::block_diagram::{Block, BlockPath, ComponentRef, Diagram, Edit, Name};
use yew::prelude::*;

use super::context::EditorContext;
use super::strings;
use super::view_model::{BlockBox, Direction, ViewModel};
use crate::platform::query_values::parse_builtin;
use crate::ui::widgets::button;

/// Distance of a plus button from its block, which puts it in the middle of the wire.
const PLUS_OFFSET: i32 = 14;

/// Where to insert a new block.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum InsertPoint {
    Before(BlockPath),
    After(BlockPath),
}

/// The components on offer: the name in the notation, and the button label.
const KINDS: [(&str, &str); 7] = [
    ("load_balancer", "Load balancer"),
    ("web_server", "Web server"),
    ("cache", "Cache"),
    ("queue", "Queue"),
    ("database", "Database"),
    ("payments", "Payments"),
    ("part", "Something else"),
];

/// Creates a component with a fresh name and a typical availability.
pub fn new_component(diagram: &Diagram, stem: &str) -> ComponentRef {
    let stem: Name = parse_builtin(stem);
    ComponentRef::New(diagram.fresh_name(&stem), parse_builtin("99.9%"))
}

/// Returns the insertion points along the top-level series, with their positions.
fn insert_points(diagram: &Diagram, vm: &ViewModel, direction: Direction) -> Vec<(InsertPoint, [i32; 2])> {
    let level = if matches!(diagram.root(), Block::Series(_)) { 2 } else { 1 };
    let chain: Vec<&BlockBox> = vm.blocks.iter().filter(|block| block.level == level).collect();
    let (end_x, end_y) = vm.ends[0];
    let before = |block: &BlockBox| match direction {
        Direction::Across => [block.x - PLUS_OFFSET, end_y],
        Direction::Down => [end_x, block.y - PLUS_OFFSET],
    };
    let after = |block: &BlockBox| match direction {
        Direction::Across => [block.x + block.width + PLUS_OFFSET, end_y],
        Direction::Down => [end_x, block.y + block.height + PLUS_OFFSET],
    };
    let first = chain.first().map(|block| (InsertPoint::Before(block.path.clone()), before(block)));
    first.into_iter().chain(chain.iter().map(|block| (InsertPoint::After(block.path.clone()), after(block)))).collect()
}

/// Renders a plus button at each insertion point.
pub fn plus_buttons(diagram: &Diagram, vm: &ViewModel, direction: Direction, on_add: &Callback<InsertPoint>) -> Html {
    let plus = |(at, (point, [x, y])): (usize, (InsertPoint, [i32; 2]))| {
        let name = strings::add_here(diagram, &point);
        let onclick = {
            let point = point.clone();
            on_add.reform(move |_: MouseEvent| point.clone())
        };
        let onkeydown = {
            let on_add = on_add.clone();
            Callback::from(move |event: KeyboardEvent| {
                if matches!(event.key().as_str(), "Enter" | " ") {
                    event.prevent_default();
                    on_add.emit(point.clone());
                }
            })
        };
        html! {
            <g key={at} class="plus" role="button" tabindex="0" aria-label={name} {onclick} {onkeydown}
                transform={format!("translate({x} {y})")}>
                <circle class="area" r="14" />
                <circle class="knob" r="9" />
                <path d="M-4.5 0H4.5M0-4.5V4.5" />
            </g>
        }
    };
    html! { <g>{ for insert_points(diagram, vm, direction).into_iter().enumerate().map(plus) }</g> }
}

/// Renders the choice of component to insert. `on_close` cancels.
pub fn component_picker(context: &EditorContext, point: &InsertPoint, on_close: Callback<MouseEvent>) -> Html {
    let kind = |(stem, name): (&'static str, &'static str)| {
        let part = new_component(&context.session.config.diagram, stem);
        let edit = match point.clone() {
            InsertPoint::Before(path) => Edit::InsertBefore { path, part },
            InsertPoint::After(path) => Edit::InsertAfter { path, part },
        };
        button(name, context.on_edit.reform(move |_: MouseEvent| edit.clone()))
    };
    html! {
        <section class="panel adding" aria-label={strings::PICKER_HEADING}>
            <h2>{ strings::PICKER_HEADING }</h2>
            <p class="tools">{ for KINDS.into_iter().map(kind) }</p>
            <p><button type="button" class="plain" onclick={on_close}>{ strings::CANCEL }</button></p>
        </section>
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::labs::availability::view_model::view_model;

    #[test]
    fn insert_points_lie_before_between_and_after_the_blocks() {
        for (text, n) in [("a 99%", 2), ("a 99% | b 99%", 2), ("a 99% > (b 99% | c 99%) > 2 of 3 d 99%", 4)] {
            let diagram: Diagram = text.parse().expect("notation");
            for direction in [Direction::Across, Direction::Down] {
                let vm = view_model(&diagram, direction);
                let points = insert_points(&diagram, &vm, direction);
                assert_eq!(points.len(), n, "{text}");
                let along = |at: &[i32; 2]| if direction == Direction::Across { at[0] } else { at[1] };
                assert!(
                    points.windows(2).all(|pair| along(&pair[0].1) + 28 <= along(&pair[1].1)),
                    "{text}: {points:?}"
                );
                assert!(points.iter().all(|(_, [x, y])| *x > 0 && *x < vm.width && *y > 0 && *y < vm.height), "{text}");
            }
        }
    }
}
