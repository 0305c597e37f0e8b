//! The block diagram of an exam problem: without any result, and with components that can be picked.

use faultline_model::block_diagram::{Block, BlockPath};
use faultline_model::quorum_system::members;
use yew::prelude::*;

use crate::lab_kit::problem::Figure;
use crate::labs::availability::picture::description::{describe_diagram, listed};
use crate::labs::availability::picture::draw::{block_shape, replica_id, wires};
use crate::labs::availability::picture::view_model::{BlockBox, Metrics, Replicas, view_model};
use crate::labs::availability::settings::AvailabilityConfig;
use crate::labs::availability::strings;
use crate::viz::shapes::spaced_text;

const WIDE: Metrics = Metrics { component: [140, 56], gap: 56, header: 26, lead: 24, font_size: 19 };
const NARROW: Metrics = Metrics { component: [84, 42], gap: 16, header: 22, lead: 10, font_size: 16 };

/// Renders the diagram, with the block at `lit` marked. Once its part is done, the picked set has crashed.
pub fn picture(config: &AvailabilityConfig, lit: Option<&BlockPath>, figure: &Figure) -> Html {
    let ids: Vec<String> = config.diagram.instances().into_iter().map(|instance| instance.id).collect();
    let crashed = members(figure.picked).filter(|_| figure.is_done).map(|nth| ids[usize::from(nth)].clone()).collect();
    let config = &AvailabilityConfig { crashed, ..config.clone() };
    let (metrics, width_min) = if figure.is_narrow { (NARROW, 390) } else { (WIDE, 820) };
    let vm = view_model(&config.diagram, metrics, Replicas::Unfolded, &[]);
    let block = |block: &BlockBox| {
        let shown = config.diagram.block(&block.path);
        let id = replica_id(block, config).or(if let Some(Block::Component(name)) = shown {
            Some(name.to_string())
        } else {
            None
        });
        let nth = ids.iter().position(|other| Some(other) == id.as_ref());
        let onclick =
            figure.on_press.as_ref().zip(nth).map(|(on_press, nth)| on_press.reform(move |_: MouseEvent| nth));
        let is_picked = onclick.is_some() && nth.is_some_and(|nth| figure.picked >> nth & 1 == 1);
        let class = classes!(
            is_picked.then_some("picked"),
            onclick.as_ref().map(|_| "invited"),
            (lit == Some(&block.path) && (block.replica_wires.is_none() || block.position == 1))
                .then_some("in-question")
        );
        let group = shown.filter(|it| !matches!(it, Block::Component(_) | Block::Series(_) | Block::Parallel(_)));
        let header = group.map(|group| {
            spaced_text("label", (block.centre().0, block.y + 13), 16, strings::arrangement(config, group))
        });
        html! { <g {class} {onclick}>{ block_shape(block, &vm, config) }{ for header }</g> }
    };
    let width = vm.width.max(width_min);
    let view_box = format!("{} -6 {width} {}", (vm.width - width) / 2, vm.height + 12);
    let marked = lit.and_then(|path| config.diagram.block(path));
    let mark = marked.map(|block| format!(" The marked block has {}.", listed(&block.drawn_components())));
    html! {
        <svg class="diagram" role="img" aria-label={describe_diagram(config) + &mark.unwrap_or_default()} viewBox={view_box}>
            { wires(&vm, config) }
            { for vm.blocks.iter().chain(&vm.copies).map(block) }
        </svg>
    }
}
