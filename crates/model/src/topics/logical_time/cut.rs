//! Cuts, and the snapshot algorithm of Chandy and Lamport (1985).
//!
//! A cut is given as the last tick inside it for each process, from 0 to [`LAST_TICK`].

use super::{Diagram, LAST_TICK};

/// How long a marker takes, unless the order of its channel says otherwise.
const MARKER_TICKS: u8 = 2;

/// The messages that cross a cut, as their receive events in order of arrival.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Crossings {
    /// Received inside the cut, but sent outside it.
    pub orphans: Vec<usize>,
    /// Sent inside the cut, and received outside it.
    pub in_transit: Vec<usize>,
}

impl Crossings {
    /// Returns whether every message received inside the cut was also sent inside it.
    pub fn is_consistent(&self) -> bool {
        self.orphans.is_empty()
    }
}

/// A marker message. It leaves and arrives just after the given ticks.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Marker {
    pub from: usize,
    pub to: usize,
    pub sent: u8,
    pub received: u8,
}

/// A run of the snapshot algorithm.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Snapshot {
    /// When each process records its state.
    pub cut: Vec<u8>,
    pub markers: Vec<Marker>,
}

/// Two messages on one channel that arrive out of order, as their receive events.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Overtaking {
    pub fast: usize,
    pub slow: usize,
}

impl Diagram {
    /// Returns the messages that cross a cut.
    ///
    /// # Panics
    /// If `cut` has fewer entries than there are processes.
    pub fn crossings(&self, cut: &[u8]) -> Crossings {
        let mut crossings = Crossings::default();
        for arrow @ [_, receipt] in self.arrows() {
            match arrow.map(|event| self.events[event].tick <= cut[self.events[event].process]) {
                [false, true] => crossings.orphans.push(receipt),
                [true, false] => crossings.in_transit.push(receipt),
                _ => {}
            }
        }
        crossings
    }

    /// Runs the snapshot algorithm, which `initiator` starts just after tick `start`. A process records its state when
    /// its first marker arrives, and then sends a marker on each of its channels.
    ///
    /// # Errors
    /// Fails if a channel is not FIFO.
    pub fn snapshot(&self, initiator: usize, start: u8) -> Result<Snapshot, Overtaking> {
        let arrows = self.arrows();
        self.check_fifo(&arrows)?;

        let n = self.processes.len();
        let mut cut = vec![u8::MAX; n];
        let mut waiting: Vec<usize> = (0..n).collect();
        let mut markers = Vec::new();
        cut[initiator] = start.min(LAST_TICK);
        while let Some(from) = waiting.iter().copied().min_by_key(|process| cut[*process]) {
            waiting.retain(|process| *process != from);
            let sent = cut[from];
            for to in (0..n).filter(|to| *to != from) {
                let received = self.marker_arrival(&arrows, [from, to], sent);
                markers.push(Marker { from, to, sent, received });
                cut[to] = cut[to].min(received);
            }
        }
        Ok(Snapshot { cut, markers })
    }

    /// Returns an arrow's sending and receiving process.
    fn channel(&self, arrow: &[usize; 2]) -> [usize; 2] {
        arrow.map(|event| self.events[event].process)
    }

    fn check_fifo(&self, arrows: &[[usize; 2]]) -> Result<(), Overtaking> {
        for (nth, fast) in arrows.iter().enumerate() {
            let is_overtaken = |slow: &&[usize; 2]| self.channel(slow) == self.channel(fast) && slow[0] < fast[0];
            if let Some(slow) = arrows[nth..].iter().find(is_overtaken) {
                return Err(Overtaking { fast: fast[1], slow: slow[1] });
            }
        }
        Ok(())
    }

    /// Returns when a marker arrives: after the channel's earlier messages, and before its later ones.
    fn marker_arrival(&self, arrows: &[[usize; 2]], channel: [usize; 2], sent: u8) -> u8 {
        let mut received = (sent + MARKER_TICKS).min(LAST_TICK);
        for arrow in arrows.iter().filter(|arrow| self.channel(arrow) == channel) {
            let [left, arrived] = arrow.map(|event| self.events[event].tick);
            received = if left <= sent { received.max(arrived) } else { received.min(arrived - 1) };
        }
        received
    }
}
