//! A stable sort by time for the labs' first chunks, where each use of `sort_by_key` would add about 4 kB of wasm.

use std::collections::BinaryHeap;

use faultline_model::tick::Tick;

/// Sorts items by their time, and keeps the order of simultaneous ones.
pub fn sort_by_time<T>(items: &mut [T], time: impl Fn(&T) -> Tick) {
    let mut sources = order(items.len(), &|index| time(&items[index]));
    // Follows each cycle of the permutation.
    for start in 0..items.len() {
        let mut at = start;
        loop {
            let source = std::mem::replace(&mut sources[at], at);
            if source == start || source == at {
                break;
            }
            items.swap(at, source);
            at = source;
        }
    }
}

/// Returns the indices below `n` in order of their time.
fn order(n: usize, time: &dyn Fn(usize) -> Tick) -> Vec<usize> {
    let heap: BinaryHeap<(Tick, usize)> = (0..n).map(|index| (time(index), index)).collect();
    heap.into_sorted_vec().into_iter().map(|(_, index)| index).collect()
}

#[cfg(all(test, not(target_arch = "wasm32")))]
mod tests {
    use proptest::prelude::*;

    use super::*;

    proptest! {
        #[test]
        fn agrees_with_the_standard_stable_sort(times in prop::collection::vec(0..20_u64, 0..60)) {
            let mut actual: Vec<(usize, Tick)> = times.into_iter().map(Tick).enumerate().collect();
            let mut expected = actual.clone();
            expected.sort_by_key(|(_, at)| *at);
            sort_by_time(&mut actual, |(_, at)| *at);
            prop_assert_eq!(actual, expected);
        }
    }
}
