//! Layout of a reliability block diagram. Pure geometry.
//!
//! At every width, a series runs along the *main* axis from left to right, and parallel members are stacked across it.

use faultline_model::reliability::block_diagram::bridge::MEMBER_STEPS;
use faultline_model::reliability::block_diagram::{Block, BlockKind, BlockPath, Diagram};
use faultline_model::statistics::probability::Probability;

use crate::run::causes::Cause;

/// The sizes of a drawing, in SVG units.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct Metrics {
    /// Width and height of a component.
    pub component: [i32; 2],
    /// Gap between the stages of the whole system. Nested series get half of it.
    pub gap: i32,
    /// Space above a redundant group, for its label and its working.
    pub header: i32,
    /// Length of the wire between a terminal and the diagram.
    pub lead: i32,
    pub font_size: i32,
}

impl Metrics {
    pub const WIDE: Metrics = Metrics { component: [156, 62], gap: 112, header: 60, lead: 64, font_size: 19 };
    pub const MEDIUM: Metrics = Metrics { component: [128, 58], gap: 72, header: 58, lead: 36, font_size: 18 };
    pub const COMPACT: Metrics = Metrics { component: [104, 48], gap: 44, header: 52, lead: 18, font_size: 15 };
    /// For a long diagram on a phone.
    pub const TIGHT: Metrics = Metrics { component: [84, 44], gap: 14, header: 52, lead: 8, font_size: 14 };
}

/// Gap between parallel blocks.
const CROSS_GAP: i32 = 18;
/// Distance from a group's edge to its members, for the fork or the frame.
const FORK: i32 = 16;
/// Margin around the diagram.
const MARGIN: i32 = 8;
/// The most replicas of a component that are drawn one by one.
const UNFOLDED_MAX: u8 = 4;

/// A longer chain is folded to its first stage, a count and its last stage.
const CHAIN_MAX: usize = 3;

/// A laid-out diagram.
#[derive(Debug, Clone, PartialEq)]
pub struct ViewModel {
    pub metrics: Metrics,
    pub width: i32,
    pub height: i32,
    /// Each wire's path data, with the block that it serves.
    pub wires: Vec<(BlockPath, String)>,
    /// The diagram's two terminals.
    pub ends: [(i32, i32); 2],
    /// All blocks in pre-order.
    pub blocks: Vec<BlockBox>,
    /// The unfolded replicas after the first, which is among the `blocks`. They all have its path.
    pub copies: Vec<BlockBox>,
    /// The common causes that are drawn, each after its group.
    pub causes: Vec<Cause>,
    /// The top left corner of each cause's block, with its availability.
    pub cause_boxes: Vec<((i32, i32), Probability)>,
    /// The middle of each folded chain, with the number of stages that are left out.
    pub folds: Vec<((i32, i32), usize)>,
    replicas: Replicas,
}

/// How the replicas of a component are drawn.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Replicas {
    Stacked,
    /// With a box for each replica of a small group.
    Unfolded,
    /// Like `Unfolded`, but replicas that are all needed form a series.
    Chained,
}

/// A laid-out block. A redundant group's box includes its header.
#[derive(Debug, Clone, PartialEq)]
pub struct BlockBox {
    pub path: BlockPath,
    pub kind: BlockKind,
    pub x: i32,
    pub y: i32,
    pub width: i32,
    pub height: i32,
    /// The block's position among its siblings (from 1) and their number, for ARIA.
    pub position: usize,
    pub n_siblings: usize,
    /// For an unfolded replica, the path data of its own wires. Its number is its `position`.
    pub replica_wires: Option<String>,
}

impl BlockBox {
    pub fn centre(&self) -> (i32, i32) {
        (self.x + self.width / 2, self.y + self.height / 2)
    }

    pub fn is_component(&self) -> bool {
        self.kind == BlockKind::Component
    }
}

/// A block's length along the main axis, and how far it extends on each side of its wire.
#[derive(Debug, Clone, Copy, Default)]
struct Extent {
    main: i32,
    before: i32,
    after: i32,
}

/// Lays out a diagram. Replicas are always stacked if any are replicated again.
pub fn view_model(diagram: &Diagram, metrics: Metrics, replicas: Replicas, causes: &[Cause]) -> ViewModel {
    let has_nested_replicas = diagram.instances().iter().any(|it| it.id[it.name.as_str().len()..].contains('.'));
    let mut vm = ViewModel {
        metrics,
        width: 0,
        height: 0,
        wires: Vec::new(),
        ends: [(0, 0); 2],
        blocks: Vec::new(),
        copies: Vec::new(),
        causes: causes.to_vec(),
        cause_boxes: Vec::new(),
        folds: Vec::new(),
        replicas: if has_nested_replicas { Replicas::Stacked } else { replicas },
    };

    let root = diagram.root();
    let path = BlockPath::default();
    let extent = vm.extent(root, 0);
    let axis = MARGIN + extent.before;
    let end = MARGIN + 2 * metrics.lead + extent.main;
    vm.wire(&path, &[(MARGIN, axis), (MARGIN + metrics.lead, axis)]);
    vm.wire(&path, &[(end - metrics.lead, axis), (end, axis)]);
    let first_of_one = (1, 1);
    vm.place(root, path, (MARGIN + metrics.lead, axis), first_of_one);

    vm.width = end + MARGIN;
    vm.height = axis + extent.after + MARGIN;
    vm.ends = [(MARGIN, axis), (end, axis)];
    vm
}

impl ViewModel {
    /// Returns whether a block is drawn as a stack of replicas.
    pub fn is_stack(&self, block: &Block) -> bool {
        block.kind() == BlockKind::Replicas && self.n_unfolded(block).is_none() && self.n_chained(block).is_none()
    }

    /// Returns the number of replicas in a block that is drawn as a series of them.
    pub fn n_chained(&self, block: &Block) -> Option<usize> {
        let Block::Replicas { k, n, of } = block else { return None };
        (self.replicas == Replicas::Chained && k == n && of.kind() == BlockKind::Component).then_some(usize::from(*n))
    }

    fn n_unfolded(&self, block: &Block) -> Option<usize> {
        match block {
            Block::Replicas { n: n @ ..=UNFOLDED_MAX, of, .. } if of.kind() == BlockKind::Component => {
                (self.replicas != Replicas::Stacked).then_some(usize::from(*n))
            }
            _ => None,
        }
    }

    fn gap(&self, depth: usize) -> i32 {
        if depth == 0 { self.metrics.gap } else { self.metrics.gap / 2 }
    }

    fn cause_of(&self, block: &Block) -> Option<Probability> {
        self.causes.iter().find(|cause| cause.group == *block).map(|cause| cause.availability)
    }

    /// Returns the extent of a block together with its common cause.
    fn extent(&self, block: &Block, depth: usize) -> Extent {
        let own = self.own_extent(block, depth);
        Extent { main: own.main + self.cause_of(block).map_or(0, |_| FORK + self.metrics.component[0]), ..own }
    }

    fn own_extent(&self, block: &Block, depth: usize) -> Extent {
        let [main, cross] = self.metrics.component;
        if let Some(n) = self.n_chained(block) {
            return Extent { main: n.min(CHAIN_MAX) as i32 * (main + FORK), before: cross / 2, after: cross / 2 };
        }
        if block.as_bridge().is_some() {
            let reach = cross + CROSS_GAP + cross / 2;
            return Extent { main: 2 * (main + 2 * FORK), before: reach + self.metrics.header, after: reach };
        }
        match block {
            Block::Component(_) => Extent { main, before: cross / 2, after: cross / 2 },
            Block::Series(members) => self.series_extent(members, depth),
            _ => self.branches_extent(block, depth),
        }
    }

    fn series_extent(&self, members: &[Block], depth: usize) -> Extent {
        let mut all = Extent { main: -self.gap(depth), ..Extent::default() };
        for member in members {
            let Extent { main, before, after } = self.extent(member, depth + 1);
            all.main += main + self.gap(depth);
            all.before = all.before.max(before);
            all.after = all.after.max(after);
        }
        all
    }

    /// Returns the extent of a redundant group, with its header.
    fn branches_extent(&self, group: &Block, depth: usize) -> Extent {
        let padding = if self.is_stack(group) { MARGIN } else { 0 };
        let mut all = Extent::default();
        for (offset, Extent { main, before, after }) in self.branches(group, depth) {
            all.main = all.main.max(main + 2 * FORK);
            all.before = all.before.max(before - offset + padding + self.metrics.header);
            all.after = all.after.max(after + offset + padding);
        }
        all
    }

    /// Returns the extent of each member of a redundant group, with the offset of its wire from the group's.
    fn branches(&self, group: &Block, depth: usize) -> Vec<(i32, Extent)> {
        let mut branches: Vec<(i32, Extent)> = Vec::new();
        for member in group.children().iter().cycle().take(self.n_unfolded(group).unwrap_or(group.children().len())) {
            let extent = self.extent(member, depth + 1);
            let offset = branches.last().map_or(0, |(offset, last)| offset + last.after + CROSS_GAP + extent.before);
            branches.push((offset, extent));
        }
        let middle = branches.last().map_or(0, |(offset, _)| offset / 2);
        branches.iter_mut().for_each(|(offset, _)| *offset -= middle);
        branches
    }

    fn wire(&mut self, owner: &BlockPath, points: &[(i32, i32)]) {
        let mut data = String::from("M");
        for (x, y) in points {
            data += &format!("{x} {y} ");
        }
        self.wires.push((owner.clone(), data));
    }

    /// Places a block, and recursively its members, on the wire that enters at `(start, axis)`.
    fn place(
        &mut self,
        block: &Block,
        path: BlockPath,
        (start, axis): (i32, i32),
        (position, n_siblings): (usize, usize),
    ) {
        let extent = self.own_extent(block, path.depth());
        // A common cause is a box in series, after the block.
        if let Some(availability) = self.cause_of(block) {
            let left = start + extent.main + FORK;
            self.wire(&path, &[(left - FORK, axis), (left, axis)]);
            self.cause_boxes.push(((left, axis - self.metrics.component[1] / 2), availability));
        }

        self.blocks.push(BlockBox {
            path: path.clone(),
            kind: block.kind(),
            x: start,
            y: axis - extent.before,
            width: extent.main,
            height: extent.before + extent.after,
            position,
            n_siblings,
            replica_wires: None,
        });

        let end = start + extent.main;
        if block.kind() == BlockKind::Series {
            self.place_series(block.children(), &path, (start, axis));
        } else if let Some(n) = self.n_chained(block) {
            self.place_chain(&block.children()[0], &path, n, (start, axis));
        } else if let Some(names) = block.as_bridge() {
            self.place_bridge(names.map(Block::Component), &path, [start, end], axis);
        } else {
            self.place_branches(block, &path, [start, end], axis);
        }
    }

    fn place_series(&mut self, members: &[Block], path: &BlockPath, (start, axis): (i32, i32)) {
        let depth = path.depth();
        let gap = self.gap(depth);
        let mut main = start;
        for (i, member) in members.iter().enumerate() {
            if i > 0 {
                self.wire(path, &[(main - gap, axis), (main, axis)]);
            }
            self.place(member, path.child(i), (main, axis), (i + 1, members.len()));
            main += self.extent(member, depth + 1).main + gap;
        }
    }

    /// Places the members of a redundant group, if the block has any, between a fork at `start` and the `join`.
    fn place_branches(&mut self, block: &Block, path: &BlockPath, [start, join]: [i32; 2], axis: i32) {
        let members = block.children();
        let n_unfolded = self.n_unfolded(block);
        for (i, (offset, extent)) in self.branches(block, path.depth()).into_iter().enumerate() {
            let main = (start + join - extent.main) / 2;
            let cross = axis + offset;
            // Unfolded replicas are all the same member.
            let nth = i % members.len();

            self.wire(&path.child(nth), &[(start, axis), (start, cross), (main, cross)]);
            self.wire(&path.child(nth), &[(main + extent.main, cross), (join, cross), (join, axis)]);
            self.place(&members[nth], path.child(nth), (main, cross), (i + 1, n_unfolded.unwrap_or(members.len())));
            if n_unfolded.is_some() {
                self.make_last_a_replica();
            }
        }
    }

    fn place_chain(&mut self, stage: &Block, path: &BlockPath, n: usize, (start, axis): (i32, i32)) {
        let pitch = self.metrics.component[0] + FORK;
        for slot in 0..n.min(CHAIN_MAX) {
            let left = start + slot as i32 * pitch;
            let is_fold = n > CHAIN_MAX && slot == 1;
            let stub = if is_fold { pitch / 2 - 20 } else { FORK / 2 };
            self.wire(path, &[(left, axis), (left + stub, axis)]);
            self.wire(path, &[(left + pitch - stub, axis), (left + pitch, axis)]);
            if is_fold {
                self.folds.push(((left + pitch / 2, axis), n - 2));
                continue;
            }
            let position = if slot + 1 == CHAIN_MAX { n } else { slot + 1 };
            self.place(stage, path.child(0), (left + stub, axis), (position, n));
            self.make_last_a_replica();
        }
    }

    /// Hands the last two wires to the component that was placed last, and moves it to the copies unless it is the first.
    fn make_last_a_replica(&mut self) {
        let wires = self.wires.drain(self.wires.len() - 2..).map(|(_, data)| data).collect();
        let Some(block) = self.blocks.pop() else { return };
        let list = if block.position == 1 { &mut self.blocks } else { &mut self.copies };
        list.push(BlockBox { replica_wires: Some(wires), ..block });
    }

    /// Places a bridge's two lines on either side of the axis, and its middle component on the link between them.
    fn place_bridge(&mut self, members: [Block; 5], path: &BlockPath, [start, join]: [i32; 2], axis: i32) {
        let [length, thickness] = self.metrics.component;
        let middle = (start + join) / 2;
        let offset = thickness + CROSS_GAP;
        for (i, (member, steps)) in members.iter().zip(MEMBER_STEPS).enumerate() {
            let path = BlockPath([&path.0[..], &steps].concat());
            let line = if i % 2 == 0 { axis - offset } else { axis + offset };
            let (at, wire) = match i {
                0 | 1 => ((start + FORK, line), vec![(start, axis), (start, line), (middle, line)]),
                2 | 3 => ((middle + FORK, line), vec![(middle, line), (join, line), (join, axis)]),
                _ => ((middle - length / 2, axis), vec![(middle, axis - offset), (middle, axis + offset)]),
            };
            self.wire(&path, &wire);
            self.place(member, path, at, (i + 1, members.len()));
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn components_lie_inside_the_diagram_and_never_overlap() {
        let text = "a 99% > (b 99% | 2 of 3 (c 99% > d 99%) | 2 of (e 99% | f 99% > (g 99% | h 99%) | i 99%)) > j 99% \
 > bridge (k 9% | l 9% | m 9% | n 9% | o 9%) > 3 of 4 p 9% > 3 of 5 q 9%";
        let diagram: Diagram = text.parse().expect("notation");
        for metrics in [Metrics::COMPACT, Metrics::TIGHT] {
            let vm = view_model(&diagram, metrics, Replicas::Unfolded, &[]);
            let boxes: Vec<_> = vm.blocks.iter().chain(&vm.copies).filter(|block| block.is_component()).collect();
            assert_eq!(boxes.len(), 20);
            for (i, a) in boxes.iter().enumerate() {
                assert!(a.x > 0 && a.y > 0 && a.x + a.width < vm.width && a.y + a.height < vm.height, "{a:?}");
                for b in &boxes[..i] {
                    assert!((a.x - b.x).abs() > a.width || (a.y - b.y).abs() > a.height, "{a:?} {b:?}");
                }
            }
        }
    }
}
