//! An index over a trace for playback: playhead stops, log lines and steps.

use std::rc::Rc;

use faultline_model::analysis::leadership::{LeadershipInterval, leadership_intervals};
use faultline_model::sim::scenario::Step;
use faultline_model::sim::trace::{Event, EventKind, MessageRecord, Recording};
use faultline_model::units::ids::{Endpoint, MessageId};
use faultline_model::units::tick::Tick;

/// A trace with the indexes that playback needs. Built once per run, not per frame.
pub struct TraceIndex {
    recording: Rc<dyn Recording>,
    /// Indices of the events that are steps.
    steps: Vec<u32>,
    leaderships: Vec<LeadershipInterval>,
    /// The distinct times of the events that are shown.
    stops: Vec<Tick>,
    /// Indices of the events that have a line in the log.
    lines: Vec<u32>,
    routine: Routine,
    /// Adjacency matrix: one bit for each pair of endpoints that exchange a message.
    adjacency: [u64; Endpoint::COUNT],
    end: Tick,
}

/// Whether routine messages such as pings are shown.
#[derive(Clone, Copy, PartialEq)]
enum Routine {
    Shown,
    Hidden,
}

impl TraceIndex {
    /// Indexes a trace, hiding routine messages, which would bury the important ones.
    pub fn new(recording: Rc<dyn Recording>) -> Rc<TraceIndex> {
        TraceIndex::build(recording, Routine::Hidden)
    }

    /// Returns an index of the same trace that includes routine messages.
    pub fn with_routine(&self) -> Rc<TraceIndex> {
        TraceIndex::build(self.recording.clone(), Routine::Shown)
    }

    /// Returns whether any message is hidden.
    pub fn hides_messages(&self) -> bool {
        let sent = || (0..).map(MessageId).take(self.recording.messages().len());
        self.routine == Routine::Hidden && sent().any(|message| self.recording.is_routine(message))
    }

    pub fn shows_routine(&self) -> bool {
        self.routine == Routine::Shown
    }

    /// Returns whether a message is shown.
    fn shows(&self, message: MessageId) -> bool {
        self.routine == Routine::Shown || !self.recording.is_routine(message)
    }

    fn build(recording: Rc<dyn Recording>, routine: Routine) -> Rc<TraceIndex> {
        let mut stops: Vec<Tick> = Vec::new();
        let mut lines = Vec::new();
        let mut steps = Vec::new();
        let is_shown = |message: MessageId| routine == Routine::Shown || !recording.is_routine(message);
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
            adjacency: adjacency(recording.messages()),
            leaderships: leadership_intervals(&*recording),
            recording,
            steps,
            stops,
            lines,
            routine,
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
}

fn adjacency(records: &[MessageRecord]) -> [u64; Endpoint::COUNT] {
    let mut adjacency = [0; Endpoint::COUNT];
    for record in records {
        adjacency[record.from.index()] |= 1 << record.to.index();
        adjacency[record.to.index()] |= 1 << record.from.index();
    }
    adjacency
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
    fn in_flight_excludes_delivered_and_lost_messages() {
        let index = small_run().index();
        assert_eq!(index.in_flight(ms(3)), [MessageId(1)], "a partitioned link drops messages when they are sent");
        assert_eq!(index.in_flight(ms(8)), [MessageId(3), MessageId(5)], "one held, one in flight");
        assert_eq!(index.in_flight(ms(12)), [MessageId(5)]);
    }
}
