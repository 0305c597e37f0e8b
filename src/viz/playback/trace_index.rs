//! An index over a trace for playback: playhead stops, log lines and the messages visible at each time.
//!
//! The cluster view moves a fixed pool of marks instead of creating one per message. So every visible message has a
//! *slot*, and the messages of a slot never overlap in time. Most lost messages are lost when sent, so they stay
//! visible for longer than they exist: they travel to the midpoint of their link and are shown as lost there.

use std::ops::Range;
use std::rc::Rc;
use std::sync::atomic::{AtomicU32, Ordering};

use faultline_model::ids::{Endpoint, MessageId};
use faultline_model::leadership::{Reign, reigns};
use faultline_model::scenario::Step;
use faultline_model::tick::Tick;
use faultline_model::trace::{Event, EventKind, Fate, Journey, Recording};

static NUMBER: AtomicU32 = AtomicU32::new(0);

/// Maximum number of messages visible at once. More would be unreadable.
pub const SLOTS_MAX: usize = 150;

/// A trace with the indexes that playback needs. Built once per run, not per frame.
pub struct Film {
    recording: Rc<dyn Recording>,
    number: u32,
    /// Indices of the events that are steps.
    steps: Vec<u32>,
    reigns: Vec<Reign>,
    /// Running maximum of the time until which each message is visible.
    seen_until: Vec<Tick>,
    stops: Vec<Tick>,
    lines: Vec<u32>,
    slots: Vec<Vec<MessageId>>,
    /// Whether routine messages such as pings are shown.
    has_routine: bool,
    /// Adjacency matrix: one bit for each pair of endpoints that exchange a message.
    ways: [u64; Endpoint::COUNT],
    end: Tick,
}

impl Film {
    /// Indexes a trace, hiding routine messages, which would bury the important ones.
    pub fn of(recording: Rc<dyn Recording>) -> Rc<Film> {
        Film::made(recording, false)
    }

    /// Returns an index of the same trace that includes routine messages.
    pub fn with_routine(&self) -> Rc<Film> {
        Film::made(self.recording.clone(), true)
    }

    /// Returns whether any message is hidden.
    pub fn is_abridged(&self) -> bool {
        let sent = || (0..).map(MessageId).take(self.recording.journeys().len());
        !self.has_routine && sent().any(|message| self.recording.is_routine(message))
    }

    /// Returns whether a message is shown.
    pub fn shows(&self, message: MessageId) -> bool {
        self.has_routine || !self.recording.is_routine(message)
    }

    fn made(recording: Rc<dyn Recording>, has_routine: bool) -> Rc<Film> {
        let mut stops: Vec<Tick> = Vec::new();
        let (mut lines, mut steps) = (Vec::new(), Vec::new());
        let is_shown = |message: MessageId| has_routine || !recording.is_routine(message);
        for (at, event) in (0..).zip(recording.events()) {
            if event.what.message().is_some_and(|message| !is_shown(message)) {
                continue;
            }
            if stops.last() != Some(&event.at) {
                stops.push(event.at);
            }
            if recording.is_told(event) {
                lines.push(at);
            }
            if matches!(event.what, EventKind::Step(_)) {
                steps.push(at);
            }
        }
        let end = recording.end().max(stops.last().copied().unwrap_or_default());
        let mut latest = Tick::ZERO;
        let seen_until = recording.journeys().iter().map(|journey| {
            latest = latest.max(seen_until(journey));
            latest
        });
        let seen_until = seen_until.collect();
        let slots = slots(recording.journeys(), is_shown);
        let mut ways = [0; Endpoint::COUNT];
        for journey in recording.journeys() {
            ways[journey.from.index()] |= 1 << journey.to.index();
            ways[journey.to.index()] |= 1 << journey.from.index();
        }
        Rc::new(Film {
            number: NUMBER.fetch_add(1, Ordering::Relaxed),
            reigns: reigns(&*recording),
            recording,
            steps,
            seen_until,
            stops,
            lines,
            slots,
            has_routine,
            ways,
            end,
        })
    }

    /// Returns a unique id, for use in memoisation keys.
    pub fn number(&self) -> u32 {
        self.number
    }

    /// Returns the steps executed up to and including `at`, with their times.
    pub fn steps_until(&self, at: Tick) -> impl Iterator<Item = (Tick, &Step)> {
        let events = self.steps.iter().map(|event| &self.recording.events()[*event as usize]);
        events.take_while(move |event| event.at <= at).filter_map(|event| match event.what {
            EventKind::Step(step) => Some((event.at, self.recording.steps().get(usize::from(step))?)),
            _ => None,
        })
    }

    /// Returns a range of message indices that includes all those visible between two times.
    pub fn around(&self, from: Tick, to: Tick) -> Range<usize> {
        let first = self.seen_until.partition_point(|until| *until < from);
        first..self.recording.journeys().partition_point(|journey| journey.sent <= to).max(first)
    }

    /// Returns the leadership intervals; empty for leaderless protocols.
    pub fn reigns(&self) -> &[Reign] {
        &self.reigns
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
    pub fn newest(&self, at: Tick) -> Option<&Event> {
        self.line(self.n_lines_until(at).checked_sub(1)?)
    }

    /// Returns the messages in flight or held at `at`, in send order.
    pub fn in_flight(&self, at: Tick) -> Vec<MessageId> {
        let journeys = self.recording.journeys();
        let n_sent = journeys.partition_point(|journey| journey.sent <= at);
        let is_underway = |journey: &Journey| journey.ended.is_none_or(|ended| ended > at);
        (0..)
            .zip(&journeys[..n_sent])
            .filter(|(_, journey)| is_underway(journey))
            .map(|(id, _)| MessageId(id))
            .filter(|message| self.shows(*message))
            .collect()
    }

    /// Returns whether the two endpoints exchange any message, in either direction.
    pub fn has_message_between(&self, a: Endpoint, b: Endpoint) -> bool {
        self.ways[a.index()] >> b.index() & 1 == 1
    }

    /// Returns the largest number of messages visible at once.
    pub fn n_slots(&self) -> usize {
        self.slots.len()
    }

    /// Returns the message visible in a slot at `at`.
    pub fn seen(&self, slot: usize, at: Tick) -> Option<MessageId> {
        let messages = &self.slots[slot];
        let n_sent = messages.partition_point(|message| self.recording.journey(*message).sent <= at);
        let message = messages[n_sent.checked_sub(1)?];
        (at < seen_until(self.recording.journey(message))).then_some(message)
    }
}

/// Returns the time from which a lost message is drawn as lost.
pub fn lost_from(journey: &Journey) -> Option<Tick> {
    match (journey.fate, journey.ended) {
        (Fate::Underway | Fate::Delivered, _) | (_, None) => None,
        (_, Some(ended)) if ended == journey.sent => Some(Tick(journey.sent.0.midpoint(journey.due.0))),
        (_, ended) => ended,
    }
}

/// Returns when a message stops being visible.
fn seen_until(journey: &Journey) -> Tick {
    let linger = Tick(((journey.due.0 - journey.sent.0) / 3).max(1));
    match lost_from(journey) {
        Some(from) => from + linger,
        None => journey.ended.unwrap_or(Tick(u64::MAX)),
    }
}

/// Assigns each message the first free slot. A message that finds none is not drawn.
fn slots(journeys: &[Journey], is_shown: impl Fn(MessageId) -> bool) -> Vec<Vec<MessageId>> {
    let mut slots: Vec<Vec<MessageId>> = Vec::new();
    let mut free_from: Vec<Tick> = Vec::new();
    for (id, journey) in (0..).zip(journeys).filter(|(id, _)| is_shown(MessageId(*id))) {
        let until = seen_until(journey);
        if let Some(slot) = free_from.iter().position(|free| *free <= journey.sent) {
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
    use crate::viz::test_trace::{ByHand, ms, small_run};

    #[test]
    fn the_playhead_stops_at_each_time_once() {
        let film = small_run().film();
        let mut stops = vec![Tick::ZERO];
        while let Some(next) = film.stop_after(stops[stops.len() - 1]) {
            stops.push(next);
        }
        assert_eq!(stops, [0, 1, 2, 3, 4, 5, 7, 8, 9, 10, 11, 12].map(ms));
        assert_eq!(film.stop_before(ms(4)), Some(ms(3)));
        assert_eq!(film.stop_before(ms(6)), Some(ms(5)));
        assert_eq!((film.stop_before(Tick::ZERO), film.stop_after(film.end())), (None, None));
    }

    #[test]
    fn the_newest_line_is_the_last_one_that_has_happened() {
        let film = small_run().film();
        let newest = |at| film.newest(at).map(|event| film.recording().sentence(event));
        assert_eq!(newest(ms(6)).as_deref(), Some("crash r2"));
        assert_eq!(newest(ms(11)).as_deref(), Some("heal"));
        assert_eq!(ByHand::new(1, 1, "5 heal").film().newest(ms(4)), None);
    }

    #[test]
    fn no_two_messages_of_a_slot_are_seen_at_once_and_none_is_forgotten() {
        let film = small_run().film();
        for half_ms in 0..30 {
            let at = Tick(half_ms * 500);
            let seen: Vec<MessageId> = (0..film.n_slots()).filter_map(|slot| film.seen(slot, at)).collect();
            for (id, journey) in (0..).zip(film.recording().journeys()) {
                let is_seen = journey.sent <= at && at < seen_until(journey);
                assert_eq!(seen.contains(&MessageId(id)), is_seen, "m{id} at {at:?}");
            }
        }
    }

    #[test]
    fn what_is_lost_at_once_is_seen_until_the_middle_of_its_way() {
        let film = small_run().film();
        assert_eq!(lost_from(film.recording().journey(MessageId(2))), Some(ms(4)));
        assert_eq!(lost_from(film.recording().journey(MessageId(4))), Some(ms(8)), "lost where it arrives");
        assert_eq!(lost_from(film.recording().journey(MessageId(3))), None);
    }

    #[test]
    fn in_flight_is_what_has_neither_arrived_nor_been_lost() {
        let film = small_run().film();
        assert_eq!(film.in_flight(ms(3)), [MessageId(1)], "the cut link loses at once");
        assert_eq!(film.in_flight(ms(8)), [MessageId(3), MessageId(5)], "at the door, and under way");
        assert_eq!(film.in_flight(ms(12)), [MessageId(5)]);
    }

    #[test]
    fn more_messages_than_anybody_can_see_are_no_harm() {
        let many = (0..SLOTS_MAX as u64 + 50)
            .fold(ByHand::new(2, 1, ""), |run, _| run.message("r0 > r1", "Gossip", (0, 9), Fate::Delivered, Some(9)));
        let film = many.film();
        assert_eq!((film.n_slots(), film.in_flight(ms(5)).len()), (SLOTS_MAX, SLOTS_MAX + 50));
    }
}
