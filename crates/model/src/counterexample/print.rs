//! A short name for a state: two stories that have come to the same state go on alike.
//!
//! It is a hash of what the servers, the late messages and the history look like when printed. Times count by their
//! order alone: whether a message came after 3 ms or after 4 ms changes nothing that comes later. Timers are left out.
//! They run out between two scenes or not at all. What a server has drawn by chance is left out, too: it only names
//! such a timer.

use std::cell::Cell;
use std::fmt::{self, Debug, Write};
use std::rc::Rc;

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
        match text {
            "Tick" => self.is_time = true,
            "(" if self.is_time => {}
            time if std::mem::take(&mut self.is_time) => self.times.extend(time.parse::<u64>()),
            text => self.take(text.as_bytes()),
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
}

/// The name of the state that a story has come to. `more` is what the story itself knows of its state.
pub fn fingerprint<P: Protocol<Replica: Debug>>(world: &World<'_, P>, more: impl Debug) -> u64 {
    let mut printer = Printer::default();
    for (replica, is_up) in world.replicas() {
        let _ = write!(printer, "{replica:?}{is_up}");
    }
    let trace = world.trace();
    let _ = write!(printer, "{:?}{more:?}", trace.operations);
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

/// A server that states share, with its fingerprint once somebody has asked.
pub struct Shared<T> {
    of: Rc<T>,
    print: Cell<Option<u64>>,
}

impl<T: Clone> Shared<T> {
    pub fn new(of: T) -> Shared<T> {
        Shared { of: of.into(), print: Cell::default() }
    }

    pub fn get(&self) -> &T {
        &self.of
    }

    pub fn get_mut(&mut self) -> &mut T {
        self.print.set(None);
        Rc::make_mut(&mut self.of)
    }
}

impl<T: Debug> Shared<T> {
    /// Its fingerprint: the protocol's own, if there is one.
    pub fn print(&self, digest: fn(&T) -> Option<u64>) -> u64 {
        self.print.get().unwrap_or_else(|| {
            let print = digest(&self.of).unwrap_or_else(|| {
                let mut printer = Printer::default();
                let _ = write!(printer, "{:?}", self.of);
                printer.hash.mixed()
            });
            self.print.set(Some(print));
            print
        })
    }
}

impl<T> Clone for Shared<T> {
    fn clone(&self) -> Shared<T> {
        Shared { of: self.of.clone(), print: self.print.clone() }
    }
}
