//! The position of a message in the cluster view over time: in flight, held at the receiver, or lost. Pure geometry, in
//! tenths of an SVG unit.

use faultline_model::ids::{Endpoint, MessageId};
use faultline_model::tick::Tick;

use super::layout::{Layout, NodeBox};
use crate::viz::playback::trace_index::{TraceIndex, lost_from};

/// A message's state at one time.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Phase {
    Moving,
    /// Held just before its receiver.
    Held,
    Lost,
}

/// A message's position and state at one time.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct Glyph {
    pub message: MessageId,
    /// In tenths.
    pub x: i32,
    /// In tenths.
    pub y: i32,
    pub phase: Phase,
}

/// The path of a message from its sender to its receiver.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct MessagePath {
    pub message: MessageId,
    lane: [(i32, i32); 2],
    sent: Tick,
    due: Tick,
    lost: Option<Tick>,
}

/// Fixed-point scale of a whole path: fine enough for pixels, and far from overflow.
const PATH_SCALE: i32 = 4_096;
/// Messages keep to the right of their link, so that opposing messages do not overlap.
const LANE: i32 = 7;
/// Gap between a card and a message at the end of its path.
const CARD_GAP: i32 = 11;

impl Layout {
    /// Returns a message's path.
    pub fn message_path(&self, index: &TraceIndex, message: MessageId) -> MessagePath {
        let record = index.recording().journey(message);
        MessagePath {
            message,
            lane: self.lane(record.from, record.to),
            sent: record.sent,
            due: record.due,
            lost: lost_from(record),
        }
    }

    /// Returns the glyph in an animation slot. Under reduced motion, moving messages are pinned to the midpoint.
    pub fn glyph(&self, index: &TraceIndex, slot: usize, at: Tick, is_reduced_motion: bool) -> Option<Glyph> {
        index.message_in_slot(slot, at).map(|message| self.message_path(index, message).glyph(at, is_reduced_motion))
    }

    /// Returns the point at `share`/4096 of the path, in tenths.
    pub fn point_on_path(&self, from: Endpoint, to: Endpoint, share: i32) -> (i32, i32) {
        along(self.lane(from, to), share)
    }

    /// Returns the ends of the right-hand lane, in tenths.
    fn lane(&self, from: Endpoint, to: Endpoint) -> [(i32, i32); 2] {
        let (from, to) = (self.node(from).joint(), self.node(to).joint());
        let (dx, dy) = (to.x - from.x, to.y - from.y);
        let length = (dx * dx + dy * dy).isqrt().max(1);
        let (side_x, side_y) = (-dy * LANE * 10 / length, dx * LANE * 10 / length);
        let endpoint_of = |node: NodeBox, (dx, dy): (i32, i32)| {
            let (x, y) = border(node, (dx, dy), length);
            (x + side_x, y + side_y)
        };
        let (start, end) = (endpoint_of(from, (dx, dy)), endpoint_of(to, (-dx, -dy)));
        // If the cards nearly touch, collapse the path to its midpoint.
        let is_turned = (end.0 - start.0) * dx + (end.1 - start.1) * dy < 0;
        let middle = (start.0.midpoint(end.0), start.1.midpoint(end.1));
        if is_turned { [middle, middle] } else { [start, end] }
    }
}

impl MessagePath {
    /// Returns the trail from the start of the path to a point on it, shifted onto the link, in tenths.
    pub fn trail(&self, (x, y): (i32, i32)) -> [(i32, i32); 2] {
        let [(x0, y0), (x1, y1)] = self.lane;
        let (dx, dy) = (x1 - x0, y1 - y0);
        let length = (dx * dx + dy * dy).isqrt().max(1);
        let (aside_x, aside_y) = (dy * LANE * 10 / length, -dx * LANE * 10 / length);
        [(x0 + aside_x, y0 + aside_y), (x + aside_x, y + aside_y)]
    }

    /// Returns the message's glyph at `at`. Under reduced motion, a moving message is pinned to the midpoint.
    pub fn glyph(&self, at: Tick, is_reduced_motion: bool) -> Glyph {
        let lost = self.lost.filter(|lost| *lost <= at);
        let (phase, until) = match lost {
            Some(lost) => (Phase::Lost, lost),
            None if at >= self.due => (Phase::Held, self.due),
            None => (Phase::Moving, at),
        };
        let (done, whole) = (until.0.min(self.due.0) - self.sent.0, (self.due.0 - self.sent.0).max(1));
        let share = match (phase, is_reduced_motion) {
            (Phase::Held, _) => PATH_SCALE,
            (Phase::Moving, true) => PATH_SCALE / 2,
            _ => i32::try_from(done * PATH_SCALE as u64 / whole).unwrap_or(PATH_SCALE),
        };
        let (x, y) = along(self.lane, share);
        Glyph { message: self.message, x, y, phase }
    }
}

/// Returns the point at `share`/4096 of a line.
fn along([(x0, y0), (x1, y1)]: [(i32, i32); 2], share: i32) -> (i32, i32) {
    (x0 + (x1 - x0) * share / PATH_SCALE, y0 + (y1 - y0) * share / PATH_SCALE)
}

/// Returns where a ray from the centre leaves the card, in tenths.
fn border(node: NodeBox, (dx, dy): (i32, i32), length: i32) -> (i32, i32) {
    let (half_width, half_height) = (node.half_width + CARD_GAP, node.half_height + CARD_GAP);
    // The nearer of the two sides that the line crosses, as a length along the line in tenths.
    let along = |half: i32, d: i32| if d == 0 { i32::MAX } else { half * 10 * length / d.abs() };
    let reach = along(half_width, dx).min(along(half_height, dy));
    (node.x * 10 + dx * reach / length, node.y * 10 + dy * reach / length)
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::viz::replay_cluster::layout::Size;
    use crate::viz::replay_cluster::layout::testing::every_layout;
    use crate::viz::test_trace::{ms, small_run};

    #[test]
    fn messages_stay_in_bounds_and_clear_of_their_endpoints() {
        for layout in every_layout() {
            for (from, to) in layout.nodes.iter().flat_map(|from| layout.nodes.iter().map(move |to| (from, to))) {
                if from == to {
                    continue;
                }
                for share in [0, PATH_SCALE / 3, PATH_SCALE] {
                    let (x, y) = layout.point_on_path(from.endpoint, to.endpoint, share);
                    let is_within =
                        (0..=layout.size.width * 10).contains(&x) && (0..=layout.size.height * 10).contains(&y);
                    assert!(is_within, "{x} {y} from {from:?} to {to:?}");
                }
            }
        }
        let layout = Layout::new(3, 3, Size::WIDE);
        let (from, to) = (Endpoint::Replica(0), Endpoint::Replica(1));
        let [(x0, y0), (x1, y1)] = [0, PATH_SCALE].map(|share| layout.point_on_path(from, to, share));
        for (node, (x, y)) in [(layout.node(from), (x0, y0)), (layout.node(to), (x1, y1))] {
            let is_off =
                (x - node.x * 10).abs() > node.half_width * 10 || (y - node.y * 10).abs() > node.half_height * 10;
            assert!(is_off, "{x} {y} at {node:?}");
        }
    }

    #[test]
    fn opposing_messages_use_separate_lanes() {
        let layout = Layout::new(3, 1, Size::WIDE);
        let (a, b) = (Endpoint::Replica(1), Endpoint::Replica(2));
        let (there, back) = (layout.point_on_path(a, b, PATH_SCALE / 2), layout.point_on_path(b, a, PATH_SCALE / 2));
        assert!((there.0 - back.0).abs() + (there.1 - back.1).abs() >= 2 * LANE * 10 - 10, "{there:?} {back:?}");
    }

    #[test]
    fn a_message_moves_linearly_and_stops_when_held_or_lost() {
        let index = small_run().index();
        let layout = Layout::new(3, 2, Size::WIDE);
        let at = |message: u32, at: Tick| layout.message_path(&index, MessageId(message)).glyph(at, false);
        let (r0, r1) = (Endpoint::Replica(0), Endpoint::Replica(1));
        let position = |glyph: Glyph| (glyph.x, glyph.y);
        assert_eq!(position(at(1, Tick(2_500))), layout.point_on_path(r0, r1, PATH_SCALE / 2));
        assert_eq!(at(1, Tick(2_500)).phase, Phase::Moving);
        let waiting = at(3, ms(8));
        assert_eq!((waiting.phase, position(waiting)), (Phase::Held, layout.point_on_path(r1, r0, PATH_SCALE)));
        let lost = at(2, ms(5));
        assert_eq!(
            (lost.phase, position(lost)),
            (Phase::Lost, layout.point_on_path(r0, Endpoint::Replica(2), PATH_SCALE / 2))
        );
        assert_eq!(at(4, ms(8)).phase, Phase::Lost, "its receiver is down");
    }

    #[test]
    fn reduced_motion_pins_a_message_to_the_midpoint() {
        let index = small_run().index();
        let path = Layout::new(3, 2, Size::WIDE).message_path(&index, MessageId(1));
        let glyphs: Vec<Glyph> = [1_000, 2_000, 3_999].map(|us| path.glyph(Tick(us), true)).to_vec();
        assert!(glyphs.iter().all(|glyph| *glyph == glyphs[0]), "{glyphs:?}");
    }
}
