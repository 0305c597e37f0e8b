//! Positions in the picture, in SVG units.

use faultline_model::topics::storage::power_cut::Block;

/// The left edge of the steps, the memory and the disk.
pub const LEFT: i32 = 6;
/// The y coordinates of the steps' centres and of the track along which the power cut moves.
pub const STEPS_Y: i32 = 26;
pub const TRACK_Y: i32 = 62;
pub const BLOCK_HEIGHT: i32 = 38;
pub const TAG_SIZE: [i32; 2] = [54, 20];
const BLOCK_PITCH_MAX: i32 = 74;
/// The word "commit" needs this much room, however many pages there are.
const COMMIT_PITCH_MIN: i32 = 47;
/// The least extra space between the log and the pages.
const FILE_GAP: i32 = 8;

/// One of the two layouts.
pub struct Geometry {
    pub is_narrow: bool,
    /// The distance between steps.
    pub step_pitch: i32,
    /// The width of the memory and the disk.
    pub width: i32,
    /// The top and the height of the memory, and of the disk.
    pub memory: [i32; 2],
    pub disk: [i32; 2],
    /// The left and right edge of the row of blocks.
    blocks: [i32; 2],
}

/// The place of a block, which is the same in memory and on the disk.
#[derive(Debug, Clone, Copy)]
pub struct Column {
    pub block: Block,
    /// The x coordinate of its centre.
    pub x: i32,
    pub width: i32,
    /// The y coordinate of its tag. Tags that are wider than their columns alternate between two heights.
    pub tag_y: i32,
}

impl Geometry {
    pub const fn new(is_narrow: bool) -> Geometry {
        if is_narrow {
            Geometry { is_narrow, step_pitch: 54, width: 346, memory: [96, 67], disk: [207, 89], blocks: [10, 348] }
        } else {
            Geometry { is_narrow, step_pitch: 108, width: 516, memory: [99, 69], disk: [212, 101], blocks: [84, 516] }
        }
    }

    /// Returns the x coordinate of the power cut after the step with this index.
    pub fn cut_x(&self, step: usize) -> i32 {
        LEFT + self.step_pitch * (step as i32 + 1)
    }

    /// Returns the index of the step at `x`, which may be beyond the last step.
    pub fn step_at(&self, x: i32) -> usize {
        ((x - LEFT) / self.step_pitch).max(0) as usize
    }

    /// Returns the index of the step whose end is nearest to `x`, which may be beyond the last step.
    pub fn cut_at(&self, x: i32) -> usize {
        self.step_at(x - self.step_pitch / 2)
    }

    /// Returns the y coordinate of the centre of the blocks in memory.
    pub fn cached_y(&self) -> i32 {
        self.memory[0] + self.memory[1] - 27
    }

    /// Returns the y coordinate of the centre of the blocks on the disk.
    pub fn stored_y(&self) -> i32 {
        self.disk[0] + if self.is_narrow { 26 } else { 32 }
    }

    /// Returns the columns of the log and then those of the pages.
    pub fn columns(&self, n_pages: u8) -> Vec<Column> {
        let [left, right] = self.blocks;
        let n = i32::from(n_pages);
        let room = right - left - FILE_GAP;
        let commit_pitch = (room / (2 * n + 1)).clamp(COMMIT_PITCH_MIN, BLOCK_PITCH_MAX);
        let pitch = ((room - commit_pitch) / (2 * n)).min(BLOCK_PITCH_MAX);
        let spare = room - commit_pitch - 2 * n * pitch;
        let stagger = if pitch < TAG_SIZE[0] + 3 { 11 } else { 0 };
        let mut edge = left + spare / 4;
        let column = |(nth, block): (i32, Block)| {
            let (pitch, gap) = if block == Block::COMMIT { (commit_pitch, FILE_GAP + spare / 2) } else { (pitch, 0) };
            let x = edge + pitch / 2;
            edge += pitch + gap;
            let tag_y = self.disk[0] - 22 + if nth % 2 == 0 { -stagger } else { stagger };
            Column { block, x, width: pitch - (pitch / 12).max(3), tag_y }
        };
        (0..).zip(Block::all(n_pages)).map(column).collect()
    }
}

#[cfg(test)]
mod tests {
    use faultline_model::topics::storage::power_cut::PAGES_MAX;

    use super::*;

    #[test]
    fn blocks_and_tags_fit_side_by_side_for_any_number_of_pages() {
        for geometry in [true, false].map(Geometry::new) {
            for columns in (1..=PAGES_MAX).map(|n_pages| geometry.columns(n_pages)) {
                assert!(
                    columns.iter().all(|it| it.x - it.width / 2 > LEFT && it.x + it.width / 2 < geometry.width + LEFT)
                );
                for pair in columns.windows(2) {
                    let [across, down] = [pair[1].x - pair[0].x, (pair[1].tag_y - pair[0].tag_y).abs()];
                    assert!(2 * across > pair[0].width + pair[1].width, "{pair:?}");
                    assert!(across > TAG_SIZE[0] || down > TAG_SIZE[1], "{pair:?}");
                }
            }
        }
    }

    #[test]
    fn a_dragged_power_cut_snaps_to_the_nearest_end_of_a_step() {
        let geometry = Geometry::new(false);
        let near_the_third = [-60, -50, 50, 60].map(|offset| geometry.cut_at(geometry.cut_x(2) + offset));
        assert_eq!((near_the_third, geometry.cut_at(-500)), ([1, 2, 2, 3], 0));
    }
}
