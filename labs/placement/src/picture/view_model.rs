//! View model of the strategy comparison: pure geometry, without Yew.
//!
//! A strategy is drawn as one *lane* per node. On the left, keys run along the lanes in sorted order, with a mark in
//! the lane of each key's node, so key ranges look like stairs and hashes like a cloud. On the right, the lanes
//! continue as bars of each node's data, reads and writes against its fair share.
//!
//! Lengths are in tenths of an SVG unit, and loads in thousandths of an equal share.

/// Load from which a server is overloaded, in thousandths of its fair share.
pub const HOT: u32 = 1_300;
/// Number of keys displayed.
pub const CELLS: usize = 200;
/// Load at which bars are clipped, in thousandths of an equal share. Their labels give the true value.
pub const SCALE_MAX: u32 = 6_000;
/// Minimum axis range, so that nearly even loads look even.
const SCALE_MIN: u32 = 2_000;
/// Total height of the lanes. Up to six have their maximum height; more share the space.
const LANES_HEIGHT: i32 = 660;
const LANE_MAX: i32 = 110;
const LANE_MIN: i32 = 15;
/// Space above the lanes for the column labels.
pub const HEADER: i32 = 150;
/// Space below the lanes.
const FOOTER: i32 = 20;
/// Minimum lane height for a node label.
const LABEL_LANE_MIN: i32 = 90;

/// Horizontal positions of the columns.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct LaneLayout {
    pub width: i32,
    /// Start and total width of the key marks.
    pub map: (i32, i32),
    /// Start of the first bar column, the width of each, and the distance between them.
    pub bars: (i32, i32, i32),
    /// Start of the fan-out labels, if there is space for them.
    pub fan_out_x: Option<i32>,
}

impl LaneLayout {
    /// All three measures side by side.
    pub const WIDE: LaneLayout =
        LaneLayout { width: 8_800, map: (280, 4_000), bars: (4_480, 880, 1_080), fan_out_x: Some(7_750) };
    /// One measure at a time.
    pub const NARROW: LaneLayout =
        LaneLayout { width: 3_600, map: (240, 2_100), bars: (2_500, 1_020, 0), fan_out_x: None };
}

/// Input data for one strategy's lanes.
#[derive(Debug, Clone, Copy)]
pub struct Lanes<'a> {
    /// The node of each displayed key, in key order.
    pub cells: &'a [u16],
    /// Each node's fair share by weight, in thousandths of an equal share.
    pub fair: &'a [u32],
    /// Per displayed measure, each node's load in thousandths of an equal share.
    pub loads: &'a [&'a [u32]],
    /// The load of a full-length bar; see [`scale`].
    pub scale: u32,
}

/// Computed geometry of one strategy's lanes.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct LanesVm {
    pub height: i32,
    /// Every second lane, as one path.
    pub stripes: String,
    /// All marks as one path.
    pub marks: String,
    /// Index and y position of each node that has a label.
    pub names: Vec<(usize, i32)>,
    pub columns: Vec<ColumnVm>,
}

/// The bars of a measure.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct ColumnVm {
    pub x: i32,
    /// The bars of all nodes but the busiest, as one path.
    pub bars: String,
    /// The bars of the busiest node and any that tie with it, with an arrowhead if clipped.
    pub busiest: String,
    /// The fair share of each node, as one line.
    pub fair: String,
}

/// Returns the axis range for a maximum load. All strategies share it, so that they can be compared.
pub fn scale(max_load: u32) -> u32 {
    max_load.clamp(SCALE_MIN, SCALE_MAX)
}

/// Returns the node with the highest load relative to its fair share; the first on a tie.
pub fn busiest(loads: &[u32], fair: &[u32]) -> usize {
    let ratio = |at: usize| ratio(loads, fair, at);
    (1..loads.len()).fold(0, |best, at| if ratio(at) > ratio(best) { at } else { best })
}

/// Returns a node's load in thousandths of its fair share.
pub fn ratio(loads: &[u32], fair: &[u32], node: usize) -> u64 {
    u64::from(loads[node]) * 1_000 / u64::from(fair[node].max(1))
}

/// Returns the height of a lane.
pub fn lane_height(n_nodes: usize) -> i32 {
    let n = i32::try_from(n_nodes.max(1)).unwrap_or(i32::MAX);
    (LANES_HEIGHT / n).clamp(LANE_MIN, LANE_MAX)
}

/// Lays out a strategy's lanes.
pub fn lanes(lanes: &Lanes, layout: &LaneLayout) -> LanesVm {
    let n = lanes.fair.len();
    let lane = lane_height(n);
    let tops = (0..n as i32).map(|at| HEADER + at * lane);
    let band = |(at, top): (usize, i32)| match at % 2 {
        0 => rect(layout.map.0, top, layout.map.1, lane),
        _ => String::new(),
    };
    let is_named = |at: &usize| lane >= LABEL_LANE_MIN || *at == 0 || *at + 1 == n;
    LanesVm {
        height: HEADER + n as i32 * lane + FOOTER,
        stripes: tops.clone().enumerate().map(band).collect(),
        marks: marks(lanes.cells, layout, lane),
        names: (0..n).filter(is_named).map(|at| (at, HEADER + at as i32 * lane + lane / 2 + 32)).collect(),
        columns: lanes.loads.iter().enumerate().map(|(at, loads)| column(lanes, loads, layout, at as i32)).collect(),
    }
}

/// Builds the path of the key marks, merging adjacent keys on the same node.
fn marks(cells: &[u16], layout: &LaneLayout, lane: i32) -> String {
    let n = cells.len().max(1) as i32;
    let x = |at: usize| layout.map.0 + at as i32 * layout.map.1 / n;
    let gap = if lane >= 40 { 10 } else { 0 };
    let mut path = String::new();
    let mut start = 0;
    for end in 1..=cells.len() {
        if end < cells.len() && cells[end] == cells[start] {
            continue;
        }
        let top = HEADER + i32::from(cells[start]) * lane;
        path.push_str(&rect(x(start), top + gap, x(end) - x(start), lane - 2 * gap));
        start = end;
    }
    path
}

fn column(lanes: &Lanes, loads: &[u32], layout: &LaneLayout, at: i32) -> ColumnVm {
    let (first, width, step) = layout.bars;
    let x = first + at * step;
    let lane = lane_height(loads.len());
    let gap = if lane >= 40 { 15 } else { 0 };
    let length = |load: u32| (u64::from(load.min(lanes.scale)) * width as u64 / u64::from(lanes.scale.max(1))) as i32;
    let top = |node: usize| HEADER + node as i32 * lane;

    let busiest_node = busiest(loads, lanes.fair);
    let mut bars = String::new();
    let mut hot = String::new();
    for (node, &load) in loads.iter().enumerate() {
        let is_busiest = ratio(loads, lanes.fair, node) == ratio(loads, lanes.fair, busiest_node);
        let path = if is_busiest { &mut hot } else { &mut bars };
        path.push_str(&rect(x, top(node) + gap, length(load), lane - 2 * gap));
        if load > lanes.scale {
            path.push_str(&arrow(x + width, top(node) + lane / 2, (lane / 2 - gap).max(20)));
        }
    }

    let mut fair = String::new();
    for (node, share) in lanes.fair.iter().enumerate() {
        let command = if fair.is_empty() { 'M' } else { 'L' };
        let [fair_x, from, to] = [x + length(*share), top(node), top(node) + lane].map(format_tenths);
        fair.push_str(&format!("{command}{fair_x} {from}V{to}"));
    }
    ColumnVm { x, bars, busiest: hot, fair }
}

/// Builds the arrowhead of a clipped bar.
fn arrow(x: i32, middle: i32, half: i32) -> String {
    let base = format_tenths(x);
    let tip = format_tenths(x + 60);
    format!(
        "M{base} {}L{tip} {}L{base} {}z",
        format_tenths(middle - half),
        format_tenths(middle),
        format_tenths(middle + half)
    )
}

fn rect(x: i32, y: i32, width: i32, height: i32) -> String {
    let width = format_tenths(width);
    let height = format_tenths(height);
    format!("M{} {}h{width}v{height}h-{width}z", format_tenths(x), format_tenths(y))
}

/// Formats a length in tenths as a decimal.
pub fn format_tenths(value: i32) -> String {
    let sign = if value < 0 { "-" } else { "" };
    match value.abs() % 10 {
        0 => format!("{sign}{}", value.abs() / 10),
        part => format!("{sign}{}.{part}", value.abs() / 10),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    const EVEN: [u32; 4] = [1_000; 4];

    fn layout_of(cells: &[u16], loads: &[u32]) -> LanesVm {
        let fair = vec![1_000; loads.len()];
        lanes(&Lanes { cells, fair: &fair, loads: &[loads], scale: scale(4_000) }, &LaneLayout::WIDE)
    }

    #[test]
    fn neighbours_on_the_same_node_are_one_mark() {
        let n_marks = |cells: &[u16]| layout_of(cells, &EVEN).marks.matches('M').count();
        assert_eq!([n_marks(&[0, 0, 1, 1]), n_marks(&[0, 1, 0, 1]), n_marks(&[3; 9])], [2, 4, 1]);
    }

    #[test]
    fn the_last_mark_ends_where_the_keys_end() {
        let vm = layout_of(&[0, 1, 2], &EVEN);
        let (start, width) = LaneLayout::WIDE.map;
        let last = vm.marks.rsplit('M').next().unwrap_or_default();
        let x = start + 2 * width / 3;
        assert!(last.starts_with(&format!("{} ", format_tenths(x))), "{last}");
        assert!(last.contains(&format!("h{}v", format_tenths(start + width - x))), "{last}");
    }

    #[test]
    fn clipped_bars_get_an_arrowhead() {
        assert_eq!(scale(64_000), SCALE_MAX);
        let vm = layout_of(&[0], &[16_000, 0, 0, 0]);
        assert_eq!(vm.columns[0].busiest.matches('L').count(), 2);
        assert_eq!(layout_of(&[0], &[4_000, 0, 0, 0]).columns[0].busiest.matches('L').count(), 0);
    }

    #[test]
    fn busiest_is_relative_to_the_fair_share() {
        // A node with a much higher weight and slightly more load is not the busiest.
        assert_eq!(busiest(&[1_400, 1_000, 600], &[2_000, 500, 500]), 1);
        assert_eq!(busiest(&[1_000; 3], &[1_000; 3]), 0);
    }

    #[test]
    fn many_nodes_get_thin_lanes_with_only_the_ends_labelled() {
        let names = |n: usize| layout_of(&[0], &vec![1_000; n]).names.len();
        assert_eq!([names(1), names(6), names(7), names(64)], [1, 6, 7, 2]);
        assert_eq!([lane_height(6) * 6, lane_height(64) * 64], [660, 960]);
    }
}
