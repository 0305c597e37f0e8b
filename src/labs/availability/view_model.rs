//! Layout of a reliability block diagram. Pure geometry.
//!
//! Series extend along the *main* axis and parallel groups along the cross axis. Everything is computed as (main,
//! cross) and converted to (x, y) at the end, so a narrow page gets the same layout running downwards.

use faultline_model::block_diagram::bridge::MEMBER_STEPS;
use faultline_model::block_diagram::{Block, BlockKind, BlockPath, Diagram};

/// The direction of the main axis.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Direction {
    /// From left to right.
    Across,
    /// From top to bottom, for a long diagram on a narrow page.
    Down,
}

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
    /// For lessons, where a group has only a small label.
    pub const FIGURE: Metrics = Metrics { component: [124, 56], gap: 36, header: 22, lead: 18, font_size: 15 };
}

/// Gap between parallel blocks.
const CROSS_GAP: i32 = 18;
/// Distance from a group's edge to its members, for the fork or the frame.
const FORK: i32 = 16;
/// Margin around the diagram.
const MARGIN: i32 = 8;
/// The most replicas of a component that [`unfolded_view_model`] draws one by one.
const UNFOLDED_MAX: u8 = 4;

/// A laid-out diagram.
#[derive(Debug, Clone, PartialEq)]
pub struct ViewModel {
    pub direction: Direction,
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
    is_unfolded: bool,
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

/// Lays out a diagram, with replicas as a stack.
pub fn view_model(diagram: &Diagram, direction: Direction, metrics: Metrics) -> ViewModel {
    lay_out(diagram, direction, metrics, false)
}

/// Lays out a diagram, with a box for each replica of a small group, unless any replicas are replicated again.
pub fn unfolded_view_model(diagram: &Diagram, direction: Direction, metrics: Metrics) -> ViewModel {
    let is_nested = diagram.instances().iter().any(|it| it.id[it.name.as_str().len()..].contains('.'));
    lay_out(diagram, direction, metrics, !is_nested)
}

fn lay_out(diagram: &Diagram, direction: Direction, metrics: Metrics, is_unfolded: bool) -> ViewModel {
    let (wires, blocks, copies, ends) = (Vec::new(), Vec::new(), Vec::new(), [(0, 0); 2]);
    let mut vm = ViewModel { direction, metrics, width: 0, height: 0, wires, ends, blocks, copies, is_unfolded };
    let (root, path) = (diagram.root(), BlockPath::default());
    let extent = vm.extent(root, 0);
    let (axis, end) = (MARGIN + extent.before, MARGIN + 2 * metrics.lead + extent.main);
    vm.wire(&path, &[(MARGIN, axis), (MARGIN + metrics.lead, axis)]);
    vm.wire(&path, &[(end - metrics.lead, axis), (end, axis)]);
    vm.place(root, path, (MARGIN + metrics.lead, axis), (1, 1));
    (vm.width, vm.height) = vm.to_xy((end + MARGIN, axis + extent.after + MARGIN));
    vm.ends = [vm.to_xy((MARGIN, axis)), vm.to_xy((end, axis))];
    vm
}

impl ViewModel {
    /// Returns whether a block is drawn as a stack of replicas.
    pub fn is_stack(&self, block: &Block) -> bool {
        block.kind() == BlockKind::Replicas && self.n_unfolded(block).is_none()
    }

    fn n_unfolded(&self, block: &Block) -> Option<usize> {
        match block {
            Block::Replicas { n: n @ ..=UNFOLDED_MAX, of, .. } if of.kind() == BlockKind::Component => {
                self.is_unfolded.then_some(usize::from(*n))
            }
            _ => None,
        }
    }

    /// Converts (main, cross) to (x, y), or the other way round.
    fn to_xy(&self, (main, cross): (i32, i32)) -> (i32, i32) {
        match self.direction {
            Direction::Across => (main, cross),
            Direction::Down => (cross, main),
        }
    }

    fn gap(&self, depth: usize) -> i32 {
        if depth == 0 { self.metrics.gap } else { self.metrics.gap / 2 }
    }

    fn extent(&self, block: &Block, depth: usize) -> Extent {
        match block {
            _ if block.as_bridge().is_some() => {
                let (main, cross) = self.to_xy(self.metrics.component.into());
                let (header_main, header_cross) = self.to_xy((0, self.metrics.header));
                let reach = cross + CROSS_GAP + cross / 2;
                Extent { main: 2 * (main + 2 * FORK) + header_main, before: reach + header_cross, after: reach }
            }
            Block::Component(_) => {
                let (main, cross) = self.to_xy(self.metrics.component.into());
                Extent { main, before: cross / 2, after: cross / 2 }
            }
            Block::Series(members) => {
                let mut all = Extent { main: -self.gap(depth), ..Extent::default() };
                for member in members {
                    let Extent { main, before, after } = self.extent(member, depth + 1);
                    all.main += main + self.gap(depth);
                    (all.before, all.after) = (all.before.max(before), all.after.max(after));
                }
                all
            }
            _ => {
                let (header_main, header_cross) = self.to_xy((0, self.metrics.header));
                let padding = if self.is_stack(block) { MARGIN } else { 0 };
                let mut all = Extent::default();
                for (offset, Extent { main, before, after }) in self.branches(block, depth) {
                    all.main = all.main.max(main + 2 * FORK + header_main);
                    all.before = all.before.max(before - offset + padding + header_cross);
                    all.after = all.after.max(after + offset + padding);
                }
                all
            }
        }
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
        for point in points {
            let (x, y) = self.to_xy(*point);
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
        let (depth, members) = (path.depth(), block.children());
        let extent = self.extent(block, depth);
        let (x, y) = self.to_xy((start, axis - extent.before));
        let (width, height) = self.to_xy((extent.main, extent.before + extent.after));
        self.blocks.push(BlockBox {
            path: path.clone(),
            kind: block.kind(),
            x,
            y,
            width,
            height,
            position,
            n_siblings,
            replica_wires: None,
        });
        if block.kind() == BlockKind::Series {
            let mut main = start;
            for (i, member) in members.iter().enumerate() {
                if i > 0 {
                    self.wire(&path, &[(main - self.gap(depth), axis), (main, axis)]);
                }
                self.place(member, path.child(i), (main, axis), (i + 1, members.len()));
                main += self.extent(member, depth + 1).main + self.gap(depth);
            }
            return;
        }
        let (fork, join) = (start + self.to_xy((0, self.metrics.header)).0, start + extent.main);
        if let Some(names) = block.as_bridge() {
            return self.place_bridge(names.map(Block::Component), &path, [start, fork, join], axis);
        }
        for (i, (offset, member)) in self.branches(block, depth).into_iter().enumerate() {
            let (main, cross) = ((fork + join - member.main) / 2, axis + offset);
            let nth = i % members.len();
            self.wire(&path.child(nth), &[(start, axis), (fork, axis), (fork, cross), (main, cross)]);
            self.wire(&path.child(nth), &[(main + member.main, cross), (join, cross), (join, axis)]);
            let n_unfolded = self.n_unfolded(block);
            self.place(&members[nth], path.child(nth), (main, cross), (i + 1, n_unfolded.unwrap_or(members.len())));
            if n_unfolded.is_some() {
                self.make_last_a_replica();
            }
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
    fn place_bridge(&mut self, members: [Block; 5], path: &BlockPath, [start, fork, join]: [i32; 3], axis: i32) {
        let (length, thickness) = self.to_xy(self.metrics.component.into());
        let (middle, offset) = ((fork + join) / 2, thickness + CROSS_GAP);
        for (i, (member, steps)) in members.iter().zip(MEMBER_STEPS).enumerate() {
            let path = BlockPath([&path.0[..], &steps].concat());
            let line = if i % 2 == 0 { axis - offset } else { axis + offset };
            let (at, wire) = match i {
                0 | 1 => ((fork + FORK, line), vec![(start, axis), (fork, axis), (fork, line), (middle, line)]),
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
        for direction in [Direction::Across, Direction::Down] {
            let vm = unfolded_view_model(&diagram, direction, Metrics::COMPACT);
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
