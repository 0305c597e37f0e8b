//! A short name for a state: two stories that have come to the same state go on alike.
//!
//! It is a hash of what the servers, the late messages and the history look like when printed. Times count by their
//! order alone: whether a message came after 3 ms or after 4 ms changes nothing that comes later. Timers are left out.
//! They run out between two scenes or not at all. What a server has drawn by chance is left out, too: it only names
//! such a timer.

use std::fmt::{self, Debug, Write};

use crate::history::Operation;
use crate::ids::MessageId;
use crate::prng::Fnv1a;
use crate::protocol::Protocol;
use crate::trace::{Fate, Recording};
use crate::world::World;

/// Numbers of so many digits are drawn by chance. The latest time has one less.
const DRAWN_LEN: usize = 10;

/// Prints into a hash, and keeps the times apart.
#[derive(Default)]
struct Printer {
    hash: Fnv1a,
    times: Vec<u64>,
    /// Whether a time has begun, which is printed as `Tick(5000)`.
    is_time: bool,
}

impl Write for Printer {
    fn write_str(&mut self, text: &str) -> fmt::Result {
        match text.as_bytes() {
            [b'T', b'i', b'c', b'k'] => self.is_time = true,
            [b'('] if self.is_time => {}
            _ if std::mem::take(&mut self.is_time) => self.times.extend(text.parse::<u64>()),
            text => self.take(text),
        }
        Ok(())
    }
}

impl Printer {
    /// Takes in a word of what is printed. Only names in the source are longer than 16 bytes.
    fn take(&mut self, text: &[u8]) {
        if text.len() >= DRAWN_LEN && text[0].is_ascii_digit() {
            return;
        }
        let last = match (text.first_chunk(), text.last_chunk()) {
            (Some(first), Some(last)) => {
                self.hash.word(u64::from_be_bytes(*first));
                u64::from_be_bytes(*last)
            }
            _ => text.iter().fold(text.len() as u64, |word, byte| word << 8 | u64::from(*byte)),
        };
        self.hash.word(last);
    }

    /// Takes in what printing it would, in a fraction of the time.
    fn take_operation(&mut self, operation: &Operation) {
        let Operation { id: _, client, replica, key, action, invoked, received, returned, outcome, after } = operation;
        self.take(&[*client, *replica]);
        self.hash.word(key.bits());
        for time in [Some(*invoked), *received, *returned] {
            self.hash.word(time.is_some().into());
            self.times.extend(time.map(|time| time.0));
        }
        let _ = write!(self, "{action:?}{outcome:?}{after:?}");
    }
}

/// The name of the state that a story has come to. `more` is what the story itself knows of its state.
pub fn fingerprint<P: Protocol<Replica: Debug>>(world: &World<'_, P>, more: impl Debug) -> u64 {
    let mut printer = Printer::default();
    for (replica, is_up) in world.replicas() {
        let _ = write!(printer, "{replica:?}{is_up}");
    }
    let trace = world.trace();
    trace.operations.iter().for_each(|operation| printer.take_operation(operation));
    let _ = write!(printer, "{more:?}");
    for (message, journey) in (0..).zip(&trace.journeys).filter(|(_, journey)| journey.fate == Fate::Underway) {
        let _ = write!(printer, "{}{}{}", journey.from, journey.to, trace.label(MessageId(message)));
    }
    let Printer { mut hash, times, .. } = printer;
    let mut order = times.clone();
    order.sort_unstable();
    order.dedup();
    times.iter().for_each(|time| hash.word(order.partition_point(|earlier| earlier < time) as u64));
    hash.mixed()
}

/// The name of a server: the protocol's own, if there is one.
pub fn digest<P: Protocol<Replica: Debug>>(server: &P::Replica) -> u64 {
    P::digest(server).unwrap_or_else(|| printed(server))
}

/// The name of what is printed, without its times.
pub fn printed(of: &impl Debug) -> u64 {
    let mut printer = Printer::default();
    let _ = write!(printer, "{of:?}");
    printer.hash.mixed()
}
