//! An index over a trace for playback: playhead stops, log lines and the messages visible at each time.
//!
//! So that a frame costs the same however long the run is, every visible message has one of a limited number of
//! *slots*, and the messages of a slot never overlap in time. Most lost messages are lost when sent, so they stay
//! visible for longer than they exist: they travel to the midpoint of their link and are shown as lost there.

use std::ops::Range;
use std::rc::Rc;

use faultline_model::analysis::leadership::{LeadershipInterval, leadership_intervals};
use faultline_model::sim::scenario::Step;
use faultline_model::sim::trace::{DeliveryStatus, Event, EventKind, MessageRecord, Recording};
use faultline_model::units::ids::{Endpoint, MessageId};
use faultline_model::units::tick::Tick;

/// Maximum number of messages visible at once. More would be unreadable.
pub const SLOTS_MAX: usize = 150;

/// A trace with the indexes that playback needs. Built once per run, not per frame.
pub struct TraceIndex {
    recording: Rc<dyn Recording>,
    /// Indices of the events that are steps.
    steps: Vec<u32>,
    leaderships: Vec<LeadershipInterval>,
    /// Running maximum of the time until which each message is visible.
    visible_until: Vec<Tick>,
    /// The distinct times of the events that are shown.
    stops: Vec<Tick>,
    /// Indices of the events that have a line in the log.
    lines: Vec<u32>,
    slots: Vec<Vec<MessageId>>,
    /// Whether routine messages such as pings are shown.
    shows_routine: bool,
    /// Adjacency matrix: one bit for each pair of endpoints that exchange a message.
    adjacency: [u64; Endpoint::COUNT],
    end: Tick,
}

impl TraceIndex {
    /// Indexes a trace, hiding routine messages, which would bury the important ones.
    pub fn new(recording: Rc<dyn Recording>) -> Rc<TraceIndex> {
        let shows_routine = false;
        TraceIndex::build(recording, shows_routine)
    }

    /// Returns an index of the same trace that includes routine messages.
    pub fn with_routine(&self) -> Rc<TraceIndex> {
        let shows_routine = true;
        TraceIndex::build(self.recording.clone(), shows_routine)
    }

    /// Returns whether any message is hidden.
    pub fn hides_messages(&self) -> bool {
        let sent = || (0..).map(MessageId).take(self.recording.messages().len());
        !self.shows_routine && sent().any(|message| self.recording.is_routine(message))
    }

    /// Returns whether a message is shown.
    pub fn shows(&self, message: MessageId) -> bool {
        self.shows_routine || !self.recording.is_routine(message)
    }

    fn build(recording: Rc<dyn Recording>, shows_routine: bool) -> Rc<TraceIndex> {
        let mut stops: Vec<Tick> = Vec::new();
        let mut lines = Vec::new();
        let mut steps = Vec::new();
        let is_shown = |message: MessageId| shows_routine || !recording.is_routine(message);
        for (event_index, event) in (0..).zip(recording.events()) {
            if event.kind.message().is_some_and(|message| !is_shown(message)) {
                continue;
            }
            if stops.last() != Some(&event.at) {
                stops.push(event.at);
            }
            if recording.is_logged(event) {
                lines.push(event_index);
            }
            if matches!(event.kind, EventKind::Step(_)) {
                steps.push(event_index);
            }
        }

        Rc::new(TraceIndex {
            end: recording.end().max(stops.last().copied().unwrap_or_default()),
            visible_until: visible_until(recording.messages()),
            slots: assign_slots(recording.messages(), is_shown),
            adjacency: adjacency(recording.messages()),
            leaderships: leadership_intervals(&*recording),
            recording,
            steps,
            stops,
            lines,
            shows_routine,
        })
    }

    /// Returns the steps executed up to and including `at`, with their times.
    pub fn steps_until(&self, at: Tick) -> impl Iterator<Item = (Tick, &Step)> {
        let events = self.steps.iter().map(|event| &self.recording.events()[*event as usize]);
        events.take_while(move |event| event.at <= at).filter_map(|event| match event.kind {
            EventKind::Step(step) => Some((event.at, self.recording.steps().get(usize::from(step))?)),
            _ => None,
        })
    }

    /// Returns a range of message indices that includes all those visible between two times.
    pub fn messages_near(&self, from: Tick, to: Tick) -> Range<usize> {
        let first = self.visible_until.partition_point(|until| *until < from);
        first..self.recording.messages().partition_point(|record| record.sent <= to).max(first)
    }

    /// Returns the leadership intervals; empty for leaderless protocols.
    pub fn leaderships(&self) -> &[LeadershipInterval] {
        &self.leaderships
    }

    /// Returns the underlying trace.
    pub fn recording(&self) -> &dyn Recording {
        &*self.recording
    }

    /// Returns the end of the run.
    pub fn end(&self) -> Tick {
        self.end
    }

    /// Returns the number of distinct event times up to and including `at`.
    pub fn n_stops_until(&self, at: Tick) -> usize {
        self.stops.partition_point(|stop| *stop <= at)
    }

    /// Returns the first event time after `at`.
    pub fn stop_after(&self, at: Tick) -> Option<Tick> {
        self.stops.get(self.n_stops_until(at)).copied()
    }

    /// Returns the last event time before `at`.
    pub fn stop_before(&self, at: Tick) -> Option<Tick> {
        let n_before = self.stops.partition_point(|stop| *stop < at);
        n_before.checked_sub(1).map(|last| self.stops[last])
    }

    /// Returns the number of log lines.
    pub fn n_lines(&self) -> usize {
        self.lines.len()
    }

    /// Returns the number of log lines up to and including `at`.
    pub fn n_lines_until(&self, at: Tick) -> usize {
        self.lines.partition_point(|line| self.recording.events()[*line as usize].at <= at)
    }

    /// Returns the event of the log line with this index.
    pub fn line(&self, at: usize) -> Option<&Event> {
        self.lines.get(at).and_then(|line| self.recording.events().get(*line as usize))
    }

    /// Returns the event of the latest log line at `at`.
    pub fn latest_event(&self, at: Tick) -> Option<&Event> {
        self.line(self.n_lines_until(at).checked_sub(1)?)
    }

    /// Returns the messages in flight or held at `at`, in send order.
    pub fn in_flight(&self, at: Tick) -> Vec<MessageId> {
        let records = self.recording.messages();
        let n_sent = records.partition_point(|record| record.sent <= at);
        let is_in_flight = |record: &MessageRecord| record.ended.is_none_or(|ended| ended > at);
        (0..)
            .zip(&records[..n_sent])
            .filter(|(_, record)| is_in_flight(record))
            .map(|(id, _)| MessageId(id))
            .filter(|message| self.shows(*message))
            .collect()
    }

    /// Returns whether the two endpoints exchange any message, in either direction.
    pub fn has_message_between(&self, a: Endpoint, b: Endpoint) -> bool {
        self.adjacency[a.index()] >> b.index() & 1 == 1
    }

    /// Returns the largest number of messages visible at once.
    pub fn n_slots(&self) -> usize {
        self.slots.len()
    }

    /// Returns the message visible in a slot at `at`.
    pub fn message_in_slot(&self, slot: usize, at: Tick) -> Option<MessageId> {
        let messages = &self.slots[slot];
        let n_sent = messages.partition_point(|message| self.recording.message_record(*message).sent <= at);
        let message = messages[n_sent.checked_sub(1)?];
        (at < disappears_at(self.recording.message_record(message))).then_some(message)
    }
}

/// Returns the time from which a lost message is drawn as lost.
pub fn lost_from(record: &MessageRecord) -> Option<Tick> {
    match (record.status, record.ended) {
        (DeliveryStatus::InFlight | DeliveryStatus::Delivered, _) | (_, None) => None,
        (_, Some(ended)) if ended == record.sent => Some(Tick(record.sent.0.midpoint(record.due.0))),
        (_, ended) => ended,
    }
}

/// Returns when a message stops being visible.
fn disappears_at(record: &MessageRecord) -> Tick {
    let linger = Tick(((record.due.0 - record.sent.0) / 3).max(1));
    match lost_from(record) {
        Some(from) => from + linger,
        None => record.ended.unwrap_or(Tick(u64::MAX)),
    }
}

/// Returns the time by which each message and all those before it have disappeared.
fn visible_until(records: &[MessageRecord]) -> Vec<Tick> {
    let mut latest = Tick::ZERO;
    let running_max = records.iter().map(|record| {
        latest = latest.max(disappears_at(record));
        latest
    });
    running_max.collect()
}

fn adjacency(records: &[MessageRecord]) -> [u64; Endpoint::COUNT] {
    let mut adjacency = [0; Endpoint::COUNT];
    for record in records {
        adjacency[record.from.index()] |= 1 << record.to.index();
        adjacency[record.to.index()] |= 1 << record.from.index();
    }
    adjacency
}

/// Assigns each message the first free slot. A message that finds none is not drawn.
fn assign_slots(records: &[MessageRecord], is_shown: impl Fn(MessageId) -> bool) -> Vec<Vec<MessageId>> {
    let mut slots: Vec<Vec<MessageId>> = Vec::new();
    let mut free_from: Vec<Tick> = Vec::new();
    for (id, record) in (0..).zip(records).filter(|(id, _)| is_shown(MessageId(*id))) {
        let until = disappears_at(record);
        if let Some(slot) = free_from.iter().position(|free| *free <= record.sent) {
            slots[slot].push(MessageId(id));
            free_from[slot] = until;
        } else if slots.len() < SLOTS_MAX {
            slots.push(vec![MessageId(id)]);
            free_from.push(until);
        }
    }
    slots
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::test_trace::{TestTrace, ms, small_run};

    #[test]
    fn the_playhead_stops_at_each_time_once() {
        let index = small_run().index();
        let mut stops = vec![Tick::ZERO];
        while let Some(next) = index.stop_after(stops[stops.len() - 1]) {
            stops.push(next);
        }
        assert_eq!(stops, [0, 1, 2, 3, 4, 5, 7, 8, 9, 10, 11, 12].map(ms));
        assert_eq!(index.stop_before(ms(4)), Some(ms(3)));
        assert_eq!(index.stop_before(ms(6)), Some(ms(5)));
        assert_eq!((index.stop_before(Tick::ZERO), index.stop_after(index.end())), (None, None));
    }

    #[test]
    fn latest_event_is_the_last_line_so_far() {
        let index = small_run().index();
        let newest = |at| index.latest_event(at).map(|event| index.recording().sentence(event));
        assert_eq!(newest(ms(6)).as_deref(), Some("crash r2"));
        assert_eq!(newest(ms(11)).as_deref(), Some("heal"));
        assert_eq!(TestTrace::new(1, 1, "5 heal").index().latest_event(ms(4)), None);
    }

    #[test]
    fn every_visible_message_has_a_slot() {
        let index = small_run().index();
        for half_ms in 0..30 {
            let at = Tick(half_ms * 500);
            let seen: Vec<MessageId> =
                (0..index.n_slots()).filter_map(|slot| index.message_in_slot(slot, at)).collect();
            for (id, record) in (0..).zip(index.recording().messages()) {
                let is_seen = record.sent <= at && at < disappears_at(record);
                assert_eq!(seen.contains(&MessageId(id)), is_seen, "m{id} at {at:?}");
            }
        }
    }

    #[test]
    fn a_message_lost_when_sent_is_drawn_up_to_the_midpoint() {
        let index = small_run().index();
        assert_eq!(lost_from(index.recording().message_record(MessageId(2))), Some(ms(4)));
        assert_eq!(lost_from(index.recording().message_record(MessageId(4))), Some(ms(8)), "lost where it arrives");
        assert_eq!(lost_from(index.recording().message_record(MessageId(3))), None);
    }

    #[test]
    fn in_flight_excludes_delivered_and_lost_messages() {
        let index = small_run().index();
        assert_eq!(index.in_flight(ms(3)), [MessageId(1)], "a partitioned link drops messages when they are sent");
        assert_eq!(index.in_flight(ms(8)), [MessageId(3), MessageId(5)], "one held, one in flight");
        assert_eq!(index.in_flight(ms(12)), [MessageId(5)]);
    }

    #[test]
    fn slots_are_capped() {
        let many = (0..SLOTS_MAX as u64 + 50).fold(TestTrace::new(2, 1, ""), |run, _| {
            run.message("r0 > r1", "Gossip", (0, 9), DeliveryStatus::Delivered, Some(9))
        });
        let index = many.index();
        assert_eq!((index.n_slots(), index.in_flight(ms(5)).len()), (SLOTS_MAX, SLOTS_MAX + 50));
    }
}
