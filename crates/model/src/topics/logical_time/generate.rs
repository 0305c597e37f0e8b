//! Seeded random diagrams, for exercises.

use super::{Diagram, Event, EventKind, LAST_TICK, Process};
use crate::units::prng::{SimRng, between};

/// The kind of messages in a random diagram.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Messaging {
    /// Four messages, and three local events.
    PointToPoint,
    /// Three broadcasts.
    Broadcast,
}

/// Draws a legible diagram of three processes.
pub fn random_diagram(rng: &mut SimRng, messaging: Messaging) -> Diagram {
    loop {
        if let Some(diagram) = attempt(rng, messaging).filter(is_legible) {
            return diagram;
        }
    }
}

/// Draws one diagram, which may be illegible. Returns `None` if its events do not form a valid diagram.
fn attempt(rng: &mut SimRng, messaging: Messaging) -> Option<Diagram> {
    let is_broadcast = messaging == Messaging::Broadcast;
    let mut draw = |low: u8, high: u8| between(rng, low.into(), high.into()) as u8;
    let processes = ['A', 'B', 'C'].map(|name| {
        let has_exact_clock = is_broadcast || name == 'A';
        // Otherwise the skew is from -40 to 40 ms, in steps of 10.
        Process { name, skew_ms: if has_exact_clock { 0 } else { i32::from(draw(0, 8)) * 10 - 40 } }
    });
    let kind = if is_broadcast { EventKind::Broadcast } else { EventKind::Send };
    let n_messages = if is_broadcast { 3 } else { 4 };
    let delay_max = if is_broadcast { 10 } else { 4 };

    let mut events = Vec::new();
    let mut tick = draw(1, 2);
    for nth in 1..=n_messages {
        let sender = usize::from(draw(0, 2));
        let message = format!("m{nth}");
        let receiver_offset = usize::from(draw(1, 2));
        // A broadcast reaches both other processes, and any other message one of them.
        for offset in (1..=2).filter(|offset| is_broadcast || *offset == receiver_offset) {
            let process = (sender + offset) % 3;
            let arrival = tick + draw(2, delay_max);
            events.push(Event { process, tick: arrival, kind: EventKind::Receive, message: message.clone() });
        }
        events.push(Event { process: sender, tick, kind, message });
        tick += draw(2, 4);
    }

    if !is_broadcast {
        for process in 0..3 {
            events.push(Event { process, tick: draw(1, LAST_TICK), kind: EventKind::Local, message: String::new() });
        }
    }
    Diagram::new(processes.to_vec(), events).ok()
}

/// Returns whether no two events are side by side, and no arrow passes through an event on the middle line.
fn is_legible(diagram: &Diagram) -> bool {
    let events = diagram.events();
    let is_crossed = |arrow: &[usize; 2]| {
        let [from, to] = arrow.map(|event| &events[event]);
        let is_in_the_way = |middle: usize| (2 * events[middle].tick).abs_diff(from.tick + to.tick) < 2;
        from.process.abs_diff(to.process) == 2 && diagram.lane(1).any(is_in_the_way)
    };
    events.iter().all(|event| diagram.at(event.process, event.tick + 1).is_none())
        && !diagram.arrows().iter().any(is_crossed)
}
