//! State hashing for the counterexample search: schedules that reach the same state have the same future.
//!
//! The hash covers the `Debug` output of the replicas, the held messages and the history. Times are reduced to their
//! relative order, because whether a message took 3 ms or 4 ms changes nothing later. Timers are omitted, since they
//! fire between phases or not at all. So are a replica's random numbers, which only identify such timers.

use std::fmt::{self, Debug, Write};

use crate::sim::history::Operation;
use crate::sim::protocol::Protocol;
use crate::sim::trace::{DeliveryStatus, Recording};
use crate::sim::world::Simulator;
use crate::units::ids::MessageId;
use crate::units::prng::Fnv1a;

/// A number with at least this many digits is taken to be random. The latest possible time has one digit fewer.
const RANDOM_DIGITS_MIN: usize = 10;

/// A `fmt::Write` sink that hashes its input and collects times separately.
#[derive(Default)]
struct DebugHasher {
    hash: Fnv1a,
    times: Vec<u64>,
    /// Whether the next number is a time, which `Debug` prints as `Tick(5000)`.
    is_time: bool,
}

impl Write for DebugHasher {
    fn write_str(&mut self, text: &str) -> fmt::Result {
        match text.as_bytes() {
            [b'T', b'i', b'c', b'k'] => self.is_time = true,
            [b'('] if self.is_time => {}
            _ if std::mem::take(&mut self.is_time) => self.times.extend(text.parse::<u64>()),
            text => self.hash_token(text),
        }
        Ok(())
    }
}

impl DebugHasher {
    /// Hashes one formatted token by its first and last eight bytes. Only identifiers are longer than 16 bytes.
    fn hash_token(&mut self, text: &[u8]) {
        if text.len() >= RANDOM_DIGITS_MIN && text[0].is_ascii_digit() {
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
    fn hash_operation(&mut self, operation: &Operation) {
        let Operation { id: _, client, replica, key, command, invoked, received, returned, outcome, after } = operation;
        self.hash_token(&[*client, *replica]);
        self.hash.word(key.bits());
        for time in [Some(*invoked), *received, *returned] {
            self.hash.word(time.is_some().into());
            self.times.extend(time.map(|time| time.0));
        }
        let _ = write!(self, "{command:?}{outcome:?}{after:?}");
    }
}

/// Hashes the state that a schedule has reached. `extra` is the schedule's own part of that state.
pub fn fingerprint<P: Protocol<Replica: Debug>>(simulator: &Simulator<'_, P>, extra: impl Debug) -> u64 {
    let mut hasher = DebugHasher::default();
    for (replica, is_up) in simulator.replicas() {
        let _ = write!(hasher, "{replica:?}{is_up}");
    }
    let trace = simulator.trace();
    trace.operations.iter().for_each(|operation| hasher.hash_operation(operation));
    let _ = write!(hasher, "{extra:?}");
    for (message, record) in (0..).zip(&trace.messages).filter(|(_, record)| record.status == DeliveryStatus::InFlight)
    {
        let _ = write!(hasher, "{}{}{}", record.from, record.to, trace.label(MessageId(message)));
    }
    let DebugHasher { mut hash, times, .. } = hasher;
    let mut order = times.clone();
    order.sort_unstable();
    order.dedup();
    times.iter().for_each(|time| hash.word(order.partition_point(|earlier| earlier < time) as u64));
    hash.finalize()
}

/// Hashes a replica, with the protocol's own digest if it has one.
pub fn digest<P: Protocol<Replica: Debug>>(server: &P::Replica) -> u64 {
    P::digest(server).unwrap_or_else(|| debug_hash(server))
}

/// Hashes a value's `Debug` output, ignoring times.
pub(crate) fn debug_hash(value: &impl Debug) -> u64 {
    let mut hasher = DebugHasher::default();
    let _ = write!(hasher, "{value:?}");
    hasher.hash.finalize()
}
