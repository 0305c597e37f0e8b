//! What is to come in a run, by time and then by the order of asking.
//!
//! Most entries are time-outs that lie far ahead, while most of what happens next is a message that arrives soon. So
//! there are two heaps, and a message finds its place among a few dozen entries instead of a thousand.
//!
//! The heaps are our own: the standard library's compares by calls where the program is compiled for size.

use crate::ids::{MessageId, OpId};
use crate::tick::Tick;
use crate::world::TIME_MAX;

/// What can be due.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Due {
    Step(u16),
    Arrival {
        message: MessageId,
        is_background: bool,
    },
    /// A timer of a replica, by its place among the timers.
    Timer {
        replica: u8,
        timer: u32,
        is_background: bool,
    },
    /// A client's patience with an operation ends.
    GivesUp(OpId),
    /// People who go on and on begin anew.
    Round,
    /// One of them has its turn, by its place in the round.
    Turn(u8),
}

impl Due {
    #[inline(always)]
    pub fn is_background(self) -> bool {
        matches!(self, Due::Timer { is_background: true, .. } | Due::Arrival { is_background: true, .. })
    }

    /// Whether the run waits for it. A client that waits keeps the run going by itself.
    #[inline(always)]
    pub fn keeps_alive(self) -> bool {
        !self.is_background() && !matches!(self, Due::GivesUp(_))
    }
}

/// What is to come, in 16 bytes.
#[derive(Clone, Copy)]
struct Entry {
    /// The time in microseconds, which is at most [`TIME_MAX`] and one, and then a number: steps have their place in
    /// the scenario, all else comes behind them in the order of asking. So no two are equal.
    key: u64,
    due: Due,
}

/// All that is to come.
pub struct Agenda {
    /// Binary heaps with the earliest entry first: that of time-outs, and that of everything else.
    heaps: [Vec<Entry>; 2],
    /// The number of the next entry that is no step.
    next_number: u32,
    /// How many entries keep the run alive. Whoever lets one of them happen counts it off.
    pub n_alive: usize,
}

impl Agenda {
    /// For a scenario of so many steps.
    pub fn new(n_steps: usize) -> Agenda {
        Agenda { heaps: [Vec::with_capacity(16), Vec::with_capacity(16)], next_number: n_steps as u32, n_alive: 0 }
    }

    /// Adds an entry. A step must have only one at a time, however often it is repeated.
    pub fn add(&mut self, at: Tick, due: Due) {
        self.n_alive += usize::from(due.keeps_alive());
        let number = if let Due::Step(step) = due { step.into() } else { self.next_number };
        self.next_number += u32::from(!matches!(due, Due::Step(_)));
        // What is later than the latest time is never reached.
        let entry = Entry { key: at.0.min(TIME_MAX.0 + 1) << 32 | u64::from(number), due };
        let heap = &mut self.heaps[usize::from(!matches!(due, Due::Timer { .. } | Due::GivesUp(_)))];
        heap.push(entry);
        let last = heap.len() - 1;
        rise(heap, last, entry);
    }

    /// The earliest entry.
    #[inline(always)]
    pub fn first(&self) -> Option<(Tick, Due)> {
        self.heaps[self.earlier()].first().map(|entry| (Tick(entry.key >> 32), entry.due))
    }

    /// Takes the earliest entry away.
    pub fn remove_first(&mut self) {
        let heap = &mut self.heaps[self.earlier()];
        let Some(last) = heap.pop().filter(|_| !heap.is_empty()) else { return };
        let heap = heap.as_mut_slice();
        // The gap sinks to the bottom, since the last entry mostly belongs there.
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

    /// Which heap has the earliest entry.
    #[inline(always)]
    fn earlier(&self) -> usize {
        let [time_outs, others] = &self.heaps;
        match (time_outs.as_slice(), others.as_slice()) {
            ([time_out, ..], [other, ..]) => usize::from(other.key < time_out.key),
            (time_outs, _) => usize::from(time_outs.is_empty()),
        }
    }
}

/// Puts an entry into a gap of the heap, or as far above it as it belongs.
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
