//! The simulator's event queue: a priority queue ordered by virtual time, then by insertion order.
//!
//! Most entries are timeouts far in the future, while the next event is usually a message that arrives soon. Timeouts
//! therefore have their own heap, and a message is inserted among a few dozen entries instead of a thousand.
//!
//! The binary heaps are hand-written because `BinaryHeap` does not inline its comparisons when optimised for size.

use crate::ids::{MessageId, OpId};
use crate::tick::Tick;
use crate::world::TIME_MAX;

/// An event that is scheduled but has not happened yet.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Due {
    Step(u16),
    Arrival {
        message: MessageId,
        is_background: bool,
    },
    /// A replica's timer; `timer` is its index in the simulator's timer table.
    Timer {
        replica: u8,
        timer: u32,
        is_background: bool,
    },
    /// The client timeout of an operation.
    GivesUp(OpId),
    /// The start of a closed-loop round.
    Round,
    /// A closed-loop request, by its index in the round.
    Turn(u8),
}

impl Due {
    #[inline(always)]
    pub fn is_background(self) -> bool {
        matches!(self, Due::Timer { is_background: true, .. } | Due::Arrival { is_background: true, .. })
    }

    /// Returns whether the run must continue until this event. Client timeouts do not count, because a pending
    /// operation already keeps the run alive.
    #[inline(always)]
    pub fn keeps_alive(self) -> bool {
        !self.is_background() && !matches!(self, Due::GivesUp(_))
    }
}

/// A 16-byte heap entry.
#[derive(Clone, Copy)]
struct Entry {
    /// Unique sort key: the time in microseconds (at most [`TIME_MAX`] + 1) in the high half, a sequence number in the
    /// low half. A step's number is its index in the scenario; all other events follow in insertion order.
    key: u64,
    due: Due,
}

/// Priority queue of scheduled events.
pub struct Agenda {
    /// Two min-heaps: one for timers and timeouts, one for everything else.
    heaps: [Vec<Entry>; 2],
    /// Sequence number of the next entry that is not a step.
    next_number: u32,
    /// Number of entries that keep the run alive. The caller decrements it when it processes one.
    pub n_alive: usize,
}

impl Agenda {
    /// Creates a queue for a scenario of `n_steps` steps.
    pub fn new(n_steps: usize) -> Agenda {
        Agenda { heaps: [Vec::with_capacity(16), Vec::with_capacity(16)], next_number: n_steps as u32, n_alive: 0 }
    }

    /// Schedules an event. A repeating step must have at most one entry at a time.
    pub fn add(&mut self, at: Tick, due: Due) {
        self.n_alive += usize::from(due.keeps_alive());
        let number = if let Due::Step(step) = due { step.into() } else { self.next_number };
        self.next_number += u32::from(!matches!(due, Due::Step(_)));
        // Events after `TIME_MAX` are never reached, so their time can be clamped.
        let entry = Entry { key: at.0.min(TIME_MAX.0 + 1) << 32 | u64::from(number), due };
        let heap = &mut self.heaps[usize::from(!matches!(due, Due::Timer { .. } | Due::GivesUp(_)))];
        heap.push(entry);
        let last = heap.len() - 1;
        rise(heap, last, entry);
    }

    /// Returns the earliest event and its time.
    #[inline(always)]
    pub fn first(&self) -> Option<(Tick, Due)> {
        self.heaps[self.earlier()].first().map(|entry| (Tick(entry.key >> 32), entry.due))
    }

    /// Removes the earliest event.
    pub fn remove_first(&mut self) {
        let heap = &mut self.heaps[self.earlier()];
        let Some(last) = heap.pop().filter(|_| !heap.is_empty()) else { return };
        let heap = heap.as_mut_slice();
        // Sift the hole all the way down first, because the last entry usually belongs near the bottom.
        let (mut gap, mut child) = (0, 1);
        while child < heap.len() {
            if child + 1 < heap.len() {
                child += usize::from(heap[child + 1].key < heap[child].key);
            }
            heap[gap] = heap[child];
            (gap, child) = (child, 2 * child + 1);
        }
        rise(heap, gap, last);
    }

    /// Returns the index of the heap with the earliest entry.
    #[inline(always)]
    fn earlier(&self) -> usize {
        let [time_outs, others] = &self.heaps;
        match (time_outs.as_slice(), others.as_slice()) {
            ([time_out, ..], [other, ..]) => usize::from(other.key < time_out.key),
            (time_outs, _) => usize::from(time_outs.is_empty()),
        }
    }
}

/// Inserts `entry` at `hole` and moves it up until the heap is ordered.
#[inline(always)]
fn rise(heap: &mut [Entry], mut gap: usize, entry: Entry) {
    while gap > 0 && entry.key < heap[(gap - 1) / 2].key {
        heap[gap] = heap[(gap - 1) / 2];
        gap = (gap - 1) / 2;
    }
    heap[gap] = entry;
}

#[cfg(test)]
mod tests {
    use super::*;
    use proptest::prelude::*;

    proptest! {
        #[test]
        fn entries_come_by_time_then_steps_then_by_the_order_of_asking(
            deeds in prop::collection::vec((0..4_u8, 0..20_u64), 0..200),
        ) {
            let (mut agenda, mut sorted) = (Agenda::new(200), Vec::new());
            let emptying = std::iter::repeat_n((3, 0), deeds.len());
            for (nth, (kind, at)) in (0_u16..).zip(deeds.into_iter().chain(emptying)) {
                let arrival = Due::Arrival { message: MessageId(nth.into()), is_background: false };
                match [Due::Step(nth), arrival, Due::GivesUp(OpId(nth.into()))].get(usize::from(kind)) {
                    Some(due) => {
                        agenda.add(Tick(at), *due);
                        sorted.push((Tick(at), *due));
                        sorted.sort_by_key(|(at, due)| (*at, !matches!(due, Due::Step(_))));
                    }
                    None => {
                        agenda.remove_first();
                        sorted.drain(..sorted.len().min(1));
                    }
                }
                prop_assert_eq!(agenda.first(), sorted.first().copied());
            }
        }
    }
}
