//! A worked example that is small enough to draw: twelve keys on four servers, with boundaries chosen by the caller.
//!
//! A key is placed in two steps. An [`Axis`] gives it a position, and the server whose range contains that position
//! stores it ([`Ranges`]). Range and hash partitioning differ only in the first step.
//!
//! Every [`Workload`] has [`TOTAL_WRITES`] writes a second, and ten reads a second of each key. A read of a salted key
//! goes to all its sub-keys, as in [`super::salt`]. The numbers were chosen for the example; none is measured.
//!
//! Not modelled: replicas, the time that a boundary takes to move, and a limit on reads.

use std::ops::Range;

use super::hash::hash_key;
use super::salt::{SaltPosition, sub_key};

/// Number of keys in a [`KeySet`].
pub const N_KEYS: usize = 12;
/// Number of servers. Each has one shard.
pub const N_SERVERS: usize = 4;
/// Writes per second that one server can take.
pub const WRITE_LIMIT: u32 = 50;
/// Writes per second to all keys together.
pub const TOTAL_WRITES: u32 = 120;
/// Writes per second to a hot key.
pub const HOT_WRITES: u32 = 76;
/// Number of timestamps that are new enough to be written.
pub const N_NEWEST: usize = 3;
/// Maximum number of sub-keys of a hot key.
pub const SUB_KEYS_MAX: u8 = 8;
/// Reads per second of each key.
const READS_PER_KEY: u32 = 10;

/// The keys of the example.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub enum KeySet {
    /// First names, which cluster early in the alphabet. All are written equally often.
    Names,
    /// Times within one hour, five minutes apart. Only the [`N_NEWEST`] last are written.
    Timestamps,
}

impl KeySet {
    /// Returns the keys in sorted order.
    pub fn keys(self) -> [&'static str; N_KEYS] {
        match self {
            KeySet::Names => ["ana", "ben", "cleo", "dev", "eli", "fay", "gus", "ivy", "leo", "mia", "tom", "zoe"],
            KeySet::Timestamps => [
                "14:00", "14:05", "14:10", "14:15", "14:20", "14:25", "14:30", "14:35", "14:40", "14:45", "14:50",
                "14:55",
            ],
        }
    }

    /// Returns the axis on which these keys stay in order.
    pub fn sorted_axis(self) -> Axis {
        match self {
            KeySet::Names => Axis::FirstLetter,
            KeySet::Timestamps => Axis::Minute,
        }
    }
}

/// The rule that gives a key its position.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub enum Axis {
    /// A name's first letter, from 0 for `a` to 25 for `z`.
    FirstLetter,
    /// A timestamp's minute, from 0 to 59.
    Minute,
    /// The key's [`hash_key`], scaled to the range from 0 to 99.
    Hash,
}

impl Axis {
    /// Returns the number of positions.
    pub fn size(self) -> u8 {
        match self {
            Axis::FirstLetter => 26,
            Axis::Minute => 60,
            Axis::Hash => 100,
        }
    }

    /// Returns the position of a key. A key of another kind than the axis is for gets some valid position.
    fn position(self, key: &[u8]) -> u8 {
        let offset = |at: usize, zero: u8| key.get(at).map_or(0, |byte| u32::from(byte.saturating_sub(zero)));
        let position = match self {
            Axis::FirstLetter => offset(0, b'a'),
            Axis::Minute => offset(3, b'0') * 10 + offset(4, b'0'),
            Axis::Hash => ((u128::from(hash_key(key)) * u128::from(self.size())) >> 64) as u32,
        };
        position.min(u32::from(self.size()) - 1) as u8
    }
}

/// An axis that is divided into one non-empty range for each server.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Ranges {
    axis: Axis,
    boundaries: [u8; N_SERVERS - 1],
}

impl Ranges {
    /// Divides an axis into ranges that are as equal as possible.
    pub fn equal(axis: Axis) -> Ranges {
        let boundary = |nth: usize| (usize::from(axis.size()) * (nth + 1) / N_SERVERS) as u8;
        Ranges { axis, boundaries: std::array::from_fn(boundary) }
    }

    /// Divides an axis at the first position of every range but the first. Returns `None` if a range would be empty.
    pub fn new(axis: Axis, boundaries: [u8; N_SERVERS - 1]) -> Option<Ranges> {
        let ranges = Ranges { axis, boundaries };
        (0..N_SERVERS).all(|server| !ranges.of_server(server).is_empty()).then_some(ranges)
    }

    /// Returns the axis.
    pub fn axis(self) -> Axis {
        self.axis
    }

    /// Returns the first position of every range but the first.
    pub fn boundaries(self) -> [u8; N_SERVERS - 1] {
        self.boundaries
    }

    /// Returns the positions that a server owns.
    ///
    /// # Panics
    /// If there is no such server.
    pub fn of_server(self, server: usize) -> Range<u8> {
        let start = server.checked_sub(1).map_or(0, |before| self.boundaries[before]);
        start..self.boundaries.get(server).copied().unwrap_or(self.axis.size())
    }

    /// Returns the positions to which a boundary can move without emptying a range.
    ///
    /// # Panics
    /// If there is no such boundary.
    pub fn room_for(self, boundary: usize) -> Range<u8> {
        self.of_server(boundary).start + 1..self.of_server(boundary + 1).end
    }

    /// Moves a boundary as near to `position` as its neighbours allow.
    ///
    /// # Panics
    /// If there is no such boundary.
    pub fn move_boundary(&mut self, boundary: usize, position: i32) {
        let room = self.room_for(boundary);
        self.boundaries[boundary] = position.clamp(room.start.into(), i32::from(room.end) - 1) as u8;
    }

    fn server_at(self, position: u8) -> usize {
        self.boundaries.iter().filter(|boundary| **boundary <= position).count()
    }
}

/// The requests that the servers get. Keys are given as indices into [`KeySet::keys`], and are clamped.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub enum Workload {
    /// The usual writes and reads of the [`KeySet`].
    Ordinary,
    /// The same, and a query for all keys from one key to another. If both are the same, it is a point lookup.
    RangeQuery([usize; 2]),
    /// One key gets [`HOT_WRITES`], and the others share the rest.
    HotKey {
        /// The hot key.
        key: usize,
        /// The number of its sub-keys, up to [`SUB_KEYS_MAX`]. With fewer than two, it is not salted.
        n_sub_keys: u8,
    },
}

/// A stored key or sub-key.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct Record {
    /// Index of its key in [`KeySet::keys`].
    pub key: usize,
    /// The number of the sub-key, if the key is salted.
    pub salt: Option<u8>,
    /// The key with its salt: `ben#02`.
    pub name: String,
    /// Its position on the axis.
    pub position: u8,
    /// The server that stores it.
    pub server: usize,
    /// Writes per second.
    pub writes: u32,
    /// Reads per second.
    pub reads: u32,
    /// Whether the range query returns it.
    pub is_match: bool,
}

/// The load on a server.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
#[non_exhaustive]
pub struct ServerLoad {
    /// Number of keys and sub-keys.
    pub n_records: usize,
    /// Writes per second.
    pub writes: u32,
    /// Reads per second.
    pub reads: u32,
    /// Whether the range query must ask it.
    pub is_queried: bool,
    /// Number of keys that it returns to the range query.
    pub n_matches: usize,
}

impl ServerLoad {
    /// Returns whether it gets more than [`WRITE_LIMIT`].
    pub fn is_overloaded(&self) -> bool {
        self.writes > WRITE_LIMIT
    }
}

/// The place of every key and the load on every server.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct ExampleOutcome {
    /// The keys in sorted order, with a salted key replaced by its sub-keys.
    pub records: Vec<Record>,
    /// The servers, in the order of their ranges.
    pub servers: [ServerLoad; N_SERVERS],
}

impl ExampleOutcome {
    /// Returns the first of the servers with the most writes.
    pub fn busiest(&self) -> usize {
        let writes = |server: usize| self.servers[server].writes;
        (1..N_SERVERS).fold(0, |best, server| if writes(server) > writes(best) { server } else { best })
    }

    /// Returns the number of servers that the range query asks, or 0 if there is no such query.
    pub fn n_queried(&self) -> usize {
        self.servers.iter().filter(|server| server.is_queried).count()
    }
}

/// Places the keys, and sums the load on each server.
pub fn place(keys: KeySet, ranges: Ranges, workload: Workload) -> ExampleOutcome {
    let records: Vec<Record> = (0..N_KEYS).flat_map(|key| records_of(keys, key, ranges, workload)).collect();
    let mut servers = [ServerLoad::default(); N_SERVERS];
    for record in &records {
        let server = &mut servers[record.server];
        server.n_records += 1;
        server.writes += record.writes;
        server.reads += record.reads;
        server.n_matches += usize::from(record.is_match);
    }
    let mut matches = records.iter().filter(|record| record.is_match).map(|record| record.server);
    let queried = match (matches.next(), matches.next_back()) {
        (None, _) => 0..0,
        (Some(only), None) => only..only + 1,
        (Some(first), Some(last)) if ranges.axis == keys.sorted_axis() => first..last + 1,
        // A key between the two ends could have any position.
        _ => 0..N_SERVERS,
    };
    servers[queried].iter_mut().for_each(|server| server.is_queried = true);
    ExampleOutcome { records, servers }
}

/// Returns a key's record, or those of its sub-keys.
fn records_of(keys: KeySet, key: usize, ranges: Ranges, workload: Workload) -> impl Iterator<Item = Record> {
    let text = keys.keys()[key].as_bytes();
    let writes = workload.writes_to(keys, key);
    let n_parts = workload.n_sub_keys_if_hot(key).unwrap_or(1);
    let is_match = workload.is_in_range(key);

    (0..n_parts).map(move |part| {
        let salt = (n_parts > 1).then_some(part);
        let name = salt.map_or_else(|| text.to_vec(), |salt| sub_key(text, text, salt.into(), SaltPosition::Behind));
        let position = ranges.axis.position(&name);
        Record {
            key,
            salt,
            name: name.into_iter().map(char::from).collect(),
            position,
            server: ranges.server_at(position),
            writes: writes / u32::from(n_parts) + u32::from(u32::from(part) < writes % u32::from(n_parts)),
            reads: READS_PER_KEY,
            is_match,
        }
    })
}

impl Workload {
    /// Returns the number of sub-keys, if `key` is the hot key.
    fn n_sub_keys_if_hot(self, key: usize) -> Option<u8> {
        let Workload::HotKey { key: hot, n_sub_keys } = self else { return None };
        (hot.min(N_KEYS - 1) == key).then(|| n_sub_keys.clamp(1, SUB_KEYS_MAX))
    }

    fn writes_to(self, keys: KeySet, key: usize) -> u32 {
        if let Workload::HotKey { .. } = self {
            let is_hot = self.n_sub_keys_if_hot(key).is_some();
            return if is_hot { HOT_WRITES } else { (TOTAL_WRITES - HOT_WRITES) / (N_KEYS as u32 - 1) };
        }
        match keys {
            KeySet::Names => TOTAL_WRITES / N_KEYS as u32,
            KeySet::Timestamps if key >= N_KEYS - N_NEWEST => TOTAL_WRITES / N_NEWEST as u32,
            KeySet::Timestamps => 0,
        }
    }

    /// Returns whether this is a range query that matches `key`.
    fn is_in_range(self, key: usize) -> bool {
        let Workload::RangeQuery([one, other]) = self else { return false };
        let first = one.min(other).min(N_KEYS - 1);
        (first..=one.max(other)).contains(&key)
    }
}

#[cfg(test)]
mod tests {
    use std::rc::Rc;

    use super::*;
    use crate::job::run;
    use crate::partitioning::placement::access::Traffic;
    use crate::partitioning::placement::fan_out::{Request, measure};
    use crate::partitioning::placement::keys::Keys;
    use crate::partitioning::placement::load::{Bytes, Data, loads};
    use crate::partitioning::placement::salt::{Salting, salt};
    use crate::partitioning::placement::strategy::{Strategy, partitioner};

    const KEY_SETS: [KeySet; 2] = [KeySet::Names, KeySet::Timestamps];

    fn hashed(keys: KeySet, workload: Workload) -> ExampleOutcome {
        place(keys, Ranges::equal(Axis::Hash), workload)
    }

    #[test]
    fn positions_match_values_computed_elsewhere() {
        let positions = |keys, axis| -> Vec<u8> {
            place(keys, Ranges::equal(axis), Workload::Ordinary).records.iter().map(|it| it.position).collect()
        };
        // The hashes were computed in Python.
        assert_eq!(positions(KeySet::Names, Axis::Hash), [48, 8, 75, 61, 23, 16, 26, 68, 86, 53, 46, 81]);
        assert_eq!(positions(KeySet::Names, Axis::FirstLetter), [0, 1, 2, 3, 4, 5, 6, 8, 11, 12, 19, 25]);
        assert_eq!(positions(KeySet::Timestamps, Axis::Minute), [0, 5, 10, 15, 20, 25, 30, 35, 40, 45, 50, 55]);
    }

    #[test]
    fn salted_loads_match_the_model_of_large_runs() {
        for (keys, key) in KEY_SETS.into_iter().flat_map(|keys| (0..N_KEYS).map(move |key| (keys, key))) {
            let stored: Rc<Keys> = Rc::new(keys.keys().into_iter().collect());
            let writes = (0..N_KEYS).map(|other| if other == key { 76 } else { 4 }).collect();
            let traffic = Rc::new(Traffic { reads: vec![10; N_KEYS], writes });
            let partitioner = Rc::new(partitioner(&stored, None, N_SERVERS as u32, 1));
            let data = Data { kind: None, keys: stored, traffic, bytes: Bytes::Each(1) };
            let unsalted = run(loads(&data, partitioner.clone()));
            for n_sub_keys in 1..=SUB_KEYS_MAX {
                let salting =
                    Salting { n_hot: (n_sub_keys > 1).into(), m: n_sub_keys.into(), position: SaltPosition::Behind };
                let salted = run(salt(&data, partitioner.clone(), salting, unsalted.clone()));
                let expected =
                    salted.loads[Strategy::Hash as usize].shards.iter().map(|it| [it.keys, it.writes, it.reads]);
                let servers = hashed(keys, Workload::HotKey { key, n_sub_keys }).servers;
                let actual = servers.map(|it| [it.n_records as u64, it.writes.into(), it.reads.into()]);
                assert_eq!(actual.to_vec(), expected.collect::<Vec<_>>(), "{keys:?}, key {key}, {n_sub_keys} sub-keys");
            }
        }
    }

    #[test]
    fn range_queries_match_the_model_of_large_runs() {
        let names = KeySet::Names.keys();
        let stored: Rc<Keys> = Rc::new(names.into_iter().collect());
        let partitioner = Rc::new(partitioner(&stored, None, N_SERVERS as u32, 1));
        // The quartiles of the names are dev, gus and mia.
        let quartiles = Ranges::new(Axis::FirstLetter, [3, 6, 12]).expect("they rise");
        for (first, last) in (0..N_KEYS).flat_map(|first| (first..N_KEYS).map(move |last| (first, last))) {
            let request = match first == last {
                true => Request::Point(names[first].into()),
                false => Request::Range(names[first].into(), format!("{}!", names[last]).into()),
            };
            let fan_outs = run(measure(request, stored.clone(), partitioner.clone()));
            for (strategy, ranges) in [(Strategy::RangeAdapted, quartiles), (Strategy::Hash, Ranges::equal(Axis::Hash))]
            {
                let fan_out = &fan_outs[strategy as usize];
                let expected =
                    [0, 1, 2, 3].map(|at| (fan_out.queried.contains(&at), fan_out.read[at as usize] as usize));
                let servers = place(KeySet::Names, ranges, Workload::RangeQuery([last, first])).servers;
                assert_eq!(servers.map(|it| (it.is_queried, it.n_matches)), expected, "{strategy:?} {first} {last}");
            }
        }
    }

    #[test]
    fn a_range_query_also_asks_an_empty_server_between_its_ends() {
        let outcome = place(KeySet::Names, Ranges::equal(Axis::FirstLetter), Workload::RangeQuery([9, 10]));
        assert_eq!(
            outcome.servers.map(|it| (it.is_queried, it.n_matches)),
            [(false, 0), (true, 1), (true, 0), (true, 1)]
        );
    }

    #[test]
    fn every_workload_has_the_same_total_of_writes() {
        let hot_keys = (0..=u8::MAX).map(|n_sub_keys| Workload::HotKey { key: n_sub_keys.into(), n_sub_keys });
        for workload in hot_keys.chain([Workload::Ordinary, Workload::RangeQuery([99, 99])]) {
            for keys in KEY_SETS {
                assert_eq!(hashed(keys, workload).servers.iter().map(|it| it.writes).sum::<u32>(), TOTAL_WRITES);
            }
        }
    }

    #[test]
    fn no_range_can_become_empty() {
        for boundaries in [[0, 5, 9], [5, 5, 9], [5, 9, 7], [5, 9, 26]] {
            assert_eq!(Ranges::new(Axis::FirstLetter, boundaries), None, "{boundaries:?}");
        }
        let mut ranges = Ranges::equal(Axis::FirstLetter);
        assert_eq!(ranges.boundaries(), [6, 13, 19]);
        [(0, -7), (2, 300), (1, 300)].into_iter().for_each(|(boundary, to)| ranges.move_boundary(boundary, to));
        assert_eq!(ranges.boundaries(), [1, 24, 25]);
    }
}
