//! The bridge, the smallest network that is neither series nor parallel: lines a–c and b–d, joined in the middle by e.
//!
//! A bridge is stored as the group that needs one component from each of its minimal cut sets,
//! `4 of ((a | b) | (c | d) | (a | d | e) | (b | c | e))`. Code that knows only groups therefore evaluates it correctly.

use super::{Block, BlockPath, Diagram, Name};

/// The minimal cut sets, as indices into a, b, c, d and e.
pub(super) const CUT_SETS: [&[usize]; 4] = [&[0, 1], &[2, 3], &[0, 3, 4], &[1, 2, 4]];
/// The minimal path sets, as indices into a, b, c, d and e.
pub const PATH_SETS: [&[usize]; 4] = [&[0, 2], &[1, 3], &[0, 3, 4], &[1, 2, 4]];
/// The path from a bridge to the first occurrence of each of a, b, c, d and e.
pub const MEMBER_STEPS: [[u8; 2]; 5] = [[0, 0], [0, 1], [1, 0], [1, 1], [2, 2]];

impl Block {
    /// Creates a bridge from five different components: two on the left, two on the right, then the middle one.
    pub fn bridge(members: &[Name; 5]) -> Block {
        let cut = |set: &[usize]| Block::Parallel(set.iter().map(|&i| Block::Component(members[i].clone())).collect());
        Block::KOfN { k: 4, members: CUT_SETS.map(cut).into() }
    }

    /// Returns the five components if this block is a bridge.
    pub fn as_bridge(&self) -> Option<[Name; 5]> {
        let Block::KOfN { k: 4, members } = self else { return None };
        let member = |[cut, nth]: [u8; 2]| match members.get(usize::from(cut))?.children().get(usize::from(nth))? {
            Block::Component(name) => Some(name.clone()),
            _ => None,
        };
        let names: [Name; 5] = MEMBER_STEPS.into_iter().map(member).collect::<Option<Vec<_>>>()?.try_into().ok()?;
        let are_distinct = (1..5).all(|i| !names[..i].contains(&names[i]));
        (are_distinct && *self == Block::bridge(&names)).then_some(names)
    }

    /// Returns the components as they are drawn: a shared one at each of its places, but a bridge's only once.
    pub fn drawn_components(&self) -> Vec<Name> {
        match (self, self.as_bridge()) {
            (Block::Component(name), _) => vec![name.clone()],
            (_, Some(members)) => members.into(),
            _ => self.children().iter().flat_map(Block::drawn_components).collect(),
        }
    }
}

impl Diagram {
    /// Returns the path of the bridge that has the block at `path` inside it.
    pub fn enclosing_bridge(&self, path: &BlockPath) -> Option<BlockPath> {
        let mut ancestors = (0..path.depth()).map(|depth| BlockPath(path.0[..depth].to_vec()));
        ancestors.find(|ancestor| self.block(ancestor).is_some_and(|block| block.as_bridge().is_some()))
    }
}
