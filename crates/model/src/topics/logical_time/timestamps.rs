//! Wall-clock, Lamport (Lamport 1978) and vector timestamps (Fidge 1988; Mattern 1989).
//!
//! Counters start at 0. Every event adds 1, and a receive first takes the maximum with the message's timestamp.

use super::{Diagram, EventKind};

/// What a correct wall clock shows at tick 0, and the length of a tick.
const START_MS: i32 = 100;
const TICK_MS: i32 = 10;

/// The readings of a process's three clocks at an event.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Timestamp {
    pub wall_ms: i32,
    pub lamport: u32,
    /// For each process, the number of its events in this event's causal past, which includes the event itself.
    pub vector: Vec<u32>,
}

/// How one event is related to another by happens-before.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Relation {
    Same,
    Before,
    After,
    Concurrent,
}

impl Timestamp {
    /// Compares the vector timestamps of two events.
    pub fn relation_to(&self, other: &Timestamp) -> Relation {
        match (self.entry_ahead_of(other), other.entry_ahead_of(self)) {
            (None, None) => Relation::Same,
            (None, Some(_)) => Relation::Before,
            (Some(_), None) => Relation::After,
            (Some(_), Some(_)) => Relation::Concurrent,
        }
    }

    /// Returns the first process for which this vector has a larger entry than the other.
    pub fn entry_ahead_of(&self, other: &Timestamp) -> Option<usize> {
        self.vector.iter().zip(&other.vector).position(|(own, other)| own > other)
    }
}

impl Diagram {
    /// Returns each event's timestamps.
    pub fn timestamps(&self) -> Vec<Timestamp> {
        let zero = Timestamp { wall_ms: 0, lamport: 0, vector: vec![0; self.processes.len()] };
        let mut stamps = vec![zero.clone(); self.events.len()];
        for index in self.in_time_order() {
            let event = &self.events[index];
            let mut now = if index > self.lane(event.process).start { stamps[index - 1].clone() } else { zero.clone() };
            if event.kind == EventKind::Receive
                && let Some(origin) = self.origin(&event.message)
            {
                now.lamport = now.lamport.max(stamps[origin].lamport);
                now.vector.iter_mut().zip(&stamps[origin].vector).for_each(|(own, sent)| *own = *sent.max(own));
            }

            now.lamport += 1;
            now.vector[event.process] += 1;
            now.wall_ms = START_MS + i32::from(event.tick) * TICK_MS + self.processes[event.process].skew_ms;
            stamps[index] = now;
        }
        stamps
    }
}

/// Returns the events in the total order of their Lamport timestamps. Ties go to the earlier process.
pub fn lamport_order(stamps: &[Timestamp]) -> Vec<usize> {
    let with = |lamport: u32| (0..stamps.len()).filter(move |event| stamps[*event].lamport == lamport);
    (1..=stamps.len() as u32).flat_map(with).collect()
}
