//! Program order between one client's operations that touch, which their times alone leave unordered.
//!
//! A *lane* is a run of one client's operations on a key, each of which starts when the previous one ends. They take
//! effect in order, so a search only counts how many have. Most lanes have one operation; a coarse clock makes long ones.

use super::register_search::Access;
use super::timeline::sorted_by;

/// A key's operations, arranged in lanes.
pub(super) struct Lanes {
    /// The operations of each lane are adjacent. Those that timed out are in no lane.
    pub accesses: Vec<Access>,
    /// The indices into `accesses` by start time, and then in program order.
    pub by_start: Vec<usize>,
    /// For each operation, the index of the one that it touches and follows. Empty if no operations touch.
    leaders: Vec<Option<usize>>,
}

/// The operations of a lane that are in progress, and the bits of a state that count how many have taken effect.
#[derive(Clone, Copy)]
pub(super) struct OpenLane {
    pub first: u32,
    pub len: u16,
    pub shift: u8,
    pub width: u8,
}

impl OpenLane {
    /// Returns the lane's bits in a state.
    pub fn mask(self) -> u64 {
        ((1 << self.width) - 1) << self.shift
    }

    /// Returns the indices of the operations that have not taken effect.
    pub fn pending(self, done: u64) -> std::ops::Range<usize> {
        let first = self.first as usize;
        first + ((done & self.mask()) >> self.shift) as usize..first + usize::from(self.len)
    }
}

impl Lanes {
    /// Arranges accesses that are sorted by start time, and then in program order.
    pub fn new(accesses: Vec<Access>) -> Lanes {
        let n = accesses.len();
        if !accesses.iter().any(|access| access.is_tied) {
            return Lanes { accesses, by_start: (0..n).collect(), leaders: Vec::new() };
        }
        let in_program_order = sorted_by(n, &|nth| (0, accesses[nth].op as u64));
        let (timed_out, answered): (Vec<usize>, Vec<usize>) =
            in_program_order.iter().partition(|nth| accesses[**nth].is_timed_out());
        let mut arranged = Vec::with_capacity(n);
        let mut by_start = vec![0; n];
        for nth in answered.into_iter().chain(timed_out) {
            by_start[nth] = arranged.len();
            arranged.push(accesses[nth]);
        }
        let mut leaders = vec![None; n];
        let mut last = None;
        for index in in_program_order.into_iter().map(|nth| by_start[nth]) {
            let Access { client, from, .. } = arranged[index];
            leaders[index] = last.filter(|&last: &usize| (arranged[last].client, arranged[last].to) == (client, from));
            leaders[index].into_iter().for_each(|leader| arranged[leader].has_follower = true);
            if !arranged[index].is_timed_out() {
                last = Some(index);
            }
        }
        Lanes { accesses: arranged, by_start, leaders }
    }

    /// Returns whether any operation may have to wait for another that it touches.
    pub(crate) fn has_ties(&self) -> bool {
        !self.leaders.is_empty()
    }

    /// Returns the operation that must take effect before the one at `index`, although their times do not say so.
    pub fn leader(&self, index: usize) -> Option<usize> {
        *self.leaders.get(index)?
    }

    /// Opens the lane that starts at `first`, in bits that are not `taken`. Returns `None` if there are too few.
    pub fn open(&self, first: usize, taken: u64) -> Option<OpenLane> {
        let mut oldest = first;
        let mut next = first + 1;
        let mut most = 1;
        while self.leader(next) == Some(next - 1) && !self.accesses[next].is_timed_out() {
            while self.accesses[oldest].to < self.accesses[next].from {
                oldest += 1;
            }
            next += 1;
            most = most.max(next - oldest);
        }
        let width = (u16::try_from(most).ok()?.ilog2() + 1) as u8;
        let lane = |shift: u8| OpenLane { first: first as u32, len: 1, shift, width };
        (taken.trailing_ones() as u8..=64 - width).map(lane).find(|lane| lane.mask() & taken == 0)
    }
}
