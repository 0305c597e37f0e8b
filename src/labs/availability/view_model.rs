//! Layout of a reliability block diagram. Pure geometry.
//!
//! Series extend along the *main* axis and parallel groups along the cross axis. Everything is computed as (main,
//! cross) and converted to (x, y) at the end, so a narrow page gets the same layout running downwards.

use faultline_model::block_diagram::{Block, BlockPath, Diagram};

/// The direction of the main axis.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Direction {
    /// From left to right, for wide pages.
    Across,
    /// From top to bottom, for narrow ones.
    Down,
}

const BOX_WIDTH: i32 = 124;
const BOX_HEIGHT: i32 = 56;
/// Gap between blocks in series, for the wire.
const GAP: i32 = 28;
/// Gap between parallel blocks.
const CROSS_GAP: i32 = 14;
/// Distance from a group's terminal to its members, for the fork.
const FORK: i32 = 24;
/// Padding inside a group's frame.
const PAD: i32 = 10;
/// Height of a group's label.
const LABEL: i32 = 22;
/// Padding of the outermost frame.
const CLEAR: i32 = 8;
/// Margin along the main axis, for the terminals.
const MARGIN: i32 = 26;
/// Margin along the cross axis, for the outermost frame and the copy behind it.
const CROSS_MARGIN: i32 = CLEAR + 6;

/// A laid-out diagram.
#[derive(Debug, Clone, PartialEq)]
pub struct ViewModel {
    pub width: i32,
    pub height: i32,
    /// All wires as one path.
    pub wires: String,
    /// The diagram's two terminals.
    pub ends: [(i32, i32); 2],
    /// All blocks in pre-order.
    pub blocks: Vec<BlockBox>,
}

/// A laid-out block.
#[derive(Debug, Clone, PartialEq)]
pub struct BlockBox {
    pub path: BlockPath,
    pub x: i32,
    pub y: i32,
    pub width: i32,
    pub height: i32,
    pub shape: BlockShape,
    /// The block's depth, its position among its siblings (both from 1) and their number, for ARIA.
    pub level: usize,
    pub position: usize,
    pub n_siblings: usize,
}

/// How a block is drawn.
#[derive(Debug, Clone, PartialEq)]
pub enum BlockShape {
    /// A box with a name.
    Component(String),
    /// A frame with a label, which is empty for series and plain parallel groups.
    Group(String),
    /// A frame with copies behind it.
    Replicas(String),
}

/// A size or position along the main and cross axes.
#[derive(Debug, Clone, Copy)]
struct Axes {
    main: i32,
    cross: i32,
}

struct Layout {
    direction: Direction,
    boxes: Vec<BlockBox>,
    wires: Vec<[Axes; 2]>,
}

/// Lays out a diagram.
pub fn view_model(diagram: &Diagram, direction: Direction) -> ViewModel {
    let mut layout = Layout { direction, boxes: Vec::new(), wires: Vec::new() };
    let size = layout.size(diagram.root());
    let origin = Axes { main: MARGIN, cross: CROSS_MARGIN };
    layout.place(diagram.root(), BlockPath::default(), origin, size, (1, 1));
    let middle = origin.cross + size.cross / 2;
    let (start, end) = (Axes { main: 8, cross: middle }, Axes { main: size.main + 2 * MARGIN - 8, cross: middle });
    layout.wire(start, Axes { main: origin.main, cross: middle });
    layout.wire(Axes { main: origin.main + size.main, cross: middle }, end);
    let whole = Axes { main: size.main + 2 * MARGIN, cross: size.cross + 2 * CROSS_MARGIN };
    let (width, height) = layout.to_xy(whole);
    ViewModel {
        width,
        height,
        wires: layout.wire_data(),
        ends: [layout.to_xy(start), layout.to_xy(end)],
        blocks: layout.boxes,
    }
}

impl Layout {
    /// Converts a position to (x, y), or a size to (width, height).
    fn to_xy(&self, axes: Axes) -> (i32, i32) {
        match self.direction {
            Direction::Across => (axes.main, axes.cross),
            Direction::Down => (axes.cross, axes.main),
        }
    }

    fn size(&self, block: &Block) -> Axes {
        match block {
            Block::Component(_) => match self.direction {
                Direction::Across => Axes { main: BOX_WIDTH, cross: BOX_HEIGHT },
                Direction::Down => Axes { main: BOX_HEIGHT, cross: BOX_WIDTH },
            },
            Block::Series(members) => {
                let sizes = members.iter().map(|member| self.size(member));
                let gaps = GAP * (members.len() as i32 - 1);
                sizes.fold(Axes { main: gaps, cross: 0 }, |sum, size| Axes {
                    main: sum.main + size.main,
                    cross: sum.cross.max(size.cross),
                })
            }
            Block::Parallel(members) | Block::KOfN { members, .. } => {
                let sizes = members.iter().map(|member| self.size(member));
                let gaps = CROSS_GAP * (members.len() as i32 - 1);
                let inner = sizes.fold(Axes { main: 0, cross: gaps }, |sum, size| Axes {
                    main: sum.main.max(size.main),
                    cross: sum.cross + size.cross,
                });
                self.framed(block, Axes { main: inner.main + 2 * FORK, cross: inner.cross })
            }
            Block::Replicas { of, .. } => {
                let inner = self.size(of);
                self.framed(block, Axes { main: inner.main + 2 * PAD, cross: inner.cross })
            }
        }
    }

    /// Returns the size of a frame around `inner`, with padding and space for its label.
    fn framed(&self, block: &Block, inner: Axes) -> Axes {
        let label = label_height(block);
        match self.direction {
            Direction::Across => Axes { main: inner.main, cross: inner.cross + 2 * PAD + 2 * label },
            Direction::Down => Axes { main: inner.main + 2 * label, cross: inner.cross + 2 * PAD },
        }
    }

    fn wire(&mut self, from: Axes, to: Axes) {
        self.wires.push([from, to]);
    }

    /// Returns the wires as path data. A wire whose ends are offset bends at its midpoint.
    fn wire_data(&self) -> String {
        let point = |axes: Axes| {
            let (x, y) = self.to_xy(axes);
            format!("{x} {y}")
        };
        let line = |[from, to]: &[Axes; 2]| {
            let bend = (from.main + to.main) / 2;
            let (first, second) = (Axes { main: bend, ..*from }, Axes { main: bend, ..*to });
            match from.cross == to.cross {
                true => format!("M{}L{}", point(*from), point(*to)),
                false => format!("M{}L{}L{}L{}", point(*from), point(first), point(second), point(*to)),
            }
        };
        self.wires.iter().map(line).collect()
    }

    /// Places a block, and recursively its members, centred on the cross axis.
    fn place(&mut self, block: &Block, path: BlockPath, at: Axes, size: Axes, (position, n_siblings): (usize, usize)) {
        let (x, y) = self.to_xy(at);
        let (width, height) = self.to_xy(size);
        let level = path.depth() + 1;
        let shape = shape_of(block);
        let is_frame = !matches!(shape, BlockShape::Component(_));
        // Only the outermost frame needs clearance; other groups include their padding.
        let out = if level == 1 && is_frame { CLEAR } else { 0 };
        self.boxes.push(BlockBox {
            path: path.clone(),
            x: x - out,
            y: y - out,
            width: width + 2 * out,
            height: height + 2 * out,
            shape,
            level,
            position,
            n_siblings,
        });
        match block {
            Block::Component(_) => {}
            Block::Series(members) => self.place_series(members, &path, at, size),
            Block::Parallel(members) | Block::KOfN { members, .. } => {
                self.place_parallel(block, members, &path, at, size);
            }
            Block::Replicas { of, .. } => self.place_replicas(of, &path, at, size),
        }
    }

    fn place_series(&mut self, members: &[Block], path: &BlockPath, at: Axes, size: Axes) {
        let middle = at.cross + size.cross / 2;
        let mut main = at.main;
        for (i, member) in members.iter().enumerate() {
            let member_size = self.size(member);
            if i > 0 {
                self.wire(Axes { main: main - GAP, cross: middle }, Axes { main, cross: middle });
            }
            let position = Axes { main, cross: middle - member_size.cross / 2 };
            self.place(member, path.child(i), position, member_size, (i + 1, members.len()));
            main += member_size.main + GAP;
        }
    }

    fn place_parallel(&mut self, block: &Block, members: &[Block], path: &BlockPath, at: Axes, size: Axes) {
        let middle = at.cross + size.cross / 2;
        let label = label_height(block);
        let (label_main, label_cross) = match self.direction {
            Direction::Across => (0, label),
            Direction::Down => (label, 0),
        };
        let (start, end) = (at.main, at.main + size.main);
        let widest = members.iter().map(|member| self.size(member).main).max().unwrap_or_default();
        let mut cross = at.cross + PAD + label_cross;
        for (i, member) in members.iter().enumerate() {
            let member_size = self.size(member);
            let main = start + FORK + label_main + (widest - member_size.main) / 2;
            let center = cross + member_size.cross / 2;
            // The fork bends near the group's ends, whatever the member's length.
            let (near, far) = (start + FORK + label_main, end - FORK - label_main);
            self.wire(Axes { main: start, cross: middle }, Axes { main: near, cross: center });
            self.wire(Axes { main: near, cross: center }, Axes { main, cross: center });
            self.wire(Axes { main: main + member_size.main, cross: center }, Axes { main: far, cross: center });
            self.wire(Axes { main: far, cross: center }, Axes { main: end, cross: middle });
            self.place(member, path.child(i), Axes { main, cross }, member_size, (i + 1, members.len()));
            cross += member_size.cross + CROSS_GAP;
        }
    }

    fn place_replicas(&mut self, member: &Block, path: &BlockPath, at: Axes, size: Axes) {
        let member_size = self.size(member);
        let middle = at.cross + size.cross / 2;
        let main = at.main + (size.main - member_size.main) / 2;
        self.wire(Axes { main: at.main, cross: middle }, Axes { main, cross: middle });
        let end = at.main + size.main;
        self.wire(Axes { main: main + member_size.main, cross: middle }, Axes { main: end, cross: middle });
        self.place(member, path.child(0), Axes { main, cross: middle - member_size.cross / 2 }, member_size, (1, 1));
    }
}

/// Returns the height of a block's label. The same space is left below, which keeps the wires centred.
fn label_height(block: &Block) -> i32 {
    match shape_of(block) {
        BlockShape::Group(label) if label.is_empty() => 0,
        BlockShape::Component(_) => 0,
        BlockShape::Group(_) | BlockShape::Replicas(_) => LABEL,
    }
}

fn shape_of(block: &Block) -> BlockShape {
    match block {
        Block::Component(name) => BlockShape::Component(name.to_string()),
        Block::Series(_) | Block::Parallel(_) => BlockShape::Group(String::new()),
        Block::KOfN { k, members } => BlockShape::Group(format!("{k} of {}", members.len())),
        Block::Replicas { k, n, .. } => BlockShape::Replicas(format!("{k} of {n} replicas")),
    }
}
