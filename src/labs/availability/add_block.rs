//! Adding blocks: a plus button at each position in the series, followed by a choice of component.

use faultline_model::block_diagram::{Block, BlockPath, Diagram, Edit, Name, Part};
use yew::prelude::*;

use super::context::Bench;
use super::strings;
use super::view_model::{BoxVm, Direction, PictureVm};
use crate::platform::query_values::ours;
use crate::ui::widgets::button;

/// Distance of a plus button from its block, which puts it in the middle of the wire.
const AWAY: i32 = 14;

/// Where to insert a new block.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum Spot {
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
pub fn new_part(diagram: &Diagram, stem: &str) -> Part {
    let stem: Name = ours(stem);
    Part::New(diagram.fresh_name(&stem), ours("99.9%"))
}

/// Returns the insertion points along the top-level series, with their positions.
fn spots(diagram: &Diagram, vm: &PictureVm, direction: Direction) -> Vec<(Spot, [i32; 2])> {
    let level = if matches!(diagram.root(), Block::Series(_)) { 2 } else { 1 };
    let chain: Vec<&BoxVm> = vm.blocks.iter().filter(|block| block.level == level).collect();
    let (end_x, end_y) = vm.ends[0];
    let before = |block: &BoxVm| match direction {
        Direction::Across => [block.x - AWAY, end_y],
        Direction::Down => [end_x, block.y - AWAY],
    };
    let after = |block: &BoxVm| match direction {
        Direction::Across => [block.x + block.width + AWAY, end_y],
        Direction::Down => [end_x, block.y + block.height + AWAY],
    };
    let first = chain.first().map(|block| (Spot::Before(block.path.clone()), before(block)));
    first.into_iter().chain(chain.iter().map(|block| (Spot::After(block.path.clone()), after(block)))).collect()
}

/// Renders a plus button at each insertion point.
pub fn pluses(diagram: &Diagram, vm: &PictureVm, direction: Direction, on_add: &Callback<Spot>) -> Html {
    let plus = |(at, (spot, [x, y])): (usize, (Spot, [i32; 2]))| {
        let name = strings::add_here(diagram, &spot);
        let onclick = {
            let spot = spot.clone();
            on_add.reform(move |_: MouseEvent| spot.clone())
        };
        let onkeydown = {
            let on_add = on_add.clone();
            Callback::from(move |event: KeyboardEvent| {
                if matches!(event.key().as_str(), "Enter" | " ") {
                    event.prevent_default();
                    on_add.emit(spot.clone());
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
    html! { <g>{ for spots(diagram, vm, direction).into_iter().enumerate().map(plus) }</g> }
}

/// Renders the choice of component to insert. `on_close` cancels.
pub fn kinds(bench: &Bench, spot: &Spot, on_close: Callback<MouseEvent>) -> Html {
    let kind = |(stem, name): (&'static str, &'static str)| {
        let part = new_part(&bench.session.config.diagram, stem);
        let edit = match spot.clone() {
            Spot::Before(path) => Edit::InsertBefore { path, part },
            Spot::After(path) => Edit::InsertAfter { path, part },
        };
        button(name, bench.on_edit.reform(move |_: MouseEvent| edit.clone()))
    };
    html! {
        <section class="panel adding" aria-label={strings::WHAT_COMES}>
            <h2>{ strings::WHAT_COMES }</h2>
            <p class="tools">{ for KINDS.into_iter().map(kind) }</p>
            <p><button type="button" class="plain" onclick={on_close}>{ strings::CANCEL }</button></p>
        </section>
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::labs::availability::view_model::picture;

    #[test]
    fn a_part_can_come_before_between_and_after_the_others() {
        for (text, n) in [("a 99%", 2), ("a 99% | b 99%", 2), ("a 99% > (b 99% | c 99%) > 2 of 3 d 99%", 4)] {
            let diagram: Diagram = text.parse().expect("notation");
            for direction in [Direction::Across, Direction::Down] {
                let vm = picture(&diagram, direction);
                let spots = spots(&diagram, &vm, direction);
                assert_eq!(spots.len(), n, "{text}");
                let along = |at: &[i32; 2]| if direction == Direction::Across { at[0] } else { at[1] };
                assert!(spots.windows(2).all(|pair| along(&pair[0].1) + 28 <= along(&pair[1].1)), "{text}: {spots:?}");
                assert!(spots.iter().all(|(_, [x, y])| *x > 0 && *x < vm.width && *y > 0 && *y < vm.height), "{text}");
            }
        }
    }
}
