//! Random fault injection: replicas repeatedly crash or are isolated, and in the end everything recovers.
//!
//! Each replica is healthy for 0.1 to 0.5 s, then down or isolated for 0.1 to 1.1 s. Two in five faults are crashes.
//! After four seconds all faults have ended. A seed determines the faults, so any violation is reproducible. The share
//! of runs that violate a guarantee depends on this fault model as much as on the protocol.

use rand_xoshiro::rand_core::Rng;

use crate::sim::scenario::{Action, Links, Step};
use crate::units::ids::Endpoint;
use crate::units::prng::{SimRng, stream};
use crate::units::tick::Tick;

/// Time at which the last fault ends.
pub const END: Tick = Tick::from_secs(4);
/// Minimum and maximum time between a replica's faults.
const UPTIME: (Tick, Tick) = (Tick::from_millis(100), Tick::from_millis(500));
/// Minimum and maximum duration of a fault.
const DOWNTIME: (Tick, Tick) = (Tick::from_millis(100), Tick::from_millis(1_100));
/// Percentage of faults that are crashes.
const CRASHES_PERCENT: u64 = 40;

/// Generates the fault steps for a seed and a cluster of `n_replicas`.
///
/// ```
/// use faultline_model::prelude::*;
///
/// let cluster = Raft::new(3);
/// let mut setup = Setup::from_steps(&cluster, "0..3900/100 increment c0 likes=1; 5500 read c1 likes")?;
/// setup.steps.extend(faults(7, 3));
/// let run = run(&cluster, &setup);
/// assert!(run.check(&cluster)[0].holds()); // no acknowledged like is lost
/// # Ok::<(), SetupError>(())
/// ```
pub fn faults(seed: u64, n_replicas: u8) -> Vec<Step> {
    let all = sample_faults(seed, n_replicas);
    let steps = all.iter().flat_map(|fault| fault.steps(n_replicas, &all));
    steps.chain([Step::once(END, Action::Heal(None))]).collect()
}

fn sample_faults(seed: u64, n_replicas: u8) -> Vec<Fault> {
    let mut rng = stream(seed, "faults", "");
    (0..n_replicas).flat_map(|replica| sample_replica_faults(replica, &mut rng)).collect()
}

/// An interval during which a replica is down or isolated from all others.
struct Fault {
    replica: u8,
    is_crash: bool,
    from: Tick,
    to: Tick,
}

/// Samples one replica's faults, which do not overlap.
fn sample_replica_faults(replica: u8, rng: &mut SimRng) -> Vec<Fault> {
    let mut faults = Vec::new();
    let mut at = Tick::ZERO;
    loop {
        let from = at + sample_between(UPTIME, rng);
        if from >= END {
            return faults;
        }
        let to = (from + sample_between(DOWNTIME, rng)).min(END);
        faults.push(Fault { replica, is_crash: rng.next_u64() % 100 < CRASHES_PERCENT, from, to });
        at = to;
    }
}

impl Fault {
    /// Returns the steps that start and end the fault. `all` holds every replica's faults, because a link stays
    /// partitioned while the replica at its other end is isolated.
    fn steps(&self, n_replicas: u8, all: &[Fault]) -> Vec<Step> {
        let Fault { replica, from, to, .. } = *self;
        // A single replica cannot be partitioned.
        if self.is_crash || n_replicas < 2 {
            return vec![Step::once(from, Action::Crash(replica)), Step::once(to, Action::Restart(replica))];
        }

        let others: Vec<u8> = (0..n_replicas).filter(|other| *other != replica).collect();
        let mut steps = vec![Step::once(from, Action::Partition(links_between(replica, &others)))];

        let reachable: Vec<u8> = others.into_iter().filter(|other| !is_isolated(*other, to, all)).collect();
        if !reachable.is_empty() {
            steps.push(Step::once(to, Action::Heal(Some(links_between(replica, &reachable)))));
        }
        steps
    }
}

/// Samples a duration in whole milliseconds, which keeps the steps' text short.
fn sample_between((min, max): (Tick, Tick), rng: &mut SimRng) -> Tick {
    Tick(min.0 + rng.next_u64() % ((max.0 - min.0) / 1_000 + 1) * 1_000)
}

fn links_between(replica: u8, others: &[u8]) -> Links {
    let others = others.iter().copied().map(Endpoint::Replica).collect();
    Links::Between(vec![vec![Endpoint::Replica(replica)], others])
}

fn is_isolated(replica: u8, at: Tick, faults: &[Fault]) -> bool {
    let mut partitions = faults.iter().filter(|fault| fault.replica == replica && !fault.is_crash);
    partitions.any(|fault| fault.from <= at && at < fault.to)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn faults_are_independent_and_last_as_documented() {
        for seed in 0..200 {
            let all = sample_faults(seed, 3);
            for fault in &all {
                let (duration, is_last) = (fault.to - fault.from, fault.to == END);
                assert!((DOWNTIME.0 <= duration || is_last) && duration <= DOWNTIME.1, "seed {seed}: {duration}");
            }
            let first = |replica| all.iter().find(|fault| fault.replica == replica).map(|fault| fault.from);
            assert!(first(0) != first(1) || first(1) != first(2), "seed {seed}: all fail at once");
        }
    }

    #[test]
    fn a_link_is_partitioned_while_either_end_is_isolated() {
        for seed in 0..200 {
            let (all, mut partitioned) = (sample_faults(seed, 3), [0_u8; 3]);
            let mut steps = faults(seed, 3);
            steps.sort_by_key(|step| step.at);
            let mut steps = steps.into_iter().peekable();
            while let Some(step) = steps.next() {
                let mut mark = |links: &Links, is_partitioned: bool| {
                    crate::sim::network::for_each_link(links, &mut |from, to| {
                        let (Endpoint::Replica(from), Endpoint::Replica(to)) = (from, to) else { return };
                        let bits = &mut partitioned[usize::from(from)];
                        *bits = if is_partitioned { *bits | 1 << to } else { *bits & !(1 << to) };
                    });
                };
                match &step.action {
                    Action::Partition(links) => mark(links, true),
                    Action::Heal(Some(links)) => mark(links, false),
                    Action::Heal(None) => partitioned = [0; 3],
                    _ => {}
                }
                if steps.peek().is_some_and(|next| next.at == step.at) {
                    continue;
                }
                let is_isolated = |replica: u8| {
                    let mut own = all.iter().filter(|fault| fault.replica == replica && !fault.is_crash);
                    own.any(|fault| fault.from <= step.at && step.at < fault.to)
                };
                let pairs = [(0, 1), (0, 2), (1, 2)];
                for (one, other) in pairs {
                    let is_partitioned = partitioned[usize::from(one)] >> other & 1 == 1;
                    assert_eq!(
                        is_partitioned,
                        is_isolated(one) || is_isolated(other),
                        "seed {seed}, {}: r{one}, r{other}",
                        step.at
                    );
                }
            }
        }
    }
}
