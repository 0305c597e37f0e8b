//! Benchmarks a million requests to one server at 80 % utilisation; counts requests. Natively it also prints the mean
//! wait in milliseconds, with its confidence interval.

use std::hint::black_box;

use faultline_model::queueing::{Setup, run};

fn main() {
    let setup = Setup { n_requests: 1_000_000, ..Setup::DEFAULT };
    #[cfg(not(target_arch = "wasm32"))]
    {
        let mean = faultline_model::maths::queueing::mean_response(&run(&setup)).expect("there are several batches");
        println!("mean {}\nhalf {}", (mean.value - setup.service.0 as f64) / 1e3, mean.half / 1e3);
    }
    model_bench::measure(|| {
        let outcome = run(black_box(&setup));
        assert!(black_box(outcome).n_counted() > 0);
        setup.n_requests as usize
    });
}
