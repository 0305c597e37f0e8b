//! Replaces the times of a history with small whole numbers in the same order.
//!
//! Event `2 * i` is the start of operation `i`, and event `2 * i + 1` is its end.

use super::timeline::sorted_by;
use super::{History, Op, Time};

/// What becomes of an instant at which several clients each have operations that touch.
#[derive(Clone, Copy, PartialEq)]
pub(super) enum Ties {
    /// The touching events share a tick, so the clients' operations stay concurrent.
    Keep,
    /// The events take turns, so every operation gets a length.
    Break,
}

/// Hands out ticks to events in time order.
#[derive(Default)]
struct Clock {
    now: u32,
    was_end: bool,
}

impl Clock {
    fn place(&mut self, ops: &mut [Op], event: usize) {
        let op = &mut ops[event / 2];
        if is_end(event) {
            self.now = (self.now + u32::from(!self.was_end)).max(op.start + 2);
        } else {
            self.now += u32::from(self.was_end);
            op.start = self.now;
        }
        op.end = self.now;
        self.was_end = is_end(event);
    }

    /// Gives one tick to events that are sorted by operation.
    fn place_together(&mut self, ops: &mut [Op], events: &[usize]) {
        let started_earlier =
            events.iter().filter(|event| is_end(**event) && events.binary_search(&(*event - 1)).is_err());
        self.now = started_earlier.map(|event| ops[event / 2].start + 2).fold(self.now + 1, u32::max);
        self.was_end = true;
        for &event in events {
            let op = &mut ops[event / 2];
            op.start = if is_end(event) { op.start } else { self.now };
            op.end = self.now;
        }
    }

    /// Places the events of one instant: the free starts, then the events that touch, then the free ends.
    fn place_tied(&mut self, ops: &mut [Op], instant: &[usize], is_touching: &[bool]) {
        let in_order = sorted_by(instant.len(), &|nth| (0, instant[nth] as u64)).into_iter().map(|nth| instant[nth]);
        let (touching, free): (Vec<usize>, Vec<usize>) = in_order.partition(|event| is_touching[*event]);
        let is_one_client = touching.iter().all(|event| ops[event / 2].client == ops[touching[0] / 2].client);

        free.iter().filter(|event| !is_end(**event)).for_each(|event| self.place(ops, *event));
        if is_one_client {
            touching.iter().for_each(|event| self.place(ops, *event));
        } else {
            self.place_together(ops, &touching);
        }
        free.iter().filter(|event| is_end(**event)).for_each(|event| self.place(ops, *event));
    }
}

fn is_end(event: usize) -> bool {
    event % 2 == 1
}

impl History {
    pub(super) fn respace(&mut self, spans: &[[Time; 2]], ties: Ties) {
        let (turns, is_touching) = self.turns(spans);
        let time = |event: usize| spans[event / 2][event % 2];

        // Within a turn, starts come first.
        let mut events = sorted_by(turns.len(), &|event| (time(event).0, turns[event] * 2 + event as u64 % 2));
        // An operation without a response has no end.
        events.retain(|&event| !is_end(event) || time(event - 1) < time(event) || !self.ops[event / 2].is_timed_out());

        let mut clock = Clock::default();
        for instant in events.chunk_by(|a, b| time(*a) == time(*b)) {
            if ties == Ties::Keep && instant.iter().any(|event| is_touching[*event]) {
                clock.place_tied(&mut self.ops, instant, &is_touching);
            } else {
                instant.iter().for_each(|event| clock.place(&mut self.ops, *event));
            }
        }

        // A client may time out and go on at the same instant.
        for next in 1..self.ops.len() {
            if self.ops[next - 1].client == self.ops[next].client {
                self.ops[next - 1].end = self.ops[next - 1].end.min(self.ops[next].start);
            }
        }
    }

    /// Returns each event's turn within its instant, and whether it touches another operation of its client. An
    /// operation that touches its client's previous one starts a turn later.
    fn turns(&self, spans: &[[Time; 2]]) -> (Vec<u64>, Vec<bool>) {
        let mut turns = vec![0; 2 * spans.len()];
        let mut is_touching = vec![false; 2 * spans.len()];
        let mut last = None;
        for (index, (op, &[start, end])) in self.ops.iter().zip(spans).enumerate() {
            if let Some(last) =
                last.filter(|&last: &usize| (self.ops[last].client, spans[last][1]) == (op.client, start))
            {
                turns[2 * index] = turns[2 * last + 1] + 1;
                turns[2 * index + 1] = if start == end { turns[2 * index] } else { 0 };
                is_touching[2 * last + 1] = true;
                is_touching[2 * index] = true;
            }
            if !op.is_timed_out() {
                last = Some(index);
            }
        }
        (turns, is_touching)
    }
}
