//! The simulator's event queue: a priority queue ordered by virtual time, then by insertion order.
//!
//! Most entries are timeouts far in the future, while the next event is usually a message that arrives soon. Timeouts
//! therefore have their own heap, and a message is inserted among a few dozen entries instead of a thousand.
//!
//! The binary heaps are hand-written because `BinaryHeap` does not inline its comparisons when optimised for size.

use crate::sim::world::TIME_MAX;
use crate::units::ids::{MessageId, OpId};
use crate::units::tick::Tick;

/// An event that is scheduled but has not happened yet.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Scheduled {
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
    ClientTimeout(OpId),
    /// The start of a closed-loop round.
    Round,
    /// A closed-loop request, by its index in the round.
    RoundRequest(u8),
}

impl Scheduled {
    #[inline(always)]
    pub(crate) fn is_background(self) -> bool {
        matches!(self, Scheduled::Timer { is_background: true, .. } | Scheduled::Arrival { is_background: true, .. })
    }

    /// Returns whether the run must continue until this event. Client timeouts do not count, because a pending
    /// operation already keeps the run alive.
    #[inline(always)]
    pub(crate) fn keeps_alive(self) -> bool {
        !self.is_background() && !matches!(self, Scheduled::ClientTimeout(_))
    }
}

/// A 16-byte heap entry.
#[derive(Clone, Copy)]
struct Entry {
    /// Unique sort key: the time in microseconds (at most [`TIME_MAX`] + 1) in the high half, a sequence number in the
    /// low half. A step's number is its index in the scenario; all other events follow in insertion order.
    key: u64,
    event: Scheduled,
}

/// Priority queue of scheduled events.
pub struct EventQueue {
    /// Two min-heaps: one for timers and timeouts, one for everything else.
    heaps: [Vec<Entry>; 2],
    /// Sequence number of the next entry that is not a step.
    next_seq: u32,
    /// Number of entries that keep the run alive. The caller decrements it when it processes one.
    pub n_alive: usize,
}

impl EventQueue {
    /// Creates a queue for a scenario of `n_steps` steps.
    pub fn new(n_steps: usize) -> EventQueue {
        EventQueue { heaps: [Vec::with_capacity(16), Vec::with_capacity(16)], next_seq: n_steps as u32, n_alive: 0 }
    }

    /// Schedules an event. A repeating step must have at most one entry at a time.
    pub fn push(&mut self, at: Tick, event: Scheduled) {
        self.n_alive += usize::from(event.keeps_alive());
        let seq = if let Scheduled::Step(step) = event { step.into() } else { self.next_seq };
        self.next_seq += u32::from(!matches!(event, Scheduled::Step(_)));
        // Events after `TIME_MAX` are never reached, so their time can be clamped.
        let entry = Entry { key: at.0.min(TIME_MAX.0 + 1) << 32 | u64::from(seq), event };
        let heap =
            &mut self.heaps[usize::from(!matches!(event, Scheduled::Timer { .. } | Scheduled::ClientTimeout(_)))];
        heap.push(entry);
        let last = heap.len() - 1;
        sift_up(heap, last, entry);
    }

    /// Returns the earliest event and its time.
    #[inline(always)]
    pub fn peek(&self) -> Option<(Tick, Scheduled)> {
        self.heaps[self.earliest_heap()].first().map(|entry| (Tick(entry.key >> 32), entry.event))
    }

    /// Removes the earliest event.
    pub(crate) fn remove_first(&mut self) {
        let heap = &mut self.heaps[self.earliest_heap()];
        let Some(last) = heap.pop() else { return };
        if heap.is_empty() {
            return;
        }
        let heap = heap.as_mut_slice();

        // Sift the hole all the way down first, because the last entry usually belongs near the bottom.
        let mut hole = 0;
        let mut child = 1;
        while child < heap.len() {
            if child + 1 < heap.len() {
                child += usize::from(heap[child + 1].key < heap[child].key);
            }
            heap[hole] = heap[child];
            hole = child;
            child = 2 * child + 1;
        }
        sift_up(heap, hole, last);
    }

    /// Returns the index of the heap with the earliest entry.
    #[inline(always)]
    fn earliest_heap(&self) -> usize {
        let [timeouts, others] = &self.heaps;
        match (timeouts.as_slice(), others.as_slice()) {
            ([timeout, ..], [other, ..]) => usize::from(other.key < timeout.key),
            (timeouts, _) => usize::from(timeouts.is_empty()),
        }
    }
}

/// Inserts `entry` at `hole` and moves it up until the heap is ordered.
#[inline(always)]
fn sift_up(heap: &mut [Entry], mut hole: usize, entry: Entry) {
    while hole > 0 && entry.key < heap[(hole - 1) / 2].key {
        heap[hole] = heap[(hole - 1) / 2];
        hole = (hole - 1) / 2;
    }
    heap[hole] = entry;
}

#[cfg(test)]
mod tests {
    use super::*;
    use proptest::prelude::*;

    proptest! {
        #[test]
        fn events_are_ordered_by_time_then_steps_then_insertion(
            actions in prop::collection::vec((0..4_u8, 0..20_u64), 0..200),
        ) {
            let (mut queue, mut sorted) = (EventQueue::new(200), Vec::new());
            let final_pops = std::iter::repeat_n((3, 0), actions.len());
            for (nth, (kind, at)) in (0_u16..).zip(actions.into_iter().chain(final_pops)) {
                let arrival = Scheduled::Arrival { message: MessageId(nth.into()), is_background: false };
                match [Scheduled::Step(nth), arrival, Scheduled::ClientTimeout(OpId(nth.into()))].get(usize::from(kind)) {
                    Some(event) => {
                        queue.push(Tick(at), *event);
                        sorted.push((Tick(at), *event));
                        sorted.sort_by_key(|(at, event)| (*at, !matches!(event, Scheduled::Step(_))));
                    }
                    None => {
                        queue.remove_first();
                        sorted.drain(..sorted.len().min(1));
                    }
                }
                prop_assert_eq!(queue.peek(), sorted.first().copied());
            }
        }
    }
}
