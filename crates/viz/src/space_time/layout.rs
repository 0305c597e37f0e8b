//! Layout of a space-time diagram (Lamport 1978): one lane per endpoint, time from left to right, and messages as
//! arrows between lanes. Pure geometry.
//!
//! Clients are above replicas. A long run shows a window around the playhead, which advances by half its length so that
//! the diagram stays still for a while. Vertical positions are in SVG units, and horizontal ones in tenths.

use faultline_model::sim::trace::{DeliveryStatus, EventKind, MessageRecord};
use faultline_model::units::ids::{Endpoint, MessageId, OpId};
use faultline_model::units::tick::Tick;

use crate::chart::axis;
use crate::fault_state::{ClusterState, FaultKind, FaultSpan};
use crate::playback::trace_index::{TraceIndex, lost_from};

/// The interval of a run that is shown.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct Window {
    pub from: Tick,
    pub to: Tick,
}

/// The way a message's arrow ends.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum ArrowEnd {
    /// With a head.
    Arrived,
    /// With a cross.
    Lost,
    /// Outside the window, or still in flight when the run ends.
    Open,
}

/// A message's arrow. The x coordinates are in tenths.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct Arrow {
    pub message: MessageId,
    pub from: (i32, i32),
    pub to: (i32, i32),
    /// The x coordinate at which a held message is released.
    pub waits_until: Option<i32>,
    pub end: ArrowEnd,
}

/// A client's operation, as a bar.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct Bar {
    pub op: OpId,
    pub lane: i32,
    pub x: i32,
    pub width: i32,
    /// Width available for the label.
    pub label_width: i32,
}

/// The horizontal extent of a fault.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct FaultBand {
    pub fault: FaultKind,
    pub x: i32,
    pub width: i32,
}

/// The layout of a space-time diagram.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct SpaceTimeLayout {
    pub window: Window,
    pub width: i32,
    pub height: i32,
    pub lane_height: i32,
    /// Each lane and its y coordinate, from top to bottom.
    pub lanes: Vec<(Endpoint, i32)>,
    pub arrows: Vec<Arrow>,
    pub bars: Vec<Bar>,
    /// Decisions noted by replicas: the log line and position of each.
    pub notes: Vec<(usize, (i32, i32))>,
    pub faults: Vec<FaultBand>,
    /// Axis ticks and their x coordinates.
    pub ticks: Vec<(Tick, i32)>,
    n_replicas: usize,
}

/// Width of the lane labels.
pub const GUTTER: i32 = 34;
/// Height of the fault labels at the top.
pub const HEAD: i32 = 18;
/// Height of the time axis.
pub const FOOT: i32 = 24;
/// Number of messages that are still easy to tell apart.
const MESSAGES_EASY: u64 = 40;

impl Window {
    /// Returns the window of the whole run.
    pub fn whole(index: &TraceIndex) -> Window {
        Window { from: Tick::ZERO, to: index.end().max(Tick::from_micros(1)) }
    }

    /// Returns a window around `at` with about `MESSAGES_EASY` messages. Short runs are shown whole.
    pub fn near(index: &TraceIndex, at: Tick) -> Window {
        let records = index.recording().messages();
        let n_messages = records.len() as u64;
        let end = index.end().max(Tick::from_micros(1));
        if n_messages <= MESSAGES_EASY * 3 / 2 {
            return Window::whole(index);
        }
        // Estimate the message rate from the interquartile range of send times, which ignores long idle periods.
        let first = records[records.len() / 4].sent;
        let last = records[records.len() * 3 / 4].sent;
        let busy = (last.0 - first.0).max(1);
        let quarter = (busy * MESSAGES_EASY / (n_messages / 2) / 4).max(250);
        // Except at the ends of the run, the playhead stays in the middle two quarters of the window.
        let nth = (at.0 / quarter / 2 * 2).saturating_sub(1);
        let last_start = end.0.saturating_sub(4 * quarter);
        let from = (nth * quarter).min(last_start);
        Window { from: Tick(from), to: Tick((from + 4 * quarter).min(end.0)) }
    }

    /// Maps a time to an x coordinate in tenths. Times outside the window map outside the diagram.
    fn x(self, at: Tick, width: i32) -> i32 {
        let length = i128::from(self.to.0 - self.from.0).max(1);
        let extent = i128::from(width - GUTTER - MARGIN) * 10;
        let x = (i128::from(at.0) - i128::from(self.from.0)) * extent / length;
        i32::try_from(x.clamp(-FAR, FAR)).unwrap_or_default() + GUTTER * 10
    }
}

const MARGIN: i32 = 10;
/// A bound beyond any diagram's width, in tenths.
const FAR: i128 = 1_000_000;

impl SpaceTimeLayout {
    /// Lays out a window of a run.
    pub fn new(index: &TraceIndex, window: Window, width: i32) -> SpaceTimeLayout {
        let recording = index.recording();
        let n_lanes = i32::from(recording.n_replicas()) + i32::from(recording.n_clients());
        let lane_height = match n_lanes {
            0..=7 => 34,
            8..=12 => 27,
            _ => 19,
        };
        let clients = (0..recording.n_clients()).map(Endpoint::Client);
        let replicas = (0..recording.n_replicas()).map(Endpoint::Replica);
        let middles = (0..).map(|nth: i32| HEAD + lane_height * nth + lane_height / 2);
        let lanes = clients.chain(replicas).zip(middles).collect();

        let mut layout = SpaceTimeLayout {
            window,
            width,
            height: HEAD + lane_height * n_lanes + FOOT,
            lane_height,
            lanes,
            arrows: Vec::new(),
            bars: Vec::new(),
            notes: Vec::new(),
            faults: Vec::new(),
            ticks: ticks(window, width),
            n_replicas: recording.n_replicas().into(),
        };
        layout.arrows = layout.arrows(index);
        layout.bars = layout.bars(index);
        layout.notes = layout.notes(index);
        layout.faults = ClusterState::fault_spans(index).iter().filter_map(|span| layout.fault_band(span)).collect();
        layout
    }

    /// Maps a time to an x coordinate in tenths.
    pub fn x(&self, at: Tick) -> i32 {
        self.window.x(at, self.width)
    }

    /// Maps a horizontal position, from 0 to 1, to a time.
    pub fn time_at(&self, share: f64) -> Tick {
        let extent = f64::from(self.width - GUTTER - MARGIN);
        let along = ((share * f64::from(self.width) - f64::from(GUTTER)) / extent).clamp(0.0, 1.0);
        let length = (self.window.to.0 - self.window.from.0) as f64;
        Tick(self.window.from.0 + (along * length + 0.5) as u64)
    }

    /// Returns the y coordinate of an endpoint's lane.
    pub fn lane(&self, endpoint: Endpoint) -> i32 {
        let n_clients = self.lanes.len() - self.n_replicas;
        let at = match endpoint {
            Endpoint::Client(client) => usize::from(client),
            Endpoint::Replica(replica) => n_clients + usize::from(replica),
        };
        self.lanes.get(at).map_or(HEAD, |(_, y)| *y)
    }

    fn arrows(&self, index: &TraceIndex) -> Vec<Arrow> {
        let near = index.messages_near(self.window.from, self.window.to).map(|id| MessageId(id as u32));
        let shown = near.filter(|message| index.shows(*message));
        shown.filter_map(|message| self.arrow(message, index.recording().message_record(message))).collect()
    }

    fn arrow(&self, message: MessageId, record: &MessageRecord) -> Option<Arrow> {
        let lost = lost_from(record);
        let last = lost.or(record.ended).unwrap_or(self.window.to).max(record.sent);
        if last < self.window.from || record.sent > self.window.to {
            return None;
        }

        let start = self.lane(record.from);
        let destination = self.lane(record.to);
        let until = lost.unwrap_or(record.due).min(record.due);
        let end_y = if lost.is_some() { start + covered(destination - start, record, until) } else { destination };
        let end = if lost.is_some() {
            ArrowEnd::Lost
        } else if record.status == DeliveryStatus::InFlight {
            ArrowEnd::Open
        } else {
            ArrowEnd::Arrived
        };

        let is_held = record.was_held && lost.is_none_or(|lost| lost > record.due);
        Some(Arrow {
            message,
            from: (self.x(record.sent), start),
            to: (self.x(until), end_y),
            waits_until: is_held.then(|| self.x(record.ended.unwrap_or(self.window.to))),
            end,
        })
    }

    fn bars(&self, index: &TraceIndex) -> Vec<Bar> {
        let right = (self.width - MARGIN) * 10;
        let mut bars: Vec<Bar> = Vec::new();
        for operation in index.recording().operations() {
            let until = operation.returned.unwrap_or(index.end());
            if until < self.window.from || operation.invoked > self.window.to {
                continue;
            }
            let lane = self.lane(Endpoint::Client(operation.client));
            let x = self.x(operation.invoked).max(GUTTER * 10);
            if let Some(before) = bars.iter_mut().rev().find(|bar| bar.lane == lane) {
                before.label_width = x - before.x - 40;
            }
            let width = (self.x(until).min(right) - x).max(30);
            bars.push(Bar { op: operation.id, lane, x, width, label_width: right - x });
        }
        bars
    }

    fn notes(&self, index: &TraceIndex) -> Vec<(usize, (i32, i32))> {
        let first = index.n_lines_until(Tick(self.window.from.0.saturating_sub(1)));
        let last = index.n_lines_until(self.window.to);
        let note = |line: usize| {
            let event = index.line(line)?;
            let EventKind::Noted { replica, .. } = event.kind else { return None };
            Some((line, (self.x(event.at), self.lane(Endpoint::Replica(replica)))))
        };
        (first..last).filter_map(note).collect()
    }

    fn fault_band(&self, span: &FaultSpan) -> Option<FaultBand> {
        let to = span.to.unwrap_or(self.window.to);
        if to < self.window.from || span.from > self.window.to {
            return None;
        }
        let x = self.x(span.from.max(self.window.from));
        let end = self.x(to.min(self.window.to));
        Some(FaultBand { fault: span.fault, x, width: (end - x).max(10) })
    }
}

/// Returns how much of the `distance` between two lanes a message has covered by `at`.
fn covered(distance: i32, record: &MessageRecord, at: Tick) -> i32 {
    let done = at.0 - record.sent.0;
    let whole = (record.due.0 - record.sent.0).max(1);
    i32::try_from(i128::from(distance) * i128::from(done) / i128::from(whole)).unwrap_or_default()
}

/// Returns round times, about one per 80 units.
fn ticks(window: Window, width: i32) -> Vec<(Tick, i32)> {
    // `axis::ticks` works on any integers, so pass microseconds directly.
    let bound = |tick: Tick| i64::try_from(tick.0).unwrap_or(i64::MAX);
    let count = u32::try_from(width / 80).unwrap_or(1).max(2);
    let times = axis::ticks(bound(window.from), bound(window.to), count).into_iter();
    times.filter_map(|us| u64::try_from(us).ok()).map(|us| (Tick(us), window.x(Tick(us), width))).collect()
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::test_trace::{TestTrace, ms, small_run};

    /// Returns a run with one message per millisecond.
    fn long_run(n_messages: u64) -> std::rc::Rc<TraceIndex> {
        let run = (0..n_messages).fold(TestTrace::new(3, 2, ""), |run, at| {
            run.message("r0 > r1", "Store", (at, at + 3), DeliveryStatus::Delivered, Some(at + 3))
        });
        run.index()
    }

    #[test]
    fn time_at_inverts_x() {
        let index = small_run().index();
        let layout = SpaceTimeLayout::new(&index, Window::whole(&index), 700);
        for at in 0..=12 {
            let x = layout.x(ms(at));
            let back = layout.time_at(f64::from(x) / 10.0 / 700.0);
            assert!(back.0.abs_diff(at * 1_000) < 10, "{at} ms at {x} is {back:?}");
        }
        assert_eq!((layout.time_at(0.0), layout.time_at(1.0)), (Tick::ZERO, ms(12)));
    }

    #[test]
    fn a_short_run_is_shown_whole() {
        let index = small_run().index();
        assert_eq!(Window::near(&index, ms(5)), Window::whole(&index));
    }

    #[test]
    fn the_window_contains_the_playhead_and_moves_rarely() {
        let index = long_run(500);
        let windows: Vec<Window> = (0..=index.end().0 / 1_000).map(|at| Window::near(&index, ms(at))).collect();
        for (at, window) in (0..).zip(&windows) {
            assert!(window.from <= ms(at) && ms(at) <= window.to, "{at} ms in {window:?}");
            assert!(window.to.0 - window.from.0 >= 35_000, "{window:?}");
        }
        let n_moves = windows.windows(2).filter(|pair| pair[0] != pair[1]).count();
        assert!(n_moves <= 30, "{n_moves}");
    }

    #[test]
    fn an_idle_period_does_not_widen_the_window() {
        let length = |index: &TraceIndex| {
            let window = Window::near(index, ms(20));
            window.to.0 - window.from.0
        };
        let run = (0..500).fold(TestTrace::new(3, 2, "60000 heal"), |run, at| {
            run.message("r0 > r1", "Store", (at, at + 3), DeliveryStatus::Delivered, Some(at + 3))
        });
        assert_eq!(length(&run.index()), length(&long_run(500)));
    }

    #[test]
    fn only_messages_of_the_window_are_drawn() {
        let index = long_run(500);
        let window = Window { from: ms(100), to: ms(140) };
        let layout = SpaceTimeLayout::new(&index, window, 700);
        let drawn: Vec<u32> = layout.arrows.iter().map(|arrow| arrow.message.0).collect();
        assert_eq!(drawn, (97..=140).collect::<Vec<u32>>());
    }

    #[test]
    fn arrows_end_as_their_messages_did() {
        let index = small_run().index();
        let layout = SpaceTimeLayout::new(&index, Window::whole(&index), 700);
        let ends: Vec<ArrowEnd> = layout.arrows.iter().map(|arrow| arrow.end).collect();
        use ArrowEnd::{Arrived, Lost, Open};
        assert_eq!(ends, [Arrived, Arrived, Lost, Arrived, Lost, Open, Arrived]);
        assert_eq!(layout.arrows[3].waits_until, Some(layout.x(ms(9))), "it was held");
        let lost = layout.arrows[2];
        let (r0, r2) = (layout.lane(Endpoint::Replica(0)), layout.lane(Endpoint::Replica(2)));
        assert_eq!(lost.to, (layout.x(ms(4)), r0.midpoint(r2)), "at the midpoint");
    }

    #[test]
    fn lanes_bars_and_ticks_stay_within_the_diagram() {
        let index = small_run().index();
        for width in [360, 740, 1_180] {
            let layout = SpaceTimeLayout::new(&index, Window::whole(&index), width);
            assert!(layout.lanes.iter().all(|(_, y)| (HEAD..layout.height - FOOT).contains(y)));
            assert!(layout.ticks.iter().all(|(_, x)| (GUTTER * 10..=width * 10).contains(x)));
            assert!(layout.bars.iter().all(|bar| bar.x >= GUTTER * 10 && bar.x + bar.width <= width * 10));
            assert!(layout.faults.iter().all(|it| it.x >= GUTTER * 10 && it.x + it.width <= width * 10));
            assert_eq!(layout.lanes.len(), 5);
        }
    }

    #[test]
    fn the_text_of_a_bar_ends_before_the_next_bar() {
        let index = small_run().read(0, 12, None).index();
        let layout = SpaceTimeLayout::new(&index, Window::whole(&index), 740);
        let [first, _, third] = layout.bars[..] else { panic!("three bars, not {:?}", layout.bars) };
        assert!(first.x + first.label_width < third.x, "{first:?} {third:?}");
    }
}
