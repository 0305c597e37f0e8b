//! View model of the example: where each part is drawn, and what a position in the picture points at.

use faultline_model::partitioning::placement::example::{
    Axis, ExampleOutcome, KeySet, N_KEYS, N_NEWEST, N_SERVERS, Ranges, Record, ServerLoad,
};

use crate::settings::example::ExampleConfig;

pub const KEY_SIZE: [i32; 2] = [44, 24];
pub const AXIS_HEIGHT: i32 = 24;
/// Width of the label that shows a hash.
pub const HASH_WIDTH: i32 = 20;
/// Height of a server's header line.
const HEADER: i32 = 21;
const CHIP_HEIGHT_MIN: i32 = 14;

/// The picture's layout, in SVG units.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct Geometry {
    pub is_narrow: bool,
    /// Left edge and width of the axis, the keys and the servers.
    pub left: i32,
    pub width: i32,
    /// Where the threads start to bend.
    pub fan_y: i32,
    /// Top of the axis.
    pub axis_y: i32,
    /// Top of the servers.
    pub servers_y: i32,
    pub server_size: [i32; 2],
}

impl Geometry {
    pub const fn new(is_narrow: bool) -> Geometry {
        if is_narrow {
            Geometry { is_narrow, left: 5, width: 348, fan_y: 72, axis_y: 106, servers_y: 144, server_size: [82, 112] }
        } else {
            Geometry {
                is_narrow,
                left: 112,
                width: 568,
                fan_y: 46,
                axis_y: 122,
                servers_y: 178,
                server_size: [130, 94],
            }
        }
    }

    /// Returns the centre of a key. On a phone, the keys alternate between two rows.
    pub fn key_at(&self, key: usize) -> [i32; 2] {
        let key = key as i32;
        let width = KEY_SIZE[0];
        let x = self.left + width / 2 + (self.width - width) * key / (N_KEYS as i32 - 1);
        [x, 34 + if self.is_narrow { key % 2 * 26 } else { 0 }]
    }

    /// Returns the key nearest to a point.
    pub fn key_near(&self, [x, y]: [i32; 2]) -> usize {
        let distance = |key: &usize| {
            let [key_x, key_y] = self.key_at(*key);
            i64::from(key_x - x).pow(2) + i64::from(key_y - y).pow(2)
        };
        (0..N_KEYS).min_by_key(distance).unwrap_or_default()
    }

    /// Returns the x at which a position on the axis begins.
    pub fn edge_x(&self, axis: Axis, position: u8) -> i32 {
        self.left + self.width * i32::from(position) / i32::from(axis.size())
    }

    /// Returns the x of a position's middle.
    pub fn position_x(&self, axis: Axis, position: u8) -> i32 {
        (self.edge_x(axis, position) + self.edge_x(axis, position + 1)) / 2
    }

    /// Returns the position that begins nearest to `x`. It may lie beyond the axis.
    pub fn edge_near(&self, axis: Axis, x: i32) -> i32 {
        ((x - self.left) * i32::from(axis.size()) + self.width / 2).div_euclid(self.width)
    }

    /// Returns the boundary nearest to `x`. Their touch targets overlap when they are close together.
    pub fn boundary_near(&self, ranges: Ranges, x: i32) -> usize {
        let distance = |index: &usize| self.edge_x(ranges.axis(), ranges.boundaries()[*index]).abs_diff(x);
        (0..N_SERVERS - 1).min_by_key(distance).unwrap_or_default()
    }

    /// Returns the left and right end of a server's range.
    pub fn range_x(&self, ranges: Ranges, server: usize) -> [i32; 2] {
        let range = ranges.of_server(server);
        [range.start, range.end].map(|position| self.edge_x(ranges.axis(), position))
    }

    /// Returns a server's left edge.
    pub fn server_x(&self, server: usize) -> i32 {
        let step = self.width / N_SERVERS as i32;
        self.left + step * server as i32 + (step - self.server_size[0]) / 2
    }
}

/// The reason why a key is highlighted.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Highlight {
    None,
    /// It gets far more writes than the others.
    Busy,
    /// The range query returns it.
    Queried,
}

/// A key, or some of its sub-keys, inside a server.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct StoredChip {
    pub key: usize,
    /// Stays the same when the chip changes its server.
    pub id: String,
    pub label: String,
    pub at: [i32; 2],
    pub size: [i32; 2],
}

/// A run of the example, ready to be drawn.
pub struct ExampleScene {
    pub config: ExampleConfig,
    pub outcome: ExampleOutcome,
    pub geometry: Geometry,
    /// Whether a question is open, which hides the loads and the places of the highlighted keys.
    pub is_asking: bool,
}

impl ExampleScene {
    pub fn new(config: &ExampleConfig, is_narrow: bool) -> ExampleScene {
        ExampleScene { config: *config, outcome: config.run(), geometry: Geometry::new(is_narrow), is_asking: false }
    }

    pub fn highlight(&self, key: usize) -> Highlight {
        let config = &self.config;
        match (config.queried(), config.hot()) {
            (Some([first, last]), _) if (first..=last).contains(&key) => Highlight::Queried,
            (_, Some(hot)) if hot == key => Highlight::Busy,
            (_, None) if config.keys == KeySet::Timestamps && key >= N_KEYS - N_NEWEST => Highlight::Busy,
            _ => Highlight::None,
        }
    }

    /// Returns the x of the middle of the keys that the note above them is about.
    pub fn note_x(&self) -> i32 {
        let newest = [N_KEYS - N_NEWEST, N_KEYS - 1];
        let ends = self.config.queried().or(self.config.hot().map(|key| [key; 2])).unwrap_or(newest);
        ends.into_iter().map(|key| self.geometry.key_at(key)[0]).sum::<i32>() / 2
    }

    /// Returns whether the open question hides where a key is stored.
    pub fn is_hidden(&self, key: usize) -> bool {
        self.is_asking && self.highlight(key) != Highlight::None
    }

    /// Returns the records whose place is shown.
    pub fn records(&self) -> impl Iterator<Item = &Record> {
        self.outcome.records.iter().filter(|record| !self.is_hidden(record.key))
    }

    /// Returns a server's load, unless the open question hides it.
    pub fn load(&self, server: usize) -> Option<&ServerLoad> {
        (!self.is_asking).then_some(&self.outcome.servers[server])
    }

    pub fn record_x(&self, record: &Record) -> i32 {
        self.geometry.position_x(self.config.ranges.axis(), record.position)
    }

    /// Returns the highlighted records that show their hash: all but those whose label would cover another.
    pub fn labelled_hashes(&self) -> Vec<&Record> {
        let mut labelled: Vec<&Record> = Vec::new();
        for record in self.records().filter(|it| self.config.is_hashed() && self.highlight(it.key) != Highlight::None) {
            if labelled.iter().all(|other| (self.record_x(other) - self.record_x(record)).abs() > HASH_WIDTH) {
                labelled.push(record);
            }
        }
        labelled
    }

    /// Returns the chips inside all servers, in the order of their keys.
    pub fn stored_chips(&self) -> Vec<StoredChip> {
        let places = (0..N_KEYS).flat_map(|key| (0..N_SERVERS).map(move |server| (key, server)));
        let groups: Vec<Vec<&Record>> = places
            .map(|(key, server)| self.records().filter(|it| (it.key, it.server) == (key, server)).collect::<Vec<_>>())
            .filter(|parts| !parts.is_empty())
            .collect();
        let n_on = |groups: &[Vec<&Record>], server| groups.iter().filter(|it| it[0].server == server).count() as i32;
        let chip = |(index, parts): (usize, &Vec<&Record>)| {
            self.stored_chip(parts, n_on(&groups[..index], parts[0].server), n_on(&groups, parts[0].server))
        };
        groups.iter().enumerate().map(chip).collect()
    }

    /// Lays out the `nth` of a server's `n` chips, for the records of one key. Chips shrink as the server fills up.
    fn stored_chip(&self, parts: &[&Record], nth: i32, n: i32) -> StoredChip {
        let Geometry { is_narrow, servers_y, server_size: [width, height], .. } = self.geometry;
        let first = parts[0];
        let (n_columns, n_rows) = if is_narrow { (1, 4) } else { (2, 3) };
        let n_columns = n_columns + i32::from(n > n_columns * n_rows);
        let cell = (width - 6) / n_columns;
        let n_filled_rows = (n + n_columns - 1) / n_columns;
        let pitch_max = if n > n_columns * n_rows { 17 } else { 23 };
        let pitch = pitch_max.min((height - HEADER - 1) / n_filled_rows);
        let key = if cell > 50 { self.config.key(first.key) } else { "" };
        let label = match first.salt {
            None => first.name.clone(),
            Some(salt) if parts.len() == 1 => format!("{key}#{salt:02}"),
            Some(_) => format!("{key} ×{}", parts.len()),
        };
        let x = self.geometry.server_x(first.server) + 3 + nth % n_columns * cell + cell / 2;
        let y = servers_y + HEADER + nth / n_columns * pitch + pitch / 2;
        StoredChip {
            key: first.key,
            id: first.name.clone(),
            label,
            at: [x, y],
            size: [cell - 3, CHIP_HEIGHT_MIN.max(pitch - 3)],
        }
    }
}

#[cfg(test)]
mod tests {
    use faultline_lab_kit::page_state::scene;

    use super::*;
    use crate::settings::PlacementConfig;

    fn scene_of(query: &str, is_narrow: bool, is_asking: bool) -> ExampleScene {
        ExampleScene { is_asking, ..ExampleScene::new(&scene::parse::<PlacementConfig>(query).example, is_narrow) }
    }

    #[test]
    fn a_point_finds_the_key_and_the_boundary_that_are_drawn_there() {
        for geometry in [false, true].map(Geometry::new) {
            assert!((0..N_KEYS).all(|key| geometry.key_near(geometry.key_at(key)) == key));
            for axis in [Axis::FirstLetter, Axis::Minute, Axis::Hash] {
                assert!(
                    (0..=axis.size()).all(|at| geometry.edge_near(axis, geometry.edge_x(axis, at)) == i32::from(at))
                );
                let crowded = Ranges::new(axis, [7, 8, 9]).expect("they rise");
                assert_eq!([7, 8, 9].map(|at| geometry.boundary_near(crowded, geometry.edge_x(axis, at))), [0, 1, 2]);
            }
        }
    }

    #[test]
    fn chips_stay_inside_their_server_and_apart_however_full_it_is() {
        for (is_narrow, first) in [false, true].into_iter().flat_map(|it| (1..=57).map(move |first| (it, first))) {
            let scene = scene_of(&format!("example=times&cuts={first} 58 59"), is_narrow, false);
            let (chips, Geometry { servers_y, server_size: [width, height], .. }) =
                (scene.stored_chips(), scene.geometry);
            assert_eq!(chips.len(), N_KEYS);
            for (chip, record) in chips.iter().zip(&scene.outcome.records) {
                let left = chip.at[0] - chip.size[0] / 2 - scene.geometry.server_x(record.server);
                assert!(left >= 0 && left + chip.size[0] <= width, "{chip:?}");
                assert!(chip.at[1] + chip.size[1] / 2 < servers_y + height, "{chip:?}");
                let overlaps = |other: &&StoredChip| {
                    (0..2_usize).all(|i| 2 * (other.at[i] - chip.at[i]).abs() < chip.size[i] + other.size[i])
                };
                assert_eq!(chips.iter().filter(overlaps).count(), 1, "{chip:?}");
            }
        }
    }

    #[test]
    fn sub_keys_on_one_server_share_a_chip() {
        let chips = scene_of("example=names&by=hash&requests=hot&hotkey=cleo&subkeys=5", false, false).stored_chips();
        let labels: Vec<&str> = chips.iter().filter(|chip| chip.key == 2).map(|chip| chip.label.as_str()).collect();
        assert_eq!(labels, ["cleo#02", "cleo ×4"]);
    }

    #[test]
    fn an_open_question_hides_the_loads_and_the_places_of_the_highlighted_keys() {
        let scene = scene_of("example=names&by=hash&requests=scan", false, true);
        let shown: Vec<usize> = scene.stored_chips().iter().map(|chip| chip.key).collect();
        assert_eq!(shown, [0, 1, 2, 6, 7, 8, 9, 10, 11]);
        assert!(scene.labelled_hashes().is_empty() && (0..N_SERVERS).all(|server| scene.load(server).is_none()));
    }
}
