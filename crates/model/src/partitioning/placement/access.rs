//! Access distributions: how often each key is read and written in a day.
//!
//! The fixed totals [`READS_A_DAY`] and [`WRITES_A_DAY`] are distributed over the keys. The rounding error is carried
//! forward, so each key's count is off by less than one and the counts add up exactly.
//!
//! - *Uniform*: all keys equally.
//! - *Zipf*: the key of rank r in proportion to r^−s ([`crate::statistics::zipf`]). Ranks are a seeded permutation, so hot
//!   keys can be anywhere.
//! - *Celebrity*: a given percentage goes to one hot name, and the rest is uniform. The name is a single key or, for
//!   append-only data, all keys with the same first part: one user's posts (busier users are more likely to be chosen),
//!   or the readings of the latest timestamp.
//!
//! For mutable records (users, names, imported keys), writes are distributed like reads. For append-only data (posts,
//! readings), writes create new keys, so they fall uniformly on the newest 1 % of keys. A celebrity's posts attract
//! comments, so the celebrity's share of the writes falls on all of them.
//!
//! Not modelled: time of day, and requests for keys that do not exist.

use std::rc::Rc;

use super::dataset::DataKind;
use super::keys::Keys;
use super::shuffle::Shuffle;
use crate::job::Job;
use crate::statistics::zipf;

/// Total reads per day.
pub const READS_A_DAY: u64 = 1_000_000_000;
/// Total writes per day.
pub const WRITES_A_DAY: u64 = 100_000_000;
/// Maximum Zipf exponent, in hundredths.
pub const EXPONENT_HUNDREDTHS_MAX: u16 = 300;

/// Distribution of requests over keys.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[cfg_attr(feature = "serde", derive(serde::Serialize, serde::Deserialize))]
pub enum Access {
    /// All keys equally.
    Uniform,
    /// In proportion to rank^−s.
    Zipf {
        /// The exponent s in hundredths, at most [`EXPONENT_HUNDREDTHS_MAX`].
        exponent_hundredths: u16,
    },
    /// One hot name gets a fixed share.
    Celebrity {
        /// Its share in percent, at most 100.
        percent: u8,
    },
}

/// Requests per day for each key.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Traffic {
    /// Reads of each key.
    pub reads: Vec<u32>,
    /// Writes of each key.
    pub writes: Vec<u32>,
}

/// Returns the part of a key before its first `/`, or the whole key. This is the partition key of a compound key.
pub fn partition_key(key: &[u8]) -> &[u8] {
    key.iter().position(|&byte| byte == b'/').map_or(key, |end| &key[..end])
}

/// Returns whether the key's first part is `name`.
pub(super) fn has_first_part(key: &[u8], name: &[u8]) -> bool {
    key.starts_with(name) && key.get(name.len()).is_none_or(|&byte| byte == b'/')
}

/// Starts a job that distributes a day's requests over the keys, at up to two units of work per key. `kind` is `None`
/// for imported keys, which count as mutable records.
pub fn traffic(access: Access, kind: Option<DataKind>, keys: Rc<Keys>, seed: u64) -> TrafficJob {
    let n = keys.len();
    let order = Shuffle::new(n as u32, seed, "ranks");
    let has_celebrity = matches!(access, Access::Celebrity { .. }) && n > 0;
    let celebrity = if has_celebrity { choose_celebrity(kind, &keys, &order) } else { Celebrity::Absent };

    TrafficJob {
        access,
        keys,
        order,
        is_appended: kind.is_some_and(DataKind::is_appended),
        has_comments: kind != Some(DataKind::Sensors),
        celebrity,
        weights: Vec::new(),
        groups: Groups::default(),
        phase: if n == 0 { TrafficPhase::Done } else { TrafficPhase::Weigh },
        at: 0,
        traffic: Traffic { reads: vec![0; n], writes: vec![0; n] },
    }
}

/// Chooses the celebrity among `keys`, which must not be empty.
fn choose_celebrity(kind: Option<DataKind>, keys: &Keys, order: &Shuffle) -> Celebrity {
    match kind {
        Some(DataKind::Posts) => Celebrity::Name(partition_key(keys.get(order.at(0) as usize)).to_vec()),
        Some(DataKind::Sensors) => Celebrity::Name(partition_key(keys.get(keys.len() - 1)).to_vec()),
        _ => Celebrity::At(order.at(0)),
    }
}

/// Resumable job that distributes requests over keys.
#[derive(Debug)]
pub struct TrafficJob {
    access: Access,
    keys: Rc<Keys>,
    order: Shuffle,
    is_appended: bool,
    /// Whether the celebrity attracts writes even though the data is append-only.
    has_comments: bool,
    celebrity: Celebrity,
    /// The Zipf weight of each rank.
    weights: Vec<u32>,
    groups: Groups,
    phase: TrafficPhase,
    /// Number of keys processed in the current phase.
    at: u32,
    traffic: Traffic,
}

#[derive(Debug)]
enum Celebrity {
    Absent,
    At(u32),
    Name(Vec<u8>),
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum TrafficPhase {
    /// Computes the rank weights, or counts the celebrity's keys.
    Weigh,
    Distribute,
    Done,
}

/// Read and write allocators for two groups of keys: the celebrity's, and all others.
#[derive(Debug, Default)]
struct Groups {
    n_celebrity: u64,
    reads: [Apportioner; 2],
    writes: [Apportioner; 2],
}

/// Divides a total by weights, carrying the remainder forward so that the running sum is off by less than one.
#[derive(Clone, Copy, Debug, Default)]
struct Apportioner {
    total: u64,
    weight_sum: u64,
    remainder: u64,
}

impl Apportioner {
    /// Returns the next share. The product stays below 2^63: a total has 30 bits, a weight 32, and the remainder is
    /// less than the sum of 2^20 weights.
    fn next(&mut self, weight: u32) -> u32 {
        let share = self.total * u64::from(weight) + self.remainder;
        self.remainder = share % self.weight_sum.max(1);
        (share / self.weight_sum.max(1)) as u32
    }
}

impl Job for TrafficJob {
    type Output = Traffic;

    fn advance(&mut self, units: u32) -> Option<Traffic> {
        let n = self.keys.len() as u32;
        let mut left = units.max(1);
        while left > 0 && self.phase != TrafficPhase::Done {
            let end = self.at.saturating_add(left).min(n);
            left -= end - self.at;
            match self.phase {
                TrafficPhase::Weigh => (self.at..end).for_each(|at| self.weigh(at)),
                _ => (self.at..end).for_each(|at| self.distribute(at)),
            }
            self.at = end;
            if end == n {
                self.begin_next_phase();
            }
        }
        (self.phase == TrafficPhase::Done).then(|| std::mem::take(&mut self.traffic))
    }

    fn done_permille(&self) -> u16 {
        let n_before = if self.phase == TrafficPhase::Weigh { 0 } else { self.keys.len() as u64 };
        ((n_before + u64::from(self.at)) * 500 / (self.keys.len() as u64).max(1)) as u16
    }
}

impl TrafficJob {
    fn weigh(&mut self, at: u32) {
        if let Access::Zipf { exponent_hundredths } = self.access {
            self.weights.push(zipf::weight(at + 1, exponent_hundredths.min(EXPONENT_HUNDREDTHS_MAX)));
        }
        self.groups.n_celebrity += u64::from(self.is_celebrity(at));
    }

    fn begin_next_phase(&mut self) {
        self.at = 0;
        self.phase = if self.phase == TrafficPhase::Weigh { TrafficPhase::Distribute } else { TrafficPhase::Done };
        if self.phase == TrafficPhase::Done {
            return;
        }
        let n = self.keys.len() as u64;
        let n_others = n - self.groups.n_celebrity;
        let percent = match self.access {
            Access::Celebrity { percent } => u64::from(percent.min(100)),
            _ => 0,
        };
        let shares = |total: u64, percent: u64, others: u64| {
            // If there are no other keys, the celebrity gets everything.
            let total_celebrity = if others == 0 { total } else { total * percent / 100 };
            let celebrity = Apportioner { total: total_celebrity, weight_sum: self.groups.n_celebrity, remainder: 0 };
            [celebrity, Apportioner { total: total - total_celebrity, weight_sum: others, remainder: 0 }]
        };
        let weights = if self.weights.is_empty() { n_others } else { self.weights.iter().map(|&w| u64::from(w)).sum() };
        self.groups.reads = shares(READS_A_DAY, percent, weights);
        self.groups.writes = if self.is_appended {
            shares(WRITES_A_DAY, if self.has_comments { percent } else { 0 }, n - first_new(n))
        } else {
            shares(WRITES_A_DAY, percent, weights)
        };
    }

    fn distribute(&mut self, rank: u32) {
        // Only Zipf uses ranks; the other distributions go in key order.
        let (at, weight) = match self.weights.get(rank as usize) {
            Some(&weight) => (self.order.at(rank), weight),
            None => (rank, 1),
        };
        let is_celebrity = self.is_celebrity(at);
        let group = usize::from(!is_celebrity);
        self.traffic.reads[at as usize] = self.groups.reads[group].next(weight);
        self.traffic.writes[at as usize] = if self.is_appended {
            let [comments, new] = &mut self.groups.writes;
            let comments = if is_celebrity { comments.next(1) } else { 0 };
            comments + if u64::from(at) >= first_new(self.keys.len() as u64) { new.next(1) } else { 0 }
        } else {
            self.groups.writes[group].next(weight)
        };
    }

    fn is_celebrity(&self, at: u32) -> bool {
        match &self.celebrity {
            Celebrity::Absent => false,
            Celebrity::At(celebrity) => *celebrity == at,
            Celebrity::Name(name) => has_first_part(self.keys.get(at as usize), name),
        }
    }
}

/// Returns the index at which the newest 1 % of `n` keys (at least one key) begins.
fn first_new(n: u64) -> u64 {
    n - (n / 100).max(1).min(n)
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::job::run;
    use crate::partitioning::placement::dataset::{Dataset, generate};

    fn generate_traffic(access: Access, kind: DataKind, n: u32) -> (Rc<Keys>, Traffic) {
        let keys = Rc::new(run(generate(Dataset { kind, n, seed: 1 })));
        let traffic = run(traffic(access, Some(kind), keys.clone(), 1));
        (keys, traffic)
    }

    fn sum(requests: &[u32]) -> u64 {
        requests.iter().map(|&n| u64::from(n)).sum()
    }

    const ALL: [Access; 6] = [
        Access::Uniform,
        Access::Zipf { exponent_hundredths: 0 },
        Access::Zipf { exponent_hundredths: 99 },
        Access::Zipf { exponent_hundredths: 300 },
        Access::Celebrity { percent: 37 },
        Access::Celebrity { percent: 100 },
    ];

    #[test]
    fn requests_add_up_to_the_daily_totals() {
        for access in ALL {
            for kind in DataKind::ALL {
                for n in [1, 2, 99, 3001] {
                    let (_, traffic) = generate_traffic(access, kind, n);
                    let sums = (sum(&traffic.reads), sum(&traffic.writes));
                    assert_eq!(sums, (READS_A_DAY, WRITES_A_DAY), "{access:?} of {n} {kind:?}");
                }
            }
        }
    }

    #[test]
    fn no_keys_give_empty_traffic() {
        assert_eq!(run(traffic(Access::Uniform, None, Rc::default(), 1)), Traffic::default());
    }

    #[test]
    fn uniform_shares_differ_by_one_at_most() {
        let (_, traffic) = generate_traffic(Access::Uniform, DataKind::Names, 3001);
        let (least, most) = (traffic.reads.iter().min(), traffic.reads.iter().max());
        assert_eq!((least, most), (Some(&333_222), Some(&333_223)));
    }

    #[test]
    fn zipf_ranks_get_their_expected_shares() {
        let (_, traffic) = generate_traffic(Access::Zipf { exponent_hundredths: 100 }, DataKind::Users, 1000);
        let mut reads = traffic.reads;
        reads.sort_unstable_by(|left, right| right.cmp(left));
        // H(1,000) = 7.485470861.
        for (rank, expect) in [(1, 133_592_131), (2, 66_796_065), (10, 13_359_213), (1000, 133_592)] {
            assert!(reads[rank - 1].abs_diff(expect) <= 1, "{rank}: {} and not {expect}", reads[rank - 1]);
        }
    }

    #[test]
    fn celebrity_gets_its_share_of_the_reads() {
        for (kind, is_one_key) in [(DataKind::Users, true), (DataKind::Names, true), (DataKind::Posts, false)] {
            let (keys, traffic) = generate_traffic(Access::Celebrity { percent: 40 }, kind, 20_000);
            let most = *traffic.reads.iter().max().expect("keys");
            let hot: Vec<usize> = (0..keys.len()).filter(|&at| traffic.reads[at] + 1 >= most).collect();
            let reads: u64 = hot.iter().map(|&at| u64::from(traffic.reads[at])).sum();
            assert_eq!((reads, hot.len() == 1), (READS_A_DAY / 100 * 40, is_one_key), "{kind:?}");
            let name = partition_key(keys.get(hot[0]));
            assert!(hot.iter().all(|&at| has_first_part(keys.get(at), name)));
        }
    }

    #[test]
    fn appended_writes_fall_on_the_newest_keys() {
        for kind in [DataKind::Posts, DataKind::Sensors] {
            let (_, traffic) = generate_traffic(Access::Uniform, kind, 20_000);
            assert_eq!(traffic.writes[..19_800], vec![0; 19_800], "{kind:?}");
            assert!(traffic.writes[19_800..].iter().all(|&n| n == 500_000));
        }
    }

    #[test]
    fn traffic_is_independent_of_slicing() {
        for access in ALL {
            let keys = Rc::new(run(generate(Dataset { kind: DataKind::Posts, n: 1000, seed: 1 })));
            let make = || traffic(access, Some(DataKind::Posts), keys.clone(), 4);
            let mut job = make();
            let sliced = loop {
                if let Some(traffic) = job.advance(333) {
                    break traffic;
                }
                assert!(job.done_permille() < 1000);
            };
            assert_eq!(sliced, run(make()), "{access:?}");
        }
    }

    #[test]
    fn names_match_the_whole_first_part() {
        assert_eq!(partition_key(b"user-0042/2026"), b"user-0042");
        assert_eq!(partition_key(b"anna"), b"anna");
        assert_eq!(partition_key(b"/x"), b"");
        assert!(has_first_part(b"user-0042/2026", b"user-0042") && has_first_part(b"anna", b"anna"));
        assert!(!has_first_part(b"user-00421/2026", b"user-0042") && !has_first_part(b"ann", b"anna"));
    }
}
