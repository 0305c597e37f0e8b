//! Benchmarks a million requests to one server at 80 % utilisation; counts requests.

use std::hint::black_box;

use faultline_model::topics::queueing::{Setup, run};

fn main() {
    let setup = Setup { n_requests: 1_000_000, ..Setup::DEFAULT };
    model_bench::measure(|| {
        let outcome = run(black_box(&setup));
        assert!(black_box(outcome).n_counted() > 0);
        setup.n_requests as usize
    });
}
