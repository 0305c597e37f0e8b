//! The waits and the chance of a stale read in one round of a leaderless store whose replicas have [`Distances`].
//!
//! Client 0 writes to all replicas, and waits for W confirmations. A little later, client 1 asks all replicas, and waits for
//! R replies. This is the WARS model of Bailis et al. (VLDB 2012) with a latency for each link.
//!
//! Only the writes' latencies are random, and they are independent. The chance that W replicas have confirmed by a time
//! is therefore a Poisson binomial sum, and every figure is an integral of it over time. Nothing is sampled, so a whole table
//! of W and R takes less than a frame. The tests compare the figures with long runs of the simulator.

use crate::analysis::fault_state::FaultState;
use crate::protocols::leaderless::Distances;
use crate::sim::scenario::Action;
use crate::units::ids::Endpoint;
use crate::units::tick::Tick;

const WRITER: u8 = 0;
const READER: u8 = 1;

/// The number of integration steps between two times at which a confirmation becomes possible or certain.
const N_STEPS: u64 = 16;

/// One write and one read, on replicas with lasting faults.
#[derive(Clone, Debug, PartialEq)]
#[non_exhaustive]
pub struct QuorumRound {
    /// By replica; `None` if the write never gets there.
    writes: Vec<Option<WritePath>>,
    /// The replicas whose replies arrive in time, the quickest first.
    readers: Vec<ReadPath>,
    timeout: Tick,
}

/// The times of a write at one replica, counted from its start.
#[derive(Clone, Copy, Debug, PartialEq)]
struct WritePath {
    earliest: Tick,
    latest: Tick,
    /// The latency of the confirmation; `None` if that is lost.
    way_back: Option<Tick>,
}

/// The times of a read at one replica, counted from its start.
#[derive(Clone, Copy, Debug, PartialEq)]
struct ReadPath {
    replica: u8,
    arrives: Tick,
    returns: Tick,
}

impl WritePath {
    /// Returns the chance that the write has arrived by `at`.
    fn has_arrived(self, at: Tick) -> f64 {
        if at >= self.latest {
            return 1.0;
        }
        at.0.saturating_sub(self.earliest.0) as f64 / (self.latest - self.earliest).0 as f64
    }

    /// Returns the chance that the writer has the confirmation by `at`.
    fn has_confirmed(self, at: Tick) -> f64 {
        match self.way_back {
            Some(way_back) if at > way_back => self.has_arrived(at - way_back),
            _ => 0.0,
        }
    }
}

impl QuorumRound {
    /// Creates the round on `n` replicas, after these actions. It heeds crashes, cut links and slow replicas.
    pub fn new(distances: Distances, n: u8, timeout: Tick, actions: &[Action]) -> QuorumRound {
        let faults = FaultState::after(actions);
        let mut writes = vec![None; n.into()];
        let mut readers: Vec<ReadPath> = Vec::new();

        for replica in (0..n).filter(|replica| faults.is_up(*replica)) {
            let server = Endpoint::Replica(replica);
            let slowness = slowness(actions, replica);

            let writer = Endpoint::Client(WRITER);
            if !faults.is_cut(writer, server) {
                let latency = distances.to_replica(n, WRITER, replica);
                let [earliest, latest] =
                    Distances::WRITE_PERCENT.map(|percent| Tick(latency.0 * u64::from(percent) / 100) + slowness);
                let way_back = (!faults.is_cut(server, writer)).then_some(latency);
                writes[usize::from(replica)] = Some(WritePath { earliest, latest, way_back });
            }

            let latency = distances.to_replica(n, READER, replica);
            let arrives = latency + slowness;
            let returns = arrives + latency;
            if returns < timeout && !faults.is_link_down(Endpoint::Client(READER), server) {
                let place = readers.partition_point(|other| other.returns <= returns);
                readers.insert(place, ReadPath { replica, arrives, returns });
            }
        }
        QuorumRound { writes, readers, timeout }
    }

    /// Returns the mean wait for `w` confirmations, or `None` if every write times out. One that does waits for the timeout.
    pub fn mean_write_wait(&self, w: u8) -> Option<Tick> {
        if self.n_writers() < w {
            return None;
        }

        let mut wait_us = 0.0;
        for [from, to] in self.steps() {
            let middle = Tick(from.0.midpoint(to.0));
            let still_waits = 1.0 - self.is_saved(w, middle, &[]);
            wait_us += still_waits * (to - from).0 as f64;
        }
        Some(Tick((wait_us + 0.5) as u64))
    }

    /// Returns the wait for `r` replies, or `None` if every read times out.
    pub fn read_wait(&self, r: u8) -> Option<Tick> {
        Some(self.read_quorum(r)?.last()?.returns)
    }

    /// Returns the chance that a read misses a write that was saved `gap` before it started, or `None` if every write or
    /// every read times out.
    pub fn stale_share(&self, w: u8, r: u8, gap: Tick) -> Option<f64> {
        let read_quorum = self.read_quorum(r)?;
        if self.n_writers() < w {
            return None;
        }

        // The write must be saved without any replica of the read quorum, and must then reach none of them in time.
        let mut stale = 0.0;
        let mut saved_before = 0.0;
        for [from, to] in self.steps() {
            let saved_by_now = self.is_saved(w, to, read_quorum);
            let read_starts = Tick(from.0.midpoint(to.0)) + gap;
            stale += (saved_by_now - saved_before) * self.is_missed(read_quorum, read_starts);
            saved_before = saved_by_now;
        }
        Some(stale / self.is_saved(w, self.timeout, &[]))
    }

    /// Returns how many further crashes leave both quorums intact, or `None` if one is already out of reach.
    pub fn n_crashes_survived(&self, w: u8, r: u8) -> Option<u8> {
        let spare_writers = self.n_writers().checked_sub(w)?;
        let spare_readers = (self.readers.len() as u8).checked_sub(r)?;
        Some(spare_writers.min(spare_readers))
    }

    /// Counts the replicas whose confirmations can arrive in time.
    fn n_writers(&self) -> u8 {
        self.writes.iter().flatten().filter(|write| write.has_confirmed(self.timeout) > 0.0).count() as u8
    }

    fn read_quorum(&self, r: u8) -> Option<&[ReadPath]> {
        self.readers.get(..r.into())
    }

    /// Returns the chance that `w` replicas have confirmed by `at`, not counting those `left_out`.
    fn is_saved(&self, w: u8, at: Tick, left_out: &[ReadPath]) -> f64 {
        // The chance of exactly 0, 1, … confirmations, and last that of `w` or more.
        let enough = usize::from(w);
        let mut chances = [0.0; Endpoint::COUNT];
        chances[0] = 1.0;

        for (replica, write) in (0..).zip(&self.writes) {
            let Some(write) = write else { continue };
            if left_out.iter().any(|read| read.replica == replica) {
                continue;
            }
            let confirms = write.has_confirmed(at);
            for count in (0..enough).rev() {
                let moved = chances[count] * confirms;
                chances[count] -= moved;
                chances[count + 1] += moved;
            }
        }
        chances[enough]
    }

    /// Returns the chance that a read which starts at a time reaches all of its quorum before the write does.
    fn is_missed(&self, read_quorum: &[ReadPath], read_starts: Tick) -> f64 {
        let is_behind = |read: &ReadPath| match self.writes[usize::from(read.replica)] {
            Some(write) => 1.0 - write.has_arrived(read_starts + read.arrives),
            None => 1.0,
        };
        read_quorum.iter().map(is_behind).product()
    }

    /// Divides the time up to the timeout into steps. They are short wherever the chances change quickly.
    fn steps(&self) -> Vec<[Tick; 2]> {
        let mut corners = vec![Tick::ZERO, self.timeout];
        for write in self.writes.iter().flatten() {
            let Some(way_back) = write.way_back else { continue };
            for corner in [write.earliest + way_back, write.latest + way_back] {
                if corner < self.timeout {
                    corners.insert(corners.partition_point(|other| *other < corner), corner);
                }
            }
        }

        let mut steps = Vec::new();
        for pair in corners.windows(2) {
            let length = pair[1] - pair[0];
            let boundary = |nth: u64| pair[0] + Tick(length.0 * nth / N_STEPS);
            steps.extend((0..N_STEPS).map(|nth| [boundary(nth), boundary(nth + 1)]));
        }
        steps
    }
}

/// Returns the extra latency of messages to a replica.
fn slowness(actions: &[Action], replica: u8) -> Tick {
    let latest = actions.iter().rev().find_map(|action| match *action {
        Action::Slow(slow, by) if slow == replica => Some(by),
        _ => None,
    });
    latest.unwrap_or_default()
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::sim::scenario::parse_steps;

    const GAP: Tick = Tick::from_millis(15);

    fn round(n: u8, steps: &str) -> QuorumRound {
        let distances = Distances::new(Tick::from_millis(5), Tick::from_millis(45)).expect("distances");
        let actions: Vec<Action> = parse_steps(steps).0.into_iter().map(|step| step.action).collect();
        QuorumRound::new(distances, n, Tick::from_millis(160), &actions)
    }

    #[test]
    fn the_smallest_quorums_have_their_closed_form() {
        // A confirms after 7.5 to 17.5 ms, and the read reaches C 20 ms later. The write gets there after 22.5 to 112.5 ms.
        let round = round(3, "");
        let wait = round.mean_write_wait(1).expect("a wait");
        assert!(wait.0.abs_diff(12_500) <= 1, "the steps of the integral are whole microseconds: {wait:?}");
        assert_eq!(round.read_wait(1), Some(Tick::from_millis(10)));
        let stale = round.stale_share(1, 1, GAP).expect("a share");
        assert!((stale - 80.0 / 90.0).abs() < 1e-4, "{stale}");
    }

    #[test]
    fn quorums_that_overlap_are_never_stale() {
        for n in 1..=9 {
            let round = round(n, "");
            assert!((1..=n).all(|w| round.stale_share(w, n + 1 - w, Tick::ZERO) == Some(0.0)), "N = {n}");
        }
    }

    #[test]
    fn faults_put_quorums_out_of_reach() {
        let round = round(3, "0 crash r0;0 partition c1 | r2");
        assert_eq!((round.mean_write_wait(3), round.read_wait(2)), (None, None));
        assert_eq!([1, 2, 3].map(|w| round.n_crashes_survived(w, 1)), [Some(0), Some(0), None]);
        assert_eq!(round.stale_share(3, 1, GAP), None);
    }
}
