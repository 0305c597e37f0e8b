//! Benchmarks planning one node's join on a ring with a million keys; counts keys.

use std::hint::black_box;

use faultline_model::job;
use faultline_model::partitioning::placement::rebalance::{KEYS_MAX, Setup, plan};

fn main() {
    let setup = Setup { n_keys: KEYS_MAX, ..Setup::default() };
    model_bench::measure(|| {
        let plan = plan(black_box(&setup)).expect("the setup is valid");
        assert_eq!(black_box(job::run(plan)).stages.len(), 1);
        KEYS_MAX as usize
    });
}
