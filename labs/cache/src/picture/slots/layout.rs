//! Positions in the picture of the slots. Its three rows share their columns.

use std::ops::Range;

use crate::run::slots::SlotsMoment;

/// Maximum number of keys in the rows of the user and the database.
const KEYS_MAX: usize = 8;

/// Positions and sizes, in SVG units.
pub struct SlotsLayout {
    pub is_narrow: bool,
    /// The middle of each row.
    pub user_y: i32,
    pub cache_y: i32,
    pub database_y: i32,
    /// The left edge of the cache and the database.
    pub left: i32,
    /// The width and height of a key's tile.
    pub tile: [i32; 2],
    /// The space between a tile and the box around it.
    pub padding: [i32; 2],
    /// The keys that are drawn. Of many typed keys, that is the group with the latest request.
    pub keys: Range<u32>,
    /// The left and right edge of the columns.
    pub columns: [i32; 2],
    pitch: i32,
}

impl SlotsLayout {
    pub fn new(moment: SlotsMoment, is_narrow: bool) -> SlotsLayout {
        let n_keys = moment.run.names.len();
        let first = moment.step().map_or(0, |step| step.key as usize / KEYS_MAX * KEYS_MAX);
        // An evicted entry needs a column after the last slot.
        let n_columns = n_keys.min(KEYS_MAX).max(moment.run.n_slots + 1).max(4) as i32;
        let (columns, height, padding) = if is_narrow { ([119, 351], 46, 5) } else { ([158, 462], 58, 8) };
        let [user_y, cache_y, database_y] = if is_narrow { [28, 112, 202] } else { [42, 156, 274] };
        let pitch = (columns[1] - columns[0]) / n_columns;
        let gap = if n_columns == 4 { pitch - height } else { pitch / 7 };
        SlotsLayout {
            is_narrow,
            user_y,
            cache_y,
            database_y,
            left: if is_narrow { 6 } else { 12 },
            tile: [pitch - gap, height],
            padding: [padding.min(gap / 2), padding],
            keys: first as u32..n_keys.min(first + KEYS_MAX) as u32,
            columns,
            pitch,
        }
    }

    /// Chooses between the values for the wide and the narrow picture.
    pub fn pick<T>(&self, wide: T, narrow: T) -> T {
        if self.is_narrow { narrow } else { wide }
    }

    /// Returns the middle of a column.
    pub fn column(&self, index: usize) -> i32 {
        self.columns[0] + self.pitch / 2 + self.pitch * index as i32
    }

    /// Returns the middle of a key's button and of its tile in the database.
    pub fn key_x(&self, key: u32) -> i32 {
        self.column(key as usize % KEYS_MAX)
    }

    /// Returns the right edge of a box with this many tiles.
    pub fn box_right(&self, n_tiles: usize) -> i32 {
        self.column(n_tiles - 1) + self.tile[0] / 2 + self.padding[0]
    }

    pub fn half_height(&self) -> i32 {
        self.tile[1] / 2
    }
}

/// Returns the point `percent` of the way from one coordinate to another.
pub fn mix(from: i32, to: i32, percent: i32) -> i32 {
    from + (to - from) * percent / 100
}
