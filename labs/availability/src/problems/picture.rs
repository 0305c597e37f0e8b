//! The block diagram of an exam problem: without any result, and with components that can be picked.

use faultline_lab_kit::problem::Figure;
use faultline_model::protocols::quorum_system::members;
use faultline_model::reliability::block_diagram::{Block, BlockPath};
use faultline_viz::shapes::spaced_text;
use yew::prelude::*;

use crate::picture::description::{describe_diagram, listed};
use crate::picture::draw::{block_shape, replica_id, wires};
use crate::picture::view_model::{BlockBox, Metrics, Replicas, ViewModel, view_model};
use crate::settings::AvailabilityConfig;
use crate::strings;

const WIDE: Metrics = Metrics { component: [140, 56], gap: 56, header: 26, lead: 24, font_size: 19 };
const NARROW: Metrics = Metrics { component: [84, 42], gap: 16, header: 22, lead: 10, font_size: 16 };

/// Renders the diagram, with the block at `lit` marked. Once its part is done, the picked set has crashed.
pub fn picture(config: &AvailabilityConfig, lit: Option<&BlockPath>, figure: &Figure) -> Html {
    let ids: Vec<String> = config.diagram.instances().into_iter().map(|instance| instance.id).collect();
    let down = if figure.is_done { figure.picked } else { 0 };
    let crashed = members(down).map(|nth| ids[usize::from(nth)].clone()).collect();
    let config = &AvailabilityConfig { crashed, ..config.clone() };

    let vm = view_model(&config.diagram, if figure.is_narrow { NARROW } else { WIDE }, Replicas::Unfolded, &[]);
    let width = vm.width.max(if figure.is_narrow { 390 } else { 820 });
    let view_box = format!("{} -6 {width} {}", (vm.width - width) / 2, vm.height + 12);

    let mut label = describe_diagram(config);
    if let Some(marked) = lit.and_then(|path| config.diagram.block(path)) {
        label += &format!(" The marked block has {}.", listed(&marked.drawn_components()));
    }

    let diagram = ProblemDiagram { config, vm: &vm, ids: &ids, lit, figure };
    html! {
        <svg class="diagram" role="img" aria-label={label} viewBox={view_box}>
            { wires(&vm, config) }
            { for vm.blocks.iter().chain(&vm.copies).map(|block| diagram.block(block)) }
        </svg>
    }
}

/// What the blocks are drawn from.
struct ProblemDiagram<'a> {
    config: &'a AvailabilityConfig,
    vm: &'a ViewModel,
    /// The ids of the instances, in the order of the bits of a picked set.
    ids: &'a [String],
    lit: Option<&'a BlockPath>,
    figure: &'a Figure,
}

impl ProblemDiagram<'_> {
    fn block(&self, block: &BlockBox) -> Html {
        let Figure { on_press, picked, .. } = self.figure;
        let nth = self.instance_index(block);
        let onclick = on_press.as_ref().zip(nth).map(|(on_press, nth)| on_press.reform(move |_: MouseEvent| nth));

        let can_pick = onclick.is_some();
        let is_picked = can_pick && nth.is_some_and(|nth| picked >> nth & 1 == 1);
        let is_further_replica = block.replica_wires.is_some() && block.position != 1;
        let is_in_question = self.lit == Some(&block.path) && !is_further_replica;
        let class = classes!(
            is_picked.then_some("picked"),
            can_pick.then_some("invited"),
            is_in_question.then_some("in-question")
        );

        html! { <g {class} {onclick}>{ block_shape(block, self.vm, self.config) }{ for self.header(block) }</g> }
    }

    /// Returns the index of the instance that a box stands for, if it stands for one.
    fn instance_index(&self, block: &BlockBox) -> Option<usize> {
        let Block::Component(name) = self.config.diagram.block(&block.path)? else { return None };
        let id = replica_id(block, self.config).unwrap_or_else(|| name.to_string());
        self.ids.iter().position(|other| *other == id)
    }

    /// Writes a group's arrangement above it, unless it is a plain series or parallel group.
    fn header(&self, block: &BlockBox) -> Option<Html> {
        let group = self.config.diagram.block(&block.path)?;
        if matches!(group, Block::Component(_) | Block::Series(_) | Block::Parallel(_)) {
            return None;
        }
        Some(spaced_text("label", (block.centre().0, block.y + 13), 16, strings::arrangement(self.config, group)))
    }
}
