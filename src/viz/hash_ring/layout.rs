//! Layout of a consistent-hashing ring. Pure geometry.
//!
//! A position is a hash, read as a fraction of a turn clockwise from the top. A *lap* is one state of the ring: arcs
//! that cover the whole turn, each with its owner. The earlier lap is drawn inside the later one, with the ranges that
//! change owner between them.
//!
//! The number of paths is bounded however many arcs there are: one per node style.

use faultline_model::placement::ring::{Arc, Handover};

/// Side length of the square drawing, in SVG units.
pub const EDGE: i32 = 420;
/// Number of node styles: eight colours in each of three patterns.
pub const N_STYLES: usize = 24;
/// Laps with more arcs have no token ticks, because they would overlap.
const TICKS_MAX: usize = 256;
/// Servers are shown at their positions if every arc covers at least 1/`MARKER_PART` of the ring, so that none overlap.
const MARKER_PART: u64 = 32;
/// An arc is labelled if it covers at least 1/`LABEL_PART` of the ring.
const LABEL_PART: u64 = 44;

/// Radii of the layers, measured to the middle of each stroke.
const AFTER: f64 = 170.0;
const BEFORE: f64 = 134.0;
const MOVED: f64 = 151.0;
const LABEL: f64 = 195.0;
/// Radius of the keys inside two laps and inside a single lap. A key's path to its owner runs `WALK_INSET` further in.
const KEYS: f64 = 114.0;
const KEYS_SINGLE: f64 = 142.0;
const WALK_INSET: f64 = 8.0;

/// Returns a node's style index, below [`N_STYLES`].
pub fn node_style(node: u16) -> usize {
    usize::from(node) % N_STYLES
}

/// All arcs of one style, as one path.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Band {
    pub style: usize,
    pub path: String,
}

/// A node's label, next to one of its arcs or at its position.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Label {
    pub node: u16,
    pub x: String,
    pub y: String,
}

/// A key on the ring, with its clockwise path to the owning token.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct KeyVm {
    /// Index in the input list.
    pub at: usize,
    pub x: String,
    pub y: String,
    pub is_moved: bool,
    /// Path from the key to its new owner's token.
    pub walk: String,
}

/// The layout of a ring before and after a change.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct RingLayout {
    pub before: Vec<Band>,
    pub after: Vec<Band>,
    /// The arcs that change owner, as one path.
    pub moved: String,
    /// The tokens of both laps as one path; empty if there are too many.
    pub ticks: String,
    pub labels: Vec<Label>,
    /// The servers at their positions, if they do not overlap.
    pub markers: Vec<Label>,
    pub keys: Vec<KeyVm>,
}

/// A key to draw.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct Dot {
    pub hash: u64,
    /// Whether the key changes owner.
    pub is_moved: bool,
}

/// A range of the ring and its owner.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
struct Segment {
    from: u64,
    to: u64,
    owner: u16,
}

/// Lays out a ring. Each lap must have at least one arc. If the laps are equal, only one is drawn.
pub fn ring_layout(before: &[Arc], after: &[Arc], handovers: &[Handover], keys: &[Dot]) -> RingLayout {
    let segments =
        |lap: &[Arc]| merged(lap.iter().map(|arc| Segment { from: arc.start, to: arc.end, owner: arc.node }));
    let (segments_before, segments_after) = (segments(before), segments(after));
    let mut moved = String::new();
    for segment in merged(handovers.iter().map(|it| Segment { from: it.start, to: it.end, owner: 0 })) {
        curve(&mut moved, segment, MOVED);
    }
    let is_single = before == after && handovers.is_empty();
    let has_markers = after.iter().all(|arc| arc.end.wrapping_sub(arc.start).wrapping_sub(1) >= u64::MAX / MARKER_PART);
    let marker = |arc: &Arc| {
        let (x, y) = point(arc.end, AFTER + 4.0);
        Label { node: arc.node, x, y }
    };
    let key_radius = if is_single { KEYS_SINGLE } else { KEYS };
    RingLayout {
        before: if is_single { Vec::new() } else { bands(&segments_before, BEFORE) },
        after: bands(&segments_after, AFTER),
        moved,
        ticks: ticks(if is_single { &[] } else { before }, after),
        labels: if has_markers { Vec::new() } else { labels(&segments_after) },
        markers: after.iter().filter(|_| has_markers).map(marker).collect(),
        keys: keys.iter().enumerate().map(|(at, key)| key_vm(at, *key, after, key_radius)).collect(),
    }
}

/// Returns the arc that contains a position.
fn arc_of(lap: &[Arc], position: u64) -> Option<&Arc> {
    // Subtracting one from the clockwise distances lets a whole turn fit in a `u64`.
    let is_within = |arc: &&Arc| {
        let offset = position.wrapping_sub(arc.start).wrapping_sub(1);
        offset <= arc.end.wrapping_sub(arc.start).wrapping_sub(1)
    };
    lap.iter().find(is_within)
}

/// Merges adjacent segments with the same owner.
fn merged(segments: impl Iterator<Item = Segment>) -> Vec<Segment> {
    let mut merged: Vec<Segment> = Vec::new();
    for segment in segments {
        match merged.last_mut() {
            Some(last) if last.owner == segment.owner && last.to == segment.from => last.to = segment.to,
            _ => merged.push(segment),
        }
    }
    merged
}

/// Returns one path for each style in use.
fn bands(segments: &[Segment], radius: f64) -> Vec<Band> {
    let mut paths = vec![String::new(); N_STYLES];
    for segment in segments {
        curve(&mut paths[node_style(segment.owner)], *segment, radius);
    }
    let bands = paths.into_iter().enumerate().map(|(style, path)| Band { style, path });
    bands.filter(|band| !band.path.is_empty()).collect()
}

/// Returns a tick mark for each token.
fn ticks(before: &[Arc], after: &[Arc]) -> String {
    if before.len().max(after.len()) > TICKS_MAX {
        return String::new();
    }
    let mut path = String::new();
    for (lap, from, to) in [(before, BEFORE - 8.0, BEFORE + 8.0), (after, AFTER - 12.0, AFTER + 12.0)] {
        for arc in lap {
            let ends = [from, to].map(|radius| point(arc.end, radius));
            path.push_str(&format!("M{} {}L{} {}", ends[0].0, ends[0].1, ends[1].0, ends[1].1));
        }
    }
    path
}

/// Places a label at the middle of each large segment.
fn labels(segments: &[Segment]) -> Vec<Label> {
    let length = |segment: &Segment| segment.to.wrapping_sub(segment.from).wrapping_sub(1);
    let large = segments.iter().filter(|segment| length(segment) >= u64::MAX / LABEL_PART);
    large
        .map(|segment| {
            let (x, y) = point(segment.from.wrapping_add(length(segment) / 2), LABEL);
            Label { node: segment.owner, x, y }
        })
        .collect()
}

fn key_vm(at: usize, key: Dot, after: &[Arc], radius: f64) -> KeyVm {
    let mut walk = String::new();
    let end = arc_of(after, key.hash).map(|arc| arc.end).filter(|end| *end != key.hash);
    if let Some(end) = end {
        curve(&mut walk, Segment { from: key.hash, to: end, owner: 0 }, radius - WALK_INSET);
        let (x, y) = point(end, radius + 11.0);
        walk.push_str(&format!("L{x} {y}"));
    }
    let (x, y) = point(key.hash, radius);
    KeyVm { at, x, y, is_moved: key.is_moved, walk }
}

/// Appends an arc in two halves, because a single SVG arc of a whole turn would not be drawn.
fn curve(path: &mut String, segment: Segment, radius: f64) {
    let length = segment.to.wrapping_sub(segment.from).wrapping_sub(1);
    let middle = segment.from.wrapping_add(length / 2).wrapping_add(1);
    let (x, y) = point(segment.from, radius);
    path.push_str(&format!("M{x} {y}"));
    let r = units(radius);
    for end in [middle, segment.to] {
        let (x, y) = point(end, radius);
        path.push_str(&format!("A{r} {r} 0 0 1 {x} {y}"));
    }
}

/// Returns the coordinates of a position at the given radius.
fn point(position: u64, radius: f64) -> (String, String) {
    let (sine, cosine) = sine_and_cosine(position);
    let middle = f64::from(EDGE) / 2.0;
    (units(middle + sine * radius), units(middle - cosine * radius))
}

/// Formats a length to one decimal place.
fn units(length: f64) -> String {
    let tenths = (length * 10.0 + 0.5) as i32;
    format!("{}.{}", tenths / 10, tenths % 10)
}

/// Returns the sine and cosine of a position's angle. Unlike the platform's functions, the result is bit-identical
/// natively and in wasm.
fn sine_and_cosine(position: u64) -> (f64, f64) {
    const QUARTER: f64 = std::f64::consts::FRAC_PI_2;
    let within = ((position << 2) >> 11) as f64 / (1_u64 << 53) as f64 * QUARTER;
    let (s, c) = (sine(within), sine(QUARTER - within));
    match position >> 62 {
        0 => (s, c),
        1 => (c, -s),
        2 => (-s, -c),
        _ => (-c, s),
    }
}

/// Approximates the sine by its Taylor series. The error is below 10⁻⁷ up to a quarter turn.
fn sine(x: f64) -> f64 {
    let square = x * x;
    let terms = [110.0, 72.0, 42.0, 20.0, 6.0];
    x * terms.iter().fold(1.0, |sum, divisor| 1.0 - square / divisor * sum)
}

#[cfg(test)]
mod tests {
    use super::*;

    const QUARTER: u64 = 1 << 62;

    fn arc(start: u64, end: u64, node: u16) -> Arc {
        Arc { start, end, node, permille: 1_000 }
    }

    #[test]
    fn positions_go_clockwise_from_the_top() {
        let at = |position| point(position, 100.0);
        let expected = |x: &str, y: &str| (x.to_owned(), y.to_owned());
        assert_eq!(at(0), expected("210.0", "110.0"));
        assert_eq!(at(QUARTER), expected("310.0", "210.0"));
        assert_eq!(at(2 * QUARTER), expected("210.0", "310.0"));
        assert_eq!(at(3 * QUARTER), expected("110.0", "210.0"));
        assert_eq!(at(QUARTER / 2), expected("280.7", "139.3"));
    }

    #[test]
    fn arc_lookup_wraps_around() {
        let lap = [arc(300, 100, 0), arc(100, 200, 1), arc(200, 300, 2)];
        let owners = [0, 100, 101, 200, 300, 301].map(|position| arc_of(&lap, position).map(|arc| arc.node));
        assert_eq!(owners, [0, 0, 1, 1, 2, 0].map(Some));
        assert_eq!(arc_of(&[arc(7, 7, 3)], 5).map(|arc| arc.node), Some(3));
    }

    #[test]
    fn adjacent_arcs_merge_and_handovers_lie_between_the_laps() {
        let (end, middle) = (3 * QUARTER, 2 * QUARTER);
        let before = [arc(end, QUARTER, 0), arc(QUARTER, middle, 1), arc(middle, end, 1)];
        let after = [arc(end, QUARTER, 0), arc(QUARTER, middle, 2), arc(middle, end, 1)];
        let handover = Handover { start: QUARTER, end: middle, from: 1, to: 2, permille: 1_000 };
        let layout = ring_layout(&before, &after, &[handover], &[]);
        let pieces =
            |bands: &[Band]| bands.iter().map(|band| (band.style, band.path.matches('M').count())).collect::<Vec<_>>();
        assert_eq!(pieces(&layout.before), [(0, 1), (1, 1)]);
        assert_eq!(pieces(&layout.after), [(0, 1), (1, 1), (2, 1)]);
        let mut expected = String::new();
        curve(&mut expected, Segment { from: QUARTER, to: middle, owner: 0 }, MOVED);
        assert_eq!(layout.moved, expected);
        assert_eq!(layout.markers.iter().map(|marker| marker.node).collect::<Vec<_>>(), [0, 2, 1]);
    }

    #[test]
    fn a_key_walks_to_the_end_of_its_arc() {
        let lap = [arc(3 * QUARTER, QUARTER, 0), arc(QUARTER, 3 * QUARTER, 1)];
        let dots = [QUARTER + 1, QUARTER].map(|hash| Dot { hash, is_moved: false });
        let keys = ring_layout(&lap, &lap, &[], &dots).keys;
        assert!(keys[0].walk.starts_with('M') && keys[1].walk.is_empty());
    }

    #[test]
    fn an_unchanged_ring_has_one_lap_with_each_server_at_the_end_of_its_arc() {
        let lap = [arc(3 * QUARTER, QUARTER, 0), arc(QUARTER, 3 * QUARTER, 1)];
        let layout = ring_layout(&lap, &lap, &[], &[]);
        assert!(layout.before.is_empty());
        assert_eq!(layout.markers[0], Label { node: 0, x: "384.0".to_owned(), y: "210.0".to_owned() });
    }

    #[test]
    fn many_arcs_are_a_bounded_number_of_paths_without_ticks_and_labels() {
        let width = u64::MAX / 720;
        let lap: Vec<Arc> = (0..720_u64).map(|at| arc(at * width, (at + 1) * width, (at * 7 % 1_000) as u16)).collect();
        let layout = ring_layout(&lap, &lap, &[], &[]);
        let length: usize = layout.before.iter().chain(&layout.after).map(|band| band.path.len()).sum();
        assert!(
            layout.before.len() <= N_STYLES && layout.labels.is_empty() && layout.ticks.is_empty() && length < 120_000,
            "{length}"
        );
    }
}
