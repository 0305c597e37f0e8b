//! The times of a history: reading them, comparing them, and placing linearization points.

use std::collections::{BTreeMap, BinaryHeap};

use super::respace::Ties;
use super::{History, Op, ParseError};

/// The resolution of a linearization point.
pub const POINTS_PER_TICK: u64 = 1_024;
/// The number of decimal places that a [`Time`] keeps.
const PLACES: i32 = 18;
/// The latest time that a history keeps as it was given.
const TICK_MAX: i128 = 999_999_999;

/// An exact decimal time in any unit.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord)]
pub struct Time(pub(super) i128);

/// An operation as it was recorded. The client index and the times of `op` are ignored.
#[derive(Clone, Debug)]
pub struct Record {
    pub client: String,
    pub op: Op,
    pub start: Time,
    /// Equal to `start` if there was no response.
    pub end: Time,
}

impl Time {
    /// Parses a number such as `12`, `-0.5` or `1e-5`. Decimal places beyond the eighteenth are dropped.
    pub fn parse(text: &str) -> Option<Time> {
        let (sign, text) = text.strip_prefix('-').map_or((1, text), |rest| (-1, rest));
        let (number, exponent) = text.split_once(['e', 'E']).unwrap_or((text, "0"));
        let (whole, fraction) = number.split_once('.').unwrap_or((number, ""));
        let mut power = i32::from(exponent.parse::<i8>().ok()?) + PLACES + i32::try_from(whole.len()).ok()?;
        let mut sum: i128 = 0;
        for digit in whole.chars().chain(fraction.chars()) {
            let digit = i128::from(digit.to_digit(10)?);
            power -= 1;
            if power >= 0 && digit > 0 {
                sum = sum.checked_add(10_i128.checked_pow(power as u32)?.checked_mul(digit)?)?;
            }
        }
        (whole.len() + fraction.len() > 0).then_some(Time(sign * sum))
    }

    /// Returns the time as a tick, if it is a small whole number.
    fn tick(self) -> Option<u32> {
        let unit = Time::from(1).0;
        (self.0 % unit == 0 && (0..=TICK_MAX).contains(&(self.0 / unit))).then(|| (self.0 / unit) as u32)
    }
}

impl From<u32> for Time {
    fn from(tick: u32) -> Time {
        Time(i128::from(tick) * 10_i128.pow(PLACES as u32))
    }
}

/// Returns the indices below `n`, stably sorted by key. Insertion and a heap together are a fraction of the code of
/// `sort_by_key`.
pub(super) fn sorted_by(n: usize, key: &dyn Fn(usize) -> (i128, u64)) -> Vec<usize> {
    let mut keyed: Vec<_> = (0..n).map(|index| (key(index), index)).collect();
    // Responses are nearly in the order of their requests, so a few swaps for each usually sort them.
    let mut next = 1;
    let mut swaps_left = 3 * n;
    while next < n && swaps_left > 0 {
        let mut at = next;
        while at > 0 && keyed[at] < keyed[at - 1] {
            keyed.swap(at - 1, at);
            at -= 1;
        }
        swaps_left = swaps_left.saturating_sub(next - at);
        next += 1;
    }
    let sorted = if next < n { BinaryHeap::from(keyed).into_sorted_vec() } else { keyed };
    sorted.into_iter().map(|(_, index)| index).collect()
}

/// Numbers names in order of first appearance.
#[derive(Default)]
pub(super) struct Interner<'a>(BTreeMap<&'a str, usize>);

impl<'a> Interner<'a> {
    pub fn id(&mut self, name: &'a str) -> usize {
        let next = self.0.len();
        *self.0.entry(name).or_insert(next)
    }
}

impl History {
    /// Builds a history from records that list each client's operations in program order. The clients in `first` come
    /// first, even if they have no operations.
    ///
    /// Times are kept if they are small whole numbers that can be drawn. Otherwise only the order of the starts and
    /// ends is kept.
    ///
    /// # Errors
    /// Fails if one client's operations overlap.
    pub fn from_records(first: &[&str], records: &[Record], initial: &str) -> Result<History, ParseError> {
        let (clients, client_of) = number_clients(first, records);
        let mut history = History { clients, ops: Vec::new(), initial: initial.to_owned(), is_timed: true };
        let mut spans = Vec::<[Time; 2]>::new();
        let mut are_times_drawable = true;

        let by_client = sorted_by(records.len(), &|index| (0, client_of[index] as u64));
        for index in by_client {
            let Record { client: name, op, start, end } = &records[index];
            let client = client_of[index];
            if let (Some(last), Some([_, last_end])) = (history.ops.last(), spans.last())
                && last.client == client
                && last_end > start
            {
                return Err(overlap_error(name, op, last));
            }

            let ticks = start.tick().zip(end.tick()).filter(|(start, end)| start <= end);
            are_times_drawable &= ticks.is_some();
            let (start_tick, end_tick) = ticks.unwrap_or_default();
            history.ops.push(Op { client, start: start_tick, end: end_tick, ..op.clone() });
            spans.push([*start, *end]);
        }

        if !are_times_drawable || history.has_instantaneous_ops() {
            let mut respaced = history.clone();
            respaced.respace(&spans, Ties::Keep);
            // Times that can be drawn are given up only if that gives every operation a length.
            if !are_times_drawable || !respaced.has_instantaneous_ops() {
                history = respaced;
            }
        }
        Ok(history)
    }

    /// Returns whether an operation ends at the instant at which it starts, and so has no bar of its own to draw.
    pub fn has_instantaneous_ops(&self) -> bool {
        self.is_timed && self.ops.iter().any(|op| op.start == op.end && !op.is_timed_out())
    }

    /// Replaces the times with the smallest that keep the real-time order and, where that order allows it, give each
    /// operation two ticks. The last tick is then at most three times the number of operations.
    pub fn compact(&mut self) {
        self.respace(&self.spans(), Ties::Keep);
    }

    /// Like [`Self::compact`], but gives every operation two ticks, for drawing. That orders some operations whose times
    /// were equal, so the verdicts may change.
    pub fn spread(&mut self) {
        self.respace(&self.spans(), Ties::Break);
    }

    fn spans(&self) -> Vec<[Time; 2]> {
        self.ops.iter().map(|op| [op.start.into(), op.end.into()]).collect()
    }

    /// Returns the interval in which each operation can take effect. One operation precedes another in real time if its
    /// interval ends strictly before the other's starts, so equal times order only one client's own operations.
    pub(super) fn intervals(&self) -> Vec<[u64; 2]> {
        self.ops.iter().map(|op| [op.start.into(), if op.is_timed_out() { u64::MAX } else { op.end.into() }]).collect()
    }

    /// Returns the time of the last response.
    pub fn end(&self) -> u32 {
        self.ops.iter().map(|op| op.end).max().unwrap_or_default()
    }

    /// Returns an instant for each operation of a linearization, in units of 1 / [`POINTS_PER_TICK`]. The instants do
    /// not decrease, and each lies between its operation's request and response.
    pub fn linearization_points(&self, order: &[usize]) -> Vec<u64> {
        let mut deadlines = vec![0; order.len()];
        let mut deadline = u64::from(self.end()) + 1;
        for (nth, &index) in order.iter().enumerate().rev() {
            if !self.ops[index].is_timed_out() {
                deadline = deadline.min(self.ops[index].end.into());
            }
            deadlines[nth] = deadline * POINTS_PER_TICK;
        }
        let mut now = 0;
        let point = |(nth, &index): (usize, &usize)| {
            let n_sharing = deadlines[nth..].iter().take_while(|deadline| **deadline == deadlines[nth]).count();
            let from = (u64::from(self.ops[index].start) * POINTS_PER_TICK).max(now);
            now = from + deadlines[nth].saturating_sub(from) / (n_sharing as u64 + 1);
            now
        };
        order.iter().enumerate().map(point).collect()
    }
}

/// Returns the clients' names in order of first mention, and the index of each record's client among them.
fn number_clients(first: &[&str], records: &[Record]) -> (Vec<String>, Vec<usize>) {
    let mut ids = Interner::default();
    let mut clients = Vec::new();
    let mut client_of = Vec::new();
    for name in first.iter().copied().chain(records.iter().map(|record| record.client.as_str())) {
        let id = ids.id(name);
        if id == clients.len() {
            clients.push(name.to_owned());
        }
        client_of.push(id);
    }
    client_of.drain(..first.len());
    (clients, client_of)
}

fn overlap_error(client: &str, op: &Op, last: &Op) -> ParseError {
    let message = format!(
        "{client} starts {op} before {last} has ended; a client does one thing at a time, so correct the times or \
         give one of them to another client"
    );
    ParseError { line: op.line, message }
}
