//! State hashing for the counterexample search: schedules that reach the same state have the same future.
//!
//! The hash covers the `Debug` output of the replicas, the held messages and the history. Times are reduced to their
//! relative order, because whether a message took 3 ms or 4 ms changes nothing later. Timers are omitted, since they
//! fire between phases or not at all. So are a replica's random numbers, which only identify such timers.

use std::fmt::{self, Debug, Write};

use crate::history::Operation;
use crate::ids::MessageId;
use crate::prng::Fnv1a;
use crate::protocol::Protocol;
use crate::trace::{Fate, Recording};
use crate::world::World;

/// A number with at least this many digits is taken to be random. The latest possible time has one digit fewer.
const DRAWN_LEN: usize = 10;

/// A `fmt::Write` sink that hashes its input and collects times separately.
#[derive(Default)]
struct Printer {
    hash: Fnv1a,
    times: Vec<u64>,
    /// Whether the next number is a time, which `Debug` prints as `Tick(5000)`.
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
    /// Hashes one formatted token by its first and last eight bytes. Only identifiers are longer than 16 bytes.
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

    /// Hashes the same information as formatting the operation would, but much faster.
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

/// Hashes the state that a schedule has reached. `extra` is the schedule's own part of that state.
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

/// Hashes a replica, with the protocol's own digest if it has one.
pub fn digest<P: Protocol<Replica: Debug>>(server: &P::Replica) -> u64 {
    P::digest(server).unwrap_or_else(|| printed(server))
}

/// Hashes a value's `Debug` output, ignoring times.
pub fn printed(of: &impl Debug) -> u64 {
    let mut printer = Printer::default();
    let _ = write!(printer, "{of:?}");
    printer.hash.mixed()
}
