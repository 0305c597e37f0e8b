//! Key salting: spreads a hot name over several shards by adding a number to it.
//!
//! Each of the hottest names, ranked by reads plus writes, is split into m sub-names (at most `name#00` to `name#99`),
//! which are placed like any other key. The effect depends on the data:
//!
//! - For mutable records (users, names, imported keys), a name is a key. Its record is split into m parts and each
//!   write goes to one of them, so writes and bytes are divided evenly.
//! - For append-only data (posts, readings), a name is the first part of a key, such as a user. New records go whole to
//!   the sub-names in round-robin order.
//!
//! Either way, a read must query all m sub-names and merge the results, so a salted name's reads are multiplied by m.
//! To avoid that cost for other names, every client needs the list of salted names; this is the bookkeeping overhead.
//!
//! The salt can be a suffix or a prefix (`07#name`), which makes no difference to a hash. With range partitioning
//! neither helps: `name#00` to `name#99` are adjacent and mostly stay in one shard, and `00#name` to `99#name` fall
//! into a range that has no boundaries. They would separate only if boundaries followed requests instead of records,
//! which no strategy here does.
//!
//! Not modelled: migrating existing records when a name becomes hot.

use std::rc::Rc;

use super::access::partition_key;
use super::dataset::{DataKind, N_POSTERS_MAX, N_SENSORS, poster};
use super::load::{Data, Load, ShardLoads};
use super::strategy::Partitioner;
use super::timestamps::write_digits;
use crate::job::Job;

/// Maximum number of salted names.
pub const N_HOT_MAX: u8 = 100;
/// Maximum number of sub-names per name: the usual two digits.
pub const M_MAX: u16 = 100;
/// The units of work that placing one sub-name counts as.
const UNITS_PER_SUB_NAME: u32 = 5;

/// Salting configuration.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[cfg_attr(feature = "serde", derive(serde::Serialize, serde::Deserialize))]
pub struct Salting {
    /// Number of hottest names to salt, at most [`N_HOT_MAX`].
    pub n_hot: u8,
    /// Number of sub-names per name, from 2 to [`M_MAX`].
    pub m: u16,
    /// Position of the salt.
    pub position: SaltPosition,
}

/// Position of the salt: suffix or prefix.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[cfg_attr(feature = "serde", derive(serde::Serialize, serde::Deserialize))]
pub enum SaltPosition {
    /// `name#07`
    Behind,
    /// `07#name`
    InFront,
}

/// A heavily requested name.
#[derive(Clone, Debug, PartialEq, Eq)]
#[cfg_attr(feature = "serde", derive(serde::Serialize, serde::Deserialize))]
pub struct HotName {
    /// The name.
    pub name: Vec<u8>,
    /// Its records and their requests before salting.
    pub load: Load,
}

/// Result of salting.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Salted {
    /// The salted names, hottest first. Every client needs this list.
    pub hot: Vec<HotName>,
    /// Shard loads after salting, in the order of [`super::strategy::Strategy::ALL`].
    pub loads: Vec<ShardLoads>,
}

/// Returns `key` with its leading `name` replaced by the sub-name with this number.
pub(crate) fn sub_key(key: &[u8], name: &[u8], number: u16, position: SaltPosition) -> Vec<u8> {
    let mut sub_key = Vec::with_capacity(key.len() + 3);
    let mut digits = [0; 2];
    write_digits(&mut digits, number.into());
    match position {
        SaltPosition::InFront => {
            [&digits, b"#".as_slice(), key].iter().for_each(|part| sub_key.extend_from_slice(part))
        }
        SaltPosition::Behind => {
            [name, b"#", &digits, &key[name.len()..]].iter().for_each(|part| sub_key.extend_from_slice(part))
        }
    }
    sub_key
}

/// Starts a job that salts the hottest names, given the unsalted `loads`. Takes one unit of work per key and five per
/// sub-name.
pub fn salt(data: &Data, partitioner: Rc<Partitioner>, salting: Salting, loads: Vec<ShardLoads>) -> SaltJob {
    let n = data.keys.len();
    let grouping = Grouping::for_kind(data.kind);
    let request_counts = if grouping == Grouping::Posters { vec![0; N_POSTERS_MAX as usize] } else { Vec::new() };
    let salting = Salting { n_hot: salting.n_hot.min(N_HOT_MAX), m: salting.m.clamp(2, M_MAX), ..salting };
    let phase = if n == 0 || salting.n_hot == 0 { SaltPhase::Done } else { SaltPhase::Rank };
    SaltJob {
        data: data.clone(),
        partitioner,
        salting,
        grouping,
        request_counts,
        hottest: Vec::new(),
        ranks: Vec::new(),
        hot: Vec::new(),
        loads,
        phase,
        at: 0,
    }
}

/// Resumable job that finds and salts the hottest names.
#[derive(Debug)]
pub struct SaltJob {
    data: Data,
    partitioner: Rc<Partitioner>,
    salting: Salting,
    grouping: Grouping,
    /// Requests per posting user, accumulated separately because a user's keys are not adjacent.
    request_counts: Vec<u64>,
    /// Request count and index of the hottest names so far, hottest first.
    hottest: Vec<(u64, u32)>,
    /// Each name's rank among the hottest, or [`COLD`].
    ranks: Vec<u8>,
    hot: Vec<HotName>,
    loads: Vec<ShardLoads>,
    phase: SaltPhase,
    at: u32,
}

/// The rank of a name that is not salted.
const COLD: u8 = u8::MAX;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum SaltPhase {
    /// Finds the hottest names.
    Rank,
    /// Moves their records to sub-names.
    Move,
    Done,
}

/// The way keys are grouped into names.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Grouping {
    Keys,
    Posters,
    Timestamps,
}

impl Grouping {
    fn for_kind(kind: Option<DataKind>) -> Grouping {
        match kind {
            Some(DataKind::Posts) => Grouping::Posters,
            Some(DataKind::Sensors) => Grouping::Timestamps,
            _ => Grouping::Keys,
        }
    }

    fn name_index(self, at: u32, key: &[u8]) -> u32 {
        match self {
            Grouping::Keys => at,
            Grouping::Timestamps => at / N_SENSORS,
            Grouping::Posters => poster(key),
        }
    }

    fn name(self, key: &[u8]) -> &[u8] {
        if self == Grouping::Keys { key } else { partition_key(key) }
    }
}

impl Job for SaltJob {
    type Output = Salted;

    fn advance(&mut self, units: u32) -> Option<Salted> {
        let n = self.data.keys.len() as u32;
        let mut left = units.max(1);
        while left > 0 && self.phase != SaltPhase::Done {
            let cost = match self.phase {
                SaltPhase::Rank => self.count_requests(self.at),
                _ => self.spread(self.at),
            };
            left = left.saturating_sub(cost);
            self.at += 1;
            if self.at == n {
                self.begin_next_phase();
            }
        }
        let is_done = self.phase == SaltPhase::Done;
        is_done.then(|| Salted { hot: std::mem::take(&mut self.hot), loads: std::mem::take(&mut self.loads) })
    }

    fn done_permille(&self) -> u16 {
        let n = (self.data.keys.len() as u64).max(1);
        let n_before = if self.phase == SaltPhase::Rank { 0 } else { n };
        ((n_before + u64::from(self.at)) * 500 / n) as u16
    }
}

impl SaltJob {
    fn name_index(&self, at: u32) -> u32 {
        self.grouping.name_index(at, self.data.keys.get(at as usize))
    }

    fn count_requests(&mut self, at: u32) -> u32 {
        let load = self.data.load(at);
        let number = self.name_index(at);
        let requests = load.reads + load.writes;
        match self.grouping {
            Grouping::Keys => self.offer(requests, number),
            Grouping::Posters => self.request_counts[number as usize] += requests,
            Grouping::Timestamps => {
                // A timestamp's readings are adjacent, so offer it at the last of them.
                let first = number * N_SENSORS;
                let is_last = at == first + N_SENSORS - 1 || at + 1 == self.data.keys.len() as u32;
                if is_last {
                    let load_of = |at| self.data.load(at);
                    let requests = (first..=at).map(|at| load_of(at).reads + load_of(at).writes).sum();
                    self.offer(requests, number);
                }
            }
        }
        1
    }

    /// Inserts a name into the top list if it qualifies. On a tie the earlier name wins.
    fn offer(&mut self, requests: u64, number: u32) {
        let n_hot = usize::from(self.salting.n_hot);
        let is_too_cold = self.hottest.len() == n_hot && self.hottest[n_hot - 1].0 >= requests;
        if requests == 0 || is_too_cold {
            return;
        }
        let rank = self.hottest.iter().take_while(|hot| hot.0 >= requests).count();
        self.hottest.insert(rank, (requests, number));
        self.hottest.truncate(n_hot);
    }

    fn begin_next_phase(&mut self) {
        self.at = 0;
        self.phase = if self.phase == SaltPhase::Rank { SaltPhase::Move } else { SaltPhase::Done };
        for number in 0..self.request_counts.len() {
            self.offer(self.request_counts[number], number as u32);
        }
        self.request_counts = Vec::new();
        if self.phase == SaltPhase::Move {
            let n = self.data.keys.len() as u32;
            let n_names = match self.grouping {
                Grouping::Keys => n,
                Grouping::Posters => N_POSTERS_MAX,
                Grouping::Timestamps => n.div_ceil(N_SENSORS),
            };
            self.ranks = vec![COLD; n_names as usize];
            let numbers = self.hottest.iter().map(|hot| hot.1 as usize);
            numbers.enumerate().for_each(|(rank, number)| self.ranks[number] = rank as u8);
            self.hot = vec![HotName { name: Vec::new(), load: Load::default() }; self.hottest.len()];
        }
    }

    /// Moves a record of a hot name to its sub-names. Returns the units of work used.
    fn spread(&mut self, at: u32) -> u32 {
        let rank = self.ranks[self.name_index(at) as usize];
        if rank == COLD {
            return 1;
        }
        let key = self.data.keys.get(at as usize);
        let load = self.data.load(at);
        let m = self.salting.m;
        let name = self.grouping.name(key);

        let hot = &mut self.hot[usize::from(rank)];
        if hot.load.keys == 0 {
            hot.name = name.to_vec();
        }
        let turn = (hot.load.keys % u64::from(m)) as u16;
        hot.load += load;

        for (loads, shard) in self.loads.iter_mut().zip(self.partitioner.shards_of(at, key)) {
            loads.shards[shard as usize] -= load;
        }
        for number in 0..m {
            // A mutable record is split. An append-only one goes whole to one sub-name, but reads must query them all.
            let part = if matches!(self.grouping, Grouping::Keys) {
                split_load(load, m, number)
            } else if number == turn {
                load
            } else {
                Load { reads: load.reads, ..Load::default() }
            };
            let sub_key = sub_key(key, name, number, self.salting.position);
            // Random placement depends on the key's index, so give each sub-key its own index beyond those of the real
            // keys.
            let sub_index = at + (u32::from(number) + 1) * self.data.keys.len() as u32;
            for (loads, shard) in self.loads.iter_mut().zip(self.partitioner.shards_of(sub_index, &sub_key)) {
                loads.shards[shard as usize] += part;
            }
        }
        1 + UNITS_PER_SUB_NAME * u32::from(m)
    }
}

/// Returns the load of one of a record's `m` parts: an even share of its bytes and writes, and all of its reads.
fn split_load(load: Load, m: u16, number: u16) -> Load {
    let m = u64::from(m);
    let number = u64::from(number);
    let share = |total: u64| total / m + u64::from(number < total % m);
    Load { keys: 1, bytes: share(load.bytes), reads: load.reads, writes: share(load.writes) }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::job::run;
    use crate::partitioning::placement::access::{Access, traffic};
    use crate::partitioning::placement::dataset::{Dataset, generate};
    use crate::partitioning::placement::load::{Bytes, loads};
    use crate::partitioning::placement::strategy::{Strategy, partitioner};

    fn data(kind: DataKind, access: Access) -> (Data, Rc<Partitioner>, Vec<ShardLoads>) {
        let keys = Rc::new(run(generate(Dataset { kind, n: 20_000, seed: 1 })));
        let traffic = Rc::new(run(traffic(access, Some(kind), keys.clone(), 1)));
        let data = Data { kind: Some(kind), keys, traffic, bytes: Bytes::Each(kind.record_bytes()) };
        let partitioner = Rc::new(partitioner(&data.keys, data.kind, 64, 1));
        let loads = run(loads(&data, partitioner.clone()));
        (data, partitioner, loads)
    }

    fn salted(kind: DataKind, access: Access, salting: Salting) -> (Vec<ShardLoads>, Salted) {
        let (data, partitioner, loads) = data(kind, access);
        (loads.clone(), run(salt(&data, partitioner, salting, loads)))
    }

    const CELEBRITY: Access = Access::Celebrity { percent: 40 };

    fn max_shard_load(loads: &[ShardLoads], strategy: Strategy, load_of: fn(&Load) -> u64) -> u64 {
        let loads = loads.iter().find(|loads| loads.strategy == strategy).expect("all strategies");
        loads.shards.iter().map(load_of).max().expect("shards")
    }

    #[test]
    fn salting_preserves_writes_and_bytes_and_multiplies_reads() {
        for kind in DataKind::ALL {
            for (n_hot, m) in [(1, 2), (1, 100), (7, 10), (100, 3)] {
                let (before, after) = salted(kind, CELEBRITY, Salting { n_hot, m, position: SaltPosition::Behind });
                assert!(after.hot.len() <= usize::from(n_hot) && !after.hot.is_empty());
                let mut hot = Load::default();
                after.hot.iter().for_each(|name| hot += name.load);
                for (before, after) in before.iter().zip(&after.loads) {
                    let (before, after) = (before.total(), after.total());
                    assert_eq!((before.bytes, before.writes), (after.bytes, after.writes), "{kind:?}");
                    assert_eq!(after.reads, before.reads + hot.reads * u64::from(m - 1), "{kind:?}");
                    let n_more = if kind.is_appended() { 0 } else { hot.keys * u64::from(m - 1) };
                    assert_eq!(after.keys, before.keys + n_more, "{kind:?}");
                }
            }
        }
    }

    #[test]
    fn salting_a_celebrity_spreads_the_writes_over_hashed_shards() {
        let (before, after) =
            salted(DataKind::Users, CELEBRITY, Salting { n_hot: 1, m: 100, position: SaltPosition::Behind });
        let writes = |load: &Load| load.writes;
        let (hot, cool) =
            (max_shard_load(&before, Strategy::Hash, writes), max_shard_load(&after.loads, Strategy::Hash, writes));
        assert!(hot > 40_000_000 && cool < 4_000_000, "{hot} and {cool}");
        assert_eq!((after.hot.len(), after.hot[0].load.writes), (1, 40_000_000));
    }

    #[test]
    fn salting_does_not_help_range_partitioning() {
        for position in [SaltPosition::Behind, SaltPosition::InFront] {
            let (_, after) = salted(DataKind::Names, CELEBRITY, Salting { n_hot: 1, m: 100, position });
            for strategy in [Strategy::RangeFixed, Strategy::RangeAdapted] {
                let writes = max_shard_load(&after.loads, strategy, |load| load.writes);
                assert!(writes > 40_000_000, "{position:?}, {strategy:?}: {writes}");
            }
        }
    }

    #[test]
    fn posts_of_a_celebrity_are_spread_whole() {
        let (before, after) =
            salted(DataKind::Posts, CELEBRITY, Salting { n_hot: 1, m: 50, position: SaltPosition::Behind });
        let writes = |load: &Load| load.writes;
        let (hot, cool) = (
            max_shard_load(&before, Strategy::Compound, writes),
            max_shard_load(&after.loads, Strategy::Compound, writes),
        );
        assert!(hot > 40_000_000 && cool < 10_000_000, "{hot} and {cool}");
        assert!(after.hot[0].name.starts_with(b"user-") && after.hot[0].name.len() == 9);
    }

    #[test]
    fn hottest_names_have_the_most_requests() {
        let access = Access::Zipf { exponent_hundredths: 100 };
        let (data, partitioner, loads) = data(DataKind::Users, access);
        let after = run(salt(&data, partitioner, Salting { n_hot: 20, m: 2, position: SaltPosition::Behind }, loads));
        let request_counts: Vec<u64> = after.hot.iter().map(|hot| hot.load.reads + hot.load.writes).collect();
        let requests = |at: usize| u64::from(data.traffic.reads[at]) + u64::from(data.traffic.writes[at]);
        let mut all: Vec<u64> = (0..data.keys.len()).map(requests).collect();
        all.sort_unstable_by(|left, right| right.cmp(left));
        assert_eq!(request_counts, all[..20]);
    }

    #[test]
    fn sensor_readings_are_salted_by_timestamp() {
        let (_, after) =
            salted(DataKind::Sensors, CELEBRITY, Salting { n_hot: 1, m: 4, position: SaltPosition::InFront });
        assert_eq!((after.hot[0].name.as_slice(), after.hot[0].load.keys), (b"2026-05-01T02:46:30".as_slice(), 20));
    }

    #[test]
    fn sub_keys_have_the_documented_form() {
        assert_eq!(sub_key(b"user-1/x", b"user-1", 7, SaltPosition::Behind), b"user-1#07/x");
        assert_eq!(sub_key(b"user-1/x", b"user-1", 7, SaltPosition::InFront), b"07#user-1/x");
        assert_eq!(sub_key(b"a", b"a", 99, SaltPosition::Behind), b"a#99");
    }

    #[test]
    fn result_is_independent_of_slicing() {
        for kind in DataKind::ALL {
            let (data, partitioner, loads) = data(kind, CELEBRITY);
            let salting = Salting { n_hot: 5, m: 10, position: SaltPosition::Behind };
            let mut job = salt(&data, partitioner.clone(), salting, loads.clone());
            let sliced = loop {
                if let Some(salted) = job.advance(1234) {
                    break salted;
                }
                assert!(job.done_permille() < 1000);
            };
            assert_eq!(sliced, run(salt(&data, partitioner, salting, loads)), "{kind:?}");
        }
    }

    #[test]
    fn salting_no_names_changes_nothing() {
        let (before, after) =
            salted(DataKind::Users, CELEBRITY, Salting { n_hot: 0, m: 10, position: SaltPosition::Behind });
        assert_eq!((after.hot.len(), after.loads), (0, before));
    }
}
